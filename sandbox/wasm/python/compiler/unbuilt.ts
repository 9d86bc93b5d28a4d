/** Tuples and instances stay *unbuilt* while they are only on the stack. Many are never built at all. */
import { i64, select } from "../../binary/code.ts";
import { bool } from "./arithmetic.ts";
import { fieldOf, unbuiltAttribute } from "./attributes.ts";
import { identityAt } from "./calls.ts";
import { isInstance } from "./classes.ts";
import type { Emitter } from "./emitter.ts";
import { INTS, isOnly } from "./feedback.ts";
import { Unsupported } from "./heap.ts";
import { TYPE } from "./layout.ts";
import { COMPARISONS, SUBSCRIPT } from "./opcodes.ts";
import { asInt, seenAt } from "./unboxing.ts";
import { isAbsent, type UnbuiltValue, type Value } from "./values.ts";

const ITEMS_MAX = 8;

/** An unbuilt item could be in two places, and would then become two objects. */
const canBeItem = (value: Value): boolean =>
  value.kind === "object"
    ? !value.isOwned
    : value.kind !== "unbuilt" && value.kind !== "slot" && value.kind !== "empty";

/** So would a NaN, which is equal only to its own object. */
function asItem(e: Emitter, value: Value): Value {
  if (value.kind === "float") e.guardNot(isAbsent(value));
  return value;
}

function itemsAt(e: Emitter, depth: number): readonly Value[] | undefined {
  const value = e.peek(depth);
  return value.kind === "unbuilt" && value.type === TYPE.tuple ? value.items : undefined;
}

function finishes(e: Emitter, operands: number, results: readonly Value[] | undefined): boolean {
  if (results !== undefined) e.finish(operands, ...results);
  return results !== undefined;
}

/** For two tuples with the same number of integers. */
function compares(e: Emitter, operand: number): boolean {
  const tuples = [e.peek(1), e.peek()].filter(
    (value): value is UnbuiltValue =>
      value.kind === "unbuilt" && value.seen?.every((each) => isOnly(each, INTS)) === true,
  );
  if (tuples.length < 2 || tuples[0]!.items.length !== tuples[1]!.items.length || e.site.level > 0) return false;
  const [left, right] = tuples.map(({ items, seen }) => items.map((item, i) => asInt(e, item, seen![i]!, false).code));
  const holds = i64[COMPARISONS[operand >> 5]!];
  const test = left!.reduceRight(
    (rest, a, i) => select(i64.eq(a, right![i]!), rest, holds(a, right![i]!)),
    holds(i64.of(0), 0),
  );
  return finishes(e, 2, [bool(e, test)]);
}

/** Each returns whether it has done the instruction's work. */
export const WITHOUT_BUILDING: Readonly<Record<string, (e: Emitter, operand: number) => boolean>> = {
  BUILD_TUPLE: (e, count) => {
    const items = e.state.stack.slice(e.depth - count);
    if (count > ITEMS_MAX || e.site.level > 0 || e.around.program.keepsIdentity || !items.every(canBeItem))
      return false;
    const seen = items.map((_, i) => seenAt(e, count - 1 - i));
    return finishes(e, count, [
      { kind: "unbuilt", type: TYPE.tuple, seen, items: items.map((each) => asItem(e, each)), fields: [] },
    ]);
  },
  COMPARE_OP: compares,
  UNPACK_SEQUENCE: (e, count) => itemsAt(e, 0)?.length === count && finishes(e, 1, itemsAt(e, 0)!.toReversed()),
  BINARY_OP: (e, operand) => {
    const index = e.peek();
    if (operand !== SUBSCRIPT || index.kind !== "int" || index.constant === undefined) return false;
    const item = itemsAt(e, 1)?.at(Number(index.constant));
    return finishes(e, 2, item && [item]);
  },
  CALL: (e, count) => {
    const callable = e.peek(count + 1);
    if (count !== 2 || e.peek(1).kind !== "unbuilt" || callable.kind !== "object" || e.site.level > 0) return false;
    const isTest = callable.constant !== undefined && identityAt(e, count + 1) === e.around.program.known.isinstance;
    const result = isTest ? isInstance(e, count) : undefined;
    return finishes(e, count + 2, result && [result]);
  },
  LOAD_ATTR: (e, operand) => {
    const value = e.peek();
    return value.kind === "unbuilt" && finishes(e, 1, unbuiltAttribute(e, value, operand));
  },
};

/** The instance after this `STORE_ATTR`. */
export function withAttribute(e: Emitter, instance: UnbuiltValue, value: Value): UnbuiltValue {
  const field = fieldOf(e, instance.type);
  if (field === undefined || !canBeItem(value)) throw new Unsupported("an attribute is unusual");
  const { items, fields } = instance;
  const known = fields.findIndex(({ offset }) => offset === field.offset);
  if (known >= 0) return { ...instance, items: items.with(known, asItem(e, value)) };
  return { ...instance, items: [...items, asItem(e, value)], fields: [...fields, field] };
}
