/** Plans the edits around loads, stores and floats, and notes the scratch locals that they need. */
import { Reader } from "../binary/reader.ts";
import type { AnalysisContext } from "./analysis-context.ts";
import { ACCESS_BITS } from "./locality.ts";
import { accessOffset } from "./null-guard.ts";
import { OP, VECTOR, VECTOR_NAN_F32X4, VECTOR_NAN_F64X2 } from "./opcodes.ts";
import { EDIT, OPERAND_ABOVE_ADDRESS, operandAboveAddress, type PlanBuffer } from "./plan.ts";

function noNeeds() {
  return { float32: false, float64: false, count: false, long: false, address: false, source: false, vector: false };
}

export class AccessPlanner {
  needs = noNeeds();
  readonly #plans: PlanBuffer;
  readonly #nullBytes: number;
  readonly #safe: Uint8Array | undefined;
  readonly #testsNull: boolean;
  #reader: Reader = new Reader(new Uint8Array(0));

  constructor(context: AnalysisContext) {
    this.#plans = context.plans;
    this.#nullBytes = context.nullBytes;
    this.#safe = context.safe;
    this.#testsNull = context.testsNull;
  }

  /** Starts a function. */
  enter(reader: Reader): void {
    this.#reader = reader;
    this.needs = noNeeds();
  }

  /** Guards the access whose alignment is read next against null. Returns what that adds to its offset. */
  guard(offset: number, lies: number): number {
    const { bytes, offset: at } = this.#reader;
    if (this.#nullBytes === 0 || this.#safe?.[offset] === 1 || accessOffset(bytes, at) >= this.#nullBytes) return 0;
    this.#plans.addEdit(EDIT.guard, offset, offset, lies);
    this.#needOperand(lies);
    if (!this.#testsNull) return this.#nullBytes;
    this.needs.address = true;
    return 0;
  }

  look(opcode: number, from: number, to: number, access: number): void {
    const lies = operandAboveAddress(opcode);
    this.#plans.looks = true;
    this.#plans.addEdit(EDIT.probe, from, to, access | (lies << ACCESS_BITS));
    this.needs.address = true;
    this.#needOperand(lies);
  }

  #needOperand(lies: number): void {
    const needs = this.needs;
    if (lies === OPERAND_ABOVE_ADDRESS.i32) needs.count = true;
    else if (lies === OPERAND_ABOVE_ADDRESS.i64) needs.long = true;
    else if (lies === OPERAND_ABOVE_ADDRESS.f32) needs.float32 = true;
    else if (lies === OPERAND_ABOVE_ADDRESS.f64) needs.float64 = true;
    else if (lies === OPERAND_ABOVE_ADDRESS.v128) needs.vector = true;
  }

  /** Floats are seen as bits only through a few instructions; there, and only there, NaNs are made canonical. */
  canonicalTop(width: 32 | 64, offset: number, isClean: boolean): void {
    if (isClean) return;
    this.#plans.addEdit(EDIT.canonical, offset, offset, width);
    if (width === 32) this.needs.float32 = true;
    else this.needs.float64 = true;
  }

  /** The same for the result of the vector instruction that has just been read. */
  canonicalLanes(opcode: number): void {
    const width = vectorNanWidth(opcode);
    if (width === 0 || this.#goesIntoArithmetic(width)) return;
    this.#plans.addEdit(EDIT.canonicalVector, this.#reader.offset, this.#reader.offset, width);
    this.needs.vector = true;
  }

  /**
   * True if the next instruction consumes this vector and can itself produce NaNs in the same lanes, so its bits are
   * never observed.
   */
  #goesIntoArithmetic(width: number): boolean {
    const next = new Reader(this.#reader.bytes, this.#reader.offset, this.#reader.end);
    if (next.byte() !== OP.prefixVector) return false;
    const opcode = next.u32();
    return opcode !== VECTOR.demote && opcode !== VECTOR.promote && vectorNanWidth(opcode) === width;
  }
}

/** Width of the lanes in which a vector instruction may make a non-canonical NaN; 0: in none. */
function vectorNanWidth(opcode: number): number {
  return VECTOR_NAN_F32X4.has(opcode) ? 32 : VECTOR_NAN_F64X2.has(opcode) ? 64 : 0;
}
