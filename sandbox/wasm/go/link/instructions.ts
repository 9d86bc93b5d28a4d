/** Reads the few kinds of WebAssembly instructions that Go's compiler writes. */
import type { Reader } from "../../binary/reader.ts";
import type { Writer } from "../../binary/writer.ts";
import { skipInstruction } from "../../meter/immediates.ts";
import type { ModuleShape } from "../../meter/module-shape.ts";
import { OP } from "../../meter/opcodes.ts";

/** Only a block with a type index needs its module, and Go writes none. */
const NO_MODULE = { types: [] } as unknown as ModuleShape;

export interface Instruction {
  readonly opcode: number;
  /** The label, local, function or 32-bit constant of the instructions that have one. */
  readonly operand: number;
  readonly start: number;
  readonly end: number;
}

export function readInstruction(reader: Reader): Instruction {
  const start = reader.offset;
  const opcode = reader.byte();
  let operand = 0;
  if (opcode === OP.br || opcode === OP.brIf || opcode === OP.call || opcode === OP.localSet) operand = reader.u32();
  else if (opcode === OP.i32Const) operand = reader.s33();
  else skipInstruction(reader, opcode, NO_MODULE);
  return { opcode, operand, start, end: reader.offset };
}

/**
 * Copies the declarations of a Go function's locals and adds more. Returns the index of the first new one. A Go
 * function has fewer than 100 locals, so every index fits into one byte.
 */
export function addLocals(reader: Reader, out: Writer, count: number, type: number): number {
  const groups = reader.u32();
  const start = reader.offset;
  let first = 1;
  for (let group = 0; group < groups; group++) {
    first += reader.u32();
    reader.byte();
  }
  out.u32(groups + 1);
  out.range(reader.bytes, start, reader.offset);
  out.ops(count, type);
  return first;
}
