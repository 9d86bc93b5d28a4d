/**
 * Writes a function body with its edits carried out.
 *
 * Fuel is counted in a local (a register, once compiled) wherever possible: functions of the `register` convention get
 * it as a parameter and hand it back as a result, functions of the `memory` convention with loops load it from its
 * global and store it before whatever may look at it (calls of their own kind, exceptions, their end). Only functions
 * without loops, or with exception handlers, of the `memory` convention count in the global itself.
 *
 * The stack left is computed once per frame, before its first call, and handed to each callee; so nothing is undone on
 * the way out, whichever way out it is. Functions whose calls provably end within few bytes (`untracked`) take no part:
 * the engine's stack has a margin for them.
 */
import { Reader } from "../binary/reader.ts";
import type { Writer } from "../binary/writer.ts";
import { AccessEmitter } from "./access-emission.ts";
import { BodyWriter } from "./body-writer.ts";
import type { CountedLoop } from "./counted-loop.ts";
import type { EmissionContext } from "./emission-context.ts";
import { ACCESS_BITS } from "./locality.ts";
import type { FunctionType } from "./module-shape.ts";
import { OP } from "./opcodes.ts";
import type { Origins } from "./origins.ts";
import { EDIT, type FunctionPlan } from "./plan.ts";
import { EMPTY_BLOCK } from "./snippets.ts";

/** More than any fuel, and far from overflowing. */
const FOREVER = 2 ** 61;

/** The edits that use fuel beyond their region's cost. A cache probe does so only in its rare branch. */
const SPENDING: ReadonlySet<number> = new Set([EDIT.call, EDIT.callIndirect, EDIT.memoryGrow, EDIT.bulk, EDIT.resume]);

export class FunctionEmitter {
  readonly #context: EmissionContext;
  readonly #bytes: Uint8Array;
  readonly #body: BodyWriter;
  readonly #accesses: AccessEmitter;
  readonly #out: Writer;
  /** Checkpoints are numbered, because their offsets change with a module's debug information. */
  #checkpointCount = 0;

  // The function being written.
  #checks = false;
  #checkRegion = 0;
  #loopFirst = false;
  #frameBytes = 0;

  constructor(context: EmissionContext) {
    this.#context = context;
    this.#bytes = context.shape.bytes;
    this.#body = new BodyWriter(context);
    this.#accesses = new AccessEmitter(context, this.#body);
    this.#out = this.#body.out;
  }

