/** Puts a module together from the entries of its sections (WebAssembly core specification 3.0, §5.5). */
import { type Code, encode, END, i32 } from "./code.ts";
import { EXTERNAL, HEADER, leb, SECTION, SECTION_ORDER, type Section, sectionsOf } from "./module.ts";
import { Reader } from "./reader.ts";
import { Writer } from "./writer.ts";

export const FUNCTION_TYPE = 0x60;
export const FUNCREF = 0x70;

/** The sections that are lists of entries. */
type ListName = Exclude<keyof typeof SECTION, "custom" | "start" | "dataCount">;
/** In the code section, an entry is a function's body without its size. */
type Entry = Code | Uint8Array;
type Kind = keyof typeof EXTERNAL;

const UTF8 = new TextEncoder();
const text = (name: string): Code => vector([...UTF8.encode(name)]);

export const vector = (items: readonly Code[]): Code => [leb(items.length), items];
export const functionType = (...lists: readonly (readonly number[])[]): Code => [FUNCTION_TYPE, lists.map(vector)];
export const limits = (min: number, max?: number): Code =>
  max === undefined ? [0, leb(min)] : [1, leb(min), leb(max)];
export const exportEntry = (name: string, kind: Kind, index: number): Code => [text(name), EXTERNAL[kind], leb(index)];

export function importEntry(module: string, name: string, kind: Kind, type: Code): Code {
  return [text(module), text(name), EXTERNAL[kind], type];
}

/** An element segment that puts functions into the first table. */
export function tableSegment(firstSlot: number, functions: readonly number[]): Code {
  return [0, i32.of(firstSlot), END, vector(functions.map(leb))];
}

export class Assembler {
  readonly #original: readonly Section[];
  /** The sections that differ from the original's. Null leaves one out. */
  readonly #changed = new Map<number, { count: number; readonly entries: Writer } | null>();

  /** @param original a valid module to start from. */
  constructor(original: Uint8Array = HEADER) {
    this.#original = sectionsOf(original);
  }

  #readerOf(name: ListName): Reader {
    const { reader } = this.#original.find(({ id }) => id === SECTION[name]) ?? {};
    return reader === undefined ? new Reader(Uint8Array.of(0)) : new Reader(reader.bytes, reader.offset, reader.end);
  }

  /** The entries of the original's section, each with what `read` makes of it. */
  read<T>(name: ListName, read: (reader: Reader) => T): { readonly value: T; readonly bytes: Uint8Array }[] {
    const reader = this.#readerOf(name);
    return Array.from({ length: reader.u32() }, () => {
      const start = reader.offset;
      return { value: read(reader), bytes: reader.bytes.subarray(start, reader.offset) };
    });
  }

  /** The original's function bodies, and their offsets in it. */
  bodies(): { readonly bytes: Uint8Array; readonly offset: number }[] {
    const reader = this.#readerOf("code");
    return Array.from({ length: reader.u32() }, () => {
      const size = reader.u32();
      return { offset: reader.offset, bytes: reader.take(size) };
    });
  }

  /** Appends an entry, and returns its position in the section. */
  add(name: ListName, entry: Entry): number {
    let section = this.#changed.get(SECTION[name]);
    if (!section) {
      const reader = this.#readerOf(name);
      section = { count: reader.u32(), entries: new Writer() };
      section.entries.range(reader.bytes, reader.offset, reader.end);
      this.#changed.set(SECTION[name], section);
    }
    if (name === "code") section.entries.block(entry instanceof Uint8Array ? entry : encode(entry).view());
    else if (entry instanceof Uint8Array) section.entries.raw(entry);
    else encode(entry, section.entries);
    return section.count++;
  }

  /** Replaces whole sections. Null removes one. */
  set(sections: Partial<Record<ListName, readonly Entry[] | null>>): this {
    for (const [name, entries] of Object.entries(sections) as [ListName, readonly Entry[] | null][]) {
      this.#changed.set(SECTION[name], entries && { count: 0, entries: new Writer() });
      for (const entry of entries ?? []) this.add(name, entry);
    }
    return this;
  }

  /** Custom sections may describe code that has changed, so they stay in their places only if that is asked for. */
  finish({ keepsCustom = false } = {}): Uint8Array<ArrayBuffer> {
    const parts: Uint8Array[] = [HEADER];
    const rest = this.#original.filter(({ id }) => keepsCustom || id !== SECTION.custom);
    for (const id of SECTION_ORDER) {
      const kept = rest.splice(0, rest.findIndex((section) => section.id === id) + 1);
      const changed = this.#changed.get(id);
      parts.push(...(changed === undefined ? kept : kept.slice(0, -1)).map(({ whole }) => whole));
      if (!changed) continue;
      const count = leb(changed.count);
      parts.push(Uint8Array.of(id, ...leb(count.length + changed.entries.length), ...count), changed.entries.view());
    }
    return joined([...parts, ...rest.map(({ whole }) => whole)]);
  }
}

function joined(parts: readonly Uint8Array[]): Uint8Array<ArrayBuffer> {
  const out = new Writer(parts.reduce((sum, { length }) => sum + length, 0));
  for (const part of parts) out.raw(part);
  return out.view() as Uint8Array<ArrayBuffer>;
}

/** Appends the names that stack traces show for the module, and for its functions from the index `first` on. */
export function withNames(
  module: Uint8Array,
  own: string | undefined,
  names: readonly string[],
  first = 0,
): Uint8Array {
  const [functions, content] = [new Writer(), new Writer()];
  functions.u32(names.length);
  for (const [position, name] of names.entries()) {
    functions.u32(first + position);
    functions.name(name);
  }
  content.name("name");
  if (own !== undefined) content.section(0, encode(text(own)).view());
  content.section(1, functions.view());
  return joined([module, Uint8Array.of(SECTION.custom, ...leb(content.length)), content.view()]);
}
