/** Operators on numbers, comparisons and truth. */
import { type Code, either, f64, F64, i32, I32, i64, I64, rarely, select, set, tee, when } from "../../binary/code.ts";
import { subscript } from "./containers.ts";
import type { Emitter } from "./emitter.ts";
import { INTS, isOnly, NUMBERS, SEEN } from "./feedback.ts";
import { Unsupported } from "./heap.ts";
import { ADDRESS, SET, STRING, TYPE } from "./layout.ts";
import { cpython, helper } from "./linkage.ts";
import { areLong, longComparison, longOperation } from "./long-integers.ts";
import { ABSENT, all, any, boolObject, hasType, INT_BITS, isNumber, isOutOfRange, sizeOf } from "./objects.ts";
import { type Comparison, COMPARISONS, type Operator, OPERATORS, SUBSCRIPT } from "./opcodes.ts";
import { UNKNOWN } from "./runtime/containers.ts";
import { extendedAt, floatAt, guardBits, intAt, objectAt, seenAt, typeAt } from "./unboxing.ts";
import { borrowed, type IntValue, MAY_BE_INFINITE, owned, type Value } from "./values.ts";
import type { Translation } from "./variables.ts";

export const INTEGRAL = INTS | SEEN.bool;
export const FLOATS = SEEN.float | SEEN.infinite;
const EXACT_BITS = 53;
/** A little less than 2^62, which leaves room for the rounding of a product of floats. */
const PRODUCT_MAX = 4.6e18;

export const bool = (e: Emitter, test: Code): Value => ({ kind: "bool", code: e.temporary(I32, test) });

/** An integer that cannot have wrapped. It is guarded if it may be out of range. */
export function integer(e: Emitter, value: Code, bits: number, isScattered = true): IntValue {
  const code = e.temporary(I64, value);
  if (bits > INT_BITS) e.guardNot(isOutOfRange(code));
  return { kind: "int", code, bits: Math.min(bits, INT_BITS), isScattered };
}

function sum(e: Emitter, a: IntValue, b: IntValue, subtracts: boolean): IntValue {
  const plain = (subtracts ? i64.sub : i64.add)(a.code, b.code);
  const bits = Math.max(a.bits, b.bits);
  if (bits < MAY_BE_INFINITE) return integer(e, plain, bits + 1, a.isScattered === true || b.isScattered === true);
  const code = e.temporary(I64, plain);
  const unusual = [code, ...[a, b].filter((each) => each.bits === MAY_BE_INFINITE).map((each) => each.code)];
  // The negative of the least integer is out of range, but it is not infinite.
  if (subtracts) e.guardNot(i64.eq(b.code, -(2n ** 62n)));
  const slowly = helper.addInfinite(a.code, subtracts ? i64.sub(i64.of(0), b.code) : b.code);
  const isUnusual = i64.lt(
    unusual.map((each) => i64.add(each, 2n ** 62n)).reduce((x, y) => i64.or(x, [y])),
    0,
  );
  e.emit(when(isUnusual, e.failIf(i64.eq(tee(code, slowly), ABSENT))));
  return { kind: "int", code, bits, isScattered: true };
}

function product(e: Emitter, a: IntValue, b: IntValue): IntValue {
  const bits = a.bits + b.bits + 1;
  if (bits > INT_BITS) e.guard(f64.lt(f64.abs(f64.mul(f64.convert(a.code), f64.convert(b.code))), f64.of(PRODUCT_MAX)));
  return integer(
    e,
    i64.mul(a.code, b.code),
    Math.min(bits, INT_BITS),
    a.isScattered === true || b.isScattered === true,
  );
}

