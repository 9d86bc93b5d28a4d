/** The memory that a module starts with: class records, string constants, static fields, and lists of them. */
import { ACCESS } from "../classes/class-file.ts";
import { descriptorOf, KIND, kindOf, OBJECT, PRIMITIVES, shiftOf, STRING } from "../classes/descriptors.ts";
import { TranslationError } from "../errors.ts";
import { aligned, ARRAY_ELEMENTS, ARRAY_LENGTH, RECORD, typeMark } from "../layout.ts";
import { type Dispatch, SPARE_COLUMNS } from "./dispatch.ts";
import type { Functions } from "./functions.ts";
import { CLASS, type Loader } from "./loader.ts";
import { type Field, type JavaClass, selectMethod } from "./model.ts";
import { enumValuesOf } from "./reachability.ts";
import { packRows, type Row } from "./rows.ts";

/** What a submission needs to know of its image's memory. */
export interface ImageMemory {
  readonly strings: ReadonlyMap<string, number>;
  holds(address: number): boolean;
  word(address: number): number;
  isInitialized(record: number): boolean;
}

export interface StaticDataOptions {
  readonly start: number;
  readonly bytesMax: number;
  readonly loader: Loader;
  readonly dispatch: Dispatch;
  readonly functions: Functions;
  readonly image: ImageMemory | undefined;
}

export class StaticData {
  readonly strings = new Map<string, number>();
  /** Words of the image's memory that a submission sets: addresses and values, one after the other. */
  readonly patches: number[] = [];
  readonly #options: StaticDataOptions;
  readonly #records: JavaClass[] = [];
  readonly #rows: { readonly record: number; readonly row: Row }[] = [];
  readonly #roots: number[] = [];
  #filled = 0;
  #bytes = Buffer.alloc(65_536);
  #length = 0;

  constructor(options: StaticDataOptions) {
    this.#options = options;
  }

  get bytes(): Buffer {
    return this.#bytes.subarray(0, aligned(this.#length));
  }

  /** Where the virtual table starts in a record. */
  get tableOffset(): number {
    return aligned(this.#options.loader.load(CLASS).size, 4);
  }

  recordOf(type: JavaClass): number {
    if (type.record !== 0) return type.record;
    const { image, dispatch, loader } = this.#options;
    const link = type.component === undefined ? 0 : this.recordOf(type.component) + RECORD.array;
    const linkInImage = link !== 0 && link < this.#options.start;
    if (linkInImage) type.record = image!.word(link);
    if (type.record !== 0) return type.record;
    // The collector takes every record to be at least as long as that of an array.
    const slots = dispatch.tableOf(hasTables(type) ? type : loader.load(OBJECT)).length;
    type.record = this.#allocate(this.tableOffset + 4 * slots);
    if (linkInImage) this.patches.push(link, type.record);
    else if (link !== 0) this.#put(link, type.record);
    if (!type.is(ACCESS.final) && type.superclass !== undefined) type.typeId = dispatch.newColumn();
    this.#records.push(type);
    return type.record;
  }

  stringOf(text: string): number {
    const known = this.#options.image?.strings.get(text) ?? this.strings.get(text);
    if (known !== undefined) return known;
    const { loader } = this.#options;
    const type = loader.load(STRING);
    const wide = /[\u0100-\uffff]/.test(text);
    const length = text.length * (wide ? 2 : 1);
    const string = this.#allocate(type.size);
    const value = this.#allocate(ARRAY_ELEMENTS + length);
    const field = (name: string): number => string + type.fields.get(name)!.offset;
    this.strings.set(text, string);
    this.#put(value, this.recordOf(loader.load("[B")));
    this.#put(value + ARRAY_LENGTH, length);
    this.#bytes.write(text, value + ARRAY_ELEMENTS - this.#options.start, wide ? "utf16le" : "latin1");
    this.#put(string, this.recordOf(type));
    this.#put(field("value"), value);
    this.#put(field("hash"), hashCode(text));
    this.#bytes[field("coder") - this.#options.start] = wide ? 1 : 0;
    return string;
  }

  addressOf(field: Field): number {
    if (field.offset === 0) {
      const size = 1 << shiftOf(field.descriptor);
      field.offset = this.#allocate(size, size);
      if (kindOf(field.descriptor) === KIND.reference) this.#roots.push(field.offset);
    }
    return field.offset;
  }

  /** Fills in the records that were asked for since the last call. That asks for more functions. */
  fillRecords(): void {
    while (this.#filled < this.#records.length) this.#fill(this.#records[this.#filled++]!);
  }

  /** Writes the rows, and returns the address of the lists of records, static references and strings. */
  finish(): number {
    const { dispatch, image, start } = this.#options;
    const rows = this.#rows.map(({ row }) => row);
    const { table, starts } = packRows(rows, dispatch.columns.count);
    const at = this.#allocate(table.byteLength + (image === undefined ? 4 * SPARE_COLUMNS : 0));
    this.#bytes.set(new Uint8Array(table.buffer, 0, table.byteLength), at - start);
    this.#rows.forEach(({ record }, i) => this.#put(record + RECORD.row, at + 4 * starts[i]!));
    const strings = [...this.strings].map(([text, address]) => ({ hash: hashCode(text), address }));
    strings.sort((a, b) => a.hash - b.hash || a.address - b.address);
    return this.#list([
      this.#list(this.#records.map((type) => type.record)),
      this.#list(this.#roots),
      this.#list(strings.map(({ address }) => address)),
      strings.length,
    ]);
  }

