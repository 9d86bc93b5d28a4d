/**
 * A submission's accesses through a `VarHandle`. Such a call has the types of its own arguments, and the JVM adapts it
 * to whichever handle arrives. Here it becomes a call of a static method that tests for the handles that those types
 * suggest, and accesses the array directly. Anything else is left to the runtime's `CheckedAccess`.
 */
import { Assembler } from "../classes/assembler.ts";
import { JVM } from "../classes/bytecode.ts";
import { ACCESS, type Code, type MemberInfo } from "../classes/class-file.ts";
import type { MemberReference } from "../classes/constant-pool.ts";
import { classNameOf, OBJECT, PRIMITIVES, type Signature, signatureOf, STRING } from "../classes/descriptors.ts";
import { ifAvailable } from "../errors.ts";
import { builtInClass, CLASS, type Loader, VM } from "./loader.ts";
import type { Method } from "./model.ts";

const HANDLE = "java/lang/invoke/VarHandle";
const VIEWS = "java/lang/invoke/ArrayViews";
const CHECKED = "java/lang/invoke/CheckedAccess";
const ANY = `L${OBJECT};`;
const BUFFER = "Ljava/nio/ByteBuffer;";

/** Each row's index is the number of its operation in the runtime's VarHandle. */
const OPERATIONS: readonly { readonly modes: RegExp; readonly values: number }[] = [
  { modes: /^get(Volatile|Acquire|Opaque)?$/, values: 0 },
  { modes: /^(set|getAndSet)/, values: 1 },
  { modes: /^(weakC|c)ompareAndSet/, values: 2 },
  { modes: /^compareAndExchange/, values: 2 },
  { modes: /^getAndAdd/, values: 1 },
  { modes: /^getAndBitwiseOr/, values: 1 },
  { modes: /^getAndBitwiseAnd/, values: 1 },
  { modes: /^getAndBitwiseXor/, values: 1 },
];
const COMPARE_AND_SET = 2;
/** The element types that support every atomic update, and whose values are their own bits. */
const UPDATED: ReadonlySet<string> = new Set(["I", "J"]);
/** The high byte of `VarHandle.form`. */
const HOLDER = { array: 1, bytes: 2, buffer: 3 } as const;
/** The types that each one converts to without a cast. */
const WIDENED: Readonly<Record<string, string>> = {
  Z: "Z",
  B: "BSIJFD",
  S: "SIJFD",
  C: "CIJFD",
  I: "IJFD",
  J: "JFD",
  F: "FD",
  D: "D",
};
/** The types that bytes can be viewed as, and the integer type that `ArrayViews` has for each. */
const VIEWED: Readonly<Record<string, string>> = { J: "J", I: "I", S: "S", C: "S", D: "J", F: "I" };
/** In the order of `iaload` to `saload`. */
const ELEMENT_TYPES = "IJFDLBCS";

interface Site extends Signature {
  /** The name of the method, such as `getVolatile`. */
  readonly mode: string;
  readonly operation: number;
}

/** A handle that a call site is prepared for. */
interface Expected {
  readonly holder: number;
  readonly type: string;
  readonly isExact: boolean;
}

export class VarHandleSites {
  readonly #loader: Loader;
  readonly #methods = new Map<string, Method>();

  constructor(loader: Loader) {
    this.#loader = loader;
  }

  /** The static method for a call, which takes the handle first. It is undefined for any other call. */
  target({ owner, name, descriptor, key }: MemberReference): Method | undefined {
    if (owner !== HANDLE) return undefined;
    const operation = OPERATIONS.findIndex(({ modes }) => modes.test(name));
    // The packs of 0.10.0 and earlier lack the runtime's part.
    if (operation < 0 || ifAvailable(() => this.#loader.load(CHECKED))?.inImage !== true) return undefined;
    let method = this.#methods.get(key);
    if (method === undefined) {
      method = this.#define(
        { ...signatureOf(descriptor), mode: name, operation },
        `(L${HANDLE};${descriptor.slice(1)}`,
      );
      this.#methods.set(key, method);
    }
    return method;
  }

  /** The first method is short enough to be inlined, and serves the likeliest handle. The second serves the others. */
  #define(site: Site, descriptor: string): Method {
    const name = `${HANDLE}$Site.${this.#methods.size}`;
    const [likeliest, ...others] = expectedHandles(site);

    const first = new Assembler();
    if (likeliest !== undefined) accessIfExpected(first, site, likeliest);
    first.member(JVM.invokestatic, VM, "rare", "()V").loadAll(signatureOf(descriptor).parameters, 0);
    first.member(JVM.invokestatic, name, "dynamic$other", descriptor).return(site.result);

    const second = new Assembler();
    for (const expected of others) accessIfExpected(second, site, expected);
    accessChecked(second, site);

    const member = (methodName: string, code: Code): MemberInfo => ({
      name: methodName,
      descriptor,
      access: ACCESS.static,
      code,
      constant: undefined,
      patched: true,
    });
    const methods = [member("dynamic$likeliest", first.finish()), member("dynamic$other", second.finish())];
    const type = this.#loader.define({ ...builtInClass(name), superName: OBJECT, methods });
    return type.methods.get(`dynamic$likeliest${descriptor}`)!;
  }
}

function isSet({ mode }: Site): boolean {
  return mode.startsWith("set");
}

