/**
 * Links Go for WebAssembly. Go's own linker writes the whole runtime into every program, which then has to be
 * metered and compiled again: a second for each submission. This one links the standard library once, and each program
 * as a small second module that shares the library's memory and table of functions. The runtime sees one program.
 */
import { PAGE_BYTES, WASI_MODULE } from "../../wasi/index.ts";
import { functionBody, hostFunctionOf } from "./function-code.ts";
import { FunctionRecords } from "./function-records.ts";
import { alignUp, endOf, type Segment, StaticMemory, Tables } from "./memory.ts";
import { addListedTypes, MODULE_DATA_ADDRESS, moduleData, type RuntimeTables } from "./module-data.ts";
import { AUXILIARY, LinkError, RELOCATION } from "./object-file.ts";
import { pointerProgram } from "./pointer-map.ts";
import {
  addressOf,
  dataOf,
  type Definition,
  type GoSymbol,
  hasPointers,
  type LibrarySymbol,
  type LibrarySymbols,
  slotOf,
  SymbolTable,
} from "./symbols.ts";
import { encodeModule, signatureOf } from "./wasm-module.ts";

/** Slot 0 stays empty, so that a call through a nil pointer traps. */
const FIRST_SLOT = 1;
const FIRST_ADDRESS = 2 * MODULE_DATA_ADDRESS;
/** The runtime stores addresses as signed offsets of 32 bits. */
const STATIC_BYTES_MAX = 2 ** 31 - 2 ** 26;
const MAIN = "main.main";
const START = "_rt0_wasm_wasip1";
/** An init task without functions has only its header. */
const INIT_TASK_HEADER_BYTES = 8;

export interface Linked {
  /** Not metered yet. */
  readonly module: Uint8Array;
  /** They are copied into memory in this order, after those of the library. */
  readonly segments: readonly Segment[];
}

/** What linking a program needs to know about the library. It is stored as JSON. */
export interface LibraryIndex extends LibrarySymbols {
  readonly tables: RuntimeTables;
  /** For the address of each package's init task, all the tasks that must run for it, in order. */
  readonly initTasks: Readonly<Record<string, readonly number[]>>;
}

export interface Library {
  readonly index: LibraryIndex;
  readonly segments: readonly Segment[];
}

export interface Release {
  /** Such as `go1.26.3`. */
  readonly version: string;
  readonly builtins: readonly string[];
}

/** The program's variables do not fit into any memory. */
export class TooLargeError extends LinkError {}

/** Links packages without a main package. Everything that has a name is kept, because any program may need it. */
export function linkLibrary(archives: ReadonlyMap<string, Uint8Array>, release: Release): Linked & Library {
  const link = new Link(archives, emptyLibrary(release), release.version);
  const { symbols } = link;
  const own = [...symbols.packages].map(
    ([name, unit]) => [name, unit.symbols.slice(0, unit.object.first.shortHashed)] as const,
  );
  link.place([...symbols.names.values(), ...own.flatMap(([, list]) => list.filter(({ name }) => name !== ""))]);
  const names = [...symbols.names];
  const index: LibraryIndex = {
    builtins: release.builtins,
    packages: Object.fromEntries(own.map(([name, list]) => [name, list.map((symbol) => link.exported(symbol))])),
    names: Object.fromEntries(names.map(([name, symbol]) => [name, link.exported(symbol)])),
    initTasks: Object.fromEntries(
      names.filter(([name]) => name.endsWith("..inittask")).map(([, task]) => [addressOf(task), link.initTasks(task)]),
    ),
    tables: link.runtimeTables(),
  };
  return { ...link.finish([]), index };
}

/**
 * Links a main package with the library, or with all the packages that it needs.
 * @throws LinkError if something is undefined; TooLargeError.
 */
export function linkProgram(archives: ReadonlyMap<string, Uint8Array>, base: Library | Release): Linked {
  const link = "index" in base ? new Link(archives, base) : new Link(archives, emptyLibrary(base), base.version);
  const [main, init] = [link.symbols.named(MAIN), link.symbols.named("main..inittask")];
  if (main.type !== "defined" || main.kind !== "code")
    throw new LinkError("function main is undeclared in the main package");
  link.place([main, init, link.symbols.named(START), link.symbols.named("runtime..inittask")]);
  return link.finish([moduleData(link.runtimeTables(), link.initTasks(init), link.tables)]);
}

