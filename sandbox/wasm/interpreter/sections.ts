/**
 * Makes a trusted interpreter's module lighter to instantiate: unused exports cost a wrapper each, and data
 * that a snapshot overwrites need not be copied first. Of custom sections only the meter's hints stay: without them
 * V8 takes each of its checks for a likely branch. Not for modules of contestants: it validates nothing.
 *
 * WebAssembly core specification 2.0, §5.5.
 */
import { BRANCH_HINTS } from "../meter/index.ts";
import { HEADER_BYTES, leb, SECTION, sectionsOf } from "../binary/module.ts";
import type { Reader } from "../binary/reader.ts";

export interface Slimming {
  readonly keepExport: (name: string) => boolean;
  /** Leaves out all data segments; only for modules without passive ones. */
  readonly dropData: boolean;
}

/** @throws RangeError when the module is cut short. */
export function slim(module: Uint8Array, slimming: Slimming): Uint8Array {
  const parts: Uint8Array[] = [module.subarray(0, HEADER_BYTES)];
  for (const { id, reader, whole } of sectionsOf(module)) {
    const isData = id === SECTION.data || id === SECTION.dataCount;
    if (id === SECTION.export) parts.push(...exportSection(reader, slimming.keepExport));
    else if (id === SECTION.custom ? reader.name() === BRANCH_HINTS : !(isData && slimming.dropData)) parts.push(whole);
  }
  return Buffer.concat(parts);
}

function exportSection(reader: Reader, keep: (name: string) => boolean): Uint8Array[] {
  const kept: Uint8Array[] = [];
  for (let left = reader.u32(); left > 0; left -= 1) {
    const start = reader.offset;
    const name = reader.name();
    reader.byte();
    reader.u32();
    if (keep(name)) kept.push(reader.bytes.subarray(start, reader.offset));
  }
  const body = Buffer.concat([Uint8Array.from(leb(kept.length)), ...kept]);
  return [Uint8Array.of(SECTION.export), Uint8Array.from(leb(body.length)), body];
}
