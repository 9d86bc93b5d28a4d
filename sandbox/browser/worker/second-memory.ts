/**
 * WebKit allows one memory in a module, but the meter keeps its model of caches in a second one. Only the meter's probe
 * functions use that. So the memory moves into an instance of its own, and the probes call its `load` and `store`.
 * The calls are not metered, so costs stay the same.
 */
import { EXTERNAL, HEADER_BYTES, SECTION, type Section, sectionsOf } from "../../wasm/binary/module.ts";
import { Reader } from "../../wasm/binary/reader.ts";
import { Writer } from "../../wasm/binary/writer.ts";
import { probeFunction } from "../../wasm/meter/cache-model.ts";
import { METER_EXPORT } from "../../wasm/meter/index.ts";
import { readLimits } from "../../wasm/meter/module-shape.ts";
import { OP } from "../../wasm/meter/opcodes.ts";
import {
  constant,
  entriesOf,
  FUNCREF,
  fromHex,
  nameInHex,
  put,
  readImport,
  SECTION_ORDER,
  Vector,
} from "./rewriting.ts";

const { Module, Instance, validate } = WebAssembly;

export const HAS_MEMORIES = validate(fromHex("0061736d 01000000 0505 02 0000 0000"));

/** The exported table, whose slots `attachSecondMemory` fills. */
const ACCESS_TABLE = "dikast.second-memory";
const SLOT = { load: 0, store: 1 } as const;
/** (address, offset) → word, and (address, word, offset) → nothing. */
const TYPE_OF = { load: "60 02 7f7f 01 7f", store: "60 03 7f7f7f 00" } as const;
/** The alignment of a word, and the index of the second memory. */
const SECOND_MEMORY_WORD = [0x42, 1] as const;
/** Probes differ only in their costs, which come after this many bytes. These include a load from the second memory. */
const PROBE_START_BYTES = 17;

export interface SecondMemory {
  /** Undefined if the module had its own. */
  readonly importedFrom: string | undefined;
  readonly exportedAs: readonly string[];
}

/** Undefined if the module has no model of caches, or has a profile, whose memory is used all over the code. */
export function withoutSecondMemory(
  module: Uint8Array,
): { readonly module: Uint8Array; readonly memory: SecondMemory } | undefined {
  const sections = new Map(sectionsOf(module).map((section) => [section.id, section]));
  const imports = wholeEntries(sections.get(SECTION.import), readImport);
  const defined = wholeEntries(sections.get(SECTION.memory), readLimits);
  const imported = imports.filter(({ value }) => value === EXTERNAL.memory);
  const [, second, third] = [...imported, ...defined];
  const exports = wholeEntries(sections.get(SECTION.export), (reader) => ({
    name: reader.name(),
    kind: reader.byte(),
    index: reader.u32(),
  }));
  if (second === undefined || third !== undefined || exports.some(({ value }) => value.name === METER_EXPORT.profile))
    return undefined;

  const moved = exports.filter(({ value }) => value.kind === EXTERNAL.memory && value.index === 1);
  const importedTables = imports.filter(({ value }) => value === EXTERNAL.table).length;
  const vectors = {
    type: new Vector(sections.get(SECTION.type)),
    import: vectorOf(imports.filter((each) => each !== second)),
    table: new Vector(sections.get(SECTION.table), importedTables),
    memory: vectorOf(defined.filter((each) => each !== second)),
    export: vectorOf(exports.filter((each) => !moved.includes(each))),
    code: new Vector(undefined),
  };
  const table = vectors.table.add((out) => out.ops(FUNCREF, 0, 2));
  const types = {
    load: vectors.type.add((out) => out.raw(fromHex(TYPE_OF.load))),
    store: vectors.type.add((out) => out.raw(fromHex(TYPE_OF.store))),
  };
  vectors.export.add((out) => {
    out.name(ACCESS_TABLE);
    put(out, EXTERNAL.table, table);
  });
  const probeStart = probeFunction({ beyondNear: 0, beyondFar: 0 }).subarray(0, PROBE_START_BYTES);
  for (const body of entriesOf(sections.get(SECTION.code), (reader) => reader.take(reader.u32()))) {
    const isProbe = probeStart.every((byte, at) => body[at] === byte);
    vectors.code.add((out) => out.block(isProbe ? withCalls(body, table, types) : body));
  }

  const out = new Writer(module.length + 256);
  out.range(module, 0, HEADER_BYTES);
  for (const name of SECTION_ORDER) {
    const vector = (vectors as Partial<Record<string, Vector>>)[name];
    if (vector === undefined) out.raw(sections.get(SECTION[name])?.whole ?? new Uint8Array(0));
    else out.section(SECTION[name], vector.content());
  }
  const importedFrom = imported.length > 1 ? new Reader(second.bytes).name() : undefined;
  return { module: out.view(), memory: { importedFrom, exportedAs: moved.map(({ value }) => value.name) } };
}