  #fill(type: JavaClass): void {
    const { loader, dispatch, functions } = this.#options;
    const { record, component, superclass, file } = type;
    const put = (offset: number, value: number): void => this.#put(record + offset, value);
    const classClass = loader.load(CLASS);
    put(0, this.recordOf(classClass));
    // Array classes that are made at run time are `Class` objects with a virtual table.
    const size = type === classClass ? this.tableOffset + 4 * dispatch.tableOf(superclass!).length : type.size;
    put(RECORD.size, component === undefined ? aligned(size) : ~shiftOf(descriptorOf(component.name)));
    put(RECORD.name, this.stringOf(PRIMITIVES[descriptorOf(type.name)]?.keyword ?? type.name.replaceAll("/", ".")));
    put(RECORD.modifiers, (file.nesting?.access ?? file.access) & ~ACCESS.super);
    put(RECORD.typeId, type.typeId);
    put(RECORD.initialized, type.firstWithInitializer === undefined ? 1 : 0);
    put(RECORD.initializer, functions.tableIndexOf(type.initializer));
    put(RECORD.enumValues, functions.tableIndexOf(enumValuesOf(type)));
    if (component !== undefined) put(RECORD.component, this.recordOf(component));
    if (superclass !== undefined && !type.isInterface) put(RECORD.superclass, this.recordOf(superclass));
    if (type.interfaces.length > 0)
      put(RECORD.interfaces, this.#list(type.interfaces.map((each) => this.recordOf(each))));
    if (file.nesting !== undefined) put(RECORD.simpleName, this.stringOf(file.nesting.simpleName));
    const enclosing = loader.classes.get(file.nesting?.enclosing ?? "");
    if (enclosing !== undefined) put(RECORD.enclosing, this.recordOf(enclosing));
    if (type.reflection !== undefined) put(RECORD.members, this.stringOf(this.#members(type)));
    if (hasTables(type)) this.#fillTables(type);
  }

  #fillTables(type: JavaClass): void {
    const { dispatch, functions } = this.#options;
    const { record, component } = type;
    const table = record + this.tableOffset;
    dispatch.tableOf(type).forEach((declared, slot) => {
      this.#put(table + 4 * slot, functions.tableIndexOf(selectMethod(type, declared)));
    });
    const entries = new Map<number, number>();
    const references: number[] = [];
    for (const supertype of type.supertypes) {
      this.recordOf(supertype);
      if (supertype.typeId !== 0) entries.set(supertype.typeId, typeMark(supertype.typeId));
      for (const field of supertype.fields.values())
        if (!field.isStatic && kindOf(field.descriptor) === KIND.reference) references.push(field.offset);
      if (!supertype.isInterface) continue;
      for (const declared of supertype.methods.values()) {
        const column = declared.isVirtual ? dispatch.columnOf(declared) : undefined;
        if (column === undefined || entries.has(column)) continue;
        const target = functions.tableIndexOf(selectMethod(type, declared));
        if (target !== 0) entries.set(column, target);
      }
    }
    this.#rows.push({ record, row: { columns: [...entries.keys()], values: [...entries.values()] } });
    if (references.length > 0) this.#put(record + RECORD.references, this.#list(references));
    else if (component?.isPrimitive === false) this.#put(record + RECORD.references, -1);
  }

  #members({ reflection }: JavaClass): string {
    const { functions } = this.#options;
    const lines = reflection!.fields.map((field) => {
      const place = field.isStatic ? this.#reflectedAddress(field) : field.offset;
      return `F ${field.name} ${field.descriptor} ${field.access} ${place}\n`;
    });
    for (const { method, invoker } of reflection!.methods)
      lines.push(`M ${method.name} ${method.descriptor} ${method.access} ${functions.tableIndexOf(invoker)}\n`);
    return lines.join("");
  }

  /** Code never reads a constant from memory, but reflection does. */
  #reflectedAddress(field: Field): number {
    const { constant } = field;
    const address = this.addressOf(field);
    const at = address - this.#options.start;
    const size = 1 << shiftOf(field.descriptor);
    if (constant?.tag === "string") this.#put(address, this.stringOf(constant.value));
    else if (constant?.tag === "long") this.#bytes.writeBigInt64LE(constant.value, at);
    else if (constant?.tag === "double") this.#bytes.writeDoubleLE(constant.value, at);
    else if (constant?.tag === "float") this.#bytes.writeFloatLE(constant.value, at);
    else if (constant?.tag === "int") this.#bytes.writeUIntLE((constant.value >>> 0) % 256 ** size, at, size);
    return address;
  }

  /** Words, followed by a zero. */
  #list(words: readonly number[]): number {
    const address = this.#allocate(4 * words.length + 4, 4);
    words.forEach((word, i) => this.#put(address + 4 * i, word));
    return address;
  }

  #allocate(size: number, alignment = 8): number {
    const at = aligned(this.#length, alignment);
    this.#length = at + aligned(size, alignment);
    if (this.#length > this.#options.bytesMax) throw new TranslationError("The program has too much static data.");
    if (this.#length + 8 > this.#bytes.length) this.#bytes = Buffer.concat([this.#bytes], 2 * this.#length);
    return this.#options.start + at;
  }

  #put(address: number, value: number): void {
    this.#bytes.writeInt32LE(value, address - this.#options.start);
  }
}

function hasTables(type: JavaClass): boolean {
  return type.instantiated || type.component !== undefined;
}

function hashCode(text: string): number {
  let hash = 0;
  for (let i = 0; i < text.length; i++) hash = (Math.imul(hash, 31) + text.charCodeAt(i)) | 0;
  return hash;
}
