/** What the compiler knows about the stack and the variables at a point of the code. All of it is immutable. */
import { type Code, F64, f64, i32, I32, i64, I64, type ValueType } from "../../binary/code.ts";
import { INTS, SEEN } from "./feedback.ts";
import { ABSENT, INFINITE, INT_BITS } from "./objects.ts";

export interface Variable {
  readonly id: number;
  readonly scope: "local" | "cell" | "global";
  /** The offset in the frame of the value or the cell, or the address of a global's value. */
  readonly place: number;
}

/** The `code` of a value is a local or a constant. */
export interface IntValue {
  readonly kind: "int";
  readonly code: Code;
  /** It is in [-2^bits, 2^bits). `MAY_BE_INFINITE` also allows the infinities. */
  readonly bits: number;
  readonly constant?: bigint;
  /** It does not follow from loop counters, so as an index it may miss the caches. */
  readonly isScattered?: boolean;
}
export const MAY_BE_INFINITE = INT_BITS + 1;

export interface FloatValue {
  readonly kind: "float";
  readonly code: Code;
  readonly constant?: number;
}

export interface ObjectValue {
  readonly kind: "object";
  readonly code: Code;
  /** A borrowed reference is valid until something is stored or freed, unless one of the next two keeps it alive. */
  readonly isOwned: boolean;
  /** The address of an object that lives for the rest of the run. */
  readonly constant?: number | undefined;
  /** The local variable that holds it. */
  readonly source?: Variable | undefined;
  readonly type?: number | undefined;
  readonly isScattered?: boolean;
  /** It may be a bound method, where the interpreter has seen a function and its receiver. */
  readonly isUnseen?: boolean;
}

/** It is in its place on the frame's stack, as the interpreter has it. */
export interface SlotValue {
  readonly kind: "slot";
  readonly type?: number | undefined;
}

/** An integer of two words (`long-integers.ts`). It exists only on the stack. */
export interface LongValue {
  readonly kind: "long";
  readonly low: Code;
  readonly high: Code;
}

/** Where an instance has an attribute. */
export interface Field {
  readonly offset: number;
  readonly isSlot: boolean;
}

/** A tuple or an instance that has no object yet (`unbuilt.ts`). Its items are numbers, or borrowed. */
export interface UnbuiltValue {
  readonly kind: "unbuilt";
  readonly type: number;
  readonly items: readonly Value[];
  /** An instance has one for each item. */
  readonly fields: readonly Field[];
  /** The classes that its items are expected to have. */
  readonly seen?: readonly number[];
}

export type NumberValue = IntValue | FloatValue;
export type Value =
  | NumberValue
  | ObjectValue
  | SlotValue
  | LongValue
  | UnbuiltValue
  | { readonly kind: "bool"; readonly code: Code; readonly constant?: boolean }
  | { readonly kind: "empty" };

/**
 * A number that a variable has in a register. Its place in memory then holds a number, an immortal object or nothing.
 */
export interface Register {
  readonly value: NumberValue;
  /** The place in memory is out of date. */
  readonly isDirty: boolean;
  /** Otherwise the register may be absent (`ABSENT` or NaN), and nothing is known about the variable. */
  readonly isCertain: boolean;
}

/** Further variables stay in memory. It bounds the size of exits. */
export const REGISTERS_MAX = 40;

export interface State {
  readonly stack: readonly Value[];
  readonly registers: ReadonlyMap<Variable, Register>;
}

export const TYPE_OF_KIND: Readonly<Record<string, ValueType>> = { int: I64, float: F64, bool: I32, object: I32 };
export const absent = (kind: NumberValue["kind"]): Code => (kind === "int" ? i64.of(ABSENT) : f64.of(Number.NaN));
export const isAbsent = ({ kind, code }: NumberValue): Code =>
  kind === "int" ? i64.eq(code, ABSENT) : f64.ne(code, code);

export function intConstant(constant: bigint): IntValue {
  const isInfinite = constant === INFINITE || constant === -INFINITE;
  const bits = isInfinite ? MAY_BE_INFINITE : (constant < 0n ? ~constant : constant).toString(2).length;
  return { kind: "int", code: i64.of(constant), bits, constant };
}

export const borrowed = (code: Code, type?: number): ObjectValue => ({ kind: "object", code, isOwned: false, type });
export const owned = (code: Code, type?: number): ObjectValue => ({ kind: "object", code, isOwned: true, type });
export const objectConstant = (constant: number, type: number): ObjectValue => ({
  ...borrowed(i32.of(constant), type),
  constant,
});

/** The classes of an unboxed value, given those that were seen in its place. */
export function classesOf(value: Value, seen: number): number {
  if (value.kind === "bool") return SEEN.bool;
  if (value.kind === "float") return SEEN.float;
  if (value.kind === "long") return SEEN.huge | (seen & INTS);
  if (value.kind !== "int") return seen;
  const infinite = value.bits === MAY_BE_INFINITE ? seen & SEEN.infinite : 0;
  return SEEN.compact | infinite | (seen & (SEEN.wide | SEEN.negative));
}
