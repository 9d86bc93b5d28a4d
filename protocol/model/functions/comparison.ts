/** Compares what a function returned with the expected result. */
import { isText, LENGTH_BYTES, Value } from "./encoding.ts";
import { childOf, contains, NotationError } from "./signature.ts";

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
  let absoluteTolerance = 0;
  let relativeTolerance = 0;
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

/** On how many levels, from the outside, the order of lists is free. */
export function freeLevelsOf({ order }: ResultRules): number {
  return { exact: 0, any_order: 1, any_order_nested: Infinity }[order];
}

const levelsInside = ({ kind }: Value, levels: number): number => (kind === "optional" ? levels : levels - 1);
const hasFreeOrder = ({ kind }: Value, levels: number): boolean =>
  levels > 0 && (kind === "list" || kind === "ListNode");

/** Whether this is a list whose elements have floats inside them. */
export function hasRowsOfFloats({ kind, type }: Value): boolean {
  return kind === "list" && (type.depth > 1 || type.parts !== undefined) && contains(type, "float");
}

export function isSameResult(got: Value, expected: Value, rules: ResultRules): boolean {
  const { absoluteTolerance, relativeTolerance } = rules;
  const isTolerant = absoluteTolerance + relativeTolerance > 0;
  const isClose = (a: number, b: number): boolean =>
    Number.isFinite(b) && Math.abs(a - b) <= Math.max(absoluteTolerance, relativeTolerance * Math.abs(b));
  const isSame = (a: Value, b: Value, levels: number): boolean => {
    if (a.isScalar)
      return compare(a, b) === 0 || (a.kind === "float" && isClose(Number(a.scalar()), Number(b.scalar())));
    if (a.length !== b.length || a.link !== b.link) return false;
    const fits = (x: Value, y: Value): boolean => isSame(x, y, levelsInside(a, levels));
    if (firstMismatch(a, b, fits) === undefined) return true;
    const mayPair = isTolerant && levels > 0 && hasRowsOfFloats(a) && a.length <= PAIRED_ROWS_MAX;
    return mayPair && canPair([...a.children()], [...b.children()], fits);
  };
  const gotBytes = got.bytes();
  const expectedBytes = expected.bytes();
  if (gotBytes.length !== expectedBytes.length) return false;
  if (gotBytes.every((byte, at) => byte === expectedBytes[at])) return true;
  const levels = freeLevelsOf(rules);
  return isSame(sorted(got, levels), sorted(expected, levels), levels);
}

/** A copy in which the maps and the lists with a free order are sorted. */
function sorted(original: Value, freeLevels: number): Value {
  if (freeLevels === 0 && !contains(original.type, "map")) return original;
  const bytes = original.bytes().slice();
  const spare = new Uint8Array(bytes.length);
  const sort = (value: Value, levels: number): void => {
    if (value.isScalar) return;
    const isMap = value.kind === "map";
    const starts: number[] = [];
    let index = 0;
    for (const child of value.children()) {
      sort(child, levelsInside(value, levels));
      if (isMap ? index % 2 === 0 : hasFreeOrder(value, levels)) starts.push(child.start);
      index += 1;
    }
    if (starts.length < 2) return;
    const type = childOf(value.type);
    const childAt = (start: number): Value => new Value(type, value.view, start);
    let size = 0;
    for (const start of starts.sort((a, b) => compare(childAt(a), childAt(b)))) {
      const { end } = isMap ? new Value(childOf(value.type, 1), value.view, childAt(start).end) : childAt(start);
      for (let at = start; at < end; at += 1) spare[size++] = bytes[at]!;
    }
    bytes.set(spare.subarray(0, size), value.start + LENGTH_BYTES);
  };
  const copy = Value.of(original.type, bytes);
  sort(copy, freeLevels);
  return copy;
}

function compare(a: Value, b: Value): number {
  if (a.isScalar && !isText(a.kind)) {
    const x = a.scalar()!;
    const y = b.scalar()!;
    if (Number.isNaN(x) || Number.isNaN(y)) return Number(Number.isNaN(x)) - Number(Number.isNaN(y));
    return x < y ? -1 : Number(x > y);
  }
  let order = a.length - b.length || (a.link ?? -1) - (b.link ?? -1);
  if (isText(a.kind)) {
    for (let at = LENGTH_BYTES; order === 0 && at < LENGTH_BYTES + a.length; at += 1)
      order = a.view.getUint8(a.start + at) - b.view.getUint8(b.start + at);
  } else if (order === 0) firstMismatch(a, b, (x, y) => (order = compare(x, y)) === 0);
  return order;
}

/** Children that only one of the values has are ignored. */
function firstMismatch(a: Value, b: Value, fits: (a: Value, b: Value) => boolean): Difference | undefined {
  const others = b.children();
  let index = 0;
  for (const got of a.children()) {
    const expected = others.next().value;
    if (expected === undefined) break;
    if (!fits(got, expected)) return { index: a.kind === "optional" ? "" : `[${index}]`, got, expected };
    index += 1;
  }
  return undefined;
}

/** Pairing takes quadratic time and memory. */
export const PAIRED_ROWS_MAX = 1_000;

/**
 * Rounding errors can sort rows of floats differently: [1.0000001, 2] comes after [1, 3], but [1, 2] comes before it.
 * So this looks for a perfect matching, with augmenting paths.
 */
function canPair(got: readonly Value[], expected: readonly Value[], fits: (a: Value, b: Value) => boolean): boolean {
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
    candidates.push([...expected.keys()].filter((index) => fits(value, expected[index]!)));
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
  const outer = got.isScalar || got.kind === "map" ? undefined : firstMismatch(got, expected, isSame);
  if (outer === undefined) return undefined;
  const inner = firstDifference(outer.got, outer.expected, isSame);
  const index = outer.index + (inner?.index ?? "");
  return index === "" ? undefined : { ...(inner ?? outer), index };
}
