/** Subscripts, and the instructions that build containers or take them apart. */
import { br, type Code, drop, either, END, f64, i32, I32, i64, I64, openBlock, set, when } from "../../binary/code.ts";
import { hasRoomFor } from "../allocator.ts";
import { arrayItem, canStore, formatAt, storeInArray } from "./arrays.ts";
import { type Emitter, frame } from "./emitter.ts";
import { INTS, isOnly, NUMBERS, SEEN } from "./feedback.ts";
import { Unsupported } from "./heap.ts";
import { ADDRESS, BYTEARRAY, BYTES, FLOAT, INT, LIST, OBJECT, STRING, TUPLE, TYPE } from "./layout.ts";
import { cpython, helper } from "./linkage.ts";
import {
  all,
  at,
  DIGIT_BITS,
  DIGIT_MASK,
  hasType,
  incref,
  isImmortal,
  isSole,
  loadScattered,
  sizeOf,
  smallInt,
  thread,
} from "./objects.ts";
import { UNKNOWN } from "./runtime/containers.ts";
import { intAt, kindFor, objectAt, seenAt, typeAt, unbox } from "./unboxing.ts";
import { borrowed, type IntValue, type ObjectValue, owned, type Value } from "./values.ts";
import { takeSlot, type Translation } from "./variables.ts";

const ITEMS_MAX = 30;
const LIST_TO_TUPLE = 6;
const none = i32.of(ADDRESS.none);

/** The type of a container whose operation may have code of its own. */
export const containerAt = (e: Emitter, depth: number): number | undefined =>
  e.site.level === 0 ? typeAt(e, depth) : undefined;
const isDict = (e: Emitter, type: number | undefined): boolean =>
  type === TYPE.dict || type === e.around.program.known.defaultdict;

/** The index on top of the stack as an `i32` within the container. */
function positionIn(e: Emitter, container: Code): IntValue {
  const index = intAt(e, 0);
  const size = i64.extendU(sizeOf(container));
  const mayBeNegative = index.constant === undefined ? seenAt(e, 0) & SEEN.negative : index.constant < 0;
  const position = mayBeNegative
    ? e.temporary(I64, i64.add(index.code, i64.and(size, i64.shr(index.code, 63))))
    : index.code;
  e.guardNot(i64.geU(position, size));
  return { ...index, code: i32.wrap(position) };
}

const loadItem = (place: Code, offset: number, { isScattered }: IntValue): Code =>
  isScattered ? loadScattered(place, offset) : i32.load(place, offset);

/** The one-character string at a position of an ASCII string. */
export function characterAt(e: Emitter, text: Code, position: Code): ObjectValue {
  e.guard(i32.eq(i32.and(i32.load(text, STRING.state), STRING.compactAscii), STRING.compactAscii));
  return character(e, i32.load8(i32.add(text, position), STRING.asciiData));
}

export const character = (e: Emitter, ascii: Code): ObjectValue =>
  borrowed(e.temporary(I32, i32.add(i32.mul(ascii, 24), ADDRESS.characters)), TYPE.str);

/** The address of the value of the integer key on the stack, or 0. */
export function findInDict(e: Emitter, dict: Code, key: IntValue): Code {
  const place = e.temporary(I32, helper.findInDict(dict, key.code));
  e.guardNot(i32.eq(place, UNKNOWN));
  return place;
}

/** For a value that stays on the stack. */
export const keyObject = (e: Emitter, key: Value): ObjectValue =>
  key.kind === "object" ? borrowed(key.code) : e.own(key, true);

