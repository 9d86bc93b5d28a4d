/**
 * The runtime's record of each function (`_func` in `runtime/runtime2.go`), with which it walks and moves stacks.
 * The runtime adds each offset in it to the start of a table. All those tables start at address 0 here, so an offset is
 * an address, and the records of a program need not be next to those of the library.
 */
import type { Tables } from "./memory.ts";
import { AUXILIARY, RELOCATION } from "./object-file.ts";
import { dataOf, type Definition, type FunctionRecord, type GoSymbol, type SymbolTable, type Unit } from "./symbols.ts";
import { signatureOf } from "./wasm-module.ts";

const PC_DATA_INLINING = 2;
const FUNCTION_DATA_INLINING = 3;
const NO_FUNCTION_DATA = -1;
/** Offsets in `goobj.FuncInfo`. */
const INFO = { argumentBytes: 0, id: 8, flags: 9, startLine: 12, fileCount: 16, bytes: 24 };
const INLINED_CALL = { package: 12, index: 16, parentPc: 20, bytes: 24 };

export class FunctionRecords {
  readonly #symbols: SymbolTable;
  readonly #tables: Tables;
  readonly #fileTables = new Map<Unit, number>();

  constructor(symbols: SymbolTable, tables: Tables) {
    this.#symbols = symbols;
    this.#tables = tables;
  }

  describe(symbol: GoSymbol): FunctionRecord {
    if (symbol.type === "function") return symbol;
    const info = this.#info(symbol);
    return {
      slot: symbol.type === "defined" ? symbol.address : 0,
      signature: signatureOf(symbol.name),
      nameAddress: this.#tables.addString(symbol.name),
      id: info.readUInt8(INFO.id),
      startLine: info.readInt32LE(INFO.startLine),
    };
  }

  /** Returns the record's address. */
  add(definition: Definition): number {
    const info = this.#info(definition);
    const { slot, nameAddress, id, startLine } = this.describe(definition);
    const addresses = (type: number, absent: number): number[] =>
      this.#symbols
        .auxiliaries(definition, type)
        .map((symbol) => (symbol.type === "undefined" ? absent : addressOfTable(symbol) || absent));
    const single = (type: number): number => addresses(type, 0)[0] ?? 0;
    const pcData = addresses(AUXILIARY.pcData, 0);
    const functionData = addresses(AUXILIARY.functionData, NO_FUNCTION_DATA);
    const inlinedCalls = this.#inlinedCalls(definition.unit, info);
    if (inlinedCalls.length > 0) {
      while (pcData.length < PC_DATA_INLINING) pcData.push(0);
      pcData[PC_DATA_INLINING] = single(AUXILIARY.inlining);
      while (functionData.length < FUNCTION_DATA_INLINING) functionData.push(NO_FUNCTION_DATA);
      functionData[FUNCTION_DATA_INLINING] = this.#tables.addIntegers(inlinedCalls);
    }
    return this.#tables.addIntegers([
      slot,
      nameAddress,
      info.readInt32LE(INFO.argumentBytes),
      this.deferReturn(definition),
      single(AUXILIARY.stackPointers),
      single(AUXILIARY.files),
      single(AUXILIARY.lines),
      pcData.length,
      this.#fileTable(definition.unit) / 4,
      startLine,
      id | (info.readUInt8(INFO.flags) << 8) | (functionData.length << 24),
      ...pcData,
      ...functionData,
    ]);
  }

  /** Where the function continues after it has recovered from a panic; 0 if it has no `defer`. */
  deferReturn({ unit, index }: Definition): number {
    // Before each call, a function pushes the place after that call.
    let returnsTo = 0;
    for (const relocation of unit.object.relocations(index)) {
      if (relocation.type === RELOCATION.address) returnsTo = relocation.addend;
      const isCall = relocation.type === RELOCATION.call;
      if (isCall && this.#symbols.resolve(unit, relocation).name === "runtime.deferreturn") return returnsTo - 1;
    }
    return 0;
  }

  #info(symbol: GoSymbol): Buffer {
    const [info] = symbol.type === "defined" ? this.#symbols.auxiliaries(symbol, AUXILIARY.functionInfo) : [];
    return info?.type === "defined" ? dataOf(info) : Buffer.alloc(INFO.bytes);
  }

  /** The runtime's `inlinedCall`, four integers for each. */
  #inlinedCalls(unit: Unit, info: Buffer): number[] {
    const countAt = INFO.fileCount + 4 + 4 * info.readUInt32LE(INFO.fileCount);
    return Array.from({ length: info.readUInt32LE(countAt) }, (_, call) => {
      const read = (field: number): number => info.readUInt32LE(countAt + 4 + INLINED_CALL.bytes * call + field);
      const reference = { package: read(INLINED_CALL.package), index: read(INLINED_CALL.index) };
      const { id, nameAddress, startLine } = this.describe(this.#symbols.resolve(unit, reference));
      return [id, nameAddress, read(INLINED_CALL.parentPc), startLine];
    }).flat();
  }

  #fileTable(unit: Unit): number {
    const address =
      this.#fileTables.get(unit) ??
      this.#tables.addIntegers(unit.object.fileNames().map((name) => this.#tables.addString(name)));
    this.#fileTables.set(unit, address);
    return address;
  }
}

/** Zero for an empty table. */
function addressOfTable(symbol: GoSymbol): number {
  if (symbol.type === "defined") return symbol.size === 0 ? 0 : symbol.address;
  return symbol.type === "data" ? symbol.address : 0;
}
