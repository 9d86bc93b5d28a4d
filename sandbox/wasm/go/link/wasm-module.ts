/** Puts linked functions into a WebAssembly module. Its memory starts empty: the host copies the segments into it. */
import {
  Assembler,
  exportEntry,
  FUNCREF,
  functionType,
  importEntry,
  limits,
  tableSegment,
} from "../../binary/assembler.ts";
import { leb } from "../../binary/module.ts";
import { METER_EXPORT } from "../../meter/index.ts";
import { readLimits } from "../../meter/module-shape.ts";
import { OP } from "../../meter/opcodes.ts";
import { TYPE } from "../../meter/snippets.ts";

const { i32, i64, f64 } = TYPE;

export type Signature = readonly [parameters: readonly number[], results: readonly number[]];

/**
 * A Go function gets the place at which to resume, and returns 1 if the stack must be unwound. The others are the
 * assembly functions that `cmd/link/internal/wasm/asm.go` lists.
 */
const SIGNATURES: readonly (readonly [RegExp, Signature])[] = [
  [/^$/, [[i32], [i32]]],
  [/^(_rt0_wasm_wasip1(_lib)?|wasm_pc_f_loop|runtime\.notInitialized)$/, [[], []]],
  [/^wasm_pc_f_loop_export$/, [[i32], []]],
  [/^runtime\.wasmDiv$/, [[i64, i64], [i64]]],
  [/^runtime\.wasmTrunc[SU]$/, [[f64], [i64]]],
  [/^gcWriteBarrier$/, [[i64], [i64]]],
  [/^runtime\.gcWriteBarrier\d$/, [[], [i64]]],
  [/^cmpbody$/, [[i64, i64, i64, i64], [i64]]],
  [/^memeqbody$/, [[i64, i64, i64], [i64]]],
  [/^(memcmp|memchr)$/, [[i32, i32, i32], [i32]]],
];

/** The type index of a function, which is the same in every module. */
export function signatureOf(name: string): number {
  const found = SIGNATURES.findIndex(([pattern]) => pattern.test(name));
  return Math.max(0, found);
}

/** Go's registers are globals. The meter adds its own after them. */
const REGISTERS = { sp: i32, ctxt: i64, g: i64, ret0: i64, ret1: i64, ret2: i64, ret3: i64, pause: i32 };
const METER_GLOBALS = {
  [METER_EXPORT.fuel]: i64,
  [METER_EXPORT.stack]: i64,
  [METER_EXPORT.pagesMax]: i32,
  [METER_EXPORT.stop]: i32,
  [METER_EXPORT.alarm]: i64,
};

/** The name under which the library imports what the program's module exports. */
export const PROGRAM_MODULE = "program";
export const ENTRY = "_start";

export interface HostFunction {
  readonly module: string;
  readonly name: string;
  readonly signature: Signature;
}

export interface ModuleContents {
  readonly imports: readonly HostFunction[];
  readonly functions: readonly { readonly signature: number; readonly body: Uint8Array }[];
  readonly firstSlot: number;
  readonly memoryPages: number;
  /** The slot of the function that starts the runtime, if it is in this module. */
  readonly entry: number | undefined;
}

export function encodeModule({ imports, functions, firstSlot, memoryPages, entry }: ModuleContents): Uint8Array {
  const signatures = [...SIGNATURES.map(([, signature]) => signature), ...imports.map(({ signature }) => signature)];
  const indexes = functions.map((_, position) => imports.length + position);
  const assembler = new Assembler().set({
    type: signatures.map((signature) => functionType(...signature)),
    import: imports.map(({ module, name }, i) => importEntry(module, name, "function", leb(SIGNATURES.length + i))),
    function: functions.map(({ signature }) => leb(signature)),
    table: [[FUNCREF, limits(firstSlot + functions.length)]],
    memory: [limits(memoryPages)],
    global: Object.values(REGISTERS).map((type) => [type, 1, type === i32 ? OP.i32Const : OP.i64Const, 0, OP.end]),
    export: [
      exportEntry("table", "table", 0),
      ...Object.keys(REGISTERS).map((name, i) => exportEntry(name, "global", i)),
    ],
    element: [tableSegment(firstSlot, indexes)],
    code: functions.map(({ body }) => body),
  });
  if (entry !== undefined) assembler.add("export", exportEntry(ENTRY, "function", imports.length + entry - firstSlot));
  return assembler.finish();
}

/**
 * Makes a metered module import its table, its memory and its globals from a program's module, so that the two share
 * them and the fuel. No index changes, because imports come first. The memory of the meter's models stays.
 * The module must have been metered with prices that predict branches.
 */
export function asLibrary(metered: Uint8Array): Uint8Array {
  const assembler = new Assembler(metered);
  assembler.add("import", importEntry(PROGRAM_MODULE, "table", "table", [FUNCREF, limits(0)]));
  assembler.add("import", importEntry(PROGRAM_MODULE, METER_EXPORT.memory, "memory", limits(0)));
  for (const [name, type] of Object.entries({ ...REGISTERS, ...METER_GLOBALS }))
    assembler.add("import", importEntry(PROGRAM_MODULE, name, "global", [type, 1]));
  const [, ...memory] = assembler.read("memory", readLimits).map(({ bytes }) => bytes);
  return assembler.set({ table: null, global: null, memory }).finish({ keepsCustom: true });
}