function itemOf(e: Emitter, type: number | undefined): Value | undefined {
  if (type === undefined || !isOnly(seenAt(e, 0), INTS | SEEN.bool)) return undefined;
  if (type === TYPE.dict && isOnly(seenAt(e, 0), INTS)) {
    const place = findInDict(e, objectAt(e, 1, type), intAt(e, 0));
    e.guard(place);
    return { ...borrowed(e.temporary(I32, i32.load(place))), isScattered: true };
  }
  const format = type === e.around.program.known.array ? formatAt(e, 1) : undefined;
  if (format !== undefined) {
    const array = objectAt(e, 1, type);
    return arrayItem(e, array, positionIn(e, array), format);
  }
  if (!([TYPE.list, TYPE.tuple, TYPE.str, TYPE.bytes, TYPE.bytearray] as number[]).includes(type)) return undefined;
  const container = objectAt(e, 1, type);
  const position = positionIn(e, container);
  if (type === TYPE.str) return characterAt(e, container, position.code);
  if (type === TYPE.list || type === TYPE.tuple) {
    const item =
      type === TYPE.list
        ? loadItem(at(i32.load(container, LIST.items), position.code), 0, position)
        : i32.load(at(container, position.code), TUPLE.items);
    return { ...borrowed(e.temporary(I32, item)), isScattered: position.isScattered === true };
  }
  const data = type === TYPE.bytes ? i32.add(container, BYTES.data) : i32.load(container, BYTEARRAY.start);
  const code = e.temporary(I64, i64.extendU(i32.load8(i32.add(data, position.code))));
  return { kind: "int", code, bits: 8, isScattered: true };
}

export function subscript(e: Emitter): void {
  const type = containerAt(e, 1);
  const item = itemOf(e, type);
  if (item !== undefined) return e.finish(2, item);
  if (!isDict(e, type) || !isOnly(seenAt(e, 0), INTS)) return e.computeObject(2, cpython.PyObject_GetItem);
  const dict = objectAt(e, 1, type);
  const place = findInDict(e, dict, intAt(e, 0));
  const result = e.temporary(I32);
  e.secure();
  e.act(when(place, set(result, i32.load(place)), incref(result)));
  e.rarelyLetOthersRun(i32.eqz(place), () => {
    const boxed = keyObject(e, e.peek());
    e.emit(set(result, cpython.PyObject_GetItem(dict, boxed.code)));
    e.releaseNow([boxed]);
    e.raiseIf(i32.eqz(result));
  });
  e.finish(2, owned(result));
}

/** Replaces the item at a place by the value, which is no longer on the stack. */
export function overwrite(e: Emitter, place: Code, value: Value, seen: number, old = i32.load(place)): void {
  const isUnboxed = !e.site.freesObjects && !e.around.program.keepsIdentity;
  const held = isUnboxed && (value.kind === "int" || value.kind === "float") ? undefined : e.own(value, true);
  e.secure();
  const previous = e.temporary(I32, old);
  if (held !== undefined) {
    e.act(i32.store(place, 0, held.code));
    e.release(previous);
  } else if (value.kind === "float") {
    const slowly = e.mayDoom(helper.storeFloat(place, value.code, i32.of(0)));
    e.act(either(isSole(previous, TYPE.float), f64.store(previous, FLOAT.value, value.code), slowly));
  } else if (value.kind === "int") e.act(overwriteWithInt(e, place, previous, value, seen));
}

