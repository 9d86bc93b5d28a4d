/** Writes the values and statements of one function as WebAssembly. */
import { Writer } from "../../binary/writer.ts";
import { OP } from "../../meter/opcodes.ts";
import { EMPTY_BLOCK, TYPE } from "../../meter/snippets.ts";
import { type Kind, KIND } from "../classes/descriptors.ts";
import { CELL } from "../layout.ts";
import type { Method } from "../link/model.ts";
import { LINK_BYTES } from "./call-chain.ts";
import { type Graph, type Statement, type Value, WASM } from "./ir.ts";
import type { Unit } from "./unit.ts";

/** By kind. */
export const WASM_TYPES: readonly number[] = [TYPE.i32, TYPE.i64, TYPE.f32, TYPE.f64, TYPE.i32];
const FLOAT_BYTES = Buffer.alloc(8);

/** A test of whether a class is initialized. It is cut out if the image's snapshot has the class initialized. */
export interface InitializationTest {
  readonly start: number;
  readonly end: number;
  readonly flag: number;
}

export class StatementWriter {
  readonly out = new Writer(1 << 16);
  readonly unit: Unit;
  /** The kinds of the locals that follow the parameters. */
  locals: Kind[] = [];
  initializationTests: InitializationTest[] = [];
  /** The origin of the code that is being written. */
  origin = 0;
  #kinds: Kind[] = [];
  #parameterCount = 0;
  /** By variable: its local, or 0 while it has none. */
  #indices = new Uint32Array(0);
  #slots: ReadonlyMap<number, number> = new Map();
  /** The variable that holds the address of the function's part of the shadow stack, or -1. */
  #frame = -1;
  #frameBytes = 0;
  /** The offset of the frame's link in the chain of calls, or -1 while it has none. */
  #link = -1;

  constructor(unit: Unit) {
    this.unit = unit;
  }