function emptyLibrary({ builtins }: Release): Library {
  const tables = { functions: [], types: [], interfaceTables: [], variables: [] };
  return { index: { builtins, packages: {}, names: {}, initTasks: {}, tables }, segments: [] };
}

class Link {
  readonly symbols: SymbolTable;
  tables = new Tables(0);
  readonly #library: Library;
  /** Set if the runtime is among the packages. */
  readonly #version: string | undefined;
  readonly #firstSlot: number;
  #used: readonly Definition[] = [];
  #functions: readonly Definition[] = [];
  #variables = { start: 0, end: 0 };
  #memory = new StaticMemory(0, []);
  #records: FunctionRecords;

  constructor(archives: ReadonlyMap<string, Uint8Array>, library: Library, version?: string) {
    this.symbols = new SymbolTable(archives, library.index);
    this.#library = library;
    this.#version = version;
    this.#firstSlot = FIRST_SLOT + library.index.tables.functions.length;
    this.#records = new FunctionRecords(this.symbols, this.tables);
  }

  /** Gives everything that the roots need its slot or address, and writes the data. */
  place(roots: readonly GoSymbol[]): void {
    this.#used = this.symbols.reachable(roots);
    this.#functions = this.#used.filter((symbol) => symbol.kind === "code" && this.#hasCode(symbol));
    for (const [position, symbol] of this.#functions.entries()) symbol.address = this.#firstSlot + position;
    // A program's first root is its main function, so that one follows the library's functions.
    const slot = this.#firstSlot + this.#functions.length;
    this.symbols.provide({ type: "function", name: MAIN, slot, signature: 0, nameAddress: 0, id: 0, startLine: 0 });
    const moduleDataSymbol = this.symbols.named("runtime.firstmoduledata");
    let end = alignUp(Math.max(FIRST_ADDRESS, endOf(this.#library.segments)), PAGE_BYTES);
    const placeAll = (kind: Definition["kind"]): number => {
      for (const symbol of this.#used.filter((each) => each.kind === kind && each !== moduleDataSymbol)) {
        symbol.address = alignUp(end, symbol.alignment || 8);
        end = symbol.address + symbol.size;
      }
      return (end = alignUp(end, 8));
    };
    const start = placeAll("constant");
    placeAll("data");
    this.#variables = { start, end: placeAll("zeros with pointers") };
    placeAll("zeros");
    // Pointers to values without a size are all equal, whether they are allocated or global.
    const nothing = addressOf(this.symbols.named("runtime.zerobase"));
    for (const symbol of this.#used) if (symbol.kind === "zeros" && symbol.size === 0) symbol.address = nothing;
    if (end > STATIC_BYTES_MAX) throw new TooLargeError("the global variables take more than 2 GB");
    if (moduleDataSymbol.type === "defined") moduleDataSymbol.address = MODULE_DATA_ADDRESS;

    this.#memory = new StaticMemory(end, this.#library.segments);
    this.tables = new Tables(end);
    this.#records = new FunctionRecords(this.symbols, this.tables);
    for (const symbol of this.#used) if (symbol.kind !== "code") this.#writeData(symbol);
    if (this.#version !== undefined) this.#configureRuntime(this.#version);
  }

  exported(symbol: GoSymbol): LibrarySymbol {
    if (slotOf(symbol) === undefined) return addressOf(symbol);
    const { slot, signature, nameAddress, id, startLine } = this.#records.describe(symbol);
    return [slot, signature, nameAddress, id, startLine];
  }

  /** The init tasks of a package and of all that it imports, each after its imports. */
  initTasks(root: GoSymbol): readonly number[] {
    const order = new Set<number>();
    const seen = new Set<GoSymbol>();
    const visit = (task: GoSymbol): void => {
      if (task.type === "data") for (const each of this.#library.index.initTasks[task.address] ?? []) order.add(each);
      if (task.type !== "defined" || seen.has(task)) return;
      seen.add(task);
      for (const relocation of task.unit.object.relocations(task.index))
        if (relocation.type === RELOCATION.initOrder) visit(this.symbols.resolve(task.unit, relocation));
      if (task.size > INIT_TASK_HEADER_BYTES) order.add(task.address);
    };
    visit(root);
    return [...order];
  }

  /** The library's tables with this link's additions. */
  runtimeTables(): RuntimeTables {
    const known = this.#library.index.tables;
    const addresses = (test: (symbol: Definition) => boolean): number[] => this.#used.filter(test).map(addressOf);
    const variables = this.#used
      .filter(({ kind, address }) => hasPointers(kind) && address !== MODULE_DATA_ADDRESS)
      .flatMap((symbol) =>
        this.symbols.auxiliaries(symbol, AUXILIARY.type).map((type) => ({ ...symbol, type: addressOf(type) })),
      )
      .sort((a, b) => a.address - b.address);
    const { start, end } = this.#variables;
    const program = this.tables.addBytes(pointerProgram(this.#memory, variables, start, end));
    return {
      functions: [...known.functions, ...this.#functions.map((symbol) => this.#records.add(symbol))],
      types: addListedTypes(
        known.types,
        addresses((symbol) => symbol.isListedType),
        this.#memory,
      ),
      interfaceTables: [...known.interfaceTables, ...addresses((symbol) => symbol.isInterfaceTable)],
      variables: [...known.variables, { start, end, program }],
    };
  }

  finish(lastSegments: readonly Segment[]): Linked {
    const { symbols } = this;
    const hosted = new Map(this.#functions.map((symbol) => [symbol, hostFunctionOf(symbol, symbols)]));
    const importers = this.#functions.filter((symbol) => hosted.get(symbol) !== undefined);
    if (this.#version === undefined && importers.length > 0) throw new LinkError("go:wasmimport is not supported");
    const firstSlot = this.#firstSlot;
    const context = {
      symbols,
      firstSlot,
      endSlot: firstSlot + this.#functions.length,
      importers,
      onUndefined: (from: Definition, to: GoSymbol) => this.#undefined(from, to),
    };
    const segments = [...this.#memory.segments(), this.tables.segment(), ...lastSegments];
    const module = encodeModule({
      imports: importers.flatMap((symbol) => hosted.get(symbol) ?? []),
      functions: this.#functions.map((symbol) => ({
        signature: signatureOf(symbol.name),
        body: functionBody(symbol, this.#records.deferReturn(symbol), context),
      })),
      firstSlot,
      memoryPages: Math.ceil(endOf(segments) / PAGE_BYTES),
      entry: this.#version === undefined ? undefined : slotOf(symbols.named(START)),
    });
    return { module, segments };
  }

  /** The runtime declares a few imports from JavaScript, which it never calls under WASI. */
  #hasCode(symbol: Definition): boolean {
    return dataOf(symbol).length > 0 && (hostFunctionOf(symbol, this.symbols)?.module ?? WASI_MODULE) === WASI_MODULE;
  }

  #writeData(symbol: Definition): void {
    const { unit, index, address } = symbol;
    this.#memory.write(address, dataOf(symbol));
    for (const relocation of unit.object.relocations(index)) {
      if (relocation.size === 0) continue;
      const target = this.symbols.resolve(unit, relocation);
      const isMethod = relocation.type === RELOCATION.methodOffset;
      if (target.type === "undefined" && !isMethod) this.#undefined(symbol, target);
      // An offset counts from address 0, or from slot 0 for a function.
      const value = relocation.type === RELOCATION.address ? addressOf(target) : (slotOf(target) ?? addressOf(target));
      const written = isMethod && value === 0 ? -1 : value + relocation.addend;
      this.#memory.writeInteger(address + relocation.offset, relocation.size, written);
    }
  }

  /** The runtime refers to symbols of other systems and build modes, in code that never runs here. */
  #undefined(from: Definition, to: GoSymbol): void {
    if (this.#version === undefined) throw new LinkError(`${from.name}: relocation target ${to.name} not defined`);
  }

  /** Sets the variables of the runtime that Go's own linker sets. */
  #configureRuntime(version: string): void {
    const set = (name: string, ...words: readonly number[]): void => {
      const address = addressOf(this.symbols.named(name));
      if (address !== 0) words.forEach((word, index) => this.#memory.writeInteger(address + 8 * index, 8, word));
    };
    const tasks = this.initTasks(this.symbols.named("runtime..inittask"));
    set("runtime.runtime_inittasks", this.tables.addWords(tasks), tasks.length, tasks.length);
    set("runtime.lastmoduledatap", MODULE_DATA_ADDRESS);
    set("runtime.buildVersion", this.tables.addString(version), version.length);
    this.#memory.write(addressOf(this.symbols.named("runtime.disableMemoryProfiling")), Uint8Array.of(1));
  }
}
