/** The outer structure of a module in the binary format (WebAssembly core specification 3.0, §5.5). */
import { Reader } from "./reader.ts";

export const SECTION = {
  custom: 0,
  type: 1,
  import: 2,
  function: 3,
  table: 4,
  memory: 5,
  global: 6,
  export: 7,
  start: 8,
  element: 9,
  code: 10,
  data: 11,
  dataCount: 12,
  tag: 13,
} as const;
/** Tags and the data count were added later, so their ids are out of order. */
export const SECTION_ORDER: readonly number[] = [1, 2, 3, 4, 5, SECTION.tag, 6, 7, 8, 9, SECTION.dataCount, 10, 11];
export const HEADER: Uint8Array = Uint8Array.of(0, 0x61, 0x73, 0x6d, 1, 0, 0, 0);
export const HEADER_BYTES = 8;
export const EXTERNAL = { function: 0, table: 1, memory: 2, global: 3, tag: 4 } as const;

export interface Section {
  readonly id: number;
  /** Reads the section's content. */
  readonly reader: Reader;
  readonly end: number;
  /** The content with its id and size. */
  readonly whole: Uint8Array;
}

/** @throws MeterError if the module is truncated. */
export function sectionsOf(module: Uint8Array): readonly Section[] {
  const sections: Section[] = [];
  const reader = new Reader(module, HEADER_BYTES);
  while (!reader.done) {
    const start = reader.offset;
    const id = reader.byte();
    const size = reader.u32();
    const end = reader.offset + size;
    sections.push({ id, reader: new Reader(module, reader.offset, end), end, whole: module.subarray(start, end) });
    reader.offset = end;
  }
  return sections;
}

/** Unsigned LEB128. */
export function leb(value: number): number[] {
  const out: number[] = [];
  let left = value;
  do {
    const byte = left & 0x7f;
    left >>>= 7;
    out.push(left === 0 ? byte : byte | 0x80);
  } while (left !== 0);
  return out;
}

/** Signed LEB128 of a number that is not negative. */
export function signedLeb(value: number): number[] {
  const out = leb(value);
  const last = out.pop() ?? 0;
  return last < 0x40 ? [...out, last] : [...out, last | 0x80, 0];
}
