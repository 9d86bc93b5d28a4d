/** Replaces three things that are slow in the code of Go's compiler by plain instructions. */
import { Reader } from "../../binary/reader.ts";
import { Writer } from "../../binary/writer.ts";
import { NUMERIC, OP } from "../../meter/opcodes.ts";
import { TYPE } from "../../meter/snippets.ts";
import { addLocals, type Instruction, readInstruction } from "./instructions.ts";

/** The function index that stands for `runtime.wasmDiv` until its calls are replaced. */
export const DIVIDE_INDEX = 0xfff_ffff;
/** V8 calls a C function for `memory.copy` and `memory.fill`, which takes as long as moving this much by hand. */
const BY_HAND_BYTES_MAX = 128;
const I64_EQ = 0x51;
const I64_LOAD = 0x29;
const I32_WRAP = 0xa7;
const MINUS_ONE = 0x7f;

export function expand(body: Uint8Array): Uint8Array {
  const out = new Writer(2 * body.length);
  const reader = new Reader(body);
  const first = addLocals(reader, out, 2, TYPE.i64);
  let previous: Instruction | undefined;
  while (!reader.done) {
    const instruction = readInstruction(reader);
    const { opcode, operand, start, end } = instruction;
    const bytes = previous?.opcode === OP.i32Const ? previous.operand : 0;
    const bulk = opcode === OP.prefixNumeric && bytes >= 8 && bytes <= BY_HAND_BYTES_MAX ? body[start + 1] : undefined;
    if (opcode === OP.call && operand === DIVIDE_INDEX) {
      if (previous?.opcode === OP.i64Const && body[previous.start + 1] !== MINUS_ONE) out.byte(OP.i64DivS);
      else divide(out, first, first + 1);
    } else if (bulk === NUMERIC.memoryCopy) move(out, bytes, first, first + 1);
    else if (bulk === NUMERIC.memoryFill) move(out, bytes, first, undefined);
    else out.range(body, start, end);
    previous = instruction;
  }
  return out.view();
}

/** Go divides through a helper, because WebAssembly traps when the smallest integer is divided by -1. */
function divide(out: Writer, dividend: number, divisor: number): void {
  out.ops(OP.localSet, divisor, OP.localSet, dividend, OP.localGet, divisor, OP.i64Const, MINUS_ONE, I64_EQ);
  out.ops(OP.if, TYPE.i64, OP.i64Const, 0, OP.localGet, dividend, OP.i64Sub);
  out.ops(OP.else, OP.localGet, dividend, OP.localGet, divisor, OP.i64DivS, OP.end);
}

/** Copies words, or clears them if there is no source. The compiler fills only with zeros, and copies no overlaps. */
function move(out: Writer, bytes: number, target: number, source: number | undefined): void {
  out.byte(OP.drop);
  if (source === undefined) out.byte(OP.drop);
  else out.ops(OP.i64ExtendI32U, OP.localSet, source);
  out.ops(OP.i64ExtendI32U, OP.localSet, target);
  for (let at = 0; at < bytes; at += 8) {
    const offset = Math.min(at, bytes - 8);
    out.ops(OP.localGet, target, I32_WRAP);
    if (source === undefined) out.ops(OP.i64Const, 0);
    else out.ops(OP.localGet, source, I32_WRAP, I64_LOAD, 0, offset);
    out.ops(OP.i64Store, 0, offset);
  }
}
