/** Finds the Python function that an instruction runs: a call, a constructor, an operator or a property. */
import { type Code, i32 } from "../../binary/code.ts";
import { cachedGetter } from "./attributes.ts";
import { identityAt } from "./calls.ts";
import {
  basesOf,
  classAt,
  classValueAt,
  guardClassAt,
  guardVersion,
  INHERITED,
  isOwnClass,
  lookUp,
  methodOf,
} from "./classes.ts";
import type { Emitter } from "./emitter.ts";
import { CLASS, CLASS_FLAG, FUNCTION, TYPE } from "./layout.ts";
import { COMPARISONS, OPERATORS, SUBSCRIPT } from "./opcodes.ts";
import { objectAt, typeAt } from "./unboxing.ts";

export interface Callee {
  /** The function object. Nothing has checked yet that it has this code. */
  readonly callable: Code;
  readonly code: number;
  /** The depths of its arguments on the stack. */
  readonly depths: readonly number[];
  /** The number of values that the instruction takes from the stack. */
  readonly operands: number;
  /** The class of the new instance that is its first argument. */
  readonly constructs?: number;
  /** It may return `NotImplemented`. */
  readonly mayDecline?: boolean;
}

/** In the order of `OPERATORS`. */
const METHOD_NAMES = "add and floordiv lshift matmul mul mod or pow rshift sub truediv xor".split(" ");

function method(e: Emitter, found: number | undefined, depths: readonly number[]): Callee | undefined {
  if (found === undefined) return undefined;
  return {
    callable: i32.of(found),
    code: e.heap.pin(e.heap.word(found, FUNCTION.code)),
    depths,
    operands: depths.length,
  };
}

function ownClassAt(e: Emitter, depth: number): number | undefined {
  const type = classAt(e, depth);
  if (type === undefined || !isOwnClass(e, type)) return undefined;
  guardClassAt(e, depth, type);
  return type;
}

/** A method of the first operand, whatever the others are. */
function special(e: Emitter, name: string, depths: readonly number[]): Callee | undefined {
  const type = ownClassAt(e, depths[0]!);
  return type === undefined ? undefined : method(e, methodOf(e, type, name), depths);
}

/** @param names the left operand's methods, in the order in which Python tries them. */
function operator(e: Emitter, names: readonly string[], reflected?: string): Callee | undefined {
  const [left, right] = [classAt(e, 1), classAt(e, 0)];
  if (left === undefined || right === undefined || !(isOwnClass(e, left) || isOwnClass(e, right))) return undefined;
  // The method of a subclass on the right would come first.
  if (left !== right && basesOf(e, right).includes(left)) return undefined;
  guardClassAt(e, 1, left);
  guardClassAt(e, 0, right);
  let callee: Callee | undefined;
  if (isOwnClass(e, left)) {
    const name = names.find((each) => lookUp(e, left, each) !== INHERITED);
    callee = name === undefined ? undefined : method(e, methodOf(e, left, name), [1, 0]);
  } else if (left === TYPE.int && reflected !== undefined) callee = method(e, methodOf(e, right, reflected), [0, 1]);
  return callee && { ...callee, mayDecline: true };
}

function call(e: Emitter, count: number): Callee | undefined {
  const hasReceiver = e.peek(count).kind !== "empty";
  const depths = Array.from({ length: count + Number(hasReceiver) }, (_, i) => i).reverse();
  const [operands, callable] = [count + 2, e.peek(count + 1)];
  if (callable.kind !== "object" || callable.isUnseen) return undefined;
  if (typeAt(e, count + 1) === TYPE.function) {
    const code = identityAt(e, count + 1);
    return code > 0 ? { callable: objectAt(e, count + 1, TYPE.function), code, depths, operands } : undefined;
  }
  const type = classValueAt(e, count + 1);
  if (type === undefined || !isOwnClass(e, type) || e.heap.word(type, CLASS.flags) & CLASS_FLAG.abstract)
    return undefined;
  if (["__new__", "__del__"].some((name) => lookUp(e, type, name) !== INHERITED)) return undefined;
  guardVersion(e, i32.of(type), type);
  const callee = method(e, methodOf(e, type, "__init__"), depths);
  return callee && { ...callee, operands, constructs: type };
}

function property(e: Emitter, operand: number): Callee | undefined {
  const getter = operand & 1 ? undefined : cachedGetter(e, ownClassAt(e, 0));
  return method(e, getter, [0]);
}

/** By instruction. They may emit guards even if they find nothing. */
export const CALLEES: Readonly<Record<string, (e: Emitter, operand: number) => Callee | undefined>> = {
  CALL: call,
  LOAD_ATTR: property,
  UNARY_NEGATIVE: (e) => special(e, "__neg__", [0]),
  UNARY_INVERT: (e) => special(e, "__invert__", [0]),
  COMPARE_OP: (e, operand) => operator(e, [`__${COMPARISONS[operand >> 5]}__`]),
  BINARY_OP: (e, operand) => {
    if (operand === SUBSCRIPT) return special(e, "__getitem__", [1, 0]);
    const name = METHOD_NAMES[operand % OPERATORS.length];
    return operator(e, operand < OPERATORS.length ? [`__${name}__`] : [`__i${name}__`, `__${name}__`], `__r${name}__`);
  },
};
