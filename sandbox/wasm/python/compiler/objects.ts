/** Pieces of code about CPython's objects, which the runtime and compiled code share. Their operands must be locals. */
import { type Code, HINT, i32, i64, rarely, select, when } from "../../binary/code.ts";
import { ADDRESS, IMMORTAL, INT, LIST, OBJECT, STATE, STRING, TUPLE, TYPE, VALUES } from "./layout.ts";

/**
 * An unboxed integer is in [-2^62, 2^62), so a sum cannot wrap. Two further values stand for `float("inf")` and its
 * negative, which programs mix with integers. They compare as the floats do.
 */
export const INT_BITS = 62;
/** A *long* integer has two words, of which the high one is in that range. */
export const LONG_BITS = 64 + INT_BITS;
export const INFINITE = 2n ** 63n - 1n;
/** In a variable's register: the value is in memory. From a helper: there is no such integer. */
export const ABSENT = -(2n ** 63n);
export const DIGIT_BITS = 30;
export const DIGIT_MASK = 2 ** DIGIT_BITS - 1;

export const isOutOfRange = (value: Code): Code => i64.lt(i64.add(value, 2n ** 62n), 0);
export const word = (address: number): Code => i32.load(i32.of(address));
export const setWord = (address: number, value: Code): Code => i32.store(i32.of(address), 0, value);
export const inWorkspace = (offset: Code): Code => i32.add(word(STATE.workspace), offset);
export const thread = word(ADDRESS.currentThread);
export const typeOf = (object: Code): Code => i32.load(object, OBJECT.type);
export const hasType = (object: Code, type: number): Code => i32.eq(typeOf(object), type);
export const sizeOf = (object: Code): Code => i32.load(object, OBJECT.size);
export const isImmortal = (object: Code): Code => i32.ge(i32.load(object), IMMORTAL);
export const increase = (address: Code, offset: number, by: number): Code =>
  i32.store(address, offset, i32.add(i32.load(address, offset), by));
export const all = (...tests: readonly Code[]): Code => tests.reduce((a, b) => i32.and(a, [b]));
export const any = (...tests: readonly Code[]): Code => tests.reduce((a, b) => i32.or(a, [b]));
export const at = (items: Code, index: Code): Code => i32.add(items, i32.shl(index, 2));
export const isNumber = (object: Code): Code => any(hasType(object, TYPE.int), hasType(object, TYPE.float));
export const isAscii = (text: Code): Code =>
  i32.eq(i32.and(i32.load(text, STRING.state), STRING.compactAscii), STRING.compactAscii);
export const itemsOf = (sequence: Code): Code =>
  select(hasType(sequence, TYPE.list), i32.load(sequence, LIST.items), i32.add(sequence, TUPLE.items));

/** It has no branch, because whether an integer is one of the immortal ones is hard to predict. */
export const incref = (object: Code): Code =>
  i32.store(object, 0, i32.add(i32.load(object), i32.lt(i32.load(object), IMMORTAL)));

export const decref = (object: Code, onLast: Code): Code => [
  i32.store(object, 0, i32.sub(i32.load(object), i32.lt(i32.load(object), IMMORTAL))),
  when(i32.eqz(i32.load(object)), onLast),
];

/** For an object that is known to have another reference, mostly. */
export const decrefShared = (object: Code, onLast: Code): Code => [
  i32.store(object, 0, i32.sub(i32.load(object), i32.lt(i32.load(object), IMMORTAL))),
  rarely(i32.eqz(i32.load(object)), onLast),
];

/** An owned pointer as a frame holds it. */
export const referenceTo = (object: Code): Code => i32.or(object, isImmortal(object));
export const untagged = (reference: Code): Code => i32.and(reference, -2);

export const isCompact = (object: Code): Code => i32.ltU(i32.load(object, INT.tag), 16);
export const compactValue = (object: Code): Code =>
  i64.extend(i32.mul(i32.sub(i32.of(1), i32.and(i32.load(object, INT.tag), 3)), i32.load(object, INT.digits)));
export const isSmall = (value: Code): Code => i64.leU(i64.add(value, 5), 261);
export const smallInt = (value: Code): Code => i32.add(i32.shl(i32.wrap(value), 4), ADDRESS.zero);
/** Whether nothing else refers to the object and it has this type, so that it can be given another value. */
export const isSole = (object: Code, type: number): Code => i64.eq(i64.load(object), (BigInt(type) << 32n) | 1n);
export const boolObject = (test: Code): Code => select(test, i32.of(ADDRESS.true), i32.of(ADDRESS.false));

/** A load that the meter's model of caches sees. */
export const loadScattered = (address: Code, offset: number): Code => i32.load([address, HINT, HINT], offset);

/** An instance remembers the order in which it got its attributes. Its values start at the offset `values`. */
export function noteInsertion(object: Code, values: number, offset: number): Code {
  const size = i32.load8(object, values + VALUES.size);
  const order = i32.add(i32.add(object, i32.shl(i32.load8(object, values + VALUES.capacity), 2)), size);
  return [
    i32.store8(order, values + VALUES.items, i32.of((offset - values - VALUES.items) / 4)),
    i32.store8(object, values + VALUES.size, i32.add(size, 1)),
  ];
}