/** Python's division rounds down. @param usual the divisor that was always seen, if it is above zero. */
export function division(e: Emitter, operator: "//" | "%", a: IntValue, b: IntValue, usual: number): IntValue {
  const rest = e.temporary(I64);
  const byConstant = (divisor: bigint): Code => {
    const shift = divisor.toString(2).length - 1;
    if (divisor === 1n << BigInt(shift))
      return operator === "%" ? i64.and(a.code, divisor - 1n) : i64.shr(a.code, shift);
    // With s = -1 for a negative number and 0 otherwise, a // d is ((a ^ s) / d) ^ s.
    const quotient = i64.xor(i64.divU(i64.xor(a.code, tee(rest, i64.shr(a.code, 63))), divisor), rest);
    return operator === "%" ? i64.sub(a.code, i64.mul(quotient, divisor)) : quotient;
  };
  const bits = operator === "%" ? b.bits : a.bits;
  if (b.constant !== undefined && b.constant > 0) return integer(e, byConstant(b.constant), bits);
  const quotient = e.temporary(I64);
  const isInexact = all(i64.ne(rest, 0), i64.lt(i64.xor(rest, b.code), 0));
  const general = [
    e.failIf(i64.eqz(b.code)),
    set(rest, i64.sub(a.code, i64.mul(tee(quotient, i64.div(a.code, b.code)), b.code))),
    operator === "%" ? select(isInexact, i64.add(rest, b.code), rest) : i64.sub(quotient, i64.extendU(isInexact)),
  ];
  const code = usual > 0 ? either(i64.eq(b.code, usual), byConstant(BigInt(usual)), general, I64) : general;
  return integer(e, code, operator === "%" ? bits : bits + 1);
}

function shiftLeft(e: Emitter, a: IntValue, b: IntValue): IntValue {
  if (b.constant !== undefined && b.constant >= 0 && a.bits + Number(b.constant) <= INT_BITS)
    return integer(e, i64.shl(a.code, b.code), a.bits + Number(b.constant), a.isScattered === true);
  e.guard(i64.leU(b.code, INT_BITS));
  const result = integer(e, i64.shl(a.code, b.code), INT_BITS + 1);
  if (a.constant !== 1n) e.guard(i64.eq(i64.shr(result.code, b.code), a.code));
  return result;
}

function integerOperation(e: Emitter, operator: Operator): Value | undefined {
  if (operator === "+" || operator === "-") return sum(e, extendedAt(e, 1), extendedAt(e, 0), operator === "-");
  const [a, b] = [intAt(e, 1), intAt(e, 0)];
  const bits = Math.max(a.bits, b.bits);
  switch (operator) {
    case "*":
      return product(e, a, b);
    case "//":
    case "%":
      return division(e, operator, a, b, e.site.operand(0).identity);
    case "&":
      return integer(e, i64.and(a.code, b.code), b.constant !== undefined && b.constant >= 0 ? b.bits : bits);
    case "|":
      return integer(e, i64.or(a.code, b.code), bits);
    case "^":
      return integer(e, i64.xor(a.code, b.code), bits);
    case "<<":
      return shiftLeft(e, a, b);
    case ">>":
      if (b.constant === undefined || b.constant < 0 || b.constant > 63) e.guard(i64.leU(b.code, 63));
      return integer(e, i64.shr(a.code, b.code), a.bits, a.isScattered === true);
    case "/":
      for (const each of [a, b]) guardBits(e, each, EXACT_BITS);
      e.guardNot(i64.eqz(b.code));
      return { kind: "float", code: e.temporary(F64, f64.div(f64.convert(a.code), f64.convert(b.code))) };
    case "**":
      if (b.constant === 2n) return product(e, a, a);
      return a.constant === 2n ? shiftLeft(e, { kind: "int", code: i64.of(1), bits: 1, constant: 1n }, b) : undefined;
    case "@":
      return undefined;
  }
}

const FLOAT_OPERATIONS: Partial<Record<Operator, typeof f64.add>> = {
  "+": f64.add,
  "-": f64.sub,
  "*": f64.mul,
  "/": f64.div,
};
const BIT_OPERATIONS: Partial<Record<Operator, typeof i32.and>> = { "&": i32.and, "|": i32.or, "^": i32.xor };

