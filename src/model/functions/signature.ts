/** The signature of a function problem, such as `twoSum(nums: int[], target: int): int[]`. */

export type ScalarType = "int" | "long" | "float" | "bool" | "string";

/** `int[][]` is the scalar `int` at depth 2. */
export interface ValueType {
  readonly scalar: ScalarType;
  readonly depth: number;
}

export interface Parameter {
  readonly name: string;
  readonly type: ValueType;
}

export interface Signature {
  readonly name: string;
  readonly parameters: readonly Parameter[];
  readonly result: ValueType;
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

const SCALARS = new Map<string, ScalarType>([
  ["int", "int"],
  ["integer", "int"],
  ["long", "long"],
  ["float", "float"],
  ["double", "float"],
  ["bool", "bool"],
  ["boolean", "bool"],
  ["string", "string"],
  ["str", "string"],
]);

/** Python's spelling, `def f(xs: list[int]) -> int:`, is accepted too. @throws NotationError */
export function parseSignature(text: string): Signature {
  if (text.length > SIGNATURE_CHARACTERS_MAX)
    throw new NotationError(`a signature can have ${SIGNATURE_CHARACTERS_MAX} characters`);
  const [, name, list = "", result = ""] =
    /^(?:def )?([^\s(]+) ?\(([^()]*)\) ?(?::|->)([^:]+):?$/.exec(text.trim().replaceAll(/\s+/g, " ")) ?? [];
  if (name === undefined)
    throw new NotationError(`write the name, the parameters and the result's type, as in ${EXAMPLE_SIGNATURE}`);
  const parameters = list.trim() === "" ? [] : list.split(",").map(parseParameter);
  if (parameters.length > PARAMETERS_MAX) throw new NotationError(`a function can have ${PARAMETERS_MAX} parameters`);
  const repeated = parameters.find((each, index) => parameters.findIndex((other) => other.name === each.name) < index);
  if (repeated !== undefined) throw new NotationError(`two parameters are named "${repeated.name}"`);
  return { name: parseName(name), parameters, result: parseType(result) };
}

function parseParameter(text: string): Parameter {
  const [name = "", type, ...more] = text.split(":");
  if (type === undefined || more.length > 0)
    throw new NotationError(`write the parameter "${text.trim()}" as a name and a type, as in nums: int[]`);
  return { name: parseName(name.trim()), type: parseType(type) };
}

function parseName(name: string): string {
  if (/^[A-Za-z]\w*$/.test(name)) return name;
  throw new NotationError(`"${name}" is not a valid name: start with a letter, and use only A to Z, digits and _`);
}

function parseType(text: string): ValueType {
  const written = text.trim();
  const list = /^(?:(.*)\[ ?\]|list\[(.*)\])$/i.exec(written);
  if (list !== null) {
    const { scalar, depth } = parseType(list[1] ?? list[2] ?? "");
    if (depth === DEPTH_MAX) throw new NotationError(`lists can be nested ${DEPTH_MAX} deep`);
    return { scalar, depth: depth + 1 };
  }
  const scalar = SCALARS.get(written.toLowerCase());
  if (scalar === undefined)
    throw new NotationError(`"${written}" is not a type: use int, long, float, bool or string, with [] for a list`);
  return { scalar, depth: 0 };
}

export function elementOf({ scalar, depth }: ValueType): ValueType {
  return { scalar, depth: depth - 1 };
}

export function formatType({ scalar, depth }: ValueType): string {
  return scalar + "[]".repeat(depth);
}

export function formatParameters({ parameters }: Signature): string {
  return parameters.map(({ name, type }) => `${name}: ${formatType(type)}`).join(", ");
}

export function formatSignature(signature: Signature): string {
  return `${signature.name}(${formatParameters(signature)}): ${formatType(signature.result)}`;
}
