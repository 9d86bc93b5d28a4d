/** The signature of a function problem, such as `twoSum(nums: int[], target: int): int[]`. */

export type ScalarType = "int" | "long" | "float" | "bool" | "string" | "char";
export const NODE_TYPES = ["ListNode", "TreeNode"] as const;
export type NodeType = (typeof NODE_TYPES)[number];

/** `int[][]` is `int` at depth 2. Packed problems store types in this form. */
export interface ValueType {
  /** What is left without the lists around it. */
  readonly scalar: ScalarType | NodeType | "map" | "tuple" | "optional";
  readonly depth: number;
  /** A map's key and value, a tuple's members, or the type that may be null. */
  readonly parts?: readonly ValueType[];
}

export type Kind = ValueType["scalar"] | "list";

export interface Parameter {
  readonly name: string;
  readonly type: ValueType;
}

export interface Signature {
  readonly name: string;
  readonly parameters: readonly Parameter[];
  readonly result: ValueType;
  /** The function is `void`, and its result is its first argument after the call. */
  readonly inPlace?: true;
}

/** A signature or a value is not written correctly. The message is for the person who wrote it. */
export class NotationError extends Error {
  override readonly name = "NotationError";
}

/** Returns what `read` returns, or the mistake that it found. */
export function orMistake<T>(read: () => T): T | NotationError {
  try {
    return read();
  } catch (error) {
    if (error instanceof NotationError) return error;
    throw error;
  }
}

export const EXAMPLE_SIGNATURE = "twoSum(nums: int[], target: int): int[]";
/** These keep the generated code small. In C, every level of a list is another parameter. */
export const SIGNATURE_CHARACTERS_MAX = 1_000;
const PARAMETERS_MAX = 20;
const DEPTH_MAX = 4;

const KEY_KINDS: readonly Kind[] = ["int", "long", "bool", "string", "char"];
const CHANGEABLE_KINDS: readonly Kind[] = ["list", "map", ...NODE_TYPES];

const NAMED_TYPES = new Map<string, ScalarType | NodeType>([
  ["int", "int"],
  ["integer", "int"],
  ["long", "long"],
  ["float", "float"],
  ["double", "float"],
  ["bool", "bool"],
  ["boolean", "bool"],
  ["string", "string"],
  ["str", "string"],
  ["char", "char"],
  ["character", "char"],
  ["listnode", "ListNode"],
  ["treenode", "TreeNode"],
]);

