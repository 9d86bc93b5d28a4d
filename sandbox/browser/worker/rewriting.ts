/** Helpers for rewriting a valid module, so that a browser can run it. */
import { EXTERNAL, type SECTION, type Section } from "../../wasm/binary/module.ts";
import { Reader } from "../../wasm/binary/reader.ts";
import { Writer } from "../../wasm/binary/writer.ts";
import { readLimits, readValueType } from "../../wasm/meter/module-shape.ts";
import { OP } from "../../wasm/meter/opcodes.ts";

export const FUNCTION_TYPE = 0x60;
export const FUNCREF = 0x70;
export const SECTION_ORDER =
  "type import function table memory tag global export start element dataCount code data".split(
    " ",
  ) as readonly (keyof typeof SECTION)[];

/** A section that is a vector, and the entries that are added to it. */
export class Vector {
  /** The index of its first entry, which follows the imported ones. */
  readonly first: number;
  count: number;
  readonly #out = new Writer();

  constructor(section: Section | undefined, first = 0) {
    const reader = section && new Reader(section.reader.bytes, section.reader.offset, section.end);
    this.count = reader?.u32() ?? 0;
    this.first = first;
    if (reader !== undefined) this.#out.range(reader.bytes, reader.offset, reader.end);
  }

  /** Returns the new entry's index. */
  add(write: (out: Writer) => void): number {
    write(this.#out);
    return this.first + this.count++;
  }

  content(): Uint8Array {
    const out = new Writer(this.#out.length + 8);
    out.u32(this.count);
    out.raw(this.#out.view());
    return out.view();
  }
}

export function entriesOf<T>(section: Section | undefined, read: (reader: Reader, position: number) => T): T[] {
  if (section === undefined) return [];
  const reader = new Reader(section.reader.bytes, section.reader.offset, section.end);
  return Array.from({ length: reader.u32() }, (_, position) => read(reader, position));
}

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
export const nameInHex = (name: string): string => Buffer.from([name.length, ...Buffer.from(name)]).toString("hex");
