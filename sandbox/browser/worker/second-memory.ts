/**
 * WebKit allows one memory in a module, but the meter keeps its models of caches and branches in a second one. Only
 * the meter's probe functions use that. So the memory moves into an instance of its own, and the probes call its `load`
 * and `store`. The calls are not metered, so costs stay the same.
 */
import { Assembler, exportEntry, FUNCREF, functionType, importEntry, limits } from "../../wasm/binary/assembler.ts";
import { I32 } from "../../wasm/binary/code.ts";
import { EXTERNAL } from "../../wasm/binary/module.ts";
import { Reader } from "../../wasm/binary/reader.ts";
import { Writer } from "../../wasm/binary/writer.ts";
import { checkpointFunction } from "../../wasm/meter/branch-model.ts";
import { probeFunction } from "../../wasm/meter/cache-model.ts";
import { METER_EXPORT } from "../../wasm/meter/index.ts";
import { readLimits } from "../../wasm/meter/module-shape.ts";
import { OP } from "../../wasm/meter/opcodes.ts";
import { constant, fromHex, put, readImport } from "./rewriting.ts";

const { Module, Instance, validate } = WebAssembly;

export const HAS_MEMORIES = validate(fromHex("0061736d 01000000 0505 02 0000 0000"));

/** The exported table, whose slots `attachSecondMemory` fills. */
const ACCESS_TABLE = "dikast.second-memory";
const SLOT = { load: 0, store: 1 } as const;
/** (address, offset) → word, and (address, word, offset) → nothing. */
const TYPE_OF = { load: functionType([I32, I32], [I32]), store: functionType([I32, I32, I32], []) } as const;
/** The alignment of a word, and the index of the second memory. */
const SECOND_MEMORY_WORD = [0x42, 1] as const;
/** How the kinds of probes begin, up to and including their first load from the second memory. */
const PROBE_STARTS = [
  ...([1, 2] as const).map((ways) => probeFunction({ beyondNear: 0, beyondFar: 0 }, ways).subarray(0, 17)),
  checkpointFunction(0, 0).subarray(0, 8),
];

export interface SecondMemory {
  /** Undefined if the module had its own. */
  readonly importedFrom: string | undefined;
  readonly exportedAs: readonly string[];
}

/** Undefined if the module has no model of caches, or has a profile, whose memory is used all over the code. */
export function withoutSecondMemory(
  module: Uint8Array,
): { readonly module: Uint8Array; readonly memory: SecondMemory } | undefined {
  const assembler = new Assembler(module);
  const imports = assembler.read("import", readImport);
  const defined = assembler.read("memory", readLimits);
  const imported = imports.filter(({ value }) => value === EXTERNAL.memory);
  const [, second, third] = [...imported, ...defined];
  const exports = assembler.read("export", (reader) => ({
    name: reader.name(),
    kind: reader.byte(),
    index: reader.u32(),
  }));
  if (second === undefined || third !== undefined || exports.some(({ value }) => value.name === METER_EXPORT.profile))
    return undefined;

  const moved = exports.filter(({ value }) => value.kind === EXTERNAL.memory && value.index === 1);
  const importedTables = imports.filter(({ value }) => value === EXTERNAL.table).length;
  const table = importedTables + assembler.add("table", [FUNCREF, limits(2)]);
  const types = { load: assembler.add("type", TYPE_OF.load), store: assembler.add("type", TYPE_OF.store) };
  assembler.set({
    import: imports.filter((each) => each !== second).map(({ bytes }) => bytes),
    memory: defined.filter((each) => each !== second).map(({ bytes }) => bytes),
    export: exports.filter((each) => !moved.includes(each)).map(({ bytes }) => bytes),
    code: assembler.bodies().map(({ bytes }) => (isProbe(bytes) ? withCalls(bytes, table, types) : bytes)),
  });
  assembler.add("export", exportEntry(ACCESS_TABLE, "table", table));
  const importedFrom = imported.length > 1 ? new Reader(second.bytes).name() : undefined;
  return { module: assembler.finish(), memory: { importedFrom, exportedAs: moved.map(({ value }) => value.name) } };
}

function isProbe(body: Uint8Array): boolean {
  return PROBE_STARTS.some((start) => start.every((byte, at) => body[at] === byte));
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
  const assembler = new Assembler().set({
    type: [TYPE_OF.load, TYPE_OF.store],
    import: [importEntry("host", "memory", "memory", limits(1))],
    function: [0, 1],
    export: [exportEntry("load", "function", 0), exportEntry("store", "function", 1)],
    code: ["00 2000 2001 6a 280200 0b", "00 2000 2002 6a 2001 360200 0b"].map(fromHex),
  });
  return assembler.finish();
}
