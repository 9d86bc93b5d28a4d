/** Arithmetic in two words, for `sys.maxsize`, 64-bit masks and the products of modular arithmetic. */
import { type Code, either, f64, i32, i64, I64, select, set, tee } from "../../binary/code.ts";
import type { Emitter } from "./emitter.ts";
import { INTS, isOnly, SEEN } from "./feedback.ts";
import { TYPE } from "./layout.ts";
import { helper } from "./linkage.ts";
import { ABSENT, all, compactValue, INT_BITS, isCompact, isOutOfRange, LONG_BITS } from "./objects.ts";
import type { Comparison, Operator } from "./opcodes.ts";
import { highWord, needsTwoWords } from "./runtime/long-integers.ts";
import { intAt, objectAt, operandAt, seenAt } from "./unboxing.ts";
import type { LongValue, Value } from "./values.ts";

const isHuge = (e: Emitter, depth: number): boolean => (seenAt(e, depth) & SEEN.huge) !== 0;

/** Whether both operands are expected to be integers that fit in two words. */
export const areLong = (e: Emitter): boolean =>
  [0, 1].every(
    (depth) =>
      isOnly(seenAt(e, depth), INTS | SEEN.huge) && !(e.peek(depth).kind === "object" && operandAt(e, depth).isGiant),
  );

export const long = (e: Emitter, low: Code, high: Code): LongValue => ({
  kind: "long",
  low: e.temporary(I64, low),
  high: e.temporary(I64, high),
});

export function longAt(e: Emitter, depth: number): LongValue {
  const value = e.peek(depth);
  if (value.kind === "long") return value;
  if (!isHuge(e, depth)) {
    const { code } = intAt(e, depth);
    return long(e, code, i64.shr(code, 63));
  }
  const [object, low, high] = [objectAt(e, depth, TYPE.int), e.temporary(I64), e.temporary(I64)];
  e.emit(
    either(isCompact(object), set(high, i64.shr(tee(low, compactValue(object)), 63)), [
      set(low, helper.longValue(object)),
      e.failIf(i64.eq(tee(high, highWord), ABSENT)),
    ]),
  );
  return { kind: "long", low, high };
}

/** The instruction's result, in one word unless it was seen to need two. */
export function shortened(e: Emitter, value: LongValue): Value {
  if (e.nextSite.operand(0).seen & SEEN.huge) {
    e.guardNot(isOutOfRange(value.high));
    return value;
  }
  e.guardNot(needsTwoWords(value.low, value.high));
  return { kind: "int", code: value.low, bits: INT_BITS, isScattered: true };
}

/** It is within a rounding error of the value. */
const estimate = ({ low, high }: LongValue): Code =>
  f64.add(f64.mul(f64.convert(i64.sub(high, i64.shr(low, 63))), f64.of(2 ** 64)), f64.convert(low));

function product(e: Emitter, a: LongValue, b: LongValue): LongValue {
  if (isHuge(e, 0) || isHuge(e, 1)) e.guard(f64.lt(f64.abs(f64.mul(estimate(a), estimate(b))), f64.of(2 ** LONG_BITS)));
  const crossed = i64.add(i64.mul(a.low, b.high), i64.mul(a.high, b.low));
  return long(e, i64.mul(a.low, b.low), i64.add(helper.multiplyHigh(a.low, b.low), crossed));
}

/** WebAssembly takes counts modulo 64, so the bits that change their word are shifted in two steps. */
function shifted(e: Emitter, { low, high }: LongValue, count: Code, isLeft: boolean): LongValue {
  const [isFar, rest] = [i64.ge(count, 64), i64.xor(count, 63)];
  if (isLeft) {
    const near = i64.or(i64.shl(high, count), i64.shrU(i64.shrU(low, 1), rest));
    return long(e, select(isFar, i64.of(0), i64.shl(low, count)), select(isFar, i64.shl(low, count), near));
  }
  const near = i64.or(i64.shrU(low, count), i64.shl(i64.shl(high, 1), rest));
  return long(e, select(isFar, i64.shr(high, count), near), i64.shr(high, select(isFar, i64.of(63), count)));
}

const compared = (name: Comparison, a: LongValue, b: LongValue): Code =>
  select(
    i64.eq(a.high, b.high),
    i64[name === "eq" || name === "ne" ? name : (`${name}U` as const)](a.low, b.low),
    i64[name](a.high, b.high),
  );

export const longComparison = (e: Emitter, name: Comparison): Code => compared(name, longAt(e, 1), longAt(e, 0));

function division(e: Emitter, operator: "//" | "%", a: LongValue, b: LongValue): LongValue {
  if (operator === "%" && isHuge(e, 0)) {
    const isPowerOfTwo = all(i64.eq(i64.add(i64.popcnt(b.low), i64.popcnt(b.high)), 1), i64.ge(b.high, 0));
    e.guard(isPowerOfTwo);
    return long(e, i64.and(a.low, i64.sub(b.low, 1)), i64.and(a.high, i64.sub(b.high, i64.extendU(i64.eqz(b.low)))));
  }
  e.guard(i32.and(i64.eqz(b.high), i64.ltU(i64.sub(b.low, 1), 2n ** BigInt(INT_BITS) - 1n)));
  if (operator === "%") return long(e, helper.longRemainder(a.low, a.high, b.low), i64.of(0));
  return long(e, helper.longQuotient(a.low, a.high, b.low), highWord);
}

function operate(e: Emitter, operator: Exclude<Operator, "/" | "**" | "@">, a: LongValue, b: LongValue): LongValue {
  switch (operator) {
    case "+": {
      const low = e.temporary(I64, i64.add(a.low, b.low));
      return long(e, low, i64.add(i64.add(a.high, b.high), i64.extendU(i64.ltU(low, a.low))));
    }
    case "-":
      return long(e, i64.sub(a.low, b.low), i64.sub(i64.sub(a.high, b.high), i64.extendU(i64.ltU(a.low, b.low))));
    case "*":
      return product(e, a, b);
    case "//":
    case "%":
      return division(e, operator, a, b);
    case "&":
    case "|":
    case "^": {
      const bitwise = { "&": i64.and, "|": i64.or, "^": i64.xor }[operator];
      return long(e, bitwise(a.low, b.low), bitwise(a.high, b.high));
    }
    case "<<":
    case ">>": {
      e.guard(all(i64.eqz(b.high), i64.ltU(b.low, 128)));
      const result = shifted(e, a, b.low, operator === "<<");
      if (operator === "<<") e.guard(compared("eq", shifted(e, result, b.low, false), a));
      return result;
    }
  }
}

export function longOperation(e: Emitter, operator: Operator): Value | undefined {
  if (operator === "/" || operator === "**" || operator === "@") return undefined;
  if (!areLong(e) || e.nextSite.operand(0).isGiant) return undefined;
  return shortened(e, operate(e, operator, longAt(e, 1), longAt(e, 0)));
}