function unboxedOperation(e: Emitter, operator: Operator): Value | undefined {
  const [left, right] = [seenAt(e, 1), seenAt(e, 0)];
  const bitwise = BIT_OPERATIONS[operator];
  // The result for two truth values is a truth value.
  if (bitwise !== undefined && left & right & SEEN.bool) {
    if (left !== SEEN.bool || right !== SEEN.bool) return undefined;
    return bool(e, bitwise(truthAt(e, 1)!, [truthAt(e, 0)!]));
  }
  const allowed = INTEGRAL | (operator === "+" || operator === "-" ? SEEN.infinite : 0);
  if ((left | right | e.nextSite.operand(0).seen) & SEEN.huge) return longOperation(e, operator);
  if (isOnly(left, allowed) && isOnly(right, allowed)) return integerOperation(e, operator);
  const operation = FLOAT_OPERATIONS[operator];
  const isFloat = (depth: number): boolean => e.peek(depth).kind !== "int" && isOnly(seenAt(e, depth), FLOATS);
  const areNumbers = isOnly(left, INTEGRAL | FLOATS) && isOnly(right, INTEGRAL | FLOATS);
  if (operation === undefined || !areNumbers || !(isFloat(0) || isFloat(1))) return undefined;
  const [a, b] = [floatAt(e, 1), floatAt(e, 0)];
  if (operator === "/") e.guardNot(f64.eq(b, f64.of(0)));
  return { kind: "float", code: e.temporary(F64, operation(a, b)) };
}

/**
 * Computes with the two operands as objects, where that runs no Python code and so needs no preparation.
 * @param work has no effect if it fails, which `fails` tells from its result.
 */
export function purely(e: Emitter, work: (a: Code, b: Code) => Code, fails: (result: Code) => Code): Code {
  const cleanUp: Code[] = [];
  const objects = [e.peek(1), e.peek()].map((value): Code => {
    if (value.kind === "object") return value.code;
    if (value.kind === "bool") return boolObject(value.code);
    if (value.kind !== "int" && value.kind !== "float" && value.kind !== "long")
      throw new Unsupported("an operand is not a value");
    const constant = e.around.boxedConstant(value);
    if (constant !== undefined) return constant.code;
    const box = value.kind === "int" ? helper.newInt : helper.newFloat;
    const object = e.temporary(I32, value.kind === "long" ? helper.newLong(value.low, value.high) : box(value.code));
    cleanUp.push(e.aside(() => e.releaseNow([owned(object)])));
    return object;
  });
  const result = e.temporary(I32, work(objects[0]!, objects[1]!));
  e.emit(cleanUp);
  e.guardNot(fails(result));
  return result;
}

function guardNumbers(e: Emitter): void {
  for (const value of [e.peek(1), e.peek()])
    if (value.kind === "object")
      e.guard(any(...[TYPE.int, TYPE.float, TYPE.bool].map((type) => hasType(value.code, type))));
}

/** As the interpreter does, `s += t` extends a local string in place. Otherwise such a loop takes quadratic time. */
function appendsText(e: Emitter): boolean {
  const [left, next] = [e.peek(1), e.around.instructions[e.instruction.index + 1]];
  if (left.kind !== "object" || left.source === undefined || next?.name !== "STORE_FAST") return false;
  const variable = e.around.local(next.operand);
  if (left.source !== variable || !(seenAt(e, 1) & seenAt(e, 0) & SEEN.str)) return false;
  if (e.site.level > 0 || typeAt(e, 1) !== TYPE.str || typeAt(e, 0) !== TYPE.str) throw new Unsupported("mixed sums");
  objectAt(e, 1, TYPE.str);
  objectAt(e, 0, TYPE.str);
  const text = e.own(e.pop(2)[1]!);
  e.secure(variable);
  e.act(helper.appendText(i32.add(...e.placeOf(variable)), text.code, i32.of(1)));
  e.releaseNow([text]);
  e.push(borrowed(e.temporary(I32, i32.and(i32.load(...e.placeOf(variable)), -2))));
  return true;
}

