/** Reads the archives and object files of Go's compiler (`cmd/internal/goobj/objfile.go` describes the format). */

/** The program cannot be linked, and the message says why. */
export class LinkError extends Error {
  override readonly name = "LinkError";
}

const MAGIC = "\0go120ld";
const EXPORT_DATA = "__.PKGDEF";
const ARCHIVE_MAGIC = "!<arch>\n";
const MEMBER_HEADER_BYTES = 60;
const FROM_ASSEMBLY = 4;

const BLOCK = {
  packages: 1,
  files: 2,
  own: 3,
  shortHashed: 4,
  hashed: 5,
  named: 6,
  references: 7,
  flags: 8,
  shortHashes: 9,
  hashes: 10,
  relocationIndex: 11,
  auxiliaryIndex: 12,
  dataIndex: 13,
  relocations: 14,
  auxiliaries: 15,
  data: 16,
} as const;
const SYMBOL_BYTES = 21;
const RELOCATION_BYTES = 23;
const AUXILIARY_BYTES = 9;
const STATIC_ABI = 0xffff;

/** The package indices with a special meaning. Zero means "no symbol". */
export const PACKAGE = {
  named: 0x7fff_ffff,
  shortHashed: 0x7fff_fffe,
  hashed: 0x7fff_fffd,
  builtin: 0x7fff_fffc,
  own: 0x7fff_fffb,
} as const;

export const RELOCATION = {
  address: 1,
  offset: 5,
  call: 7,
  methodOffset: 26,
  keep: 27,
  import: 96,
  initOrder: 99,
} as const;

export const AUXILIARY = {
  type: 0,
  functionInfo: 1,
  functionData: 2,
  stackPointers: 7,
  files: 8,
  lines: 9,
  inlining: 10,
  pcData: 11,
  import: 12,
} as const;

export type SymbolKind = "code" | "constant" | "data" | "zeros with pointers" | "zeros" | "other";

/** By `objabi.SymKind`. A "constant" may be written to, but it has no pointers that the garbage collector must see. */
const KINDS: readonly SymbolKind[] = [
  "other",
  "code",
  "code",
  "constant",
  "constant",
  "constant",
  "constant",
  "data",
  "data",
  "zeros with pointers",
  "zeros",
];

export interface SymbolReference {
  readonly package: number;
  readonly index: number;
}

export interface Relocation extends SymbolReference {
  readonly offset: number;
  /** Zero for a mere note to the linker. */
  readonly size: number;
  readonly type: number;
  readonly addend: number;
}

export interface Auxiliary extends SymbolReference {
  readonly type: number;
}

export interface SymbolHeader {
  readonly name: string;
  readonly kind: SymbolKind;
  readonly size: number;
  /** Zero if the size decides. */
  readonly alignment: number;
  /** Its name is not visible outside its object file. */
  readonly isStatic: boolean;
  /** A type that `reflect` can find by its name. */
  readonly isListedType: boolean;
  readonly isInterfaceTable: boolean;
}

export class ObjectFile {
  readonly isAssembly: boolean;
  /** Symbols are numbered in this order: the package's own, short hashed, hashed, named, and references by name. */
  readonly first: Readonly<Record<"shortHashed" | "hashed" | "named" | "references" | "end", number>>;
  readonly #bytes: Buffer;

