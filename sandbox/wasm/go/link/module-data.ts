/** The runtime's description of the whole program (`moduledata` in `runtime/symtab.go`). */
import { Reader } from "../../binary/reader.ts";
import { encodeWords, type Segment, type StaticMemory, type Tables } from "./memory.ts";

/** It has a fixed address, because the library refers to it and each program writes it. */
export const MODULE_DATA_ADDRESS = 4096;

/** The magic number of Go 1.20's tables, then the size of an instruction (1) and of a pointer (8). */
const TABLE_HEADER = [0xffff_fff1, 0x0801_0000, ...Array.from({ length: 16 }, () => 0)];
/** Offsets in `abi.Type`. */
const TYPE = { flags: 20, name: 40 };
const NAME_HAS_EXTRA_STAR = 2;

/** All numbers are addresses. */
export interface RuntimeTables {
  /** The record of each function, from slot 1 on. */
  readonly functions: readonly number[];
  /** Sorted by name. */
  readonly types: readonly number[];
  readonly interfaceTables: readonly number[];
  /** The variables with pointers of the library and of the program, each with its `pointerProgram`. */
  readonly variables: readonly { readonly start: number; readonly end: number; readonly program: number }[];
}

export function moduleData(known: RuntimeTables, initTasks: readonly number[], tables: Tables): Segment {
  const header = tables.addIntegers(TABLE_HEADER);
  const endSlot = known.functions.length + 1;
  const pairs: number[] = [];
  for (const [index, record] of [...known.functions, 0].entries()) pairs.push(index + 1, record);
  const functions = slice(tables.addIntegers(pairs), endSlot);
  const types = slice(tables.addIntegers(known.types), known.types.length);
  const interfaceTables = slice(tables.addWords(known.interfaceTables), known.interfaceTables.length);
  const tasks = slice(tables.addWords(initTasks), initTasks.length);
  const none = { start: 0, end: 0, program: tables.addBytes(Uint8Array.of(0)) };
  const [data = none, bss = none] = known.variables;
  const { end } = tables;
  const everything = slice(0, end);
  const [minPc, maxPc] = [0x1_0000, endSlot * 0x1_0000];
  const fields = {
    pcHeader: [header],
    funcnametab: everything,
    cutab: slice(0, Math.floor(end / 4)),
    filetab: everything,
    pctab: everything,
    pclntable: everything,
    ftab: functions,
    findfunctab: [0],
    minpc: [minPc, maxPc],
    text: [0, maxPc],
    noptrdata: [MODULE_DATA_ADDRESS, end],
    data: [data.start, data.end],
    bss: [bss.start, bss.end],
    noptrbss: [MODULE_DATA_ADDRESS, end],
    covctrs: [0, 0],
    end: [end, data.program, bss.program],
    types: [0, end],
    rodata: [0],
    gofunc: [0, end],
    textsectmap: slice(0, 0),
    typelinks: types,
    itablinks: interfaceTables,
    ptab: slice(0, 0),
    pluginpath: [0, 0],
    pkghashes: slice(0, 0),
    inittasks: tasks,
    modulename: [0, 0],
    modulehashes: slice(0, 0),
    hasmain: [1],
  };
  return { address: MODULE_DATA_ADDRESS, bytes: encodeWords(Object.values(fields).flat()) };
}

function slice(address: number, length: number): readonly number[] {
  return [address, length, length];
}

/** `reflect` finds the types that already exist by a binary search for their names. */
export function addListedTypes(sorted: readonly number[], added: readonly number[], memory: StaticMemory): number[] {
  const nameOf = (type: number): Uint8Array => {
    const reader = new Reader(memory.bytes, memory.bytes.readInt32LE(type + TYPE.name) + 1);
    const hasExtraStar = (memory.bytes.readUInt8(type + TYPE.flags) & NAME_HAS_EXTRA_STAR) !== 0;
    return reader.take(reader.u32()).subarray(Number(hasExtraStar));
  };
  const types = [...sorted];
  for (const type of added) {
    const name = nameOf(type);
    let [low, high] = [0, types.length];
    while (low < high) {
      const middle = (low + high) >> 1;
      if (Buffer.compare(nameOf(types[middle] ?? 0), name) <= 0) low = middle + 1;
      else high = middle;
    }
    types.splice(low, 0, type);
  }
  return types;
}
