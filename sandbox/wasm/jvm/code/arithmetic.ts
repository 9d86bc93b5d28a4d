/** The instructions that compute with numbers. */
import { JVM } from "../classes/bytecode.ts";
import { type Kind, KIND } from "../classes/descriptors.ts";
import type { Frame } from "./frame.ts";
import {
  constant,
  int,
  intOperation,
  not,
  operation,
  select,
  TO_DOUBLE,
  TO_LONG,
  TO_LONG_COMPARISON,
  type Value,
  WASM,
  ZERO,
} from "./ir.ts";

/** In the order of the JVM's conditions: eq, ne, lt, ge, gt, le. */
const COMPARISONS = [WASM.eq, WASM.ne, WASM.ltS, WASM.geS, WASM.gtS, WASM.leS];
/** The same for floats, as distances from `eq`. */
const FLOAT_COMPARISONS = [0, 1, 2, 5, 3, 4];
const CONDITION = { equal: 0, notEqual: 1, less: 2, greater: 4 } as const;

/** From `i2l` to `d2f`: the kind of the result, and the opcode. */
// prettier-ignore
const CONVERSIONS: readonly (readonly [Kind, number])[] = [
  [KIND.long, WASM.extendS],
  [KIND.float, 0xb2],
  [KIND.double, 0xb7],
  [KIND.int, WASM.wrap],
  [KIND.float, 0xb4],
  [KIND.double, 0xb9],
  [KIND.int, WASM.truncate],
  [KIND.long, WASM.truncate + 4],
  [KIND.double, WASM.promote],
  [KIND.int, WASM.truncate + 2],
  [KIND.long, WASM.truncate + 6],
  [KIND.float, WASM.demote],
];

/** The opcode for `kind`, given the one for `int` or for `float`. */
export function widened(op: number, kind: Kind): number {
  if (kind === KIND.long) return op + TO_LONG;
  return kind === KIND.double ? op + TO_DOUBLE : op;
}

/** From `iadd` to `lxor`. */
export function arithmetic(frame: Frame, op: number): Value {
  const b = frame.pop();
  if (op >= JVM.ishl) {
    const kind = (op & 1) as Kind;
    if (op >= JVM.iand) return operation(kind, widened(WASM.and + ((op - JVM.iand) >> 1), kind), frame.pop(), b);
    const distance = kind === KIND.long ? operation(kind, WASM.extendU, b) : b;
    return operation(kind, widened(WASM.shl + ((op - JVM.ishl) >> 1), kind), frame.pop(), distance);
  }
  const kind = (op & 3) as Kind;
  if (op >= JVM.ineg) return negated(b);
  const a = frame.pop();
  const family = (op - JVM.iadd) >> 2;
  if (kind <= KIND.long)
    return op < JVM.idiv
      ? operation(kind, widened(WASM.add + family, kind), a, b)
      : divide(frame, op >= JVM.irem, a, b);
  if (op < JVM.irem) return operation(kind, widened(WASM.addF32 + family, kind), a, b);
  const doubles = [a, b].map((each) => (kind === KIND.float ? operation(KIND.double, WASM.promote, each) : each));
  const remainder = frame.call(frame.unit.loader.helper("remainder"), doubles, { collects: false })!;
  return kind === KIND.float ? operation(kind, WASM.demote, remainder) : remainder;
}

export function negated(value: Value): Value {
  const { kind } = value;
  if (kind >= KIND.float) return operation(kind, widened(WASM.negF32, kind), value);
  return operation(kind, widened(WASM.sub, kind), constant(kind, 0), value);
}

function divide(frame: Frame, remainder: boolean, dividend: Value, divisor: Value): Value {
  const { kind } = dividend;
  const op = widened(remainder ? WASM.remS : WASM.divS, kind);
  if (divisor.type === "constant" && divisor.number > 0) return operation(kind, op, dividend, divisor);
  const b = frame.atom(divisor);
  frame.check("throwDivision", intOperation(kind === KIND.long ? WASM.eqz64 : WASM.eqz, b));
  if (remainder) return operation(kind, op, dividend, b);
  // WebAssembly traps when the least number is divided by -1, and Java wraps around.
  const a = frame.atom(dividend);
  const isMinusOne = frame.atom(compare(CONDITION.equal, b, constant(kind, -1)));
  return select(negated(a), operation(kind, op, a, select(constant(kind, 1), b, isMinusOne)), isMinusOne);
}

/** From `i2l` to `i2s`. */
export function convert(op: number, value: Value): Value {
  const conversion = CONVERSIONS[op - JVM.i2l];
  if (conversion !== undefined) return operation(conversion[0], conversion[1], value);
  const narrowing = op - JVM.i2l - CONVERSIONS.length;
  if (narrowing === 1) return intOperation(WASM.and, value, int(0xffff));
  return intOperation(narrowing === 0 ? WASM.extend8 : WASM.extend16, value);
}

/** Compares integers or references. @param condition the distance of the JVM's instruction from `ifeq`. */
export function compare(condition: number, a: Value, b: Value): Value {
  if (b === ZERO && condition === CONDITION.equal) return not(a);
  return intOperation(COMPARISONS[condition]! + (a.kind === KIND.long ? TO_LONG_COMPARISON : 0), a, b);
}

export const isLess = (a: Value, b: Value): Value => compare(CONDITION.less, a, b);

/** Whether the result of `op` (`lcmp` to `dcmpg`) meets the condition. */
export function compareThreeWay(op: number, condition: number, a: Value, b: Value): Value {
  if (op === JVM.lcmp) return compare(condition, a, b);
  const first = op >= JVM.dcmpl ? WASM.eqF64 : WASM.eqF32;
  const nanResult = (op - JVM.fcmpl) % 2 === 0 ? -1 : 1;
  // WebAssembly's comparisons with a NaN are false, except `ne`.
  const holdsForNan = condition > CONDITION.notEqual && compare(condition, int(nanResult), ZERO).number === 1;
  const test = intOperation(first + FLOAT_COMPARISONS[holdsForNan ? condition ^ 1 : condition]!, a, b);
  return holdsForNan ? intOperation(WASM.eqz, test) : test;
}

/** The result of `op` (`lcmp` to `dcmpg`) as a number. */
export function threeWay(op: number, a: Value, b: Value): Value {
  return intOperation(
    WASM.sub,
    compareThreeWay(op, CONDITION.greater, a, b),
    compareThreeWay(op, CONDITION.less, a, b),
  );
}
