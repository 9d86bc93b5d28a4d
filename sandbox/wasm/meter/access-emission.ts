/** Carries out the edits around loads, stores and floats: cache probes, null guards and canonical NaNs. */
import type { Writer } from "../binary/writer.ts";
import type { BodyWriter } from "./body-writer.ts";
import { emitCacheProbe } from "./cache-model.ts";
import type { EmissionContext } from "./emission-context.ts";
import { emitFillMark } from "./fill-map.ts";
import { ACCESS } from "./locality.ts";
import { accessOffset } from "./null-guard.ts";
import { OP, VECTOR } from "./opcodes.ts";
import { OPERAND_ABOVE_ADDRESS, type StoreGroup } from "./plan.ts";
import { CANONICAL_F32, CANONICAL_F64, EMPTY_BLOCK, STOP, writeCanonical } from "./snippets.ts";
import { GROUPED } from "./store-group.ts";

export class AccessEmitter {
  readonly #context: EmissionContext;
  readonly #bytes: Uint8Array;
  readonly #body: BodyWriter;
  readonly #out: Writer;

  constructor(context: EmissionContext, body: BodyWriter) {
    this.#context = context;
    this.#bytes = context.shape.bytes;
    this.#body = body;
    this.#out = body.out;
  }

  canonical(single: boolean): void {
    const branch = writeCanonical(this.#out, single, single ? this.#body.float32Local : this.#body.float64Local);
    this.#body.unlikely.push(branch);
  }

  canonicalVector(single: boolean): void {
    const out = this.#out;
    // bitselect(v, canonical, v == v)
    this.#body.local(OP.localTee, this.#body.vectorLocal);
    out.ops(OP.prefixVector, VECTOR.const);
    for (let lane = 0; lane < (single ? 4 : 2); lane++) out.raw(single ? CANONICAL_F32 : CANONICAL_F64);
    for (let i = 0; i < 2; i++) this.#body.local(OP.localGet, this.#body.vectorLocal);
    out.ops(OP.prefixVector, single ? VECTOR.f32x4Eq : VECTOR.f64x2Eq, OP.prefixVector, VECTOR.bitselect);
  }

  /** With an address and a float on the stack: stores it, and adds it to the sum of its group. */
  groupStore(argument: number, from: number, to: number): void {
    const out = this.#out;
    const single = (argument & GROUPED.single) !== 0;
    const value = single ? this.#body.float32Local : this.#body.float64Local;
    const sum = single ? this.#body.sum32Local : this.#body.sum64Local;
    this.#body.local(OP.localSet, value);
    this.#body.local(OP.localTee, this.#body.firstKeptLocal + (argument & GROUPED.kept));
    this.#body.local(OP.localGet, value);
    this.#body.copy(from, to);
    if ((argument & GROUPED.clean) !== 0) return;
    this.#body.local(OP.localGet, value);
    if ((argument & GROUPED.first) === 0) {
      this.#body.local(OP.localGet, sum);
      out.byte(single ? OP.f32Add : OP.f64Add);
    }
    this.#body.local(OP.localSet, sum);
  }

  groupCheck({ single, stores, others, helper }: StoreGroup): void {
    const out = this.#out;
    const sum = single ? this.#body.sum32Local : this.#body.sum64Local;
    for (let i = 0; i < 2; i++) this.#body.local(OP.localGet, sum);
    out.ops(single ? OP.f32Ge : OP.f64Ge, OP.i32Eqz);
    this.#body.unlikely.push(out.length);
    out.ops(OP.if, EMPTY_BLOCK);
    for (const { kept, offset } of stores) {
      this.#body.local(OP.localGet, this.#body.firstKeptLocal + kept);
      if (offset === 0) continue;
      this.#body.constant(offset);
      out.byte(OP.i32Add);
    }
    for (const kept of others) this.#body.local(OP.localGet, this.#body.firstKeptLocal + kept);
    this.#body.local(OP.call, this.#context.indices.firstCanonical + helper);
    out.byte(OP.end);
  }

  /** Probes an address on the stack, below any other operand of the access. */
  probe(access: number, lies: number, offset: number): void {
    const value = this.#localFor(lies);
    if (value !== undefined) this.#body.local(OP.localSet, value);
    const { firstLook } = this.#context.indices;
    const branch = emitCacheProbe({
      out: this.#out,
      scratch: this.#body.addressLocal,
      byAddressBits: this.#context.marksLoads && access !== ACCESS.scattered,
      probeFunction: firstLook + access,
      getFuel: () => {
        this.#body.enterAccount(offset);
        this.#body.getFuel();
      },
      setFuel: () => {
        this.#body.setFuel();
        this.#body.leaveAccount(offset);
      },
    });
    this.#body.unlikely.push(branch);
    if (value !== undefined) this.#body.local(OP.localGet, value);
  }

  /** Guards the address on the stack, below any other operand of the access at `offset`. */
  guard(offset: number, lies: number): void {
    const { nullBytes, testsNull } = this.#context;
    const value = this.#localFor(lies);
    if (value !== undefined) this.#body.local(OP.localSet, value);
    if (testsNull) {
      // The opcodes of vector accesses have one byte after their prefix.
      const alignment = offset + (this.#bytes[offset] === OP.prefixVector ? 2 : 1);
      this.#body.local(OP.localTee, this.#body.addressLocal);
      this.#isBelow(this.#body.addressLocal, nullBytes - accessOffset(this.#bytes, alignment));
      this.#stopIfNull();
    } else {
      this.#body.constant(nullBytes);
      this.#out.byte(OP.i32Sub);
      this.#body.guarded = offset;
    }
    if (value !== undefined) this.#body.local(OP.localGet, value);
  }

  /** With a target, a source or a value, and a count on the stack. An empty range may be anywhere. */
  guardBulk(hasSource: boolean, offset: number): void {
    const { nullBytes, fillMap, costs } = this.#context;
    this.#body.local(OP.localSet, this.#body.countLocal);
    this.#body.local(OP.localSet, this.#body.sourceLocal);
    this.#body.local(OP.localTee, this.#body.addressLocal);
    this.#body.local(OP.localGet, this.#body.countLocal);
    this.#body.constant(0);
    this.#isBelow(this.#body.addressLocal, nullBytes);
    if (hasSource) {
      this.#isBelow(this.#body.sourceLocal, nullBytes);
      this.#out.byte(OP.i32Or);
    }
    this.#out.byte(OP.select);
    this.#stopIfNull();
    this.#body.local(OP.localGet, this.#body.sourceLocal);
    this.#body.local(OP.localGet, this.#body.countLocal);
    if (fillMap === undefined) return;
    const fresh = costs.freshPage ? { pageCost: costs.freshPage, offset } : undefined;
    emitFillMark(this.#body, fillMap, fresh);
  }

  #isBelow(local: number, bound: number): void {
    this.#body.local(OP.localGet, local);
    this.#body.constant(bound);
    this.#out.byte(OP.i32LtU);
  }

  #stopIfNull(): void {
    this.#body.unlikely.push(this.#out.length);
    this.#out.ops(OP.if, EMPTY_BLOCK, OP.i32Const, STOP.nullAccess);
    this.#body.local(OP.globalSet, this.#context.indices.stopGlobal);
    this.#out.ops(OP.unreachable, OP.end);
  }

  #localFor(lies: number): number | undefined {
    switch (lies) {
      case OPERAND_ABOVE_ADDRESS.i32:
        return this.#body.countLocal;
      case OPERAND_ABOVE_ADDRESS.i64:
        return this.#body.longLocal;
      case OPERAND_ABOVE_ADDRESS.f32:
        return this.#body.float32Local;
      case OPERAND_ABOVE_ADDRESS.f64:
        return this.#body.float64Local;
      case OPERAND_ABOVE_ADDRESS.v128:
        return this.#body.vectorLocal;
      default:
        return undefined;
    }
  }
}
