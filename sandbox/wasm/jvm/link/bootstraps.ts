/**
 * `invokedynamic` without method handles: each call site becomes a call of a static method that is written here, for
 * the bootstrap methods that javac and kotlinc use.
 */
import { Assembler } from "../classes/assembler.ts";
import { JVM } from "../classes/bytecode.ts";
import { ACCESS, type Code, type MemberInfo } from "../classes/class-file.ts";
import {
  type Constant,
  constantAt,
  type DynamicReference,
  type MemberReference,
  type Pool,
} from "../classes/constant-pool.ts";
import {
  classNameOf,
  descriptorOf,
  kindOf,
  OBJECT,
  PRIMITIVES,
  signatureOf,
  slotsOf,
  STRING,
} from "../classes/descriptors.ts";
import { malformed, Unavailable } from "../errors.ts";
import { builtInClass, type Loader, SUPPORT } from "./loader.ts";
import { type JavaClass, Method } from "./model.ts";
import { VarHandleSites } from "./var-handles.ts";

const BUILDER = "java/lang/StringBuilder";
const ANY = `L${OBJECT};`;
const TEXT = `L${STRING};`;
/** Kinds of method handles (JVM specification, §5.4.3.5). */
const HANDLE = { static: 6, special: 7, construct: 8 } as const;
/** The flags of `LambdaMetafactory.altMetafactory`. */
const LAMBDA = { serializable: 1, markers: 2, bridges: 4 } as const;

interface Site extends DynamicReference {
  readonly pool: Pool;
  readonly owner: JavaClass;
}

export class Bootstraps {
  readonly #loader: Loader;
  readonly #methods = new Map<DynamicReference, Method>();
  readonly #lambdaCounts = new Map<JavaClass, number>();
  readonly #varHandles: VarHandleSites;

  constructor(loader: Loader) {
    this.#loader = loader;
    this.#varHandles = new VarHandleSites(loader);
  }

  /** The static method that does the work of a call, if that is an access through a `VarHandle`. */
  accessTarget(reference: MemberReference): Method | undefined {
    return this.#varHandles.target(reference);
  }

  /** The static method that does the work of a call site in `owner`. @throws Unavailable */
  target(owner: JavaClass, pool: Pool, index: number): Method {
    const reference = constantAt(pool, index, "dynamic");
    let method = this.#methods.get(reference);
    if (method === undefined) {
      const code = this.#code({ ...reference, pool, owner });
      const { name, descriptor } = reference;
      method = new Method(owner, { name: `dynamic$${name}`, descriptor, access: ACCESS.static, code });
      this.#methods.set(reference, method);
    }
    return method;
  }

  #code(site: Site): Code {
    const name = `${site.bootstrap.owner}.${site.bootstrap.name}`;
    switch (name) {
      case "java/lang/invoke/LambdaMetafactory.metafactory":
      case "java/lang/invoke/LambdaMetafactory.altMetafactory":
        return lambdaFactory(site, this.#lambdaClass(site));
      case "java/lang/invoke/StringConcatFactory.makeConcat":
      case "java/lang/invoke/StringConcatFactory.makeConcatWithConstants":
        return concatenation(site);
      case "java/lang/runtime/ObjectMethods.bootstrap":
        return recordMethod(site);
      case "java/lang/runtime/SwitchBootstraps.typeSwitch":
      case "java/lang/runtime/SwitchBootstraps.enumSwitch":
        return patternSwitch(site);
      default:
        throw new Unavailable(name);
    }
  }

  #lambdaClass(site: Site): JavaClass {
    const count = (this.#lambdaCounts.get(site.owner) ?? 0) + 1;
    this.#lambdaCounts.set(site.owner, count);
    const name = `${site.owner.name}$$Lambda.${count}`;
    const { parameters, result } = signatureOf(site.descriptor);
    const { interfaces, descriptors } = lambdaExtras(site);
    return this.#loader.define({
      ...builtInClass(name),
      access: ACCESS.final | ACCESS.synthetic,
      superName: OBJECT,
      interfaces: [classNameOf(result), ...interfaces],
      fields:
        parameters.length === 0
          ? [memberInfo("instance", result, ACCESS.static)]
          : parameters.map((descriptor, i) => memberInfo(`captured${i}`, descriptor, ACCESS.private)),
      methods: descriptors.map((each) => memberInfo(site.name, each, ACCESS.public, lambdaBody(site, name, each))),
    });
  }
}

function memberInfo(name: string, descriptor: string, access: number, code?: Code): MemberInfo {
  return { name, descriptor, access, code, constant: undefined, patched: true };
}

