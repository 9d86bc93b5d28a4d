/** Helpers for rewriting a valid module, so that a browser can run it. */
import { EXTERNAL } from "../../wasm/binary/module.ts";
import type { Reader } from "../../wasm/binary/reader.ts";
import type { Writer } from "../../wasm/binary/writer.ts";
import { readLimits, readValueType } from "../../wasm/meter/module-shape.ts";
import { OP } from "../../wasm/meter/opcodes.ts";

export function put(out: Writer, opcode: number, operand: number): void {
  out.byte(opcode);
  out.u32(operand);
}

export function constant(out: Writer, value: number): void {
  out.byte(OP.i32Const);
  out.signed(value);
}

/** Returns the import's kind. */
export function readImport(reader: Reader): number {
  reader.skipBytes();
  reader.skipBytes();
  const kind = reader.byte();
  if (kind === EXTERNAL.table || kind === EXTERNAL.global) readValueType(reader);
  if (kind === EXTERNAL.tag) reader.byte();
  if (kind === EXTERNAL.table || kind === EXTERNAL.memory) readLimits(reader);
  else reader.u32();
  return kind;
}

export const fromHex = (hex: string): Buffer<ArrayBuffer> => Buffer.from(hex.replaceAll(" ", ""), "hex");
