/** The helpers for integers of two words. Such a result is its low word, and its high word is in `STATE.highWord`. */
import { type Code, f64, i32, i64, type Local, repeat, ret, select, set, tee, when } from "../../../binary/code.ts";
import { INT, STATE, TYPE } from "../layout.ts";
import { cpython, own } from "../linkage.ts";
import { ABSENT, any, at, DIGIT_BITS, DIGIT_MASK, isOutOfRange, LONG_BITS } from "../objects.ts";
import { define, type Definitions } from "./define.ts";

const MERSENNE = 2n ** 61n - 1n;
const HALF = 2n ** 32n - 1n;

export const highWord = i64.load(i32.of(STATE.highWord));
const setHighWord = (value: Code): Code => i64.store(i32.of(STATE.highWord), 0, value);
export const needsTwoWords = (low: Code, high: Code): Code => any(i64.ne(high, i64.shr(low, 63)), isOutOfRange(low));

const negate = (low: Local, high: Local): Code => [
  set(high, i64.add(i64.xor(high, -1), i64.extendU(i64.eqz(low)))),
  set(low, i64.sub(i64.of(0), low)),
];
const [lowHalf, highHalf] = [(value: Code): Code => i64.and(value, HALF), (value: Code): Code => i64.shrU(value, 32)];

export const LONG_INTEGERS = {
  /** The value of an `int` with at least two digits. The high word is `ABSENT` if it is too large. */
  longValue: define("ill", (object, tag, low, high) => {
    const digit = (index: number): Code => i64.load32(object, INT.digits + 4 * index);
    const has = (digits: number): Code => i32.geU(tag, 8 * digits);
    const isTooLarge = any(has(6), i64.geU(digit(4), 2 ** (LONG_BITS - 4 * DIGIT_BITS)));
    return [
      set(tag, i32.load(object, INT.tag)),
      set(low, i64.or(digit(0), i64.shl(digit(1), DIGIT_BITS))),
      when(
        has(3),
        set(low, i64.or(low, i64.shl(tee(high, digit(2)), 60))),
        set(high, i64.shrU(high, 4)),
        when(
          has(4),
          set(high, i64.or(high, i64.shl(digit(3), 26))),
          when(
            has(5),
            when(isTooLarge, setHighWord(i64.of(ABSENT)), ret(low)),
            set(high, i64.or(high, i64.shl(digit(4), 56))),
          ),
        ),
      ),
      when(i32.and(tag, 2), negate(low, high)),
      setHighWord(high),
      low,
    ];
  }),

  newLong: define("iiii", (low, high, isNegative, object, digits, index) => [
    when(i32.eqz(needsTwoWords(low, high)), ret(own.newInt(low))),
    when(tee(isNegative, i64.lt(high, 0)), negate(low, high)),
    set(digits, i32.add(i32.add(i64.geU(high, 2 ** 26), i64.geU(high, 2n ** 56n)), 3)),
    i64.store(
      tee(object, cpython.PyObject_Malloc(at(i32.of(INT.digits), digits))),
      0,
      i64.of((BigInt(TYPE.int) << 32n) | 1n),
    ),
    i32.store(object, INT.tag, i32.or(i32.shl(digits, 3), i32.shl(isNegative, 1))),
    repeat(
      i32.lt(index, digits),
      i32.store(at(object, index), INT.digits, i32.and(i32.wrap(low), DIGIT_MASK)),
      set(low, i64.or(i64.shrU(low, DIGIT_BITS), i64.shl(high, 64 - DIGIT_BITS))),
      set(high, i64.shrU(high, DIGIT_BITS)),
      set(index, i32.add(index, 1)),
    ),
    object,
  ]),

  /** The high word of an unsigned product. */
  multiplyHigh: define("l", (a, b, middle) => [
    set(middle, i64.add(i64.mul(highHalf(a), lowHalf(b)), highHalf(i64.mul(lowHalf(a), lowHalf(b))))),
    i64.add(
      i64.add(i64.mul(highHalf(a), highHalf(b)), highHalf(middle)),
      highHalf(i64.add(i64.mul(lowHalf(a), highHalf(b)), lowHalf(middle))),
    ),
  ]),

  /** The quotient, rounded down, for 0 < m < 2^62. Floats estimate 32 bits at a time, and are off by at most one. */
  longQuotient: define("lll", (low, high, m, rest, part, quotient) => {
    const correct = (test: Code, by: number): Code =>
      when(test, set(part, i64.add(part, by)), set(rest, (by < 0 ? i64.add : i64.sub)(rest, m)));
    const step = (digit: Code): Code => [
      set(
        part,
        i64.truncate(f64.div(f64.add(f64.mul(f64.convert(rest), f64.of(2 ** 32)), f64.convert(digit)), f64.convert(m))),
      ),
      set(rest, i64.sub(i64.or(i64.shl(rest, 32), digit), i64.mul(part, m))),
      when(i64.geU(rest, m), correct(i64.lt(rest, 0), -1), correct(i64.ge(rest, m), 1)),
      set(quotient, i64.or(i64.shl(quotient, 32), part)),
    ];
    return [
      when(
        i64.geU(tee(rest, high), m),
        set(rest, i64.sub(high, i64.mul(tee(part, i64.div(high, m)), m))),
        correct(i64.lt(rest, 0), -1),
      ),
      setHighWord(part),
      step(highHalf(low)),
      step(lowHalf(low)),
      quotient,
    ];
  }),

  /** For 0 < m < 2^62. Rolling hashes mostly use 2^61 - 1, which needs no division. */
  longRemainder: define("", (low, high, m) => [
    when(i64.ne(m, MERSENNE), ret(i64.sub(low, i64.mul(own.longQuotient(low, high, m), m)))),
    set(
      low,
      i64.add(i64.add(i64.and(low, m), i64.shrU(low, 61)), i64.add(i64.and(i64.shl(high, 3), m), i64.shr(high, 58))),
    ),
    set(low, i64.add(i64.and(low, m), i64.shr(low, 61))),
    select(i64.ge(low, m), i64.sub(low, m), low),
  ]),

  /** For 0 ≤ a, b < m. */
  multiplyModulo: define("", (a, b, m) => [
    when(i64.ge(i64.add(i64.clz(a), i64.clz(b)), 64), ret(i64.remU(i64.mul(a, b), m))),
    own.longRemainder(i64.mul(a, b), own.multiplyHigh(a, b), m),
  ]),
} satisfies Definitions;
