/** Translates all functions that a unit needs, and puts them together as a module. */
import {
  Assembler,
  exportEntry,
  FUNCREF,
  functionType,
  importEntry,
  limits,
  tableSegment,
  withNames,
} from "../../binary/assembler.ts";
import { leb } from "../../binary/module.ts";
import { Writer } from "../../binary/writer.ts";
import { PAGE_BYTES } from "../../wasi/index.ts";
import { KIND } from "../classes/descriptors.ts";
import { TranslationError } from "../errors.ts";
import { DATA_START } from "../layout.ts";
import { FunctionWriter } from "./function-writer.ts";
import { markOrigin, type OriginMap } from "./origins.ts";
import { type InitializationTest, WASM_TYPES } from "./statement-writer.ts";
import type { Unit } from "./unit.ts";

/** What an image exports, and a submission imports from `IMAGE_MODULE`. */
export const SHARED = { memory: "memory", table: "table", tag: "exception", start: "start" } as const;
export const IMAGE_MODULE = "image";
/** The name by which the engine's stack traces tell a submission's frames from the image's. */
export const SUBMISSION_MODULE = "dikast-submission";
/** The table of a library has this many free entries. */
export const SUBMISSION_TABLE_MAX = 16_384;

export class ModuleWriter {
  readonly #unit: Unit;
  readonly #code = new Writer(1 << 16);
  /** For each function, where it ends in the code and in the list of tests. */
  readonly #ends: { readonly code: number; readonly tests: number }[] = [];
  readonly #tests: InitializationTest[] = [];
  /** By offsets in `#code`. */
  readonly #codeOrigins: OriginMap;
  /** By offsets in the last module, if no test was left out of it. */
  origins: OriginMap = { offsets: [], origins: [] };

  /** Translates until no function asks for another one. */
  constructor(unit: Unit, codeBytesMax: number) {
    this.#unit = unit;
    const { functions, data } = unit;
    const writer = new FunctionWriter(unit);
    this.#codeOrigins = writer.origins;
    data.fillRecords();
    for (let index = functions.importCount; index < functions.methods.length; index++) {
      const method = functions.methods[index]!;
      try {
        for (const test of writer.write(method, this.#code)) this.#tests.push(test);
      } catch (error) {
        if (error instanceof Error) error.message = `${method.fullName.replaceAll("/", ".")}: ${error.message}`;
        throw error;
      }
      if (this.#code.length > codeBytesMax) throw new TranslationError("The program is too large.");
      this.#ends.push({ code: this.#code.length, tests: this.#tests.length });
      data.fillRecords();
    }
  }

  /** @param isInitialized by the address of a class's flag: tests of these classes are left out. */
  module(isInitialized: (flag: number) => boolean, hasNames: boolean): Uint8Array {
    const { functions, role } = this.#unit;
    const tagType = functions.typeIndex([KIND.reference], []);
    const types = functions.methods.map((method) => functions.typeOf(method));
    const tableSize = functions.tableStart + functions.table.length + (role === "library" ? SUBMISSION_TABLE_MAX : 0);
    const shared = [
      ["table", [FUNCREF, limits(tableSize)]],
      ["memory", limits(DATA_START / PAGE_BYTES)],
      ["tag", [0, leb(tagType)]],
    ] as const;
    const slots = functions.table.map(({ functionIndex }) => functionIndex);
    const assembler = new Assembler().set({
      type: functions.types.map(({ parameters, results }) => functionType(wasmTypes(parameters), wasmTypes(results))),
      import: [],
      function: types.slice(functions.importCount).map(leb),
      element: [tableSegment(functions.tableStart, slots)],
      code: this.#bodies(isInitialized),
    });
    if (role === "submission") {
      for (const [kind, type] of shared) assembler.add("import", importEntry(IMAGE_MODULE, SHARED[kind], kind, type));
    } else {
      for (const { owner, name, functionIndex } of functions.methods.slice(0, functions.importCount))
        assembler.add("import", importEntry(owner.name, name, "function", leb(types[functionIndex]!)));
      for (const [kind, type] of shared)
        assembler.add("export", exportEntry(SHARED[kind], kind, assembler.add(kind, type)));
      assembler.add("export", exportEntry(SHARED.start, "function", this.#unit.loader.helper("start").functionIndex));
    }
    const module = assembler.finish();
    this.origins = this.#originsIn(module);
    const names = hasNames ? functions.methods.map(({ fullName }) => fullName) : [];
    if (role === "submission") return withNames(module, SUBMISSION_MODULE, names);
    return hasNames ? withNames(module, undefined, names) : module;
  }

  #bodies(isInitialized: (flag: number) => boolean): Uint8Array[] {
    const code = this.#code.view();
    return this.#ends.map((end, index) => {
      const previous = this.#ends[index - 1] ?? { code: 0, tests: 0 };
      const out = new Writer(end.code - previous.code);
      let at = previous.code;
      for (const test of this.#tests.slice(previous.tests, end.tests).filter(({ flag }) => isInitialized(flag))) {
        out.range(code, at, test.start);
        at = test.end;
      }
      out.range(code, at, end.code);
      return out.view();
    });
  }

  #originsIn(module: Uint8Array): OriginMap {
    const { offsets, origins } = this.#codeOrigins;
    const moved: OriginMap = { offsets: [], origins: [] };
    let marked = 0;
    for (const [index, { offset }] of new Assembler(module).bodies().entries()) {
      const shift = offset - (this.#ends[index - 1]?.code ?? 0);
      for (; marked < offsets.length && offsets[marked]! < this.#ends[index]!.code; marked++)
        markOrigin(moved, offsets[marked]! + shift, origins[marked]!);
    }
    return moved;
  }
}

const wasmTypes = (kinds: readonly number[]): number[] => kinds.map((kind) => WASM_TYPES[kind]!);