  /** The body (declarations and code) of a planned function; valid until the next call. */
  emit(functionIndex: number, plan: FunctionPlan): Uint8Array {
    const { shape, plans } = this.#context;
    const out = this.#out;
    this.#body.begin(functionIndex, plan);
    this.#checks = needsCheck(plan, this.#body.tracked);
    this.#checkRegion = plan.checkRegion;
    this.#loopFirst = plan.loopFirst;
    this.#frameBytes = plan.frameBytes;
    const type = shape.types[plan.typeIndex]!;
    const wrapped = this.#body.cached && plan.leavesEarly;

    this.#prologue(plan, this.#context.chargedByCallers(functionIndex));
    if (wrapped) this.#openBody(plan.typeIndex, type);
    let cursor = plan.codeStart;
    for (let edit = plan.firstEdit; edit < plan.endEdit; edit++) {
      const from = plans.from(edit);
      this.#body.copy(cursor, from);
      this.#body.origins?.add(out.length, from, false);
      cursor = this.#body.profile === undefined ? this.#edit(edit) : this.#profiledEdit(edit);
    }
    // The closing `end` is emitted separately.
    this.#body.copy(cursor, plan.codeEnd - 1);
    if (wrapped) out.byte(OP.end);
    if (this.#body.convention === "register") this.#body.local(OP.localGet, this.#body.fuelLocal);
    else if (this.#body.cached) this.#body.flushFuel();
    out.byte(OP.end);
    return out.view();
  }

  /** Offsets, in the last body, of branches that are hardly ever taken: for the engine's layout of code. */
  get unlikelyBranches(): readonly number[] {
    return this.#body.unlikely;
  }

  /** Where the last body's code comes from, if the context traces. */
  get origins(): Origins | undefined {
    return this.#body.origins;
  }

  #prologue(plan: FunctionPlan, charged: number): void {
    const { regionCosts } = this.#context.plans;
    const cost = regionCosts[plan.entryRegion]! - charged;
    if (this.#body.convention === "memory" && this.#body.cached) {
      this.#body.local(OP.globalGet, this.#context.indices.fuelGlobal);
      this.#body.subtract(cost);
      this.#body.setFuel();
    } else this.#body.charge(cost);
    if (this.#body.profile !== undefined) {
      this.#body.profile.book(this.#out, plan.entryRegion, cost);
      this.#body.profile.current(this.#out);
      this.#body.local(OP.localSet, this.#body.accountLocal);
    }
    if (plan.checkRegion === plan.entryRegion) this.#checkForAll(plan.codeStart);
  }

  /** Takes the frame's stack, and stops unless there is stack and fuel left. */
  #checkForAll(offset: number): void {
    if (!this.#checks || (this.#loopFirst && !this.#body.tracked)) return;
    const out = this.#out;
    if (this.#context.predicts && this.#body.tracked) this.#checkpoint(offset, false);
    if (this.#body.tracked) {
      if (this.#body.convention === "register") this.#body.local(OP.localGet, this.#body.stackLocal);
      else this.#body.local(OP.globalGet, this.#context.indices.stackGlobal);
      this.#body.subtract(this.#frameBytes);
      this.#body.local(OP.localTee, this.#body.stackLocal);
    }
    if (!this.#loopFirst) this.#body.getFuel();
    // One test covers both: the sign of (fuel | stack).
    if (this.#body.tracked && !this.#loopFirst) out.byte(OP.i64Or);
    this.#body.ifNegative();
    if (this.#body.cached) this.#body.flushFuel();
    if (this.#body.tracked) this.#body.storeStack();
    out.ops(OP.unreachable, OP.end);
  }

  #openBody(typeIndex: number, type: FunctionType): void {
    const out = this.#out;
    out.byte(OP.block);
    if (type.results.length === 0) out.byte(EMPTY_BLOCK);
    else if (type.results.length === 1) out.raw(type.results[0]!);
    else out.signed(this.#context.blockTypeOf(typeIndex));
  }

  /** Like `#edit`. What the instruction costs beyond its region goes to its own account. */
  #profiledEdit(edit: number): number {
    const { plans } = this.#context;
    if (!SPENDING.has(plans.kind(edit))) return this.#edit(edit);
    this.#body.enterAccount(plans.from(edit));
    const to = this.#edit(edit);
    this.#body.leaveAccount(plans.from(edit));
    return to;
  }

  #chargeRegion(region: number): void {
    const cost = this.#context.plans.regionCosts[region]!;
    this.#body.charge(cost);
    this.#body.profile?.book(this.#out, region, cost);
  }

  /** Applies one edit and returns the offset in the original code at which to continue. */
  #edit(edit: number): number {
    const { plans } = this.#context;
    const out = this.#out;
    const to = plans.to(edit);
    const argument = plans.argument(edit);
    switch (plans.kind(edit)) {
      case EDIT.charge:
        this.#chargeRegion(argument);
        if (argument === this.#checkRegion) this.#checkForAll(to);
        break;
      case EDIT.chargeLoop:
        this.#chargeRegion(argument);
        this.#body.stopIfOut();
        break;
      case EDIT.checkpoint:
        this.#checkpoint(to, false);
        break;
      case EDIT.checkpointLoop:
        this.#chargeRegion(argument);
        this.#checkpoint(to, true);
        break;
      case EDIT.prepay:
        this.#prepay(plans.countedLoops[argument]!);
        break;
      case EDIT.repeatIdle:
        this.#repeatIdle(argument === OP.brIf);
        break;
      case EDIT.nothing:
      case EDIT.drop:
        break;
      case EDIT.unlikely:
        this.#body.unlikely.push(out.length);
        break;
      case EDIT.resume:
        this.#resume(argument);
        break;
      case EDIT.call:
        this.#anchor();
        this.#call(argument);
        break;
      case EDIT.callIndirect:
        this.#anchor();
        if (this.#context.managed) this.#callTable(new Reader(this.#bytes, plans.from(edit) + 1, to));
        else this.#callByMemory(true, () => out.range(this.#bytes, plans.from(edit), to));
        break;
      case EDIT.returnCall:
        this.#leaveByCall(this.#context.tracked(argument));
        out.byte(OP.returnCall);
        out.u32(this.#redirect(argument));
        break;
      case EDIT.returnCallIndirect:
        this.#leaveByCall(true);
        out.range(this.#bytes, plans.from(edit), to);
        break;
      case EDIT.return:
        if (this.#body.cached) this.#body.local(OP.br, argument);
        else out.byte(OP.return);
        break;
      case EDIT.throw:
        if (this.#body.cached) this.#body.flushFuel();
        if (this.#context.managed) this.#body.storeStack();
        break;
      case EDIT.refFunc:
        this.#body.local(OP.refFunc, this.#redirect(argument));
        break;
      case EDIT.memoryGrow:
        this.#callByMemory(false, () => this.#body.local(OP.call, this.#context.indices.growFunction));
        break;
      case EDIT.bulk:
        this.#chargeBulk(argument);
        break;
      case EDIT.canonical:
        this.#accesses.canonical(argument === 32);
        break;
      case EDIT.groupStore:
        this.#accesses.groupStore(argument, plans.from(edit), to);
        break;
      case EDIT.keepAddress:
        this.#body.local(OP.localTee, this.#body.firstKeptLocal + argument);
        break;
      case EDIT.groupCheck:
        this.#accesses.groupCheck(plans.storeGroups[argument]!);
        break;
      case EDIT.canonicalVector:
        this.#accesses.canonicalVector(argument === 32);
        break;
      case EDIT.probe:
        this.#accesses.probe(argument & ((1 << ACCESS_BITS) - 1), argument >> ACCESS_BITS, to);
        break;
      case EDIT.guard:
        this.#accesses.guard(to, argument);
        break;
      case EDIT.guardBulk:
        this.#accesses.guardBulk(argument === 1, to);
        break;
      case EDIT.local:
        this.#body.local(this.#bytes[plans.from(edit)]!, argument + this.#body.shift);
        break;
      default:
        throw new Error(`unknown edit ${plans.kind(edit)}`);
    }
    return to;
  }

  /** The alarm is never negative, so one test serves a checkpoint that also `stops` when the fuel is gone. */
  #checkpoint(offset: number, stops: boolean): void {
    const { alarmGlobal, checkpointFunction } = this.#context.indices;
    const body = this.#body;
    body.getFuel();
    body.local(OP.globalGet, alarmGlobal);
    body.ifRarelyLess();
    body.enterAccount(offset);
    body.constant(this.#checkpointCount++);
    body.getFuel();
    body.local(OP.call, checkpointFunction);
    body.setFuel();
    body.leaveAccount(offset);
    if (stops) body.stopIfOut();
    this.#out.byte(OP.end);
  }

  /** Imported functions are only reached through their wrappers. */
  #redirect(functionIndex: number): number {
    const { shape, indices } = this.#context;
    return functionIndex < shape.importedFunctionCount ? indices.firstWrapper + functionIndex : functionIndex;
  }

  /**
   * V8's optimized code has no position for a call inside a `try`, also if the `try` is in a caller into which it was
   * inlined. A stack trace then has the last position before it. So this adds a load, which is not charged and has no
   * effect. Its address is not a constant, because only a load that might trap has a position.
   */
  #anchor(): void {
    if (!this.#context.anchorsCalls) return;
    this.#body.getFuel();
    this.#out.ops(OP.i32WrapI64, OP.i32Const, 60, OP.i32And, OP.i32Load, 0, 0, OP.drop);
  }

  #call(functionIndex: number): void {
    const tracked = this.#context.tracked(functionIndex);
    if (this.#context.convention(functionIndex) === "memory") {
      this.#callByMemory(tracked, () => this.#body.local(OP.call, this.#redirect(functionIndex)));
      return;
    }
    this.#body.getFuel();
    if (tracked) this.#body.local(OP.localGet, this.#body.stackLocal);
    else if (this.#context.takesStack(functionIndex)) this.#out.ops(OP.i64Const, 0);
    this.#body.local(OP.call, functionIndex);
    this.#body.setFuel();
  }

  /** In managed code. Fuel and stack go below the index of the entry. */
  #callTable(operands: Reader): void {
    this.#body.local(OP.localSet, this.#body.countLocal);
    this.#body.getFuel();
    this.#body.local(OP.localGet, this.#body.stackLocal);
    this.#body.local(OP.localGet, this.#body.countLocal);
    this.#body.local(OP.callIndirect, this.#context.tableTypeOf(operands.u32()));
    this.#out.u32(operands.u32());
    this.#body.setFuel();
  }

  #callByMemory(tracked: boolean, instruction: () => void): void {
    if (this.#body.cached) this.#body.flushFuel();
    if (tracked) this.#body.storeStack();
    instruction();
    if (!this.#body.cached) return;
    this.#body.local(OP.globalGet, this.#context.indices.fuelGlobal);
    this.#body.local(OP.localSet, this.#body.fuelLocal);
  }

  #resume(pricePerByte: number): void {
    const { fuelGlobal, stackGlobal } = this.#context.indices;
    this.#body.local(OP.globalGet, fuelGlobal);
    this.#body.local(OP.localGet, this.#body.stackLocal);
    this.#body.local(OP.globalGet, stackGlobal);
    this.#out.ops(OP.i64Sub, OP.i64Const);
    this.#out.signed(pricePerByte);
    this.#out.ops(OP.i64Mul, OP.i64Sub);
    this.#body.setFuel();
  }

  /** A tail call replaces this frame, so its stack space is released. */
  #leaveByCall(tracked: boolean): void {
    if (this.#body.cached) this.#body.flushFuel();
    if (tracked) this.#body.storeStack(this.#frameBytes);
  }

  /**
   * Charges all iterations of a loop. Their number is (bound − counter) / step modulo 2^32, or 2^32 / step if that is
   * zero. If the division is not exact, the loop never ends.
   */
  #prepay({ region, counter, step, bound }: CountedLoop): void {
    const out = this.#out;
    const cost = this.#context.plans.regionCosts[region]!;
    const size = Math.abs(step);
    const counterGet = (): void => this.#body.local(OP.localGet, this.#body.moved(counter));
    const boundGet = (): void => {
      if ("local" in bound) this.#body.local(OP.localGet, this.#body.moved(bound.local));
      else this.#body.constant(bound.constant);
    };
    this.#body.charge(cost);
    this.#body.getFuel();
    if (size > 1) {
      out.byte(OP.i64Const);
      out.signed(FOREVER);
    }
    // The distance without the first iteration.
    if (step > 0) boundGet();
    else counterGet();
    if (step > 0) counterGet();
    else boundGet();
    out.byte(OP.i32Sub);
    this.#body.constant(size);
    out.byte(OP.i32Sub);
    if (size > 1) {
      this.#body.local(OP.localTee, this.#body.countLocal);
      this.#body.constant(Math.log2(size));
      out.byte(OP.i32ShrU);
    }
    out.ops(OP.i64ExtendI32U, OP.i64Const);
    out.signed(cost);
    out.byte(OP.i64Mul);
    if (size > 1) {
      this.#body.local(OP.localGet, this.#body.countLocal);
      this.#body.constant(size - 1);
      out.ops(OP.i32And, OP.select);
    }
    out.byte(OP.i64Sub);
    this.#body.setFuel();
    this.#body.stopIfOut();
  }

  /** The loop's own check then stops the run, so a stack trace names the same place. */
  #repeatIdle(isConditional: boolean): void {
    const out = this.#out;
    if (isConditional) out.ops(OP.if, EMPTY_BLOCK);
    out.byte(OP.i64Const);
    out.signed(-1);
    this.#body.setFuel();
    out.ops(OP.br, Number(isConditional));
    if (isConditional) out.byte(OP.end);
  }

  /** With a count on top of the stack: charges for it and leaves it there. */
  #chargeBulk(scale: number): void {
    const out = this.#out;
    const { bulkUnits, bulkShift } = this.#context.costs;
    this.#body.local(OP.localSet, this.#body.countLocal);
    this.#body.getFuel();
    this.#body.local(OP.localGet, this.#body.countLocal);
    out.ops(OP.i64ExtendI32U, OP.i64Const);
    out.signed(Math.max(0, bulkShift - scale));
    out.ops(OP.i64ShrU, OP.i64Const);
    out.signed(bulkUnits * 2 ** Math.max(0, scale - bulkShift));
    out.ops(OP.i64Mul, OP.i64Sub);
    this.#body.setFuel();
    this.#body.stopIfOut();
    this.#body.local(OP.localGet, this.#body.countLocal);
  }
}

/** Leaves without loops run for a bounded time: their callers check. */
function needsCheck(plan: FunctionPlan, tracked: boolean): boolean {
  return tracked || plan.callees.length > 0 || plan.callsUnknown;
}
