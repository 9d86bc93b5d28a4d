/** Turns operands into the kinds that an operation needs, with guards. The stack keeps them as they were. */
import { type Code, either, f64, F64, i32, I32, i64, I64, rarely, select, set, tee, when } from "../../binary/code.ts";
import { type Emitter, frame } from "./emitter.ts";
import { INTS, isOnly, type Operand, SEEN } from "./feedback.ts";
import { Unsupported } from "./heap.ts";
import { FLOAT, INT, OBJECT, TYPE } from "./layout.ts";
import { helper } from "./linkage.ts";
import {
  ABSENT,
  all,
  any,
  compactValue,
  DIGIT_BITS,
  hasType,
  INFINITE,
  INT_BITS,
  isOutOfRange,
  loadScattered,
  typeOf,
  untagged,
} from "./objects.ts";
import { needsTwoWords } from "./runtime/long-integers.ts";
import {
  borrowed,
  classesOf,
  type FloatValue,
  type IntValue,
  MAY_BE_INFINITE,
  type NumberValue,
  type ObjectValue,
  type Value,
} from "./values.ts";

const EXACT_BITS = 53;

/** What was seen at this depth. `CALL_KW` has already removed its topmost operand. */
export const operandAt = (e: Emitter, depth: number): Operand =>
  e.site.operand(depth + Number(e.instruction.name === "CALL_KW"));

/** The classes that the operand at this depth is expected to have. */
export const seenAt = (e: Emitter, depth: number): number => classesOf(e.peek(depth), operandAt(e, depth).seen);

/** Its type, if it is known or only one was seen. */
export function typeAt(e: Emitter, depth: number): number | undefined {
  const value = e.peek(depth);
  if (value.kind !== "object" && value.kind !== "slot") return undefined;
  const seen = operandAt(e, depth).type;
  return value.type ?? (seen > 0 ? seen : undefined);
}

/** How a value with these classes is unboxed, if at all. */
export function kindFor(seen: number): NumberValue["kind"] | undefined {
  if (isOnly(seen, INTS | SEEN.infinite)) return "int";
  return isOnly(seen, SEEN.float | SEEN.infinite) ? "float" : undefined;
}

const firstTypeOf = ({ code, isScattered }: ObjectValue): Code =>
  isScattered ? loadScattered(code, OBJECT.type) : typeOf(code);

/** The operand's address, after a guard for its type if one is given. */
export function objectAt(e: Emitter, depth: number, type?: number): Code {
  const value = e.peek(depth);
  if (value.kind !== "object" && value.kind !== "slot") throw new Unsupported("an object is expected");
  const object =
    value.kind === "object"
      ? value
      : borrowed(e.temporary(I32, untagged(i32.load(frame, e.slotOffset(e.depth - 1 - depth)))));
  if (type !== undefined && value.type !== type) {
    e.guardNot(i32.ne(firstTypeOf(object), type));
    e.replace(depth, { ...value, type });
  }
  return object.code;
}

/** @param saturates a huge integer becomes an infinity, which serves only to compare it with an unboxed one. */
export function unboxInt(e: Emitter, object: ObjectValue, seen: number, saturates = false): IntValue {
  const { code } = object;
  const result = e.temporary(I64);
  const tag = e.temporary(I32, i32.load(code, INT.tag));
  const type = firstTypeOf(object);
  const isInt = seen & SEEN.bool ? any(i32.eq(type, TYPE.int), hasType(code, TYPE.bool)) : i32.eq(type, TYPE.int);
  const signed = (magnitude: Code): Code => select(i32.and(tag, 2), i64.sub(i64.of(0), magnitude), magnitude);
  let bits = DIGIT_BITS;
  let read: Code;
  if (seen & (SEEN.wide | SEEN.huge)) {
    bits = saturates ? MAY_BE_INFINITE : INT_BITS;
    const isHuge = i64.eq(tee(result, helper.intValue(code)), ABSENT);
    // Whether there is a second digit is hard to predict, so it is read in any case.
    const second = select(i32.and(tag, 16), i64.shl(i64.load32(code, INT.digits + 4), DIGIT_BITS), i64.of(0));
    const longer = saturates ? rarely(isHuge, set(result, signed(i64.of(INFINITE)))) : e.failIf(isHuge);
    const isUnusual = seen & SEEN.negative ? i32.geU(tag, 24) : any(i32.geU(tag, 24), i32.and(tag, 2));
    read = [
      set(result, i64.or(i64.load32(code, INT.digits), second)),
      seen & SEEN.negative ? set(result, signed(result)) : [],
      (saturates ? when : rarely)(isUnusual, longer),
    ];
  } else if (seen & SEEN.negative) read = [e.failIf(i32.geU(tag, 16)), set(result, compactValue(code))];
  // The digit of zero is zero.
  else read = [e.failIf(i32.and(tag, ~13)), set(result, i64.load32(code, INT.digits))];
  if (seen & SEEN.infinite) {
    bits = MAY_BE_INFINITE;
    const float = f64.load(code, FLOAT.value);
    const infinite = [
      e.failIf(i32.ne(typeOf(code), TYPE.float)),
      e.failIf(f64.ne(f64.abs(float), f64.of(Infinity))),
      set(result, select(f64.lt(float, f64.of(0)), i64.of(-INFINITE), i64.of(INFINITE))),
    ];
    e.emit(either(isInt, read, infinite));
  } else e.emit(e.failIf(i32.eqz(isInt)), read);
  return { kind: "int", code: result, bits, isScattered: true };
}

