/** Finds the calls that the compiler has inlined, in a module's debugging information (DWARF 4, §3.3.8 and §7.5). */
import type { SourceLine } from "../../../protocol/model/explanation.ts";
import { Reader } from "../binary/reader.ts";
import { DROPPED, DWARF_VERSION, fixed, type LineTable, terminatedText } from "./line-table.ts";

export interface InlinedCall {
  readonly name: () => string;
  readonly from: SourceLine;
  /** Pairs of a first address and the one after the last. */
  readonly ranges: readonly (readonly [number, number])[];
  readonly calls: InlinedCall[];
}

const INLINED_SUBROUTINE = 0x1d;
const AT = { name: 3, lines: 0x10, low: 0x11, high: 0x12, origin: 0x31, ranges: 0x55, file: 0x58, line: 0x59 };
const FORM = { string: 0x08, signed: 0x0d, unsigned: 0x0f, expression: 0x18 };
/** The sizes of the other forms that clang uses. */
const FORM_BYTES: Readonly<Record<number, number>> = {
  1: 4,
  5: 2,
  6: 4,
  7: 8,
  11: 1,
  12: 1,
  14: 4,
  19: 4,
  23: 4,
  25: 0,
};
const BASE_ADDRESS = 0xffff_ffff;

interface Abbreviation {
  readonly tag: number;
  readonly hasChildren: boolean;
  readonly attributes: readonly (readonly [name: number, form: number])[];
}

type Sections = (name: string) => Uint8Array;

/** The outermost inlined calls of all functions. Units in another version are left out. */
export function inlinedCalls(sections: Sections, lines: LineTable): InlinedCall[] {
  const calls: InlinedCall[] = [];
  for (const units = new Reader(sections(".debug_info")); !units.done; ) {
    const start = units.offset;
    units.skip(fixed(units, 4));
    const unit = new Reader(units.bytes.subarray(start, units.offset), 4);
    if (fixed(unit, 2) === DWARF_VERSION) readUnit(unit, sections, lines, calls);
  }
  return calls;
}

/** The inlined calls around an address, the outermost first. */
export function callsAt(calls: readonly InlinedCall[], address: number): InlinedCall[] {
  const call = calls.find(({ ranges }) => ranges.some(([low, high]) => low <= address && address < high));
  return call === undefined ? [] : [call, ...callsAt(call.calls, address)];
}

function readUnit(reader: Reader, sections: Sections, lines: LineTable, outermost: InlinedCall[]): void {
  const abbreviations = readAbbreviations(new Reader(sections(".debug_abbrev"), fixed(reader, 4)));
  // The size of an address.
  reader.skip(1);
  /** The offsets of names among the strings, by the offsets of their entries. */
  const names = new Map<number, number>();
  const nameOf = (entry: number | undefined) => (): string => {
    const offset = names.get(entry ?? -1);
    return offset === undefined ? "" : terminatedText(new Reader(sections(".debug_str"), offset));
  };
  const open = [outermost];
  let unit: ReadonlyMap<number, number> | undefined;
  while (!reader.done) {
    const offset = reader.offset;
    const abbreviation = abbreviations.get(reader.u32());
    if (abbreviation === undefined) {
      open.pop();
      continue;
    }
    const values = new Map(abbreviation.attributes.map(([name, form]) => [name, readValue(reader, form)]));
    unit ??= values;
    if (values.has(AT.name)) names.set(offset, values.get(AT.name)!);
    let siblings = open.at(-1) ?? outermost;
    if (abbreviation.tag === INLINED_SUBROUTINE) {
      const file = lines.files.get(unit.get(AT.lines) ?? 0)?.[values.get(AT.file) ?? 0] ?? "";
      const ranges = rangesOf(values, sections, unit.get(AT.low) ?? 0);
      const from = { file, line: values.get(AT.line) ?? 0 };
      const call: InlinedCall = { name: nameOf(values.get(AT.origin)), from, ranges, calls: [] };
      siblings.push(call);
      siblings = call.calls;
    }
    if (abbreviation.hasChildren) open.push(siblings);
  }
}

function readAbbreviations(reader: Reader): ReadonlyMap<number, Abbreviation> {
  const all = new Map<number, Abbreviation>();
  for (let code = reader.u32(); code !== 0; code = reader.u32()) {
    const [tag, hasChildren] = [reader.u32(), reader.byte() !== 0];
    const attributes: [number, number][] = [];
    for (let name = reader.u32(), form = reader.u32(); name !== 0; name = reader.u32(), form = reader.u32())
      attributes.push([name, form]);
    all.set(code, { tag, hasChildren, attributes });
  }
  return all;
}

/** Texts and expressions are skipped. @throws RangeError for a form that is not known here. */
function readValue(reader: Reader, form: number): number {
  const size = FORM_BYTES[form];
  if (size !== undefined) return fixed(reader, size);
  if (form === FORM.unsigned) return reader.u32();
  if (form === FORM.signed) reader.skipLeb();
  else if (form === FORM.expression) reader.skip(reader.u32());
  else if (form === FORM.string) terminatedText(reader);
  else throw new RangeError(`the debugging information has the unknown form ${form}`);
  return 0;
}

function rangesOf(values: ReadonlyMap<number, number>, sections: Sections, unitBase: number): InlinedCall["ranges"] {
  const list = values.get(AT.ranges);
  const start = values.get(AT.low) ?? DROPPED;
  if (list === undefined) return [[start, start + (values.get(AT.high) ?? 0)]];
  const ranges: [number, number][] = [];
  const reader = new Reader(sections(".debug_ranges"), list);
  for (let base = unitBase; ; ) {
    const [low, high] = [fixed(reader, 4), fixed(reader, 4)];
    if (low === 0 && high === 0) return ranges;
    if (low === BASE_ADDRESS) base = high;
    else ranges.push([base + low, base + high]);
  }
}
