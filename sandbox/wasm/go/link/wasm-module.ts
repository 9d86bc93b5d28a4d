/** Puts linked functions into a WebAssembly module. Its memory starts empty: the host copies the segments into it. */
import { EXTERNAL, HEADER_BYTES, SECTION, sectionsOf } from "../../binary/module.ts";
import { Writer } from "../../binary/writer.ts";
import { METER_EXPORT } from "../../meter/index.ts";
import { OP } from "../../meter/opcodes.ts";
import { TYPE } from "../../meter/snippets.ts";

const { i32, i64, f64 } = TYPE;
const FUNCTION_TYPE = 0x60;
const FUNCTION_REFERENCE = 0x70;
const MAGIC = Uint8Array.of(0, 0x61, 0x73, 0x6d, 1, 0, 0, 0);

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
  const out = new Writer();
  out.raw(MAGIC);
  const section = <T>(id: number, items: readonly T[], write: (to: Writer, item: T, index: number) => void): void => {
    const content = new Writer();
    content.u32(items.length);
    items.forEach((item, index) => write(content, item, index));
    out.section(id, content.view());
  };
  const signatures = [...SIGNATURES.map(([, signature]) => signature), ...imports.map(({ signature }) => signature)];
  section(SECTION.type, signatures, (to, [parameters, results]) =>
    to.ops(FUNCTION_TYPE, parameters.length, ...parameters, results.length, ...results),
  );
  section(SECTION.import, imports, (to, { module, name }, index) => {
    to.name(module);
    to.name(name);
    to.byte(EXTERNAL.function);
    to.u32(SIGNATURES.length + index);
  });
  section(SECTION.function, functions, (to, { signature }) => to.u32(signature));
  section(SECTION.table, [firstSlot + functions.length], (to, size) => {
    to.ops(FUNCTION_REFERENCE, 0);
    to.u32(size);
  });
  section(SECTION.memory, [memoryPages], (to, pages) => {
    to.byte(0);
    to.u32(pages);
  });
  section(SECTION.global, Object.values(REGISTERS), (to, type) =>
    to.ops(type, 1, type === i32 ? OP.i32Const : OP.i64Const, 0, OP.end),
  );
  const exports = [
    { name: "table", kind: EXTERNAL.table, index: 0 },
    ...Object.keys(REGISTERS).map((name, index) => ({ name, kind: EXTERNAL.global, index })),
    ...(entry === undefined
      ? []
      : [{ name: ENTRY, kind: EXTERNAL.function, index: imports.length + entry - firstSlot }]),
  ];
  section(SECTION.export, exports, (to, { name, kind, index }) => {
    to.name(name);
    to.byte(kind);
    to.u32(index);
  });
  section(SECTION.element, [firstSlot], (to, slot) => {
    to.ops(0, OP.i32Const);
    to.signed(slot);
    to.byte(OP.end);
    to.u32(functions.length);
    for (const index of functions.keys()) to.u32(imports.length + index);
  });
  section(SECTION.code, functions, (to, { body }) => to.block(body));
  return out.finish();
}

/**
 * Makes a metered module import its table, its memory and its globals from a program's module, so that the two share
 * them and the fuel. No index changes, because imports come first. The memory of the meter's cache model stays.
 */
export function asLibrary(metered: Uint8Array): Uint8Array {
  const out = new Writer(metered.length + 1024);
  out.raw(metered.subarray(0, HEADER_BYTES));
  for (const { id, reader, end, whole } of sectionsOf(metered)) {
    if (id === SECTION.table || id === SECTION.global) continue;
    const content = new Writer();
    if (id === SECTION.import) {
      const globals = Object.entries({ ...REGISTERS, ...METER_GLOBALS });
      content.u32(reader.u32() + 2 + globals.length);
      content.range(metered, reader.offset, end);
      const add = (name: string, ...description: readonly number[]): void => {
        content.name(PROGRAM_MODULE);
        content.name(name);
        content.ops(...description);
      };
      add("table", EXTERNAL.table, FUNCTION_REFERENCE, 0, 0);
      add(METER_EXPORT.memory, EXTERNAL.memory, 0, 0);
      for (const [name, type] of globals) add(name, EXTERNAL.global, type, 1);
    } else if (id === SECTION.memory) {
      content.u32(reader.u32() - 1);
      reader.byte();
      reader.u32();
      content.range(metered, reader.offset, end);
    }
    if (content.length > 0) out.section(id, content.view());
    else out.raw(whole);
  }
  return out.finish();
}