/** Python's spelling, `def f(xs: list[int]) -> int:`, is accepted too. @throws NotationError */
export function parseSignature(text: string): Signature {
  if (text.length > SIGNATURE_CHARACTERS_MAX)
    throw new NotationError(`a signature can have ${SIGNATURE_CHARACTERS_MAX} characters`);
  const [, name, list = "", result = ""] =
    /^(?:def )?([^\s(]+) ?\((.*)\) ?(?::|->)([^:]+):?$/.exec(text.trim().replaceAll(/\s+/g, " ")) ?? [];
  if (name === undefined)
    throw new NotationError(`write the name, the parameters and the result's type, as in ${EXAMPLE_SIGNATURE}`);
  const written = splitOutsideBrackets(list, ",");
  if (written[0] === "self" || written[0] === "cls") written.shift();
  if (written.at(-1) === "") written.pop();
  const parameters = written.map(parseParameter);
  if (parameters.length > PARAMETERS_MAX) throw new NotationError(`a function can have ${PARAMETERS_MAX} parameters`);
  const repeated = parameters.find((each, index) => parameters.findIndex((other) => other.name === each.name) < index);
  if (repeated !== undefined) throw new NotationError(`two parameters are named "${repeated.name}"`);
  const head = { name: parseName(name), parameters };
  if (!/^(?:void|None)$/.test(result.trim())) return { ...head, result: parseType(result) };
  const changed = parameters[0]?.type;
  if (changed === undefined || !CHANGEABLE_KINDS.includes(kindOf(changed)))
    throw new NotationError("a function without a result must change its first parameter: a list, a map or a tree");
  return { ...head, result: changed, inPlace: true };
}

function splitOutsideBrackets(text: string, separator: string): string[] {
  const parts: string[] = [];
  let depth = 0;
  let start = 0;
  for (let at = 0; at < text.length; at += 1) {
    if ("[(<".includes(text.charAt(at))) depth += 1;
    else if ("])>".includes(text.charAt(at))) depth -= 1;
    else if (text[at] === separator && depth === 0) {
      parts.push(text.slice(start, at).trim());
      start = at + 1;
    }
  }
  return [...parts, text.slice(start).trim()];
}

function parseParameter(text: string): Parameter {
  const [name = "", type, ...more] = text.split(":");
  if (type === undefined || more.length > 0)
    throw new NotationError(`write the parameter "${text.trim()}" as a name and a type, as in nums: int[]`);
  if (type.includes("="))
    throw new NotationError(`remove the default value of ${name.trim()}, because every test gives all arguments`);
  return { name: parseName(name.trim()), type: parseType(type) };
}

function parseName(name: string): string {
  if (/^[A-Za-z]\w*$/.test(name)) return name;
  throw new NotationError(`"${name}" is not a valid name: start with a letter, and use only A to Z, digits and _`);
}

function parseType(text: string): ValueType {
  // Python puts the name of a class in quotes before it is defined.
  const type = readType(text.replaceAll(/["']|\btyping\./g, ""));
  if (nestingOf(type) > DEPTH_MAX) throw new NotationError(`lists, maps and tuples can be nested ${DEPTH_MAX} deep`);
  return type;
}

export function nestingOf({ scalar, depth, parts }: ValueType): number {
  if (parts === undefined) return depth;
  return depth + (scalar === "optional" ? 0 : 1) + Math.max(...parts.map(nestingOf));
}

function readType(text: string): ValueType {
  const written = text.trim();
  const choices = splitOutsideBrackets(written, "|");
  if (choices.length > 1) return readUnion(choices);
  if (written.endsWith("?")) return optionalOf(readType(written.slice(0, -1)));
  const [, element] = /^(.*)\[ ?\]$/.exec(written) ?? [];
  if (element !== undefined) return listOf(readType(element));
  const [, name = "", inside] = /^(\w*) ?[[<(](.*)[\]>)]$/.exec(written) ?? [];
  const generic = inside === undefined ? undefined : readGeneric(name.toLowerCase(), splitOutsideBrackets(inside, ","));
  if (generic !== undefined && !written.startsWith("[")) return generic;
  const scalar = NAMED_TYPES.get(written.toLowerCase());
  if (scalar !== undefined) return { scalar, depth: 0 };
  throw new NotationError(
    `"${written}" is not a type: use int, long, float, bool, string, char, ListNode or TreeNode, ` +
      "or combine them as in int[], int?, map[string, int] and tuple[int, bool]",
  );
}

function readGeneric(name: string, parts: readonly string[]): ValueType | undefined {
  const [first = "", second] = parts;
  if (name === "union") return readUnion(parts);
  if (parts.length === 1) {
    if (name === "") return readType(first);
    if (name === "optional") return optionalOf(readType(first));
    if (name === "list" || name === "sequence") return listOf(readType(first));
  }
  if (name === "tuple" && parts.length === 2 && second === "...") return listOf(readType(first));
  if (name === "tuple" || name === "") return { scalar: "tuple", depth: 0, parts: parts.map(readType) };
  if (!["map", "dict", "mapping"].includes(name) || parts.length !== 2) return undefined;
  const map: ValueType = { scalar: "map", depth: 0, parts: parts.map(readType) };
  if (KEY_KINDS.includes(kindOf(childOf(map)))) return map;
  throw new NotationError(`the keys of a map must have one of the types ${KEY_KINDS.join(", ")}`);
}

function readUnion(choices: readonly string[]): ValueType {
  const [only, ...others] = choices.filter((choice) => choice !== "None" && choice !== "null");
  if (only === undefined || others.length > 0)
    throw new NotationError(`"${choices.join(" | ")}" is not a type: a value can only be of one type, or null`);
  return choices.length === 1 ? readType(only) : optionalOf(readType(only));
}

const listOf = (type: ValueType): ValueType => ({ ...type, depth: type.depth + 1 });
const optionalOf = (type: ValueType): ValueType =>
  mayBeNull(type) ? type : { scalar: "optional", depth: 0, parts: [type] };

export function kindOf({ scalar, depth }: ValueType): Kind {
  return depth > 0 ? "list" : scalar;
}

export function isNode(kind: string): kind is NodeType {
  return kind === "ListNode" || kind === "TreeNode";
}

/** An empty linked list or tree is null. */
export function mayBeNull(type: ValueType): boolean {
  return kindOf(type) === "optional" || isNode(kindOf(type));
}

export function elementOf({ scalar, depth, parts }: ValueType): ValueType {
  return parts === undefined ? { scalar, depth: depth - 1 } : { scalar, depth: depth - 1, parts };
}

const INT: ValueType = { scalar: "int", depth: 0 };
const OPTIONAL_INT = optionalOf(INT);

/** The type of a value's child. A map's keys and values alternate. */
export function childOf(type: ValueType, index = 0): ValueType {
  if (type.depth > 0) return elementOf(type);
  if (type.parts !== undefined) return type.parts[index % type.parts.length]!;
  return type.scalar === "TreeNode" ? OPTIONAL_INT : INT;
}

export function contains(type: ValueType, scalar: ValueType["scalar"]): boolean {
  return type.scalar === scalar || type.parts?.some((part) => contains(part, scalar)) === true;
}

export function typesOf({ parameters, result }: Signature): readonly ValueType[] {
  return [...parameters.map(({ type }) => type), result];
}

export function nodesOf(signature: Signature): readonly NodeType[] {
  return NODE_TYPES.filter((node) => typesOf(signature).some((type) => contains(type, node)));
}

export function formatType({ scalar, depth, parts }: ValueType): string {
  const brackets = "[]".repeat(depth);
  if (parts === undefined) return scalar + brackets;
  const inside = parts.map(formatType).join(", ");
  return (scalar === "optional" ? `${inside}?` : `${scalar}[${inside}]`) + brackets;
}

export function formatParameters({ parameters }: Signature): string {
  return parameters.map(({ name, type }) => `${name}: ${formatType(type)}`).join(", ");
}

export function formatSignature(signature: Signature): string {
  return `${signature.name}(${formatParameters(signature)}): ${signature.inPlace ? "void" : formatType(signature.result)}`;
}
