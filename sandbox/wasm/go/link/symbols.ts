/** Resolves the references between object files, and from a program into the library that was linked before. */
import {
  AUXILIARY,
  type ObjectFile,
  objectsOf,
  PACKAGE,
  RELOCATION,
  type SymbolHeader,
  type SymbolReference,
} from "./object-file.ts";

/** What a call to a function needs, and what a stack trace says about it. */
export interface FunctionRecord {
  /** Its index in the table of functions; 0 if it exists only inlined. */
  readonly slot: number;
  readonly signature: number;
  readonly nameAddress: number;
  /** `abi.FuncID`. */
  readonly id: number;
  readonly startLine: number;
}

/** A symbol of the library: the address of data, or a `FunctionRecord` as a list. */
export type LibrarySymbol = number | readonly [number, number, number, number, number];

export interface LibrarySymbols {
  /** The names behind `PACKAGE.builtin`. */
  readonly builtins: readonly string[];
  readonly packages: Readonly<Record<string, readonly LibrarySymbol[]>>;
  /** Interface tables are found by name too: the runtime compares them by address, so each must exist only once. */
  readonly names: Readonly<Record<string, LibrarySymbol>>;
}

export interface Definition extends SymbolHeader {
  readonly type: "defined";
  readonly unit: Unit;
  readonly index: number;
  size: number;
  /** Zero until it is placed. For a function, its slot. */
  address: number;
  isUsed: boolean;
}

export type GoSymbol =
  | Definition
  | { readonly type: "data"; readonly name: string; readonly address: number }
  | ({ readonly type: "function"; readonly name: string } & FunctionRecord)
  | { readonly type: "undefined"; readonly name: string };

export interface Unit {
  readonly object: ObjectFile;
  /** What each of the object's symbol numbers stands for. */
  readonly symbols: GoSymbol[];
}

const KEEPING_NOTES: readonly number[] = [RELOCATION.keep, RELOCATION.initOrder];
const NO_SYMBOL: GoSymbol = { type: "undefined", name: "" };

export class SymbolTable {
  readonly packages = new Map<string, Unit>();
  readonly names = new Map<string, GoSymbol>();
  readonly #library: LibrarySymbols;

