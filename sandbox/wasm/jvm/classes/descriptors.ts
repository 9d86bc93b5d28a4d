/** Descriptors of fields and methods (JVM specification, §4.3). */
import { malformed } from "../errors.ts";

/** What a value is on the operand stack, in the order of the typed instructions (`iload`, `lload`, …). */
export const KIND = { int: 0, long: 1, float: 2, double: 3, reference: 4, void: 5 } as const;
export type Kind = (typeof KIND)[keyof typeof KIND];

export interface Signature {
  readonly parameters: readonly string[];
  readonly result: string;
}

export const OBJECT = "java/lang/Object";
export const STRING = "java/lang/String";

/** Primitive types by descriptor: the keyword, and the class that boxes them. */
export const PRIMITIVES: Readonly<Record<string, { readonly keyword: string; readonly box: string }>> = {
  Z: { keyword: "boolean", box: "java/lang/Boolean" },
  B: { keyword: "byte", box: "java/lang/Byte" },
  C: { keyword: "char", box: "java/lang/Character" },
  S: { keyword: "short", box: "java/lang/Short" },
  I: { keyword: "int", box: "java/lang/Integer" },
  J: { keyword: "long", box: "java/lang/Long" },
  F: { keyword: "float", box: "java/lang/Float" },
  D: { keyword: "double", box: "java/lang/Double" },
  V: { keyword: "void", box: "java/lang/Void" },
};

export function kindOf(descriptor: string): Kind {
  switch (descriptor.charAt(0)) {
    case "L":
    case "[":
      return KIND.reference;
    case "J":
      return KIND.long;
    case "F":
      return KIND.float;
    case "D":
      return KIND.double;
    case "V":
      return KIND.void;
    default:
      return KIND.int;
  }
}

/** How many local variables or stack slots a value takes. */
export function slotsOf(kind: Kind): number {
  return kind === KIND.long || kind === KIND.double ? 2 : 1;
}

/** The logarithm of the size of a field or array element. */
export function shiftOf(descriptor: string): number {
  const first = descriptor[0];
  if (first === "B" || first === "Z") return 0;
  if (first === "C" || first === "S") return 1;
  return first === "J" || first === "D" ? 3 : 2;
}

const PARAMETERS_MAX = 255;
/** The cache starts again when it has this many entries, since submissions bring descriptors of their own. */
const CACHED_MAX = 200_000;
const signatures = new Map<string, Signature>();

export function signatureOf(descriptor: string): Signature {
  const known = signatures.get(descriptor);
  if (known !== undefined) return known;
  const parameters: string[] = [];
  let at = 1;
  while (descriptor[at] !== ")") {
    const start = at;
    while (descriptor[at] === "[") at++;
    at = descriptor[at] === "L" ? descriptor.indexOf(";", at) + 1 : at + 1;
    if (at <= start || at >= descriptor.length || parameters.length === PARAMETERS_MAX) malformed("a descriptor");
    parameters.push(descriptor.slice(start, at));
  }
  const signature = { parameters, result: descriptor.slice(at + 1) };
  if (signatures.size === CACHED_MAX) signatures.clear();
  signatures.set(descriptor, signature);
  return signature;
}

/** The name of the class that a descriptor stands for. Primitive types are named `#I`, `#J` and so on. */
export function classNameOf(descriptor: string): string {
  if (descriptor.startsWith("L")) return descriptor.slice(1, -1);
  return descriptor.startsWith("[") ? descriptor : `#${descriptor}`;
}

export function descriptorOf(className: string): string {
  if (className.startsWith("#")) return className.slice(1);
  return className.startsWith("[") ? className : `L${className};`;
}