/** The usual cases need no call: a small number replaces another, or a number that nothing else has gets new digits. */
function overwriteWithInt(e: Emitter, place: Code, old: Code, { code, constant }: IntValue, seen: number): Code {
  const done = Symbol();
  const attempt = (test: Code, ...body: readonly Code[]): Code => when(test, body, br(done));
  const isBetween = (low: number, high: bigint): Code => i64.ltU(i64.sub(code, low), high - BigInt(low));
  const small = attempt(all(i64.leU(i64.add(code, 5), 261), isImmortal(old)), i32.store(place, 0, smallInt(code)));
  const compact = attempt(
    all(isSole(old, TYPE.int), isBetween(257, 2n ** 30n)),
    i64.store(old, INT.tag, i64.or(i64.shl(code, 32), 8)),
  );
  // After `a[i] += x` and `a[i] %= m`, the number has one digit again, but it still has room for two.
  const wide = attempt(
    all(isSole(old, TYPE.int), hasRoomFor(old, INT.digits + 8), isBetween(2 ** 30, 2n ** 60n)),
    i32.store(old, INT.tag, i32.of(16)),
    i32.store(old, INT.digits, i32.and(i32.wrap(code), DIGIT_MASK)),
    i32.store(old, INT.digits + 4, i32.wrap(i64.shrU(code, DIGIT_BITS))),
  );
  const magnitude = i64.sub(i64.of(0), code);
  const negative = attempt(
    all(isSole(old, TYPE.int), i64.ltU(i64.sub(magnitude, 6), 2 ** 30 - 6)),
    i64.store(old, INT.tag, i64.or(i64.shl(magnitude, 32), 10)),
  );
  const negativeWide = attempt(
    all(
      isSole(old, TYPE.int),
      i32.eq(i32.load(old, INT.tag), 18),
      i64.ltU(i64.sub(magnitude, 2 ** 30), 2n ** 60n - 2n ** 30n),
    ),
    i32.store(old, INT.digits, i32.and(i32.wrap(magnitude), DIGIT_MASK)),
    i32.store(old, INT.digits + 4, i32.wrap(i64.shrU(magnitude, DIGIT_BITS))),
  );
  const negatives = seen & SEEN.negative ? when(i64.lt(code, -5), seen & SEEN.wide ? negativeWide : [], negative) : [];
  // A table often keeps an entry, as in `best[i] = max(best[i], other)`.
  const isSame = i64.eq(i64.load(old, INT.tag), i64.or(i64.shl(code, 32), 8));
  const same = attempt(all(isSame, hasType(old, TYPE.int), isBetween(257, 2n ** 30n)));
  const usual = constant === undefined ? [seen & SEEN.wide ? wide : [], negatives, compact, small, same] : small;
  return [openBlock(done), usual, e.mayDoom(helper.storeInt(place, code)), END];
}

/** Removes the value at this depth from the stack, and leaves a placeholder. */
export function takeAt(e: Emitter, depth: number): Value {
  const value = e.peek(depth);
  e.replace(depth, { kind: "empty" });
  return value;
}

/** A container that was only borrowed may be freed by the store, so it is dropped from the stack first. */
export function dropBorrowed(e: Emitter, count: number): void {
  for (let depth = 0; depth < count; depth++) {
    const value = e.peek(depth);
    if (value.kind === "object" && !value.isOwned) takeAt(e, depth);
  }
}

function storeSubscript(e: Emitter): void {
  const [type, key, seen] = [containerAt(e, 1), seenAt(e, 0), seenAt(e, 2)];
  if (type === TYPE.list && isOnly(key, INTS | SEEN.bool)) {
    const list = objectAt(e, 1, type);
    const position = positionIn(e, list);
    const place = e.temporary(I32, at(i32.load(list, LIST.items), position.code));
    const value = takeAt(e, 2);
    dropBorrowed(e, 2);
    overwrite(e, place, value, seen, loadItem(place, 0, position));
    return e.finish(3);
  }
  const format = type === e.around.program.known.array ? formatAt(e, 1) : undefined;
  if (format !== undefined && isOnly(key, INTS) && canStore(e, format)) {
    const array = objectAt(e, 1, type);
    storeInArray(e, array, positionIn(e, array).code, format);
    return e.finish(3);
  }
  if (type === TYPE.bytearray && isOnly(key, INTS) && isOnly(seen, INTS | SEEN.bool)) {
    const array = objectAt(e, 1, type);
    const [position, value] = [positionIn(e, array), intAt(e, 2)];
    e.guard(i64.leU(value.code, 255));
    e.act(i32.store8(i32.add(i32.load(array, BYTEARRAY.start), position.code), 0, i32.wrap(value.code)));
    return e.finish(3);
  }
  if (!isDict(e, type) || !isOnly(key, INTS) || e.site.freesObjects)
    return void e.perform(3, (value, container, index) => cpython.PyObject_SetItem(container, index, value));
  const dict = objectAt(e, 1, type);
  const place = findInDict(e, dict, intAt(e, 0));
  // A new key would move the globals.
  e.guardNot(i32.eq(dict, e.around.region.globals));
  e.secure();
  const [value, index] = [takeAt(e, 2), e.peek()];
  // No key with the same hash is there, so inserting it compares nothing.
  const insert = e.aside(() => {
    const objects = [keyObject(e, index), e.own(value, true)] as const;
    e.emit(drop(cpython.PyDict_SetItem(dict, objects[0].code, objects[1].code)));
    e.releaseNow(objects);
  });
  e.act(
    either(
      place,
      e.aside(() => overwrite(e, place, value, seen)),
      insert,
    ),
  );
  e.finish(3);
}

