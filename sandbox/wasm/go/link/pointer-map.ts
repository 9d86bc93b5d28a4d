/**
 * Tells the garbage collector which words of the globals are pointers, as a "GC program" (`runtime/mbitmap.go`):
 * a byte from 1 to 127 is followed by that many bits, 0x80 repeats the last bits, and 0 ends the program.
 */
import { Writer } from "../../binary/writer.ts";
import type { StaticMemory } from "./memory.ts";

/** Offsets in `abi.Type` and the types that extend it. */
const TYPE = { size: 0, pointerBytes: 8, kind: 23, mask: 32, element: 48, arrayLength: 64, fields: 56, fieldCount: 64 };
const FIELD = { type: 8, offset: 16, bytes: 24 };
const KIND = { array: 17, struct: 25, mask: 31 };
const REPEAT = 0x80;

export interface Variable {
  readonly address: number;
  /** The address of its type. */
  readonly type: number;
}

/** @param variables in the order of their addresses, all from `start` to `end`. */
export function pointerProgram(
  memory: StaticMemory,
  variables: readonly Variable[],
  start: number,
  end: number,
): Uint8Array {
  const out = new Writer();
  let described = start;
  const repeat = (words: number, times: number): void => {
    if (times === 0) return;
    out.byte(REPEAT);
    out.u32(words);
    out.u32(times);
    described += 8 * words * times;
  };
  const word = (isPointer: boolean): void => {
    out.ops(1, Number(isPointer));
    described += 8;
  };
  const skipTo = (address: number): void => {
    if (described >= address) return;
    word(false);
    repeat(1, (address - described) / 8);
  };
  const describe = (address: number, type: number): void => {
    const pointerWords = memory.word(type + TYPE.pointerBytes) / 8;
    if (pointerWords === 0) return;
    skipTo(address);
    const kind = memory.bytes.readUInt8(type + TYPE.kind) & KIND.mask;
    if (kind === KIND.array) {
      const element = memory.word(type + TYPE.element);
      const elementBytes = memory.word(element + TYPE.size);
      describe(address, element);
      skipTo(address + elementBytes);
      repeat(elementBytes / 8, memory.word(type + TYPE.arrayLength) - 1);
    } else if (kind === KIND.struct) {
      for (let index = 0; index < memory.word(type + TYPE.fieldCount); index++) {
        const field = memory.word(type + TYPE.fields) + FIELD.bytes * index;
        describe(address + memory.word(field + FIELD.offset), memory.word(field + FIELD.type));
      }
    } else {
      // No other kind of type has more than three words.
      const mask = memory.bytes.readUInt8(memory.word(type + TYPE.mask));
      for (let index = 0; index < pointerWords; index++) word(((mask >> index) & 1) === 1);
    }
  };
  for (const { address, type } of variables) describe(address, type);
  skipTo(end);
  out.byte(0);
  return out.finish();
}