const binaryOperation: Translation = (e, operand) => {
  if (operand === SUBSCRIPT) return subscript(e);
  const operator = OPERATORS[operand % OPERATORS.length]!;
  const result = e.site.level === 0 ? unboxedOperation(e, operator) : undefined;
  if (result !== undefined) return e.finish(2, result);
  if (operator === "+" && appendsText(e)) return;
  const pointer = i32.of(e.heap.word(ADDRESS.binaryOperators, 4 * operand));
  const work = (a: Code, b: Code): Code => cpython.callPointer(pointer, a, b, i32.of(0));
  if (e.site.level > 1 || !isOnly(seenAt(e, 0) | seenAt(e, 1), NUMBERS)) return e.computeObject(2, work);
  guardNumbers(e);
  // If it raises, the interpreter does it again.
  const object = purely(e, work, (made) => [rarely(i32.eqz(made), cpython.PyErr_Clear()), i32.eqz(made)]);
  e.commit();
  e.finish(2, owned(object));
};

const isInterned = (text: Code): Code => i32.ne(i32.and(i32.load(text, STRING.state), 3), 0);

/** Compares the top two values without running Python code, if what was seen allows it. */
export function comparison(e: Emitter, name: Comparison): Code | undefined {
  const [left, right] = [seenAt(e, 1), seenAt(e, 0)];
  const { level } = e.site;
  if (left === 0 || right === 0 || level > 1) return undefined;
  const both = left | right;
  if (level === 0) {
    // A huge integer may count as infinite beside one that is neither.
    const isSaturable = isOnly(left, INTEGRAL) || isOnly(right, INTEGRAL);
    if (isOnly(both, INTEGRAL | SEEN.infinite | (isSaturable ? SEEN.huge : 0))) {
      const operand = (depth: number, seen: number): IntValue =>
        both & SEEN.huge && isOnly(seen, INTEGRAL) ? intAt(e, depth) : extendedAt(e, depth, (seen & SEEN.huge) !== 0);
      return i64[name](operand(1, left).code, operand(0, right).code);
    }
    if (areLong(e)) return longComparison(e, name);
    if (isOnly(both, INTEGRAL | FLOATS)) return f64[name](floatAt(e, 1, true), floatAt(e, 0, true));
    if (both === SEEN.str && (name === "eq" || name === "ne")) {
      const [a, b] = [objectAt(e, 1, TYPE.str), objectAt(e, 0, TYPE.str)];
      const isEqual = either(all(isInterned(a), isInterned(b)), i32.eq(a, b), cpython._PyUnicode_Equal(a, b), I32);
      return name === "eq" ? isEqual : i32.eqz(isEqual);
    }
  }
  const isOrdered = both === SEEN.str || both === SEEN.tuple || isOnly(both, NUMBERS & ~SEEN.bool);
  if (!isOrdered) return undefined;
  return i32[name](
    purely(e, helper.compare, (order) => i32.eq(order, UNKNOWN)),
    0,
  );
}

const compare: Translation = (e, operand) => {
  const test = comparison(e, COMPARISONS[operand >> 5]!);
  if (test !== undefined) return e.finish(2, bool(e, test));
  e.computeObject(2, (a, b) => cpython.PyObject_RichCompare(a, b, i32.of(operand >> 5)));
  if (operand & 16) e.push(bool(e, e.perform(1, cpython.PyObject_IsTrue)));
};

/** The offset of the length in objects that have one. */
export function lengthOffset(e: Emitter, type: number | undefined): number | undefined {
  if (type === undefined) return undefined;
  if (type === TYPE.set) return SET.used;
  const sized: readonly number[] = [TYPE.list, TYPE.tuple, TYPE.str, TYPE.bytes, TYPE.bytearray, TYPE.dict];
  const { deque, defaultdict, array } = e.around.program.known;
  return [...sized, deque, defaultdict, array].includes(type) ? 8 : undefined;
}

/** It is undefined if only CPython can tell. */
export function truthAt(e: Emitter, depth: number): Code | undefined {
  const [value, seen] = [e.peek(depth), seenAt(e, depth)];
  if (value.kind === "bool") return value.code;
  if (value.kind === "int") return i64.ne(value.code, 0);
  if (value.kind === "float") return f64.ne(value.code, f64.of(0));
  if (e.site.level > 0) return undefined;
  if (seen === SEEN.bool) return i32.eq(objectAt(e, depth, TYPE.bool), ADDRESS.true);
  if (isOnly(seen, INTEGRAL | SEEN.huge)) {
    const object = objectAt(e, depth, seen & SEEN.bool ? undefined : TYPE.int);
    if (seen & SEEN.bool) e.guard(any(hasType(object, TYPE.int), hasType(object, TYPE.bool)));
    return i32.geU(sizeOf(object), 8);
  }
  const type = typeAt(e, depth);
  const offset = lengthOffset(e, type);
  return offset === undefined ? undefined : i32.ne(i32.load(objectAt(e, depth, type), offset), 0);
}

