/**
 * Rewrites a metered module so that a deep recursion continues on new stacks. Each function that may call another moves
 * to the end of the module, unchanged, and a wrapper takes its index. The wrapper subtracts an estimate of its frame
 * from the room that is left. Without room, it puts the arguments into globals and asks the host for a new stack
 * (`stacks.ts`).
 *
 * The added code is not metered, so costs stay the same. After an exception the room is too small, which only
 * makes the next switch come sooner.
 */
import { EXTERNAL, HEADER_BYTES, SECTION, type Section, sectionsOf } from "../../wasm/binary/module.ts";
import { Reader } from "../../wasm/binary/reader.ts";
import { Writer } from "../../wasm/binary/writer.ts";
import { ADDED_FUNCTION, movedFunction } from "../../wasm/explain/engine-stack.ts";
import { type FunctionType, readValueType } from "../../wasm/meter/module-shape.ts";
import { OP } from "../../wasm/meter/opcodes.ts";
import { EMPTY_BLOCK, TYPE } from "../../wasm/meter/snippets.ts";
import { constant, entriesOf, FUNCREF, FUNCTION_TYPE, put, readImport, SECTION_ORDER, Vector } from "./rewriting.ts";

/** The exported table, whose first two slots the host fills, and the exported global with the room in bytes. */
export const SWITCH_TABLE = "dikast.switch";
export const ROOM = "dikast.room";
/** `host` calls its argument on a new stack, and `room` returns the room that such a stack has. */
export const SLOT = { host: 0, room: 1, callee: 2 } as const;

/** The frames of a function and of its wrapper, without parameters and locals. */
const FRAME_BYTES = 96;

const V128 = 0x7b;
const I32_LT_S = 0x48;
const TABLE_SET = 0x26;
const CALLS: readonly number[] = [OP.call, OP.callIndirect, OP.returnCall, OP.returnCallIndirect, 0x14, 0x15];
/** The initial value of a global, for each type that can be passed to another stack. */
const ZEROS: Readonly<Record<number, readonly number[]>> = {
  [TYPE.i32]: [OP.i32Const, 0],
  [TYPE.i64]: [OP.i64Const, 0],
  [TYPE.f32]: [OP.f32Const, 0, 0, 0, 0],
  [TYPE.f64]: [OP.f64Const, 0, 0, 0, 0, 0, 0, 0, 0],
  [V128]: [0xfd, 0x0c, ...Array<number>(16).fill(0)],
  [FUNCREF]: [0xd0, FUNCREF],
  0x6f: [0xd0, 0x6f],
};

interface Body {
  /** The function's index in the original module, and the offset of its code there. */
  readonly origin?: { readonly index: number; readonly offset: number };
  readonly bytes: Uint8Array;
}

/** @param module must be valid. */
export function switchingModule(module: Uint8Array): Uint8Array {
  return new Rewriter(module).rewritten();
}

class Rewriter {
  readonly #module: Uint8Array;
  readonly #sections: ReadonlyMap<number, Section>;
  readonly #signatures: readonly FunctionType[];
  readonly #vectors: Readonly<Record<"type" | "function" | "table" | "global" | "export" | "element", Vector>>;
  readonly #table: number;
  readonly #room: number;
  readonly #types: { readonly plain: number; readonly host: number; readonly room: number };
  /** The globals that carry values to another stack, by type and position. */
  readonly #carriers = new Map<string, number>();
  /** By the index of a type: the function that calls the table's callee on a new stack. */
  readonly #switchers = new Map<number, number>();
  readonly #added: Body[] = [];