function argument<T extends Constant["tag"]>(site: Site, index: number, tag: T): Constant & { tag: T } {
  return constantAt(site.pool, site.arguments[index] ?? malformed("a bootstrap argument is missing"), tag);
}

/** The further interfaces of a lambda, and the descriptors of all its methods. */
function lambdaExtras(site: Site): { interfaces: string[]; descriptors: string[] } {
  const interfaces: string[] = [];
  const descriptors = [argument(site, 0, "methodType").descriptor];
  let next = 3;
  const number = (): number => argument(site, next++, "int").value;
  const flags = site.arguments.length > next ? number() : 0;
  if ((flags & LAMBDA.serializable) !== 0) interfaces.push("java/io/Serializable");
  if ((flags & LAMBDA.markers) !== 0)
    for (let left = number(); left > 0; left--) interfaces.push(argument(site, next++, "class").name);
  if ((flags & LAMBDA.bridges) !== 0)
    for (let left = number(); left > 0; left--) descriptors.push(argument(site, next++, "methodType").descriptor);
  return { interfaces, descriptors };
}

function lambdaFactory(site: Site, { name }: JavaClass): Code {
  const { parameters, result } = signatureOf(site.descriptor);
  const code = new Assembler();
  if (parameters.length === 0) {
    const exists = code.member(JVM.getstatic, name, "instance", result).jump(JVM.ifnonnull);
    code.type(JVM.new, name).member(JVM.putstatic, name, "instance", result);
    exists();
    return code.member(JVM.getstatic, name, "instance", result).return(result).finish();
  }
  code.type(JVM.new, name);
  let slot = 0;
  parameters.forEach((descriptor, i) => {
    code.op(JVM.dup).load(descriptor, slot).member(JVM.putfield, name, `captured${i}`, descriptor);
    slot += slotsOf(kindOf(descriptor));
  });
  return code.return(result).finish();
}

function lambdaBody(site: Site, className: string, descriptor: string): Code {
  const captured = signatureOf(site.descriptor).parameters;
  const { kind, member } = argument(site, 1, "handle");
  const erased = signatureOf(descriptor);
  const instantiated = signatureOf(argument(site, 2, "methodType").descriptor);
  const target = signatureOf(member.descriptor);
  const hasReceiver = kind !== HANDLE.static && kind !== HANDLE.construct;
  const wanted = [...(hasReceiver ? [descriptorOf(member.owner)] : []), ...target.parameters];
  if (wanted.length !== captured.length + erased.parameters.length) malformed("the parameters of a lambda");
  const code = new Assembler();
  if (kind === HANDLE.construct) code.type(JVM.new, member.owner).op(JVM.dup);
  captured.forEach((each, i) => code.load(ANY, 0).member(JVM.getfield, className, `captured${i}`, each));
  code.loadAll(erased.parameters, 1, (from, i) => {
    const [actual, to] = [instantiated.parameters[i] ?? from, wanted[captured.length + i]!];
    code.convert(from, actual);
    if (actual in PRIMITIVES || to in PRIMITIVES) code.convert(actual, to);
  });
  const direct = kind === HANDLE.special || kind === HANDLE.construct;
  const op = kind === HANDLE.static ? JVM.invokestatic : direct ? JVM.invokespecial : JVM.invokevirtual;
  code.member(op, member.owner, member.name, member.descriptor);
  const result = kind === HANDLE.construct ? descriptorOf(member.owner) : target.result;
  return code.convert(result, erased.result).return(erased.result).finish();
}

function newBuilder(): Assembler {
  return new Assembler().type(JVM.new, BUILDER).op(JVM.dup).member(JVM.invokespecial, BUILDER, "<init>", "()V");
}

function append(code: Assembler, descriptor: string): void {
  let type = descriptor in PRIMITIVES || descriptor === TEXT ? descriptor : ANY;
  if (type === "B" || type === "S") type = "I";
  code.member(JVM.invokevirtual, BUILDER, "append", `(${type})L${BUILDER};`);
}

function finishBuilder(code: Assembler): Code {
  return code.member(JVM.invokevirtual, BUILDER, "toString", `()${TEXT}`).return(TEXT).finish();
}

/** In a recipe, these stand for the next argument and the next constant. */
const [ARGUMENT, CONSTANT] = ["\u0001", "\u0002"];