  constructor(bytes: Buffer) {
    if (bytes.toString("latin1", 0, MAGIC.length) !== MAGIC) throw new TypeError("this is not a Go object file");
    this.#bytes = bytes;
    this.isAssembly = (bytes.readUInt32LE(16) & FROM_ASSEMBLY) !== 0;
    const first = (block: number): number => (this.#block(block) - this.#block(BLOCK.own)) / SYMBOL_BYTES;
    this.first = {
      shortHashed: first(BLOCK.shortHashed),
      hashed: first(BLOCK.hashed),
      named: first(BLOCK.named),
      references: first(BLOCK.references),
      end: first(BLOCK.flags),
    };
  }

  packageName(index: number): string {
    return this.#string(this.#block(BLOCK.packages) + 8 * index);
  }

  fileNames(): readonly string[] {
    const start = this.#block(BLOCK.files);
    return Array.from({ length: (this.#block(BLOCK.own) - start) / 8 }, (_, index) => this.#string(start + 8 * index));
  }

  header(symbol: number): SymbolHeader {
    const bytes = this.#bytes;
    const at = this.#block(BLOCK.own) + SYMBOL_BYTES * symbol;
    return {
      name: this.#string(at),
      kind: KINDS[bytes.readUInt8(at + 10)] ?? "other",
      size: bytes.readUInt32LE(at + 13),
      alignment: bytes.readUInt32LE(at + 17),
      isStatic: bytes.readUInt16LE(at + 8) === STATIC_ABI,
      isListedType: (bytes.readUInt8(at + 11) & 4) !== 0,
      isInterfaceTable: (bytes.readUInt8(at + 12) & 2) !== 0,
    };
  }

  /** The content hash of a hashed or short hashed symbol. */
  hash(symbol: number): string {
    const isShort = symbol < this.first.hashed;
    const length = isShort ? 8 : 16;
    const index = symbol - (isShort ? this.first.shortHashed : this.first.hashed);
    const at = this.#block(isShort ? BLOCK.shortHashes : BLOCK.hashes) + length * index;
    return this.#bytes.toString("hex", at, at + length);
  }

  /** Zeros at the end may be left out. */
  data(symbol: number): Buffer {
    const [from, to] = this.#range(BLOCK.dataIndex, symbol);
    return this.#bytes.subarray(this.#block(BLOCK.data) + from, this.#block(BLOCK.data) + to);
  }

  relocations(symbol: number): Relocation[] {
    const bytes = this.#bytes;
    return this.#records(BLOCK.relocationIndex, BLOCK.relocations, RELOCATION_BYTES, symbol, (at) => ({
      offset: bytes.readInt32LE(at),
      size: bytes.readUInt8(at + 4),
      // The highest bit marks a weak reference, which this linker treats like any other.
      type: bytes.readUInt16LE(at + 5) & 0x7fff,
      addend: bytes.readUInt32LE(at + 7) + bytes.readInt32LE(at + 11) * 2 ** 32,
      package: bytes.readUInt32LE(at + 15),
      index: bytes.readUInt32LE(at + 19),
    }));
  }

  auxiliaries(symbol: number): Auxiliary[] {
    const bytes = this.#bytes;
    return this.#records(BLOCK.auxiliaryIndex, BLOCK.auxiliaries, AUXILIARY_BYTES, symbol, (at) => ({
      type: bytes.readUInt8(at),
      package: bytes.readUInt32LE(at + 1),
      index: bytes.readUInt32LE(at + 5),
    }));
  }

  #records<T>(indexBlock: number, block: number, recordBytes: number, symbol: number, read: (at: number) => T): T[] {
    const [from, to] = this.#range(indexBlock, symbol);
    const records: T[] = [];
    for (let index = from; index < to; index++) records.push(read(this.#block(block) + recordBytes * index));
    return records;
  }

  #range(indexBlock: number, symbol: number): readonly [number, number] {
    const at = this.#block(indexBlock) + 4 * symbol;
    return [this.#bytes.readUInt32LE(at), this.#bytes.readUInt32LE(at + 4)];
  }

  #block(block: number): number {
    return this.#bytes.readUInt32LE(20 + 4 * block);
  }

  /** One character for each byte, so that names go back into memory unchanged. */
  #string(at: number): string {
    const start = this.#bytes.readUInt32LE(at + 4);
    return this.#bytes.toString("latin1", start, start + this.#bytes.readUInt32LE(at));
  }
}

function* members(archive: Uint8Array): Generator<{ readonly name: string; readonly bytes: Buffer }> {
  const bytes = Buffer.from(archive.buffer, archive.byteOffset, archive.length);
  for (let at = ARCHIVE_MAGIC.length; at + MEMBER_HEADER_BYTES <= bytes.length; ) {
    const size = Number(bytes.toString("latin1", at + 48, at + 58));
    if (!(size >= 0)) throw new TypeError("this is not a Go archive");
    const start = at + MEMBER_HEADER_BYTES;
    yield { name: bytes.toString("latin1", at, at + 16).trim(), bytes: bytes.subarray(start, start + size) };
    at = start + size + (size % 2);
  }
}

/** The compiled Go code of a package, followed by its assembly files. */
export function objectsOf(archive: Uint8Array): readonly ObjectFile[] {
  return [...members(archive)]
    .filter(({ name }) => name !== EXPORT_DATA)
    .map(({ bytes }) => new ObjectFile(bytes.subarray(bytes.indexOf(MAGIC))));
}

/** An archive with only what the compiler reads of an imported package. The build id differs between hosts. */
export function exportDataOf(archive: Uint8Array): Uint8Array {
  const member = [...members(archive)].find(({ name }) => name === EXPORT_DATA);
  const content = (member?.bytes.toString("latin1") ?? "").replace(/^build id ".*"\n/m, "");
  const header = `${EXPORT_DATA.padEnd(16)}${"0           0     0     644".padEnd(32)}${String(content.length).padEnd(10)}\`\n`;
  return Buffer.from(ARCHIVE_MAGIC + header + content, "latin1");
}
