/** Compares what a function returned with the expected result. */
import { NotationError } from "./signature.ts";
import { isList, type Value } from "./values.ts";

/** `any_order` frees the order of the outermost list, and `any_order_nested` that of the lists inside it too. */
export const RESULT_ORDERS = ["exact", "any_order", "any_order_nested"] as const;
export type ResultOrder = (typeof RESULT_ORDERS)[number];

export interface ResultRules {
  readonly order: ResultOrder;
  readonly absoluteTolerance: number;
  readonly relativeTolerance: number;
}

/** Reads a test's `output_validator_args`. @throws NotationError */
export function parseResultRules(args: readonly string[]): ResultRules {
  let order: ResultOrder = "exact";
  let [absoluteTolerance, relativeTolerance] = [0, 0];
  for (let index = 0; index < args.length; index += 1) {
    const arg = args[index] ?? "";
    if (arg === "any_order" || arg === "any_order_nested") order = arg;
    else if (/^float_(?:absolute_|relative_)?tolerance$/.test(arg)) {
      const tolerance = Number(args[++index]);
      if (!Number.isFinite(tolerance) || tolerance < 0) throw new NotationError(`${arg} needs a number, such as 1e-6`);
      if (arg !== "float_relative_tolerance") absoluteTolerance = tolerance;
      if (arg !== "float_absolute_tolerance") relativeTolerance = tolerance;
    } else if (arg !== "case_sensitive" && arg !== "space_change_sensitive")
      throw new NotationError(`results are compared with float_tolerance, any_order or any_order_nested, not "${arg}"`);
  }
  return { order, absoluteTolerance, relativeTolerance };
}

/** @param areFloats only floats have a tolerance. */
export function isSameResult(got: Value, expected: Value, rules: ResultRules, areFloats: boolean): boolean {
  const { order, absoluteTolerance, relativeTolerance } = rules;
  const isTolerant = areFloats && absoluteTolerance + relativeTolerance > 0;
  const isSame = (a: Value, b: Value, freeLevels: number): boolean => {
    if (isList(a) && isList(b)) {
      const fits = (x: Value, y: Value): boolean => isSame(x, y, freeLevels - 1);
      if (a.length !== b.length) return false;
      if (a.every((each, index) => fits(each, b[index] ?? null))) return true;
      return isTolerant && freeLevels > 0 && a.some(isList) && canPair(a, b, fits);
    }
    if (a === b || Object.is(a, b)) return true;
    if (!isTolerant || typeof a !== "number" || typeof b !== "number" || !Number.isFinite(b)) return false;
    return Math.abs(a - b) <= Math.max(absoluteTolerance, relativeTolerance * Math.abs(b));
  };
  const levels = { exact: 0, any_order: 1, any_order_nested: Infinity }[order];
  return isSame(sorted(got, levels), sorted(expected, levels), levels);
}

function sorted(value: Value, levels: number): Value {
  return levels > 0 && isList(value) ? value.map((each) => sorted(each, levels - 1)).sort(compare) : value;
}

const isUnordered = (value: Value): boolean => value === null || Number.isNaN(value);

function compare(a: Value, b: Value): number {
  if (isUnordered(a) || isUnordered(b)) return Number(isUnordered(a)) - Number(isUnordered(b));
  if (!isList(a) || !isList(b)) return a! < b! ? -1 : Number(a! > b!);
  let order = a.length - b.length;
  for (let index = 0; order === 0 && index < a.length; index += 1) order = compare(a[index] ?? null, b[index] ?? null);
  return order;
}

/** Pairing takes quadratic time and memory. */
export const PAIRED_ROWS_MAX = 1_000;

/**
 * Rounding errors can sort rows of floats differently: [1.0000001, 2] comes after [1, 3], but [1, 2] comes before it.
 * So this looks for a perfect matching, with augmenting paths.
 */
function canPair(got: readonly Value[], expected: readonly Value[], fits: (a: Value, b: Value) => boolean): boolean {
  if (got.length > PAIRED_ROWS_MAX) return false;
  const candidates: number[][] = [];
  const partners = new Map<number, number>();
  const place = (row: number, seen: Set<number>): boolean => {
    const places = candidates[row] ?? [];
    const found =
      places.find((index) => !partners.has(index)) ??
      places.find((index) => !seen.has(index) && place(partners.get(index)!, seen.add(index)));
    if (found !== undefined) partners.set(found, row);
    return found !== undefined;
  };
  return got.every((value, row) => {
    candidates.push([...expected.keys()].filter((index) => fits(value, expected[index] ?? null)));
    return place(row, new Set());
  });
}

export interface Difference {
  /** As in `[3][0]`. */
  readonly index: string;
  readonly got: Value;
  readonly expected: Value;
}

/** The first element that differs, or undefined if the values are not lists or differ only in length. */
export function firstDifference(
  got: Value,
  expected: Value,
  isSame: (a: Value, b: Value) => boolean,
): Difference | undefined {
  if (!isList(got) || !isList(expected)) return undefined;
  const at = got.findIndex((each, index) => index < expected.length && !isSame(each, expected[index] ?? null));
  if (at < 0) return undefined;
  const pair = { got: got[at] ?? null, expected: expected[at] ?? null };
  const inner = firstDifference(pair.got, pair.expected, isSame);
  return { ...(inner ?? pair), index: `[${at}]${inner?.index ?? ""}` };
}
