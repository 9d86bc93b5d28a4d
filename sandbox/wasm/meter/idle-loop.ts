/**
 * Idle loops, which return to their start without having changed anything. Having done so once, they do so until the
 * fuel is gone, so the rest of it can be taken at once. A compiler leaves such a loop where a contestant has forgotten
 * to advance a counter.
 */
import { encode, i32, i64 } from "../binary/code.ts";
import { Reader } from "../binary/reader.ts";
import { skipInstruction } from "./immediates.ts";
import type { ModuleShape } from "./module-shape.ts";
import { OP } from "./opcodes.ts";

export interface IdleLoopOptions {
  /** The address of an `i64` that no one reads after a run. Adding a constant to it does not count as a change. */
  readonly tally?: number;
}

/** Each branch back to a loop's start is looked at separately, so without a bound that would take quadratic time. */
const BYTES_MAX = 128;
/** The opcodes from `i32.const` up to this one are constants and arithmetic. */
const LAST_ARITHMETIC = 0xc4;
const TALLY_END = Uint8Array.of(OP.i64Add, OP.i64Store, 0, 0);

/** Whether the code from a loop's `start` up to `end` only computes with locals and constants, or branches. */
export function isIdle(shape: ModuleShape, start: number, end: number, { tally }: IdleLoopOptions): boolean {
  if (end - start > BYTES_MAX) return false;
  const reader = new Reader(shape.bytes, start, end);
  const tallyStart = tally === undefined ? undefined : encode([i32.of(tally), i64.load(i32.of(tally)), OP.i64Const]);
  while (!reader.done) {
    if (tallyStart !== undefined && skipIfNext(reader, tallyStart.view())) {
      reader.skipLeb();
      if (!skipIfNext(reader, TALLY_END)) return false;
      continue;
    }
    const opcode = reader.byte();
    const isArithmetic = opcode >= OP.i32Const && opcode <= LAST_ARITHMETIC;
    if (!isArithmetic && opcode !== OP.localGet && opcode !== OP.brIf) return false;
    skipInstruction(reader, opcode, shape);
  }
  return true;
}

function skipIfNext(reader: Reader, bytes: Uint8Array): boolean {
  const isNext = bytes.every((byte, index) => reader.bytes[reader.offset + index] === byte);
  if (isNext) reader.skip(bytes.length);
  return isNext;
}
