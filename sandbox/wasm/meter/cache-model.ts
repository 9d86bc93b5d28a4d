/**
 * A model of a processor's caches inside of the metered module, so that what waits for memory pays for it.
 *
 * Every access that `locality.ts` picked asks whether its line of 64 bytes is in the *sample*: one of 64, by a hash of
 * its number. Lines of the sample are looked up in two tables that stand for 1 MiB and 16 MiB of cache, and each one
 * that is missing is charged for 64. The tables are in a memory of their own, which the program cannot name; what is
 * charged follows from the program's addresses alone, so it is the same on every machine.
 */
import type { CacheCosts, CostTable } from "./cost-table.ts";
import { OP } from "./opcodes.ts";
import { EMPTY_BLOCK, TYPE } from "./snippets.ts";
import { Writer } from "../binary/writer.ts";

/** The base-2 logarithm of the cache line size. */
const LINE_SHIFT = 6;
/**
 * Odd, so that different lines have different hashes; 2^32 divided by the golden ratio spreads those at equal
 * distances.
 */
export const HASH = 0x9e37_79b1;
/** One line of 2^6 is in the sample: those with hashes below 2^26. */
const SAMPLE_SHIFT = 6;
const HASH_BITS = 32 - SAMPLE_SHIFT;
/** 2^8 and 2^12 sampled lines stand for 2^14 and 2^18 lines, 1 MiB and 16 MiB. */
const NEAR = { bits: 8, offset: 0 } as const;
const FAR = { bits: 12, offset: 4 << NEAR.bits } as const;
export const CACHE_MODEL_BYTES: number = FAR.offset + (4 << FAR.bits);

/** What follows the opcode of an access to the model: a word's alignment, and the index of the second memory. */
export const MODEL_WORD = [0x42, 1] as const;

/** With an address on top of the stack: leaves it there, and calls `probeFunction` if its line is in the sample. */
export interface ProbeSnippet {
  readonly out: Writer;
  /** An i32. */
  readonly scratch: number;
  /** The sample is the first line of every 4 KiB. The test is shorter, and objects lie at no regular distances. */
  readonly byAddressBits: boolean;
  readonly probeFunction: number;
  readonly getFuel: () => void;
  readonly setFuel: () => void;
}

/** @returns the offset of a branch that is rarely taken. */
export function emitCacheProbe({ out, scratch, byAddressBits, probeFunction, getFuel, setFuel }: ProbeSnippet): number {
  const local = (opcode: number): void => {
    out.byte(opcode);
    out.u32(scratch);
  };
  const hash = (shift: number): void => {
    out.ops(OP.i32Const, shift, OP.i32ShrU, OP.i32Const);
    out.signed(HASH | 0);
    out.byte(OP.i32Mul);
  };
  local(OP.localTee);
  local(OP.localGet);
  if (!byAddressBits) {
    hash(LINE_SHIFT);
    local(OP.localTee);
  }
  out.byte(OP.i32Const);
  out.signed(byAddressBits ? (2 ** SAMPLE_SHIFT - 1) << LINE_SHIFT : 2 ** HASH_BITS);
  out.ops(...(byAddressBits ? [OP.i32And, OP.i32Eqz] : [OP.i32LtU]));
  const branch = out.length;
  out.ops(OP.if, EMPTY_BLOCK);
  local(OP.localGet);
  if (byAddressBits) {
    hash(LINE_SHIFT + SAMPLE_SHIFT);
    out.ops(OP.i32Const, SAMPLE_SHIFT, OP.i32ShrU);
  }
  getFuel();
  out.byte(OP.call);
  out.u32(probeFunction);
  setFuel();
  out.byte(OP.end);
  return branch;
}

/** Looks a line of the sample up; type (hash: i32, fuel: i64) → fuel. */
export function probeFunction({ beyondNear, beyondFar }: CacheCosts, ways: CostTable["cacheWays"] = 1): Uint8Array {
  const out = new Writer(128);
  const [hash, fuel, slot, evicted] = [0, 1, 2, 3];
  const local = (opcode: number, index: number): void => {
    out.byte(opcode);
    out.u32(index);
  };
  const word = (opcode: number, offset: number): void => {
    out.ops(opcode, ...MODEL_WORD);
    out.u32(offset);
  };
  const returnIfFound = (cost: number): void => {
    local(OP.localGet, hash);
    out.ops(OP.i32Eq, OP.if, EMPTY_BLOCK);
    local(OP.localGet, fuel);
    out.byte(OP.i64Const);
    out.signed(cost * 2 ** SAMPLE_SHIFT);
    out.ops(OP.i64Sub, OP.return, OP.end);
  };
  const lookUp = ({ bits, offset }: typeof NEAR | typeof FAR, cost: number): void => {
    const waysShift = Math.log2(ways);
    local(OP.localGet, hash);
    out.ops(OP.i32Const, HASH_BITS - bits + waysShift, OP.i32ShrU, OP.i32Const, 2 + waysShift, OP.i32Shl);
    local(OP.localTee, slot);
    word(OP.i32Load, offset);
    if (ways === 2) local(OP.localTee, evicted);
    returnIfFound(cost);
    local(OP.localGet, slot);
    local(OP.localGet, hash);
    word(OP.i32Store, offset);
    if (ways === 1) return;

    // The second word of a set has the line that was used before the first one's.
    local(OP.localGet, slot);
    word(OP.i32Load, offset + 4);
    local(OP.localGet, slot);
    local(OP.localGet, evicted);
    word(OP.i32Store, offset + 4);
    returnIfFound(cost);
  };
  out.u32(1);
  out.ops(ways, TYPE.i32);
  lookUp(NEAR, 0);
  lookUp(FAR, beyondNear);
  local(OP.localGet, fuel);
  out.byte(OP.i64Const);
  out.signed(beyondFar * 2 ** SAMPLE_SHIFT);
  out.ops(OP.i64Sub, OP.end);
  return out.finish();
}
