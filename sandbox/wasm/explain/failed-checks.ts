/**
 * The functions that a checked build calls when a check fails. Those of clang's sanitizer get the address of a source
 * location, which is followed by the types of their other arguments (compiler-rt's `ubsan_handlers.h`).
 */
import type { Cause } from "../../../protocol/model/explanation.ts";
import type { GuestMemory } from "../wasi/index.ts";

type Handler = (memory: GuestMemory, ...args: readonly [number, number, number]) => Cause;

const LOCATION_BYTES = 12;
const TEXT_BYTES_MAX = 300;

function textAt(memory: GuestMemory, address: number): string {
  const bytes = memory.bytes(address, Math.min(TEXT_BYTES_MAX, memory.byteLength - address));
  return new TextDecoder().decode(bytes).split("\0")[0] ?? "";
}

interface Type {
  readonly name: string;
  readonly bits: number;
  /** Reads an argument of this type. */
  readonly value: (argument: number) => bigint;
}

function typeAt(memory: GuestMemory, data: number, index = 0): Type {
  const descriptor = memory.u32(data + LOCATION_BYTES + 4 * index);
  const info = memory.u16(descriptor + 2);
  const bits = 2 ** (info >> 1);
  const value = (argument: number): bigint => {
    // A number that is wider than a pointer is passed by its address.
    const high = bits > 64 ? memory.u64(argument + 8) << 64n : 0n;
    const raw = bits > 32 ? memory.u64(argument) | high : BigInt(argument);
    return (info & 1) === 1 ? BigInt.asIntN(bits, raw) : BigInt.asUintN(bits, raw);
  };
  // An alias is written as `'ll' (aka 'long long')`.
  return { name: /'([^']*)'\)?$/.exec(textAt(memory, descriptor + 4))?.[1] ?? "", bits, value };
}

const operand = (value: bigint): string => (value < 0n ? `(${value})` : String(value));

function overflowOf(operator: string): Handler {
  return (memory, data, left, right) => {
    const { name, value } = typeAt(memory, data);
    if (operator === "/" && value(right) === 0n) return { code: "division-by-zero" };
    return { code: "overflow", expression: `${value(left)} ${operator} ${operand(value(right))}`, type: name };
  };
}

/** The line in the source location that a check of the sanitizer gets. */
export function lineOfCheck(memory: GuestMemory, data: number): number {
  return memory.u32(data + 4);
}

/** By the names of the imports. */
export const CHECK_HANDLERS: Readonly<Record<string, Handler>> = {
  __ubsan_handle_add_overflow_abort: overflowOf("+"),
  __ubsan_handle_sub_overflow_abort: overflowOf("-"),
  __ubsan_handle_mul_overflow_abort: overflowOf("*"),
  __ubsan_handle_divrem_overflow_abort: overflowOf("/"),
  __ubsan_handle_negate_overflow_abort: (memory, data, negated) => {
    const { name, value } = typeAt(memory, data);
    return { code: "overflow", expression: `-${operand(value(negated))}`, type: name };
  },
  __ubsan_handle_shift_out_of_bounds_abort: (memory, data, _shifted, amount) => ({
    code: "shift",
    amount: String(typeAt(memory, data, 1).value(amount)),
    bits: typeAt(memory, data).bits,
  }),
  __ubsan_handle_out_of_bounds_abort: (memory, data, index) => ({
    code: "index",
    container: "array",
    index: String(typeAt(memory, data, 1).value(index)),
    size: /^[^[]*\[(\d+)\]/.exec(typeAt(memory, data).name)?.[1] ?? null,
  }),
  // The call stack supplies the names.
  __ubsan_handle_missing_return: () => ({ code: "missing-return", function: "" }),
  __dikast_failed_check: (memory, address) => {
    const message = textAt(memory, address);
    return /\bempty\b/.test(message) ? { code: "empty-container", operation: "" } : { code: "library-check", message };
  },
  __dikast_failed_index: (memory, container, index, size) => ({
    code: "index",
    container: textAt(memory, container),
    index: String(index),
    size: String(size >>> 0),
  }),
};