  /** @param frameBytes undefined if the function does not touch the shadow stack. */
  begin({ kinds, parameterCount }: Graph, roots: readonly number[], frameBytes: number | undefined): void {
    this.out.clear();
    this.locals = [];
    this.initializationTests = [];
    this.#kinds = kinds;
    this.#parameterCount = parameterCount;
    this.#frame = frameBytes === undefined ? -1 : kinds.push(KIND.int) - 1;
    this.#frameBytes = frameBytes ?? 0;
    this.#link = -1;
    this.#indices = new Uint32Array(kinds.length);
    this.#slots = new Map(roots.map((root, slot) => [root, 4 * slot]));
    if (frameBytes === undefined) return;
    this.#loadCell(CELL.stackTop);
    this.local(OP.localSet, this.#frame);
    if (frameBytes === 0) return;
    this.setStackTop();
    this.local(OP.localGet, this.#frame);
    this.#loadCell(CELL.stackLimit);
    this.out.ops(WASM.geU, OP.nop, OP.if, EMPTY_BLOCK);
    this.call(this.unit.loader.helper("growStack"));
    this.out.byte(OP.end);
    if (this.unit.linksCalls !== true) return;
    this.#link = frameBytes - LINK_BYTES;
    this.local(OP.localGet, this.#frame);
    this.#loadCell(CELL.newestCall);
    this.#access(WASM.store, this.#link);
    this.#pointIntoFrame(CELL.newestCall, this.#link);
  }

  /** Makes the function's frame the newest. */
  setStackTop(): void {
    this.#pointIntoFrame(CELL.stackTop, this.#frameBytes);
    if (this.#link >= 0) this.#pointIntoFrame(CELL.newestCall, this.#link);
  }

  popFrame(): void {
    if (this.#frameBytes === 0) return;
    this.#pointIntoFrame(CELL.stackTop, 0);
    if (this.#link < 0) return;
    this.int(0);
    this.local(OP.localGet, this.#frame);
    this.#access(WASM.load, this.#link);
    this.#access(WASM.store, CELL.newestCall);
  }

  local(op: number, variable: number): void {
    this.out.byte(op);
    if (variable < this.#parameterCount) return this.out.u32(variable);
    this.#indices[variable] ||= this.locals.push(this.#kinds[variable]!);
    this.out.u32(this.#parameterCount + this.#indices[variable] - 1);
  }

  int(value: number): void {
    const { out } = this;
    out.byte(OP.i32Const);
    let rest = value | 0;
    for (; rest < -64 || rest > 63; rest >>= 7) out.byte((rest & 127) | 128);
    out.byte(rest & 127);
  }

  value(value: Value): void {
    if (value.type === "variable") return this.local(OP.localGet, value.number);
    if (value.type === "constant") return this.#constant(value);
    for (const operand of value.operands) this.value(operand);
    for (let i = 0; i < value.probe; i++) this.out.byte(OP.nop);
    if (value.type === "load") this.#access(value.op, value.number);
    else this.#instruction(value.op);
  }

  call(method: Method): void {
    const { functions } = this.unit;
    if (method.inImage) {
      this.int(method.tableIndex);
      return this.#callTable(functions.typeOf(method));
    }
    this.#noteCall();
    this.out.byte(OP.call);
    this.out.u32(functions.indexOf(method));
  }

  /** Any statement but a check. */
  statement(statement: Statement): void {
    const { out } = this;
    const { type, guard, result } = statement;
    if (type === "keep") return;
    if (type === "clear") return this.#clear(statement.number);
    const start = out.length;
    if (guard !== undefined) this.unlikelyIf(guard);
    if (statement.rooted) this.local(OP.localGet, this.#frame);
    for (const operand of statement.operands) this.value(operand);
    if (type === "store") this.#access(statement.op, statement.number);
    else if (type === "call") this.call(statement.method!);
    else if (type === "callTable") this.#callTable(statement.number);
    else if (type === "bulk") {
      this.#instruction(statement.op);
      // The indices of the memories.
      out.byte(0);
      if (statement.op === WASM.copy) out.byte(0);
    }
    if (result >= 0) this.local(statement.rooted ? OP.localTee : OP.localSet, result);
    if (statement.rooted) this.#access(WASM.store, this.#slots.get(result)!);
    if (guard === undefined) return;
    out.byte(OP.end);
    if (statement.number !== 0) this.initializationTests.push({ start, end: out.length, flag: statement.number });
  }

  /** A `nop` tells the meter that the branch after it is hardly ever taken. */
  unlikelyIf(condition: Value): void {
    this.value(condition);
    this.out.ops(OP.nop, OP.if, EMPTY_BLOCK);
  }

  #clear(slots: number): void {
    for (let rest = slots, offset = 0; rest !== 0; rest >>>= 1, offset += 4) {
      if ((rest & 1) === 0) continue;
      this.local(OP.localGet, this.#frame);
      this.int(0);
      this.#access(WASM.store, offset);
    }
  }

  #pointIntoFrame(cell: number, offset: number): void {
    this.int(0);
    this.local(OP.localGet, this.#frame);
    if (offset > 0) {
      this.int(offset);
      this.out.byte(WASM.add);
    }
    this.#access(WASM.store, cell);
  }

  #noteCall(): void {
    if (this.#link < 0) return;
    this.local(OP.localGet, this.#frame);
    this.int(this.origin);
    this.#access(WASM.store, this.#link + 4);
  }

  #callTable(type: number): void {
    this.#noteCall();
    this.out.byte(OP.callIndirect);
    this.out.u32(type);
    this.out.byte(0);
  }

  #instruction(op: number): void {
    if (op > 255) this.out.byte(OP.prefixNumeric);
    if (op !== WASM.none) this.out.byte(op & 255);
  }

  #loadCell(address: number): void {
    this.int(0);
    this.#access(WASM.load, address);
  }

  #access(op: number, offset: number): void {
    this.out.byte(op);
    // The alignment is only a hint.
    this.out.byte(0);
    this.out.u32(offset);
  }

  #constant({ kind, number, meaning }: Value): void {
    const { out } = this;
    if (kind === KIND.long) {
      out.byte(OP.i64Const);
      let rest = meaning as bigint;
      for (; rest < -64n || rest > 63n; rest >>= 7n) out.byte(Number(rest & 127n) | 128);
      out.byte(Number(rest & 127n));
    } else if (kind === KIND.float || kind === KIND.double) {
      out.byte(kind === KIND.float ? OP.f32Const : OP.f64Const);
      // The bits of a NaN that passed through JavaScript are not defined.
      const value = Number.isNaN(number) ? undefined : number;
      if (kind === KIND.float)
        out.range(
          FLOAT_BYTES,
          0,
          value === undefined ? FLOAT_BYTES.writeUInt32LE(0x7fc0_0000) : FLOAT_BYTES.writeFloatLE(value),
        );
      else
        out.range(
          FLOAT_BYTES,
          0,
          value === undefined ? FLOAT_BYTES.writeBigUInt64LE(0x7ff8n << 48n) : FLOAT_BYTES.writeDoubleLE(value),
        );
    } else this.int(number);
  }
}
