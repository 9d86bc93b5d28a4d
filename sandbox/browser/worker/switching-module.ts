/**
 * Rewrites a metered module so that a deep recursion continues on new stacks. Each function that may call another moves
 * to the end of the module, unchanged, and a wrapper takes its index. The wrapper subtracts an estimate of its frame
 * from the room that is left. Without room, it puts the arguments into globals and asks the host for a new stack
 * (`stacks.ts`).
 *
 * The added code is not metered, so costs stay the same. After an exception the room is too small, which only
 * makes the next switch come sooner.
 */
import {
  Assembler,
  exportEntry,
  FUNCREF,
  FUNCTION_TYPE,
  functionType,
  limits,
  vector,
  withNames,
} from "../../wasm/binary/assembler.ts";
import { EXTERNAL, leb, SECTION, sectionsOf } from "../../wasm/binary/module.ts";
import { Reader } from "../../wasm/binary/reader.ts";
import { Writer } from "../../wasm/binary/writer.ts";
import { ADDED_FUNCTION, movedFunction } from "../../wasm/explain/engine-stack.ts";
import { type FunctionType, readValueType } from "../../wasm/meter/module-shape.ts";
import { OP } from "../../wasm/meter/opcodes.ts";
import { EMPTY_BLOCK, TYPE } from "../../wasm/meter/snippets.ts";
import { constant, put, readImport } from "./rewriting.ts";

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
  readonly #assembler: Assembler;
  readonly #signatures: readonly FunctionType[];
  /** Imports come first among the indexes of their kind. */
  readonly #imported: { readonly function: number; readonly global: number };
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
    const assembler = new Assembler(module);
    this.#assembler = assembler;
    const imports = assembler.read("import", readImport);
    const imported = (kind: number): number => imports.filter(({ value }) => value === kind).length;
    this.#imported = { function: imported(EXTERNAL.function), global: imported(EXTERNAL.global) };
    this.#signatures = assembler.read("type", readSignature).map(({ value }) => value);
    this.#table = imported(EXTERNAL.table) + assembler.add("table", [FUNCREF, limits(3)]);
    this.#room = this.#addGlobal(TYPE.i32);
    this.#types = {
      plain: assembler.add("type", functionType([], [])),
      host: assembler.add("type", functionType([FUNCREF], [])),
      room: assembler.add("type", functionType([], [TYPE.i32])),
    };
    assembler.add("export", exportEntry(SWITCH_TABLE, "table", this.#table));
    assembler.add("export", exportEntry(ROOM, "global", this.#room));
  }

  rewritten(): Uint8Array {
    const assembler = this.#assembler;
    const first = this.#imported.function;
    const types = assembler.read("function", (reader) => reader.u32());
    const own = assembler
      .bodies()
      .map(({ bytes, offset }, i) => this.#wrapped({ origin: { index: first + i, offset }, bytes }, types[i]!.value));
    // A function must be declared before `ref.func` may name it.
    assembler.add("element", [3, 0, vector(this.#added.map((_, position) => leb(first + own.length + position)))]);
    const bodies = [...own, ...this.#added];
    const module = assembler.set({ code: bodies.map(({ bytes }) => bytes) }).finish();
    // A stack trace's original offsets follow from these names.
    const names = new Assembler(module).bodies().map(({ offset }, position) => {
      const { origin } = bodies[position]!;
      return origin === undefined ? ADDED_FUNCTION : movedFunction(origin.index, offset - origin.offset);
    });
    return withNames(module, nameOf(this.#module), names, first);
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
    return this.#imported.global + this.#assembler.add("global", [type, 1, ZEROS[type]!, OP.end]);
  }

  #addFunction(type: number, body: Body): number {
    this.#added.push(body);
    return this.#imported.function + this.#assembler.add("function", leb(type));
  }
}

function readSignature(reader: Reader): FunctionType {
  if (reader.byte() !== FUNCTION_TYPE) throw new Error("only modules with plain function types can switch stacks");
  const list = (): Uint8Array[] => Array.from({ length: reader.u32() }, () => readValueType(reader));
  return { params: list(), results: list() };
}

function localBytes(body: Uint8Array): number {
  const reader = new Reader(body);
  let bytes = 0;
  for (let groups = reader.u32(); groups > 0; groups--)
    bytes += reader.u32() * (readValueType(reader)[0] === V128 ? 16 : 8);
  return bytes;
}

/** The module's own name, by which Java's frames are told from the library's. */
function nameOf(module: Uint8Array): string | undefined {
  for (const { id, reader } of sectionsOf(module))
    if (id === SECTION.custom && reader.name() === "name" && !reader.done && reader.byte() === 0)
      return new Reader(reader.take(reader.u32())).name();
  return undefined;
}