  constructor(module: Uint8Array) {
    this.#module = module;
    const sections = new Map(sectionsOf(module).map((section) => [section.id, section]));
    this.#sections = sections;
    const imported = importCounts(entriesOf(sections.get(SECTION.import), readImport));
    this.#signatures = entriesOf(sections.get(SECTION.type), readSignature);
    const vectors = {
      type: new Vector(sections.get(SECTION.type)),
      function: new Vector(sections.get(SECTION.function), imported(EXTERNAL.function)),
      table: new Vector(sections.get(SECTION.table), imported(EXTERNAL.table)),
      global: new Vector(sections.get(SECTION.global), imported(EXTERNAL.global)),
      export: new Vector(sections.get(SECTION.export)),
      element: new Vector(sections.get(SECTION.element)),
    };
    this.#vectors = vectors;
    this.#table = vectors.table.add((out) => out.ops(FUNCREF, 0, 3));
    this.#room = this.#addGlobal(TYPE.i32);
    this.#types = {
      plain: vectors.type.add((out) => out.ops(FUNCTION_TYPE, 0, 0)),
      host: vectors.type.add((out) => out.ops(FUNCTION_TYPE, 1, FUNCREF, 0)),
      room: vectors.type.add((out) => out.ops(FUNCTION_TYPE, 0, 1, TYPE.i32)),
    };
    vectors.export.add((out) => {
      out.name(SWITCH_TABLE);
      put(out, EXTERNAL.table, this.#table);
    });
    vectors.export.add((out) => {
      out.name(ROOM);
      put(out, EXTERNAL.global, this.#room);
    });
  }

  rewritten(): Uint8Array {
    const { function: functions, element } = this.#vectors;
    const types = entriesOf(this.#sections.get(SECTION.function), (reader) => reader.u32());
    const firstAdded = functions.first + functions.count;
    const own = entriesOf(this.#sections.get(SECTION.code), (reader, position): Body => {
      const bytes = reader.take(reader.u32());
      const body = { origin: { index: functions.first + position, offset: reader.offset - bytes.length }, bytes };
      return this.#wrapped(body, types[position]!);
    });
    // A function must be declared before `ref.func` may name it.
    element.add((out) => {
      out.ops(3, 0);
      out.u32(this.#added.length);
      for (const position of this.#added.keys()) out.u32(firstAdded + position);
    });
    const out = new Writer(2 * this.#module.length);
    out.range(this.#module, 0, HEADER_BYTES);
    let names: readonly string[] = [];
    for (const name of SECTION_ORDER) {
      const id = SECTION[name];
      const vector = (this.#vectors as Partial<Record<string, Vector>>)[name];
      if (name === "code") names = writeCode(out, [...own, ...this.#added]);
      else if (vector !== undefined) out.section(id, vector.content());
      else out.raw(this.#sections.get(id)?.whole ?? new Uint8Array(0));
    }
    out.section(SECTION.custom, nameSection(this.#module, functions.first, names));
    return out.view();
  }

  /** What takes the function's place. Any byte that could be a call counts as one. */
  #wrapped(body: Body, type: number): Body {
    const { params, results } = this.#signatures[type]!;
    const isPassable = [...params, ...results].every(([code = 0]) => code in ZEROS);
    if (!isPassable || !CALLS.some((opcode) => body.bytes.includes(opcode))) return body;
    const moved = this.#addFunction(type, body);
    const switcher = this.#switchers.get(type) ?? this.#addSwitcher(type);
    const saved = params.length;
    const out = new Writer(128);
    const callAndRestore = (callee: number): void => {
      for (const index of params.keys()) put(out, OP.localGet, index);
      put(out, OP.call, callee);
      put(out, OP.localGet, saved);
      put(out, OP.globalSet, this.#room);
    };
    out.ops(1, 1, TYPE.i32);
    put(out, OP.globalGet, this.#room);
    put(out, OP.localTee, saved);
    out.ops(OP.i32Const, 0, I32_LT_S, OP.if, EMPTY_BLOCK, OP.i32Const, SLOT.callee);
    put(out, OP.refFunc, moved);
    put(out, TABLE_SET, this.#table);
    callAndRestore(switcher);
    out.ops(OP.return, OP.end);
    put(out, OP.localGet, saved);
    constant(out, FRAME_BYTES + 16 * params.length + localBytes(body.bytes));
    out.byte(OP.i32Sub);
    put(out, OP.globalSet, this.#room);
    callAndRestore(moved);
    out.byte(OP.end);
    return { bytes: out.finish() };
  }

  #addSwitcher(type: number): number {
    const signature = this.#signatures[type]!;
    const carriers = (types: readonly Uint8Array[]): readonly number[] =>
      types.map(([code = 0], position) => this.#carrier(code, position));
    const [params, results] = [carriers(signature.params), carriers(signature.results)];
    const callSlot = (out: Writer, slot: number, slotType: number): void => {
      constant(out, slot);
      put(out, OP.callIndirect, slotType);
      out.u32(this.#table);
    };

    const inner = new Writer(128);
    inner.byte(0);
    callSlot(inner, SLOT.room, this.#types.room);
    put(inner, OP.globalSet, this.#room);
    for (const global of params) put(inner, OP.globalGet, global);
    callSlot(inner, SLOT.callee, type);
    for (const global of results.toReversed()) put(inner, OP.globalSet, global);
    inner.byte(OP.end);
    const onNewStack = this.#addFunction(this.#types.plain, { bytes: inner.finish() });

    const outer = new Writer(128);
    outer.byte(0);
    for (const [index, global] of params.entries()) {
      put(outer, OP.localGet, index);
      put(outer, OP.globalSet, global);
    }
    put(outer, OP.refFunc, onNewStack);
    callSlot(outer, SLOT.host, this.#types.host);
    for (const global of results) put(outer, OP.globalGet, global);
    outer.byte(OP.end);
    const switcher = this.#addFunction(type, { bytes: outer.finish() });
    this.#switchers.set(type, switcher);
    return switcher;
  }

  #carrier(type: number, position: number): number {
    const key = `${type} ${position}`;
    if (!this.#carriers.has(key)) this.#carriers.set(key, this.#addGlobal(type));
    return this.#carriers.get(key)!;
  }

  #addGlobal(type: number): number {
    return this.#vectors.global.add((out) => out.ops(type, 1, ...ZEROS[type]!, OP.end));
  }

  #addFunction(type: number, body: Body): number {
    this.#added.push(body);
    return this.#vectors.function.add((out) => out.u32(type));
  }
}

function readSignature(reader: Reader): FunctionType {
  if (reader.byte() !== FUNCTION_TYPE) throw new Error("only modules with plain function types can switch stacks");
  const list = (): Uint8Array[] => Array.from({ length: reader.u32() }, () => readValueType(reader));
  return { params: list(), results: list() };
}

function importCounts(kinds: readonly number[]): (kind: number) => number {
  return (kind) => kinds.filter((each) => each === kind).length;
}

function localBytes(body: Uint8Array): number {
  const reader = new Reader(body);
  let bytes = 0;
  for (let groups = reader.u32(); groups > 0; groups--)
    bytes += reader.u32() * (readValueType(reader)[0] === V128 ? 16 : 8);
  return bytes;
}

/** Returns a name for each function, from which a stack trace's original offsets follow. */
function writeCode(out: Writer, bodies: readonly Body[]): readonly string[] {
  const code = new Writer(bodies.reduce((sum, { bytes }) => sum + bytes.length + 5, 5));
  code.u32(bodies.length);
  const offsets = bodies.map(({ bytes }) => {
    code.block(bytes);
    return code.length - bytes.length;
  });
  out.section(SECTION.code, code.view());
  const start = out.length - code.length;
  return bodies.map(({ origin }, position) =>
    origin === undefined ? ADDED_FUNCTION : movedFunction(origin.index, start + offsets[position]! - origin.offset),
  );
}

/** It keeps the module's own name, by which Java's frames are told from the library's. */
function nameSection(module: Uint8Array, firstFunction: number, names: readonly string[]): Uint8Array {
  const out = new Writer();
  out.name("name");
  for (const { id, reader } of sectionsOf(module))
    if (id === SECTION.custom && reader.name() === "name" && !reader.done && reader.byte() === 0)
      out.section(0, reader.take(reader.u32()));
  const functions = new Writer();
  functions.u32(names.length);
  for (const [position, name] of names.entries()) {
    functions.u32(firstFunction + position);
    functions.name(name);
  }
  out.section(1, functions.view());
  return out.view();
}