const contains: Translation = (e, isNegated) => {
  const [type, key] = [containerAt(e, 0), seenAt(e, 1)];
  let found: Code;
  if (isDict(e, type) && isOnly(key, INTS)) found = findInDict(e, objectAt(e, 0, type), intAt(e, 1));
  else if (type === TYPE.set && isOnly(key, INTS)) {
    found = e.temporary(I32, helper.findInSet(objectAt(e, 0, type), intAt(e, 1).code));
    e.guardNot(i32.eq(found, UNKNOWN));
  } else if (
    (type === TYPE.list || type === TYPE.tuple) &&
    e.peek(1).kind === "object" &&
    isOnly(key, NUMBERS & ~SEEN.bool)
  ) {
    found = e.temporary(I32, helper.findInSequence(objectAt(e, 0, type), objectAt(e, 1)));
    e.guardNot(i32.eq(found, UNKNOWN));
  } else {
    found = e.perform(2, (item, container) => cpython.PySequence_Contains(container, item));
    e.push({ kind: "empty" }, { kind: "empty" });
  }
  e.finish(2, { kind: "bool", code: e.temporary(I32, (isNegated ? i32.eq : i32.ne)(found, 0)) });
};

/** Appends the top of the stack, which it removes. */
export function append(e: Emitter, list: Code): void {
  const item = e.own(e.pop(1)[0]!, true).code;
  const size = e.temporary(I32, sizeOf(list));
  e.act(
    either(
      i32.lt(size, i32.load(list, LIST.allocated)),
      [i32.store(at(i32.load(list, LIST.items), size), 0, item), i32.store(list, OBJECT.size, i32.add(size, 1))],
      drop(cpython._PyList_AppendTakeRefListResize(list, item)),
    ),
  );
}

function build(e: Emitter, count: number, type: number): void {
  if (count > ITEMS_MAX) throw new Unsupported("a display is long");
  if (type === TYPE.tuple) return e.push(e.own({ kind: "unbuilt", type, items: e.pop(count), fields: [] }));
  const items = e.pop(count).map((value) => e.own(value, true).code);
  e.commit();
  const made = e.temporary(I32, cpython.PyList_New(i32.of(count)));
  e.emit(items.map((item, i) => i32.store(i32.load(made, LIST.items), 4 * i, item)));
  e.lastAllocation = e.instruction.index;
  e.push(owned(made, type));
}

/** @param after the number of targets after a starred one, or -1 if there is none. */
function unpackIterable(e: Emitter, before: number, after: number): void {
  const count = before + after + 1;
  if (count > ITEMS_MAX) throw new Unsupported("there are many targets");
  const top = i32.add(frame, e.slotOffset(e.depth - 1 + count));
  e.callOut(1, i32.eqz, (object) =>
    cpython._PyEval_UnpackIterableStackRef(thread, object, i32.of(before), i32.of(after), top),
  );
  for (let i = 0; i < count; i++) e.push(takeSlot(e, e.depth));
}

const unpack: Translation = (e, count) => {
  const type = containerAt(e, 0);
  if (count > ITEMS_MAX || (type !== TYPE.list && type !== TYPE.tuple)) return unpackIterable(e, count, -1);
  const sequence = objectAt(e, 0, type);
  e.guardNot(i32.ne(sizeOf(sequence), count));
  const first = type === TYPE.list ? i32.load(sequence, LIST.items) : i32.add(sequence, TUPLE.items);
  const items = Array.from({ length: count }, (_, i): Value => {
    const item = borrowed(e.temporary(I32, i32.load(first, 4 * i)));
    const { seen } = e.nextSite.operand(i);
    return kindFor(seen) === undefined || e.around.program.keepsIdentity ? item : unbox(e, item, seen);
  });
  e.finish(1, ...items.reverse());
};

