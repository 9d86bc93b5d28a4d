/** What an image keeps although its own code may not need it: the API for submissions, and what reflection finds. */
import { Assembler } from "../classes/assembler.ts";
import { JVM } from "../classes/bytecode.ts";
import { ACCESS } from "../classes/class-file.ts";
import { classNameOf, descriptorOf, KIND, kindOf, OBJECT, signatureOf } from "../classes/descriptors.ts";
import type { Patterns } from "../classes/patterns.ts";
import { VM } from "./loader.ts";
import { type JavaClass, findMethod, Method } from "./model.ts";
import type { Reachability } from "./reachability.ts";

const VISIBLE = ACCESS.public | ACCESS.protected;

/** Makes a public class usable by submissions, with the methods that it inherits. */
export function exportClass(type: JavaClass, patterns: Patterns, reachability: Reachability): void {
  if (!type.is(ACCESS.public)) return;
  type.exported = true;
  reachability.initialize(type);
  let constructible = false;
  for (const supertype of type.supertypes) {
    for (const { key, name } of supertype.methods.values()) {
      const method = findMethod(type, key);
      if (method?.is(VISIBLE) !== true || !patterns.hasMethod(type.name, name)) continue;
      if (name === "<init>" && method.owner !== type) continue;
      if (supertype !== type && supertype.is(ACCESS.public) && isExcluded(method, patterns)) continue;
      method.exported = true;
      constructible ||= name === "<init>";
      if (!method.is(ACCESS.abstract)) reachability.reach(method);
      reachability.callVirtually(type, method);
    }
  }
  if (constructible) reachability.instantiate(type);
  if ((constructible || type.isInterface) && !type.is(ACCESS.final))
    for (const supertype of type.supertypes) supertype.open = true;
}

function isExcluded({ owner, name }: Method, patterns: Patterns): boolean {
  return patterns.hasClass(owner.name) && !patterns.hasMethod(owner.name, name);
}

export function reflectClass(type: JavaClass, patterns: Patterns, reachability: Reachability): void {
  const methods = [...type.methods.values()]
    .filter(({ name }) => name !== "<clinit>" && !name.startsWith("lambda$") && patterns.hasMethod(type.name, name))
    .map((method) => ({ method, invoker: invokerOf(method) }));
  type.reflection = { fields: [...type.fields.values()], methods };
  reachability.initialize(type);
  for (const { method, invoker } of methods) {
    reachability.reach(invoker);
    if (method.name === "<init>" && !type.is(ACCESS.abstract)) reachability.instantiate(type);
  }
}

function invokerOf(method: Method): Method {
  const { owner, name, descriptor } = method;
  const { parameters, result } = signatureOf(descriptor);
  const code = new Assembler();
  const convert = (className: string, methodName: string, type: string): Assembler =>
    code.member(JVM.invokestatic, className, methodName, type);
  [...(method.hasReceiver ? [descriptorOf(owner.name)] : []), ...parameters].forEach((parameter, i) => {
    const kind = kindOf(parameter);
    code.load("[J", 0).int(i).op(JVM.laload);
    if (kind === KIND.double) convert("java/lang/Double", "longBitsToDouble", "(J)D");
    else if (kind !== KIND.long) code.op(JVM.l2i);
    if (kind === KIND.float) convert("java/lang/Float", "intBitsToFloat", "(I)F");
    if (kind === KIND.reference) convert(VM, "object", `(I)L${OBJECT};`).type(JVM.checkcast, classNameOf(parameter));
  });
  const virtualOrNot = method.isVirtual ? JVM.invokevirtual : JVM.invokespecial;
  code.member(method.hasReceiver ? virtualOrNot : JVM.invokestatic, owner.name, name, descriptor);
  const kind = kindOf(result);
  if (kind === KIND.float) convert("java/lang/Float", "floatToRawIntBits", "(F)I");
  if (kind === KIND.reference) convert(VM, "address", `(L${OBJECT};)I`);
  if (kind === KIND.double) convert("java/lang/Double", "doubleToRawLongBits", "(D)J");
  else if (kind !== KIND.long) code.op(kind === KIND.void ? JVM.lconst0 : JVM.i2l);
  const info = { name: `invoke$${name}`, descriptor: "([J)J", access: ACCESS.static, code: code.return("J").finish() };
  // Its owner is a class without an initializer, so that the call initializes the method's class.
  return new Method([...owner.supertypes].find((type) => type.name === OBJECT)!, info);
}
