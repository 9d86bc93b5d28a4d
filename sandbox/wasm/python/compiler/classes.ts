/** What the program's own classes define. It holds as long as a class keeps its version. */
import { type Code, i32 } from "../../binary/code.ts";
import type { Emitter } from "./emitter.ts";
import { INTS, isOnly } from "./feedback.ts";
import { Unsupported } from "./heap.ts";
import { CLASS, CLASS_FLAG, TYPE } from "./layout.ts";
import { typeOf } from "./objects.ts";
import { intAt, objectAt, operandAt, seenAt, typeAt } from "./unboxing.ts";
import type { Value } from "./values.ts";

const BASES_MAX = 12;
/** No class before `object` has the attribute. */
export const INHERITED = 0;

export const isOwnClass = (e: Emitter, type: number): boolean =>
  !(e.heap.word(type, CLASS.flags) & CLASS_FLAG.immutable) && e.heap.word(type, CLASS.version) !== 0;

/** The method resolution order, which begins with the class itself. */
export function basesOf({ heap }: Emitter, type: number): readonly number[] {
  const order = heap.word(type, CLASS.order);
  if (heap.sizeOf(order) > BASES_MAX) throw new Unsupported("a class has many bases");
  return Array.from({ length: heap.sizeOf(order) }, (_, i) => heap.item(order, i));
}

/** The address of a class's attribute, or `INHERITED`. It is undefined if a built-in base may have it. */
export function lookUp(e: Emitter, type: number, name: string): number | undefined {
  const { heap } = e;
  for (const base of basesOf(e, type)) {
    if (base === TYPE.object) break;
    const isBuiltIn = heap.word(base, CLASS.flags) & CLASS_FLAG.immutable;
    const places = isBuiltIn ? undefined : heap.placesIn(heap.word(base, CLASS.dict));
    if (places === undefined) return undefined;
    e.namesRead += places.size;
    for (const [key, place] of places) if (heap.text(key) === name) return heap.word(place);
  }
  return INHERITED;
}

/** As `lookUp`, for a plain function. It is kept for the rest of the run. */
export function methodOf(e: Emitter, type: number, name: string): number | undefined {
  const method = lookUp(e, type, name);
  return method && e.heap.typeOf(method) === TYPE.function ? e.heap.pin(method) : undefined;
}

/** The class that the value at this depth is expected to have. */
export function classAt(e: Emitter, depth: number): number | undefined {
  const value = e.peek(depth);
  if (value.kind === "unbuilt") return value.type;
  if (value.kind === "long") return TYPE.int;
  if (value.kind === "int") return isOnly(seenAt(e, depth), INTS) ? TYPE.int : undefined;
  return value.kind === "float" || value.kind === "bool" ? TYPE[value.kind] : typeAt(e, depth);
}

export function guardVersion(e: Emitter, found: Code, type: number): void {
  e.guardNot(i32.ne(i32.load(found, CLASS.version), e.heap.word(type, CLASS.version)));
}

/** Guards the result of `classAt`. */
export function guardClassAt(e: Emitter, depth: number, type: number): void {
  const value = e.peek(depth);
  if (value.kind === "int") intAt(e, depth);
  if (value.kind !== "object") return;
  if (isOwnClass(e, type)) guardVersion(e, typeOf(value.code), type);
  else objectAt(e, depth, type);
}

/** The class that is itself the value at this depth, after a guard. It has no metaclass. */
export function classValueAt(e: Emitter, depth: number): number | undefined {
  const [value, seen] = [e.peek(depth), operandAt(e, depth)];
  if (value.kind !== "object") return undefined;
  if (value.constant !== undefined) return value.type === TYPE.type ? value.constant : undefined;
  if (seen.type !== TYPE.type || seen.identity <= 0) return undefined;
  e.guardNot(i32.ne(value.code, seen.identity));
  return seen.identity;
}

const PLAIN_TYPES: readonly number[] = [TYPE.int, TYPE.float, TYPE.bool, TYPE.str, TYPE.tuple, TYPE.list, TYPE.none];

export function isInstance(e: Emitter, count: number): Value | undefined {
  const type = count === 2 ? classAt(e, 1) : undefined;
  if (type === undefined) return undefined;
  let result: Value | undefined;
  e.attempt(() => {
    // An object can claim another class than its own.
    const isHonest = (): boolean =>
      ["__class__", "__getattribute__"].every((name) => lookUp(e, type, name) === INHERITED);
    const wanted = PLAIN_TYPES.includes(type) || (isOwnClass(e, type) && isHonest()) ? classValueAt(e, 0) : undefined;
    if (wanted === undefined) return;
    guardClassAt(e, 1, type);
    const constant = basesOf(e, type).includes(wanted);
    result = { kind: "bool", code: i32.of(Number(constant)), constant };
  });
  return result;
}