export function toBool(e: Emitter): void {
  if (e.peek().kind === "bool") return;
  const test = truthAt(e, 0);
  if (test !== undefined) return e.finish(1, bool(e, test));
  e.push(bool(e, e.perform(1, cpython.PyObject_IsTrue)));
}

/** For a value that is `True` or `False`. */
export function popBool(e: Emitter): Code {
  const [value] = e.pop(1);
  if (value?.kind === "bool") return value.code;
  if (value?.kind !== "object") throw new Unsupported("a truth value is expected");
  return e.temporary(I32, i32.eq(value.code, ADDRESS.true));
}

/** Whether this `POP_JUMP_IF_` jumps. */
export function popCondition(e: Emitter): Code {
  const { name } = e.instruction;
  let test: Code;
  if (name.endsWith("NONE")) {
    test = e.peek().kind === "object" ? e.temporary(I32, i32.eq(objectAt(e, 0), ADDRESS.none)) : i32.of(0);
    if (e.peek().kind === "slot") throw new Unsupported("a saved value is tested");
    e.finish(1);
  } else test = popBool(e);
  return name === "POP_JUMP_IF_FALSE" || name === "POP_JUMP_IF_NOT_NONE" ? i32.eqz(test) : test;
}

const identity: Translation = (e, isNegated) => {
  const [a, b] = [1, 0].map((depth) => {
    const value = e.peek(depth);
    if (value.kind === "int" || value.kind === "float") e.replace(depth, e.hold(value));
    return value.kind === "bool" ? boolObject(value.code) : objectAt(e, depth);
  });
  const mayBeNumber = [0, 1].every((depth) => {
    const value = e.peek(depth);
    return (
      value.kind === "object" && (value.type === undefined || value.type === TYPE.int || value.type === TYPE.float)
    );
  });
  if (mayBeNumber) e.emit(rarely(isNumber(a!), helper.watchIdentity(a!, b!)));
  e.finish(2, bool(e, (isNegated ? i32.ne : i32.eq)(a!, [b!])));
};

export const ARITHMETIC: Readonly<Record<string, Translation>> = {
  BINARY_OP: binaryOperation,
  COMPARE_OP: compare,
  IS_OP: identity,
  TO_BOOL: toBool,
  UNARY_NOT: (e) => e.push(bool(e, i32.eqz(popBool(e)))),
  UNARY_NEGATIVE: (e) => {
    const seen = e.site.level === 0 ? seenAt(e, 0) : 0;
    if (isOnly(seen, INTEGRAL)) {
      const { code, bits, isScattered } = intAt(e, 0);
      e.finish(1, integer(e, i64.sub(i64.of(0), code), bits + 1, isScattered === true));
    } else if (isOnly(seen, INTS | SEEN.infinite)) {
      const { code } = extendedAt(e, 0);
      e.guardNot(i64.eq(code, -(2n ** 62n)));
      e.finish(1, { kind: "int", code: e.temporary(I64, i64.sub(i64.of(0), code)), bits: MAY_BE_INFINITE });
    } else if (isOnly(seen, FLOATS)) e.finish(1, { kind: "float", code: e.temporary(F64, f64.neg(floatAt(e, 0))) });
    else e.computeObject(1, cpython.PyNumber_Negative);
  },
  UNARY_INVERT: (e) => {
    if (e.site.level > 0 || !isOnly(seenAt(e, 0), INTS)) return e.computeObject(1, cpython.PyNumber_Invert);
    const { code, bits, isScattered } = intAt(e, 0);
    e.finish(1, integer(e, i64.xor(code, -1), bits, isScattered === true));
  },
};
