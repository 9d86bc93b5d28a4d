/** The function body that is being written: its added locals, and the instructions that all kinds of edits share. */
import { Writer } from "../binary/writer.ts";
import type { Convention } from "./conventions.ts";
import type { EmissionContext } from "./emission-context.ts";
import { copyAccess } from "./null-guard.ts";
import { OP } from "./opcodes.ts";
import { Origins } from "./origins.ts";
import type { FunctionPlan } from "./plan.ts";
import type { ProfileWriter } from "./profile.ts";
import { EMPTY_BLOCK, TYPE } from "./snippets.ts";

export class BodyWriter {
  readonly out = new Writer(1 << 16);
  readonly #context: EmissionContext;
  readonly #bytes: Uint8Array;

  /** Fuel is in a local between calls. */
  cached = false;
  convention: Convention = "memory";
  tracked = false;
  #paramCount = 0;
  /** By how much declared locals move to make room for parameters. */
  shift = 0;
  fuelLocal = 0;
  stackLocal = 0;
  float32Local = 0;
  float64Local = 0;
  countLocal = 0;
  longLocal = 0;
  addressLocal = 0;
  vectorLocal = 0;
  sum32Local = 0;
  sum64Local = 0;
  firstKeptLocal = 0;
  sourceLocal = 0;
  unlikely: number[] = [];
  /** The offset of the access whose address has just been lowered by the null guard. */
  guarded = -1;
  origins: Origins | undefined;
  profile: ProfileWriter | undefined;
  /** Holds the account that was current when the function was called. */
  accountLocal = 0;

  constructor(context: EmissionContext) {
    this.#context = context;
    this.#bytes = context.shape.bytes;
  }

  /** Starts a body with the declarations of its locals. */
  begin(functionIndex: number, plan: FunctionPlan): void {
    this.out.clear();
    this.unlikely = [];
    this.origins = this.#context.traces ? new Origins() : undefined;
    this.origins?.add(0, plan.codeStart, false);
    this.profile = plan.profiled ? this.#context.profile : undefined;
    this.convention = this.#context.convention(functionIndex);
    this.cached = this.#context.managed || this.convention === "register" || (plan.hasLoop && !plan.hasHandler);
    this.tracked = this.#context.tracked(functionIndex);
    const { params } = this.#context.shape.types[plan.typeIndex]!;
    this.#declareLocals(plan, params.length, this.#context.takesStack(functionIndex));
  }

  copy(from: number, to: number): void {
    if (from >= to) return;
    const out = this.out;
    let start = from;
    if (from === this.guarded) {
      this.origins?.add(out.length, from, false);
      start = copyAccess(out, this.#bytes, from, this.#context.nullBytes);
    }
    this.origins?.add(out.length, start, true);
    out.range(this.#bytes, start, to);
  }

  #declareLocals(plan: FunctionPlan, paramCount: number, takesStack: boolean): void {
    const out = this.out;
    this.shift = 0;
    this.#paramCount = paramCount;
    if (this.convention === "register") {
      this.fuelLocal = paramCount + this.shift++;
      if (takesStack) this.stackLocal = paramCount + this.shift++;
    }
    const extra: number[] = [];
    const add = (type: number): number => plan.localCount + this.shift + extra.push(type) - 1;
    if (this.convention === "memory") {
      if (this.cached) this.fuelLocal = add(TYPE.i64);
      if (this.tracked) this.stackLocal = add(TYPE.i64);
    }
    if (plan.needs.float32) this.float32Local = add(TYPE.f32);
    if (plan.needs.float64) this.float64Local = add(TYPE.f64);
    if (plan.needs.count) this.countLocal = add(TYPE.i32);
    if (plan.needs.long) this.longLocal = add(TYPE.i64);
    if (plan.needs.address) this.addressLocal = add(TYPE.i32);
    if (plan.needs.source) this.sourceLocal = add(TYPE.i32);
    if (plan.profiled) this.accountLocal = add(TYPE.i32);
    if (plan.needs.vector) this.vectorLocal = add(TYPE.v128);
    if (plan.needs.sum32) this.sum32Local = add(TYPE.f32);
    if (plan.needs.sum64) this.sum64Local = add(TYPE.f64);
    const { kept } = plan.needs;
    this.firstKeptLocal = plan.localCount + this.shift + extra.length;
    out.u32(plan.localGroups + extra.length + (kept > 0 ? 1 : 0));
    out.range(this.#bytes, plan.localsStart, plan.codeStart);
    for (const type of extra) out.ops(1, type);
    if (kept > 0) out.ops(kept, TYPE.i32);
  }

  enterAccount(offset: number): void {
    const account = this.profile?.regions.accountAt(offset) ?? 0;
    if (this.profile === undefined || account === 0) return;
    this.profile.account(this.out, account);
    this.getFuel();
    this.profile.switchTo(this.out);
  }

  leaveAccount(offset: number): void {
    if (this.profile === undefined || this.profile.regions.accountAt(offset) === 0) return;
    this.local(OP.localGet, this.accountLocal);
    this.getFuel();
    this.profile.switchTo(this.out);
  }

  /** An instruction with one index as its operand. */
  local(opcode: number, index: number): void {
    this.out.byte(opcode);
    this.out.u32(index);
  }

  flushFuel(): void {
    this.local(OP.localGet, this.fuelLocal);
    this.local(OP.globalSet, this.#context.indices.fuelGlobal);
  }

  storeStack(returned = 0): void {
    this.local(OP.localGet, this.stackLocal);
    if (returned > 0) {
      this.out.byte(OP.i64Const);
      this.out.signed(returned);
      this.out.byte(OP.i64Add);
    }
    this.local(OP.globalSet, this.#context.indices.stackGlobal);
  }

  subtract(amount: number): void {
    this.out.byte(OP.i64Const);
    this.out.signed(amount);
    this.out.byte(OP.i64Sub);
  }

  getFuel(): void {
    if (this.cached) this.local(OP.localGet, this.fuelLocal);
    else this.local(OP.globalGet, this.#context.indices.fuelGlobal);
  }

  setFuel(): void {
    if (this.cached) this.local(OP.localSet, this.fuelLocal);
    else this.local(OP.globalSet, this.#context.indices.fuelGlobal);
  }

  charge(cost: number): void {
    if (cost === 0) return;
    this.getFuel();
    this.subtract(cost);
    this.setFuel();
  }

  constant(value: number): void {
    this.out.byte(OP.i32Const);
    this.out.signed(value | 0);
  }

  /** The new index of one of the module's own locals. */
  moved(local: number): number {
    return local < this.#paramCount ? local : local + this.shift;
  }

  stopIfOut(): void {
    this.getFuel();
    this.ifNegative();
    if (this.cached) this.flushFuel();
    this.out.ops(OP.unreachable, OP.end);
  }

  ifNegative(): void {
    this.out.ops(OP.i64Const, 0);
    this.ifRarelyLess();
  }

  /** With two `i64` on the stack. */
  ifRarelyLess(): void {
    this.out.byte(OP.i64LtS);
    this.unlikely.push(this.out.length);
    this.out.ops(OP.if, EMPTY_BLOCK);
  }
}