  constructor(archives: ReadonlyMap<string, Uint8Array>, library: LibrarySymbols) {
    this.#library = library;
    const units = [...archives].flatMap(([name, archive]) => {
      const own = objectsOf(archive).map((object): Unit => ({ object, symbols: [] }));
      if (own[0] !== undefined) this.packages.set(name, own[0]);
      return own;
    });
    const hashed = new Map<string, Definition>();
    for (const unit of units) {
      for (let index = 0; index < unit.object.first.references; index++) {
        const header = unit.object.header(index);
        const definition: Definition = { ...header, type: "defined", unit, index, address: 0, isUsed: false };
        unit.symbols.push(this.#define(definition, hashed));
      }
    }
    // Only now is it known which of several definitions of a name counts.
    for (const { object, symbols } of units) {
      for (const [index, { name }] of symbols.slice(0, object.first.shortHashed).entries()) {
        // A variable that is declared in Go may get its content in assembly.
        const other = this.names.get(name);
        if (other?.type === "defined" && other.unit.object.isAssembly) symbols[index] = other;
      }
      for (let index = object.first.named; index < object.first.end; index++) {
        const { name, isStatic } = object.header(index);
        symbols[index] = name === "" || isStatic ? (symbols[index] ?? { type: "undefined", name }) : this.named(name);
      }
    }
  }

  named(name: string): GoSymbol {
    return this.names.get(name) ?? this.#inLibrary(name) ?? { type: "undefined", name };
  }

  /** Defines a symbol that is outside both the objects and the library. */
  provide(symbol: GoSymbol): void {
    for (const { symbols } of this.packages.values())
      for (const [index, known] of symbols.entries())
        if (known.type === "undefined" && known.name === symbol.name) symbols[index] = symbol;
  }

  resolve({ object, symbols }: Unit, { package: where, index }: SymbolReference): GoSymbol {
    switch (where) {
      case 0:
        return NO_SYMBOL;
      case PACKAGE.own:
        return symbols[index] ?? NO_SYMBOL;
      case PACKAGE.shortHashed:
        return symbols[object.first.shortHashed + index] ?? NO_SYMBOL;
      case PACKAGE.hashed:
        return symbols[object.first.hashed + index] ?? NO_SYMBOL;
      case PACKAGE.named:
        return symbols[object.first.named + index] ?? NO_SYMBOL;
      case PACKAGE.builtin:
        return this.named(this.#library.builtins[index] ?? "");
      default: {
        const name = object.packageName(where);
        const found = this.packages.get(name)?.symbols[index] ?? linked("", this.#library.packages[name]?.[index]);
        return found ?? { type: "undefined", name: `a symbol of ${name}` };
      }
    }
  }

  /** The targets of a symbol's auxiliary records of one type. */
  auxiliaries({ unit, index }: Definition, type: number): readonly GoSymbol[] {
    return unit.object
      .auxiliaries(index)
      .filter((auxiliary) => auxiliary.type === type)
      .map((auxiliary) => this.resolve(unit, auxiliary));
  }

  /** The roots and everything that they refer to, in a fixed order. */
  reachable(roots: Iterable<GoSymbol>): readonly Definition[] {
    const used: Definition[] = [];
    const use = (symbol: GoSymbol): void => {
      if (symbol.type !== "defined" || symbol.isUsed || symbol.kind === "other") return;
      symbol.isUsed = true;
      used.push(symbol);
    };
    for (const root of roots) use(root);
    for (const { unit, index, kind } of used) {
      for (const relocation of unit.object.relocations(index))
        if (relocation.size > 0 || KEEPING_NOTES.includes(relocation.type)) use(this.resolve(unit, relocation));
      for (const auxiliary of unit.object.auxiliaries(index)) {
        const { type } = auxiliary;
        const isNeeded = type === AUXILIARY.type ? hasPointers(kind) : type !== AUXILIARY.functionInfo;
        if (isNeeded && type !== AUXILIARY.import) use(this.resolve(unit, auxiliary));
      }
    }
    return used;
  }

  #define(definition: Definition, hashed: Map<string, Definition>): GoSymbol {
    const { name, unit, index, size, alignment } = definition;
    const { first } = unit.object;
    if (index >= first.shortHashed && index < first.named) {
      const key = `${unit.object.hash(index)} ${size} ${alignment}`;
      const same = hashed.get(key) ?? definition;
      hashed.set(key, same);
      if (!definition.isInterfaceTable) return same;
      const known = this.#inLibrary(key);
      if (known === undefined) this.names.set(key, same);
      return known ?? same;
    }
    if (name === "" || definition.isStatic) return definition;
    const isOwn = index < first.shortHashed;
    if (!isOwn && this.#inLibrary(name) !== undefined) return definition;
    const other = this.names.get(name);
    if (other?.type === "defined" && other.unit.object.isAssembly && isReplacement(definition)) {
      this.names.set(`${name}.original`, other);
      this.names.set(name, definition);
    } else if (isOwn || other?.type !== "defined" || replaces(definition, other)) this.names.set(name, definition);
    if (other?.type === "defined" && definition.kind !== "code" && other.kind !== "code")
      definition.size = other.size = Math.max(size, other.size);
    return definition;
  }

  #inLibrary(name: string): GoSymbol | undefined {
    return Object.hasOwn(this.#library.names, name) ? linked(name, this.#library.names[name]) : undefined;
  }
}

export function hasPointers(kind: Definition["kind"]): boolean {
  return kind === "data" || kind === "zeros with pointers";
}

export function dataOf({ unit, index }: Definition): Buffer {
  return unit.object.data(index);
}

/** A Go function with the name of an assembly function of an earlier package takes its place. */
function isReplacement(definition: Definition): boolean {
  return definition.kind === "code" && !definition.unit.object.isAssembly && dataOf(definition).length > 0;
}

/** A variable that `go:linkname` declares in several packages has its content, if any, in one of them. */
function replaces(newer: Definition, older: Definition): boolean {
  return dataOf(older).length < dataOf(newer).length;
}

function linked(name: string, symbol: LibrarySymbol | undefined): GoSymbol | undefined {
  if (symbol === undefined || symbol === 0) return undefined;
  if (typeof symbol === "number") return { type: "data", name, address: symbol };
  const [slot, signature, nameAddress, id, startLine] = symbol;
  return { type: "function", name, slot, signature, nameAddress, id, startLine };
}

/** The slot of a function, or undefined for anything else. */
export function slotOf(symbol: GoSymbol): number | undefined {
  if (symbol.type === "function") return symbol.slot;
  return symbol.type === "defined" && symbol.kind === "code" ? symbol.address : undefined;
}

/** The address of data, or the program counter at a function's entry. Zero if the symbol is undefined. */
export function addressOf(symbol: GoSymbol): number {
  const slot = slotOf(symbol);
  if (slot !== undefined) return slot * 0x1_0000;
  return "address" in symbol ? symbol.address : 0;
}