/** The handles that a call of these types works on, with the one that needs no conversion first. */
function expectedHandles(site: Site): Expected[] {
  const { operation, parameters, result } = site;
  const [container = "", index = "", ...values] = parameters;
  if (values.length !== OPERATIONS[operation]!.values || !converts(index, "I")) return [];

  const handles = container.startsWith("[") ? [{ holder: HOLDER.array as number, type: container.slice(1) }] : [];
  if (container === "[B" || container === BUFFER)
    for (const type of Object.keys(VIEWED))
      handles.push({ holder: container === BUFFER ? HOLDER.buffer : HOLDER.bytes, type });

  const isUpdate = values.length > 0 && !isSet(site);
  const matches = (type: string, test: (from: string, to: string) => boolean): boolean =>
    test(resultOf(site, type), result) && values.every((value) => test(value, type));
  return handles
    .filter(({ holder, type }) => !isUpdate || (holder === HOLDER.array && UPDATED.has(type)))
    .filter(({ type }) => matches(type, converts))
    .map((handle) => ({ ...handle, isExact: index === "I" && matches(handle.type, (from, to) => from === to) }))
    .toSorted((a, b) => Number(b.isExact) - Number(a.isExact));
}

/** What the access gives for a handle of this type. */
function resultOf(site: Site, type: string): string {
  return isSet(site) ? "V" : site.operation === COMPARE_AND_SET ? "Z" : type;
}

/** Whether `Assembler.convert` does what the JVM would. Unboxing is left out, because that may widen as well. */
function converts(from: string, to: string): boolean {
  if (to === "V" || from === "V") return to === "V";
  if (!(from in PRIMITIVES)) return !(to in PRIMITIVES);
  return to === ANY || (to in PRIMITIVES && WIDENED[from]!.includes(to));
}

/** Writes an access that returns if the handle is this one. */
function accessIfExpected(code: Assembler, site: Site, { holder, type, isExact }: Expected): void {
  const { mode, operation, parameters, result } = site;
  const [container, , ...values] = parameters as [string, string, ...string[]];
  const kind = type in PRIMITIVES ? type : "L";
  code.load(ANY, 0).member(JVM.getfield, HANDLE, isExact ? "form" : "convertingForm", "I");
  const differences = [code.int((holder << 8) | kind.charCodeAt(0)).jump(JVM.ifIcmpne)];
  if (kind === "L") {
    code.load(ANY, 0).member(JVM.getfield, HANDLE, "holder", `L${CLASS};`);
    differences.push(code.type(JVM.ldcW, container).jump(JVM.ifAcmpne));
  }

  if (values.length > 0 && !isSet(site)) {
    code.load(ANY, 0).load(ANY, 1).load("I", 2);
    code.loadAll(values, 3, (value) => code.convert(value, "J"));
    if (values.length === 1) code.op(JVM.lconst0);
    code.int(operation).member(JVM.invokevirtual, HANDLE, "access", `(${ANY}IJJI)J`);
    if (resultOf(site, type) !== "J") code.op(JVM.l2i);
  } else {
    if (holder !== HOLDER.array) code.load(ANY, 0);
    code
      .load(ANY, 1)
      .load("I", 2)
      .loadAll(values, 3, (value) => code.convert(value, type));
    const element = (isSet(site) ? JVM.iastore : JVM.iaload) + ELEMENT_TYPES.indexOf(kind === "Z" ? "B" : kind);
    if (holder === HOLDER.array) code.op(element);
    else (isSet(site) ? setViewed : getViewed)(code, container, type, mode !== "get" && mode !== "set");
  }
  code.convert(resultOf(site, type), result).return(result);
  for (const land of differences) land();
}

function viewName(bits: string): string {
  return bits === "J" ? "Long" : bits === "I" ? "Int" : "Short";
}

function getViewed(code: Assembler, container: string, type: string, isAtomic: boolean): void {
  const bits = VIEWED[type]!;
  code.op(JVM.iconst0 + Number(isAtomic));
  code.member(JVM.invokestatic, VIEWS, `get${viewName(bits)}`, `(L${HANDLE};${container}IZ)${bits}`);
  if (type === "C") code.op(JVM.i2c);
  if (type === "F") code.member(JVM.invokestatic, "java/lang/Float", "intBitsToFloat", "(I)F");
  if (type === "D") code.member(JVM.invokestatic, "java/lang/Double", "longBitsToDouble", "(J)D");
}

function setViewed(code: Assembler, container: string, type: string, isAtomic: boolean): void {
  const bits = VIEWED[type]!;
  if (type === "F") code.member(JVM.invokestatic, "java/lang/Float", "floatToRawIntBits", "(F)I");
  if (type === "D") code.member(JVM.invokestatic, "java/lang/Double", "doubleToRawLongBits", "(D)J");
  code.op(JVM.iconst0 + Number(isAtomic));
  code.member(JVM.invokestatic, VIEWS, `set${viewName(bits)}`, `(L${HANDLE};${container}I${bits}Z)V`);
}

function accessChecked(code: Assembler, { mode, operation, parameters, result }: Site): void {
  const store = (): Assembler => code.op(JVM.iastore + ELEMENT_TYPES.indexOf("L"));
  code.load(ANY, 0).string(mode).int(operation);
  code.int(parameters.length + 1).type(JVM.anewarray, CLASS);
  for (const [i, type] of [...parameters, result].entries()) {
    code.op(JVM.dup).int(i).type(JVM.ldcW, classNameOf(type));
    store();
  }

  code.int(parameters.length).type(JVM.anewarray, OBJECT);
  code.loadAll(parameters, 1, (type, i) => {
    if (type in PRIMITIVES) code.convert(type, ANY);
    // The array is copied above the value, and then the index goes between them.
    code.op(JVM.swap, JVM.dupX1, JVM.swap).int(i).op(JVM.swap);
    store();
  });
  code.member(JVM.invokestatic, CHECKED, "invoke", `(L${HANDLE};L${STRING};I[L${CLASS};[${ANY})${ANY}`);
  code.convert(ANY, result).return(result);
}
