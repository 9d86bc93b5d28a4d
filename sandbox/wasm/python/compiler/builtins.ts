/** Built-in functions and methods that have code of their own. Each may decline, before it has any effect. */
import { type Code, drop, either, f64, F64, i32, I32, i64, I64, select, set, when } from "../../binary/code.ts";
import { comparison, division, FLOATS, integer, INTEGRAL, lengthOffset } from "./arithmetic.ts";
import { classAt, guardClassAt, isInstance } from "./classes.ts";
import { append, character, findInDict, keyObject, takeAt } from "./containers.ts";
import { type Emitter, frame } from "./emitter.ts";
import { INTS, isOnly, SEEN } from "./feedback.ts";
import type { Known } from "./known.ts";
import { ADDRESS, DEFINITION, DEQUE, STATE, STRING, TYPE, WORKSPACE } from "./layout.ts";
import { cpython, helper } from "./linkage.ts";
import { all, decref, INT_BITS, sizeOf, typeOf } from "./objects.ts";
import { UNKNOWN } from "./runtime/containers.ts";
import { extendedAt, floatAt, guardBits, intAt, kindFor, objectAt, seenAt, typeAt } from "./unboxing.ts";
import { borrowed, intConstant, type IntValue, objectConstant, owned, type Value } from "./values.ts";

/** @param count the number of arguments on the stack. A method's receiver lies below them. */
export type Builtin = (e: Emitter, count: number) => Value | undefined;

const NONE = objectConstant(ADDRESS.none, TYPE.none);
const RANGE_BITS = 30;
const INTS_MAX = 12;
const depths = (count: number): number[] => Array.from({ length: count }, (_, i) => count - 1 - i);
const areAll = (e: Emitter, count: number, allowed: number): boolean =>
  depths(count).every((depth) => isOnly(seenAt(e, depth), allowed));
const float = (e: Emitter, code: Code): Value => ({ kind: "float", code: e.temporary(F64, code) });
const magnitude = ({ code }: IntValue): Code => select(i64.lt(code, 0), i64.sub(i64.of(0), code), code);
/** A method's receiver has the type that its function needs, or a subclass of it. */
const isExactly = (e: Emitter, depth: number, type: number): boolean => (typeAt(e, depth) ?? type) === type;

/** For a result that is the argument's own object. That matters for a NaN, which is equal to no other. */
function notNaN(e: Emitter, value: Code): Code {
  e.guardNot(f64.ne(value, value));
  return value;
}

/** Among equal values the first one wins. */
const extreme =
  (better: "lt" | "gt"): Builtin =>
  (e, count) => {
    if (count < 2 || count > 8) return undefined;
    const unboxes = !e.around.program.keepsIdentity;
    // Huge integers may count as infinite as long as none of them wins.
    const saturates =
      !areAll(e, count, INTS) && areAll(e, count, INTS | SEEN.huge) && isOnly(e.nextSite.operand(0).seen, INTS);
    if (unboxes && (saturates || areAll(e, count, INTS | SEEN.infinite))) {
      const best = depths(count)
        .map((depth) => extendedAt(e, depth, saturates))
        .reduce((a, b) => ({
          kind: "int",
          code: e.temporary(I64, select(i64[better](b.code, a.code), b.code, a.code)),
          bits: Math.max(a.bits, b.bits),
          isScattered: a.isScattered === true || b.isScattered === true,
        }));
      return saturates ? integer(e, best.code, best.bits) : best;
    }
    const isFloat = (depth: number): boolean => e.peek(depth).kind !== "int" && isOnly(seenAt(e, depth), FLOATS);
    if (unboxes && depths(count).every(isFloat)) {
      const floats = depths(count).map((depth) => floatAt(e, depth));
      // No other NaN than the first can be the result.
      notNaN(e, floats[0]!);
      return { kind: "float", code: floats.reduce((a, b) => e.temporary(F64, select(f64[better](b, a), b, a))) };
    }
    const isSecond = count === 2 ? comparison(e, better === "lt" ? "gt" : "lt") : undefined;
    if (isSecond === undefined) return undefined;
    const [test, result] = [e.temporary(I32, isSecond), e.temporary(I32)];
    const [second, first] = [0, 1].map((depth) =>
      e.aside(() => {
        const value = e.peek(depth);
        e.emit(set(result, e.own(value.kind === "object" ? borrowed(value.code) : value, true).code));
      }),
    );
    e.act(either(test, second!, first!));
    return owned(result);
  };