function concatenation(site: Site): Code {
  const { parameters } = signatureOf(site.descriptor);
  const recipe = site.arguments.length > 0 ? argument(site, 0, "string").value : ARGUMENT.repeat(parameters.length);
  const code = newBuilder();
  let [slot, nextConstant] = [0, 1];
  recipe.split(ARGUMENT).forEach((part, i) => {
    const text = part.replaceAll(CONSTANT, () => argument(site, nextConstant++, "string").value);
    if (text.length === 1) append(code.int(text.charCodeAt(0)), "C");
    else if (text !== "") append(code.string(text), TEXT);
    const descriptor = parameters[i];
    if (descriptor === undefined) return;
    append(code.load(descriptor, slot), descriptor);
    slot += slotsOf(kindOf(descriptor));
  });
  return finishBuilder(code);
}

function recordMethod(site: Site): Code {
  const record = argument(site, 0, "class").name;
  const fields = site.arguments.slice(2).map((_, i) => argument(site, i + 2, "handle").member);
  const code = site.name === "toString" ? newBuilder() : new Assembler();
  const read = (slot: number, { name, descriptor }: (typeof fields)[number]): Assembler =>
    code.load(ANY, slot).type(JVM.checkcast, record).member(JVM.getfield, record, name, descriptor);
  if (site.name === "toString") {
    append(code.string(`${site.owner.file.nesting?.simpleName ?? record.slice(record.lastIndexOf("/") + 1)}[`), TEXT);
    fields.forEach((field, i) => {
      append(code.string(`${i === 0 ? "" : ", "}${field.name}=`), TEXT);
      append(read(0, field), field.descriptor);
    });
    append(code.string("]"), TEXT);
    return finishBuilder(code);
  }
  if (site.name === "hashCode") {
    code.int(0);
    for (const field of fields) {
      const box = PRIMITIVES[field.descriptor]?.box;
      code.int(31).op(JVM.imul);
      const descriptor = `(${box === undefined ? ANY : field.descriptor})I`;
      read(0, field)
        .member(JVM.invokestatic, box ?? "java/util/Objects", "hashCode", descriptor)
        .op(JVM.iadd);
    }
    return code.return("I").finish();
  }
  const differences = [code.load(ANY, 1).type(JVM.instanceof, record).jump(JVM.ifeq)];
  for (const field of fields) {
    const { descriptor } = field;
    const box = PRIMITIVES[descriptor]?.box;
    read(0, field);
    read(1, field);
    if (box === undefined)
      differences.push(code.member(JVM.invokestatic, "java/util/Objects", "equals", `(${ANY}${ANY})Z`).jump(JVM.ifeq));
    else if (descriptor === "J") differences.push(code.op(JVM.lcmp).jump(JVM.ifne));
    else if (descriptor === "F" || descriptor === "D")
      differences.push(code.member(JVM.invokestatic, box, "compare", `(${descriptor}${descriptor})I`).jump(JVM.ifne));
    else differences.push(code.jump(JVM.ifIcmpne));
  }
  code.int(1).return("Z");
  for (const land of differences) land();
  return code.int(0).return("Z").finish();
}

/** Takes a value and the index to start from. Returns the index of the first label that matches, or -1 for null. */
function patternSwitch(site: Site): Code {
  const code = new Assembler();
  const present = code.load(ANY, 0).jump(JVM.ifnonnull);
  code.int(-1).return("I");
  present();
  site.arguments.forEach((index, i) => {
    const skipped = code.load("I", 1).int(i).jump(JVM.ifIcmpgt);
    const differs = testLabel(code, site, site.pool.at(index));
    code.int(i).return("I");
    skipped();
    differs();
  });
  return code.int(site.arguments.length).return("I").finish();
}

/** Writes a jump that is taken if the value does not match the label. */
function testLabel(code: Assembler, site: Site, label: Constant): () => void {
  code.load(ANY, 0);
  if (label.tag === "class") return code.type(JVM.instanceof, label.name).jump(JVM.ifeq);
  const enumConstant = (type: string, name: string): (() => void) =>
    code.member(JVM.getstatic, type, name, descriptorOf(type)).jump(JVM.ifAcmpne);
  if (label.tag === "dynamic") {
    // `EnumDesc.of(ClassDesc.of(type), name)`
    const description = { ...site, ...label };
    const type = argument({ ...site, ...argument(description, 1, "dynamic") }, 1, "string").value;
    return enumConstant(type.replaceAll(".", "/"), argument(description, 2, "string").value);
  }
  if (label.tag === "string" && site.bootstrap.name === "enumSwitch")
    return enumConstant(classNameOf(signatureOf(site.descriptor).parameters[0] ?? ANY), label.value);
  code.push(label);
  if (label.tag === "int") code.member(JVM.invokestatic, SUPPORT, "matchesNumber", `(${ANY}I)Z`);
  else code.member(JVM.invokevirtual, OBJECT, "equals", `(${ANY})Z`);
  return code.jump(JVM.ifeq);
}