function wholeEntries<T>(section: Section | undefined, read: (reader: Reader) => T) {
  return entriesOf(section, (reader) => {
    const start = reader.offset;
    return { value: read(reader), bytes: reader.bytes.subarray(start, reader.offset) };
  });
}

function vectorOf(entries: readonly { readonly bytes: Uint8Array }[]): Vector {
  const vector = new Vector(undefined);
  for (const { bytes } of entries) vector.add((out) => out.raw(bytes));
  return vector;
}

/** No other instruction of a probe has the bytes of an access to the second memory. */
function withCalls(probe: Uint8Array, table: number, types: Readonly<Record<keyof typeof SLOT, number>>): Uint8Array {
  const out = new Writer(2 * probe.length);
  for (const reader = new Reader(probe); !reader.done; ) {
    const opcode = reader.byte();
    const access = opcode === OP.i32Load ? "load" : opcode === OP.i32Store ? "store" : undefined;
    if (access === undefined || SECOND_MEMORY_WORD.some((byte, at) => probe[reader.offset + at] !== byte)) {
      out.byte(opcode);
      continue;
    }
    reader.skip(SECOND_MEMORY_WORD.length);
    constant(out, reader.u32());
    constant(out, SLOT[access]);
    put(out, OP.callIndirect, types[access]);
    out.u32(table);
  }
  return out.finish();
}

let accessors: WebAssembly.Module | undefined;

/** The instance then exports the memory, as the original module did. */
export function attachSecondMemory(
  instance: WebAssembly.Instance,
  { importedFrom, exportedAs }: SecondMemory,
  imports: WebAssembly.Imports | undefined,
): void {
  const memory =
    importedFrom === undefined
      ? new WebAssembly.Memory({ initial: 1, maximum: 1 })
      : imports![importedFrom]![METER_EXPORT.cacheModel]!;
  const { exports } = new Instance((accessors ??= new Module(accessorModule())), { host: { memory } });
  const table = instance.exports[ACCESS_TABLE] as WebAssembly.Table;
  for (const [name, slot] of Object.entries(SLOT)) table.set(slot, exports[name]);
  const value = { ...instance.exports, ...Object.fromEntries(exportedAs.map((name) => [name, memory])) };
  Object.defineProperty(instance, "exports", { value });
}

/**
 * ```wat
 * (import "host" "memory" (memory 1))
 * (func (export "load") (param i32 i32) (result i32) (i32.load (i32.add (local.get 0) (local.get 1))))
 * (func (export "store") (param i32 i32 i32) (i32.store (i32.add (local.get 0) (local.get 2)) (local.get 1)))
 * ```
 */
function accessorModule(): Uint8Array<ArrayBuffer> {
  const out = new Writer();
  out.raw(fromHex("0061736d 01000000"));
  out.section(SECTION.type, fromHex(`02 ${TYPE_OF.load} ${TYPE_OF.store}`));
  out.section(SECTION.import, fromHex(`01 ${nameInHex("host")} ${nameInHex("memory")} 02 0001`));
  out.section(SECTION.function, fromHex("02 00 01"));
  out.section(SECTION.export, fromHex(`02 ${nameInHex("load")} 0000 ${nameInHex("store")} 0001`));
  out.section(SECTION.code, fromHex("02 0a 00 2000 2001 6a 280200 0b 0c 00 2000 2002 6a 2001 360200 0b"));
  return out.finish() as Uint8Array<ArrayBuffer>;
}