/** Calls a helper that takes over a reference to the top of the stack unless it returns 0. */
function heapPush(e: Emitter, count: number): Value | undefined {
  if (count !== 2 || typeAt(e, 1) !== TYPE.list) return undefined;
  const list = objectAt(e, 1, TYPE.list);
  const value = e.peek();
  const item = e.temporary(I32);
  const isNew = value.kind !== "object" || !value.isOwned;
  // A failure undoes the boxing, so that is no effect.
  e.emit(e.aside(() => e.emit(set(item, e.own(value, true).code))));
  const undo = isNew ? decref(item, helper.destroyNow(item)) : [];
  e.emit(when(i32.eqz(helper.heapPush(list, item)), undo, e.failIf(i32.of(1))));
  e.commit();
  takeAt(e, 0);
  return NONE;
}

export const FUNCTIONS: Partial<Record<keyof Known, Builtin>> = {
  min: extreme("lt"),
  max: extreme("gt"),
  isinstance: isInstance,
  len: (e, count) => {
    const type = count === 1 ? typeAt(e, 0) : undefined;
    const offset = lengthOffset(e, type);
    return offset === undefined
      ? undefined
      : integer(e, i64.extendU(i32.load(objectAt(e, 0, type), offset)), 31, false);
  },
  abs: (e, count) => {
    if (count !== 1 || e.around.program.keepsIdentity) return undefined;
    if (!isOnly(seenAt(e, 0), INTS))
      return isOnly(seenAt(e, 0), SEEN.float) ? float(e, f64.abs(floatAt(e, 0))) : undefined;
    const value = intAt(e, 0);
    return integer(e, magnitude(value), value.bits + 1, value.isScattered === true);
  },
  ord: (e, count) => {
    if (count !== 1 || typeAt(e, 0) !== TYPE.str) return undefined;
    const text = objectAt(e, 0, TYPE.str);
    const { state, compactAscii, asciiData } = STRING;
    e.guard(all(i32.eq(sizeOf(text), 1), i32.eq(i32.and(i32.load(text, state), compactAscii), compactAscii)));
    return integer(e, i64.extendU(i32.load8(text, asciiData)), 7, false);
  },
  chr: (e, count) => {
    if (count !== 1 || !areAll(e, 1, INTS)) return undefined;
    const { code } = intAt(e, 0);
    e.guard(i64.ltU(code, 128));
    return character(e, i32.wrap(code));
  },
  pow: (e, count) => {
    if (count !== 3 || !areAll(e, 3, INTS) || seenAt(e, 1) & SEEN.negative) return undefined;
    const [base, exponent, modulus] = [intAt(e, 2), intAt(e, 1), intAt(e, 0)];
    e.guard(all(i64.ge(exponent.code, 0), i64.gt(modulus.code, 0)));
    const reduced = division(e, "%", base, modulus, 0);
    return integer(e, helper.powerModulo(reduced.code, exponent.code, modulus.code), modulus.bits);
  },
  gcd: (e, count) => {
    if (count !== 2 || !areAll(e, 2, INTS) || e.around.program.keepsIdentity) return undefined;
    return integer(e, helper.gcd(intAt(e, 1).code, intAt(e, 0).code), INT_BITS + 1);
  },
  sqrt: (e, count) => {
    if (count !== 1 || !areAll(e, 1, INTS | FLOATS)) return undefined;
    const value = floatAt(e, 0);
    e.guard(f64.ge(value, f64.of(0)));
    return float(e, f64.sqrt(value));
  },
  heappush: heapPush,
  heappop: (e, count) => {
    if (count !== 1 || typeAt(e, 0) !== TYPE.list) return undefined;
    const item = e.temporary(I32, helper.heapPop(objectAt(e, 0, TYPE.list)));
    e.guard(item);
    e.commit();
    return owned(item);
  },
};