/** Copies pointers to the frame's stack, where operands were, and returns their address. */
export function asArray(e: Emitter, objects: readonly Code[], skipped = 0): Code {
  const offset = e.slotOffset(e.depth + skipped);
  e.emit(objects.map((object, i) => i32.store(frame, offset + 4 * i, object)));
  return i32.add(frame, offset);
}

/** Replaces the bounds by a slice. */
function slice(e: Emitter, count = 2): void {
  const parts = e.popObjects(count);
  e.commit();
  const made = e.temporary(I32, cpython.PySlice_New(parts[0]!.code, parts[1]!.code, parts[2]?.code ?? none));
  e.releaseNow(parts);
  e.push(owned(made, TYPE.slice));
}

function addTo(
  e: Emitter,
  depth: number,
  operands: number,
  add: (container: Code, ...items: readonly Code[]) => Code,
): void {
  const container = objectAt(e, depth + operands - 1);
  e.perform(operands, (...items) => add(container, ...items));
}

export const CONTAINERS: Readonly<Record<string, Translation>> = {
  STORE_SUBSCR: storeSubscript,
  DELETE_SUBSCR: (e) => void e.perform(2, cpython.PyObject_DelItem),
  CONTAINS_OP: contains,
  UNPACK_SEQUENCE: unpack,
  UNPACK_EX: (e, counts) => unpackIterable(e, counts & 0xff, counts >> 8),
  CALL_INTRINSIC_1: (e, intrinsic) => {
    if (intrinsic !== LIST_TO_TUPLE) throw new Unsupported("an intrinsic is rare");
    e.computeObject(1, cpython.PyList_AsTuple);
  },
  BUILD_TUPLE: (e, count) => build(e, count, TYPE.tuple),
  BUILD_LIST: (e, count) => build(e, count, TYPE.list),
  BUILD_SLICE: slice,
  BINARY_SLICE: (e) => {
    slice(e);
    e.computeObject(2, cpython.PyObject_GetItem);
  },
  STORE_SLICE: (e) => {
    slice(e);
    e.perform(3, (value, container, index) => cpython.PyObject_SetItem(container, index, value));
  },
  BUILD_MAP: (e, count) => {
    if (count > 0) throw new Unsupported("a dictionary has items");
    e.computeObject(0, cpython.PyDict_New);
  },
  BUILD_SET: (e, count) => {
    if (count > 0) build(e, count, TYPE.tuple);
    e.computeObject(Math.min(count, 1), (items = i32.of(0)) => cpython.PySet_New(items));
  },
  LIST_APPEND: (e, depth) => append(e, objectAt(e, depth)),
  SET_ADD: (e, depth) => addTo(e, depth, 1, cpython.PySet_Add),
  MAP_ADD: (e, depth) => addTo(e, depth, 2, cpython.PyDict_SetItem),
  LIST_EXTEND: (e, depth) => {
    // The interpreter has a message of its own for what is not iterable.
    const type = containerAt(e, 0);
    if (type !== TYPE.list && type !== TYPE.tuple) throw new Unsupported("it may not be iterable");
    objectAt(e, 0, type);
    const list = objectAt(e, depth);
    e.callOut(1, i32.eqz, (items) => cpython._PyList_Extend(list, items));
  },
  FORMAT_SIMPLE: (e) => e.computeObject(1, (value) => cpython.PyObject_Format(value, i32.of(0))),
  FORMAT_WITH_SPEC: (e) => e.computeObject(2, cpython.PyObject_Format),
  BUILD_STRING: (e, count) => {
    if (count > ITEMS_MAX) throw new Unsupported("a string has many parts");
    const empty = i32.of(e.around.program.known.emptyString);
    e.computeObject(count, (...parts) => cpython._PyUnicode_JoinArray(empty, asArray(e, parts), i32.of(count)));
  },
};