/** NaN passes. */
export function unboxFloat(e: Emitter, object: ObjectValue): FloatValue {
  e.guardNot(i32.ne(firstTypeOf(object), TYPE.float));
  return { kind: "float", code: e.temporary(F64, f64.load(object.code, FLOAT.value)) };
}

/** A number that is the same Python value as the object. */
export function unbox(e: Emitter, object: ObjectValue, seen: number): NumberValue {
  if (kindFor(seen) === "int") return unboxInt(e, object, seen);
  const value = unboxFloat(e, object);
  // A NaN is equal only to its own object.
  e.guardNot(f64.ne(value.code, value.code));
  return value;
}

export function asInt(e: Emitter, value: Value, seen: number, saturates: boolean): IntValue {
  if (value.kind === "int") return value;
  if (value.kind === "bool") return { kind: "int", code: e.temporary(I64, i64.extendU(value.code)), bits: 1 };
  if (value.kind === "long" && saturates) {
    const infinity = select(i64.lt(value.high, 0), i64.of(-INFINITE), i64.of(INFINITE));
    const code = e.temporary(I64, select(needsTwoWords(value.low, value.high), infinity, value.low));
    return { kind: "int", code, bits: MAY_BE_INFINITE, isScattered: true };
  }
  if (value.kind !== "object") throw new Unsupported("an integer is expected");
  return unboxInt(e, value, seen, saturates);
}

/** An integer or an infinity. */
export const extendedAt = (e: Emitter, depth: number, saturates = false): IntValue =>
  asInt(e, e.peek(depth), seenAt(e, depth), saturates);

export function intAt(e: Emitter, depth: number): IntValue {
  const value = asInt(e, e.peek(depth), seenAt(e, depth) & ~SEEN.infinite, false);
  if (value.bits < MAY_BE_INFINITE) return value;
  e.guardNot(isOutOfRange(value.code));
  return { kind: "int", code: value.code, bits: INT_BITS, isScattered: value.isScattered === true };
}

export function guardBits(e: Emitter, { code, bits }: IntValue, most: number): void {
  if (bits > most) e.guard(i64.ltU(i64.add(code, 2n ** BigInt(most)), 2n ** BigInt(most + 1)));
}

/** @param isExact an integer must be one that a float can hold. */
export function floatAt(e: Emitter, depth: number, isExact = false): Code {
  const [value, seen] = [e.peek(depth), seenAt(e, depth)];
  if (value.kind === "float") return value.code;
  if (value.kind === "object" && seen & (SEEN.float | SEEN.infinite)) {
    if (isOnly(seen, SEEN.float | SEEN.infinite)) return unboxFloat(e, value).code;
    const result = e.temporary(F64);
    const converted = e.aside(() =>
      e.emit(set(result, convert(e, unboxInt(e, value, seen & ~SEEN.infinite), isExact))),
    );
    e.emit(either(hasType(value.code, TYPE.float), set(result, f64.load(value.code, FLOAT.value)), converted));
    return result;
  }
  return e.temporary(F64, convert(e, extendedAt(e, depth), isExact));
}

function convert(e: Emitter, value: IntValue, isExact: boolean): Code {
  const { code, bits } = value;
  if (bits < MAY_BE_INFINITE) {
    if (isExact) guardBits(e, value, EXACT_BITS);
    return f64.convert(code);
  }
  const isInexact = i64.geU(i64.add(code, 2n ** BigInt(EXACT_BITS)), 2n ** BigInt(EXACT_BITS + 1));
  if (isExact) e.guardNot(all(isInexact, i32.eqz(isOutOfRange(code))));
  return f64.mul(f64.convert(code), select(isOutOfRange(code), f64.of(Infinity), f64.of(1)));
}