const bitsOf =
  (count: (magnitude: Code) => Code): Builtin =>
  (e, given) =>
    given === 0 && isOnly(seenAt(e, 0), INTS) ? integer(e, count(magnitude(intAt(e, 0))), 7, false) : undefined;

/** Calls a method of a deque that cannot fail or run Python code here, so that nothing has to be written back. */
const onDeque =
  (name: keyof Known, given: 0 | 1): Builtin =>
  (e, count) => {
    const { known } = e.around.program;
    if (count !== given || !isExactly(e, count, known.deque)) return undefined;
    const deque = objectAt(e, count, known.deque);
    e.guard(given === 0 ? sizeOf(deque) : i32.lt(i32.load(deque, DEQUE.limit), 0));
    const item = given === 0 ? borrowed(i32.of(0)) : keyObject(e, e.peek());
    e.commit();
    const pointer = i32.of(e.heap.word(known[name], DEFINITION.function));
    const result = e.temporary(I32, cpython.callPointer(pointer, deque, item.code, i32.of(0)));
    e.releaseNow([item]);
    return given === 0 ? owned(result) : NONE;
  };

export const METHODS: Partial<Record<keyof Known, Builtin>> = {
  appendToDeque: onDeque("appendToDeque", 1),
  appendLeft: onDeque("appendLeft", 1),
  popFromDeque: onDeque("popFromDeque", 0),
  popLeft: onDeque("popLeft", 0),
  bitLength: bitsOf((value) => i64.sub(i64.of(64), i64.clz(value))),
  bitCount: bitsOf(i64.popcnt),
  append: (e, count) => {
    if (count !== 1 || !isExactly(e, 1, TYPE.list)) return undefined;
    append(e, objectAt(e, 1, TYPE.list));
    e.push({ kind: "empty" });
    return NONE;
  },
  pop: (e, count) => {
    if (count !== 0 || !isExactly(e, 0, TYPE.list)) return undefined;
    const list = objectAt(e, 0, TYPE.list);
    e.guard(sizeOf(list));
    e.commit();
    return owned(e.temporary(I32, helper.popLast(list)));
  },
  get: (e, count) => {
    if (count < 1 || count > 2 || !isExactly(e, count, TYPE.dict) || !isOnly(seenAt(e, count - 1), INTS))
      return undefined;
    const place = findInDict(e, objectAt(e, count, TYPE.dict), intAt(e, count - 1));
    if (count === 2) e.replace(0, e.hold(e.peek()));
    const otherwise = count === 2 ? objectAt(e, 0) : NONE.code;
    return borrowed(e.temporary(I32, either(place, i32.load(place), otherwise, I32)));
  },
  add: (e, count) => {
    if (count !== 1 || !isExactly(e, 1, TYPE.set) || !isOnly(seenAt(e, 0), INTS)) return undefined;
    const object = objectAt(e, 1, TYPE.set);
    const found = e.temporary(I32, helper.findInSet(object, intAt(e, 0).code));
    e.guardNot(i32.eq(found, UNKNOWN));
    const insert = e.aside(() => {
      const key = keyObject(e, e.peek());
      e.emit(drop(cpython.PySet_Add(object, key.code)));
      e.releaseNow([key]);
    });
    e.act(when(i32.eqz(found), insert));
    return NONE;
  },
};

/** `divmod` whose result is unpacked at once has no tuple. The caller skips the next instruction. */
export function quotientAndRest(e: Emitter, count: number): readonly Value[] | undefined {
  if (count !== 2 || !areAll(e, 2, INTS)) return undefined;
  const [a, b] = [intAt(e, 1), intAt(e, 0)];
  return (["%", "//"] as const).map((operator) => division(e, operator, a, b, e.site.operand(0).identity));
}

/** `a, b = map(int, text.split())` needs no objects. This is the call of `split`, and it does the next two as well. */
export function readsInts(e: Emitter, count: number): boolean {
  const [call, unpack] = [1, 2].map((distance) => e.around.instructions[e.instruction.index + distance]);
  if (count !== 0 || e.depth < 5 || call?.name !== "CALL" || unpack?.name !== "UNPACK_SEQUENCE") return false;
  const is = (depth: number, type: number): boolean => {
    const value = e.peek(depth);
    return value.kind === "object" && value.constant === type;
  };
  const type = typeAt(e, 0);
  const isIdiom = call.operand === 2 && is(4, TYPE.map) && e.peek(3).kind === "empty" && is(2, TYPE.int);
  const isPlain = !e.around.isJoin(call) && !e.around.isJoin(unpack) && unpack.operand <= INTS_MAX;
  if (!isIdiom || !isPlain || (type !== TYPE.str && type !== TYPE.bytes)) return false;
  e.guard(helper.parseInts(objectAt(e, 0, type), i32.of(unpack.operand)));
  const values = i32.of(e.heap.word(STATE.workspace) + WORKSPACE.values);
  const ints = Array.from({ length: unpack.operand }, (_, i) => integer(e, i64.load(values, 8 * i), 60));
  e.finish(5, ...ints.reverse());
  e.skipped = 2;
  return true;
}

export const CLASSES: Readonly<Record<number, Builtin>> = {
  /** Only in the head of a loop, which gets the iterator at once. `GET_ITER` leaves that as it is. */
  [TYPE.range]: (e, count) => {
    const [next, after] = [1, 2].map((distance) => e.around.instructions[e.instruction.index + distance]);
    const isIterated = next?.name === "GET_ITER" && !e.around.isJoin(next) && after?.name !== "CALL";
    if (!isIterated || count < 1 || count > 3 || !areAll(e, count, INTEGRAL)) return undefined;
    const given = depths(count).map((depth) => intAt(e, depth));
    for (const each of given) guardBits(e, each, RANGE_BITS);
    const [start, stop, step = intConstant(1n)] = count === 1 ? [intConstant(0n), ...given] : given;
    if (!step.constant) e.guardNot(i64.eqz(step.code));
    const iterator = helper.rangeIterator([start!, stop!, step].map(({ code }) => i32.wrap(code)));
    e.act(i32.store(frame, e.slotOffset(e.depth - count - 2), iterator));
    return { kind: "slot", type: TYPE.rangeIterator };
  },
  [TYPE.type]: (e, count) => {
    if (count !== 1) return undefined;
    if (e.peek().kind === "object") return borrowed(e.temporary(I32, typeOf(objectAt(e, 0))));
    const type = classAt(e, 0);
    if (type === undefined) return undefined;
    guardClassAt(e, 0, type);
    return objectConstant(type, TYPE.type);
  },
  [TYPE.int]: (e, count) => {
    if (count !== 1 || e.around.program.keepsIdentity) return undefined;
    if (areAll(e, 1, INTEGRAL)) return intAt(e, 0);
    if (seenAt(e, 0) !== SEEN.float) return undefined;
    const value = floatAt(e, 0);
    e.guard(f64.lt(f64.abs(value), f64.of(2 ** INT_BITS)));
    return integer(e, i64.truncate(value), INT_BITS);
  },
  [TYPE.float]: (e, count) =>
    count === 1 && kindFor(seenAt(e, 0)) !== undefined && !e.around.program.keepsIdentity
      ? float(e, notNaN(e, floatAt(e, 0)))
      : undefined,
};
