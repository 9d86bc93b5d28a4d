/**
 * The meter's first pass over a WebAssembly function. It adds up the costs of its regions, and plans the edits that the
 * second pass (`emission.ts`) writes.
 *
 * A *region* is a stretch of code that is charged at once, on entry. An *edit* inserts, replaces or drops code at an
 * offset. A *probe* shows a load's address to the model of caches, which charges for misses. Machines differ in the
 * bits of a NaN, so a float is made *canonical* before they can be seen. *Managed* code comes from our own translator
 * of garbage-collected languages, and its `nop`s are *hints* to the meter. An instruction's `shape` is the kind of
 * immediate operands that follow its opcode.
 */
import { beyondBound, malformed, unsupported } from "../binary/errors.ts";
import { Reader } from "../binary/reader.ts";
import { AccessPlanner } from "./access-planning.ts";
import type { AnalysisContext } from "./analysis-context.ts";
import { ControlFlow } from "./control-flow.ts";
import { RecentInstructions } from "./counted-loop.ts";
import { refuse, skipImmediate, skipNumericImmediate } from "./immediates.ts";
import { ACCESS, LocalityAnalyzer } from "./locality.ts";
import type { Hints, ManagedOptions } from "./managed.ts";
import { isVector, type ModuleShape, readValueType } from "./module-shape.ts";
import { type OpcodeCosts, opcodeCosts } from "./opcode-costs.ts";
import { CLEAN_FLOAT_PRODUCERS, IMM, NUMERIC, NUMERIC_TABLE, OP, PLAIN, VECTOR, VECTOR_TABLE } from "./opcodes.ts";
import { EDIT, type FunctionPlan, OPERAND_ABOVE_ADDRESS, operandAboveAddress, type PlanBuffer } from "./plan.ts";
import type { RegionAccounts } from "./profile.ts";
import { localOnTop, StoreGroups } from "./store-group.ts";

/** V8 allows 50,000 locals; some are left for the meter. */
const LOCALS_MAX = 49_000;
/**
 * The bytes of a V8 frame beside its locals and operands: return address, frame pointer, instance, marker and padding.
 */
const FRAME_BASE_BYTES = 80;
const SLOT_BYTES = 8;
const VECTOR_SLOT_BYTES = 16;

export class FunctionAnalyzer {
  readonly #shape: ModuleShape;
  readonly #plans: PlanBuffer;
  /** By function index: 1 if the function must keep its signature, because it is not only called directly. */
  readonly #addressTaken: Uint8Array;
  readonly #costs: OpcodeCosts;
  readonly #entryCost: number;
  readonly #loopBranchCost: number;
  readonly #modelsCaches: boolean;
  readonly #managed: ManagedOptions | undefined;
  readonly #hints: Hints | undefined;

  /** An access below this address traps. It is 0 if null pointers are not guarded. */
  readonly #nullBytes: number;
  readonly #accounts: RegionAccounts | undefined;
  readonly #locality: LocalityAnalyzer | undefined;

  // The state of the function being read.
  /** The offsets and kinds of the accesses to probe, and the position in that list. */
  #probes: readonly number[] = [];
  #nextProbe = 0;
  #reader: Reader = new Reader(new Uint8Array(0));
  #hasHandler = false;
  #callsUnknown = false;
  #tailCalls = false;
  /** The meter may add parameters, which renumbers the locals from this index on. `Infinity` if it adds none. */
  #firstMovingLocal = Infinity;
  #callees: Set<number> = new Set();
  readonly #recent = new RecentInstructions();
  readonly #groups: StoreGroups;
  readonly #flow: ControlFlow;
  readonly #accesses: AccessPlanner;
  #usesVector = false;
  /** True if the top value was just produced by an instruction that cannot create a NaN. */
  #isTopCanonical = false;
  /** True if the top value is a constant from the previous instruction. */
  #isTopConstant = false;

  constructor(context: AnalysisContext) {
    this.#shape = context.shape;
    this.#modelsCaches = context.caches;
    const findsLoads = context.managed === undefined || context.managed.findsLoads === true;
    this.#locality = context.caches && findsLoads ? new LocalityAnalyzer(context.shape) : undefined;
    this.#plans = context.plans;
    this.#groups = new StoreGroups(context.plans);
    this.#flow = new ControlFlow(context);
    this.#accesses = new AccessPlanner(context);
    this.#addressTaken = context.addressTaken;
    this.#costs = opcodeCosts(context.costs);
    this.#entryCost = context.costs.instructions.entry;
    this.#loopBranchCost = context.costs.instructions.loopBranch;
    this.#managed = context.managed;
    this.#hints = context.managed ?? context.hints;
    this.#nullBytes = context.nullBytes;
    this.#accounts = context.accounts;
  }

  /** Plans a function whose body (declarations and code) is at `[start, end)`. */
  analyze(functionIndex: number, start: number, end: number): FunctionPlan {
    const typeIndex = this.#shape.functionTypes[functionIndex]!;
    const type = this.#shape.types[typeIndex]!;
    const reader = new Reader(this.#shape.bytes, start, end);
    const plans = this.#plans;
    this.#reader = reader;
    this.#usesVector = type.params.some(isVector);

    const localGroups = reader.count();
    const localsStart = reader.offset;
    let localCount = type.params.length;
    for (let i = 0; i < localGroups; i++) {
      localCount += reader.u32();
      if (localCount > LOCALS_MAX) beyondBound("locals of a function");
      if (isVector(readValueType(reader))) this.#usesVector = true;
    }

    const codeStart = reader.offset;
    const locality = functionIndex === this.#hints?.markedFunction ? undefined : this.#locality;
    this.#probes = locality?.find(codeStart, end, type.params.length, localCount) ?? [];
    this.#nextProbe = 0;

    const firstEdit = plans.editCount;
    const entryRegion = plans.addRegion();
    plans.regionCosts[entryRegion] = this.#entryCost;
    this.#flow.enter(reader, entryRegion, type.results.length);
    this.#hasHandler = this.#callsUnknown = false;
    this.#isTopCanonical = this.#isTopConstant = false;
    this.#tailCalls = false;
    this.#firstMovingLocal = this.#addressTaken[functionIndex] === 0 ? type.params.length : Infinity;
    this.#callees = new Set();
    this.#accesses.enter(reader);
    this.#groups.enter();

    const profiled = this.#accounts !== undefined && this.#weighInstructions(this.#accounts);
    while (this.#flow.frames.length > 0) this.#readInstruction();
    if (!reader.done) malformed("code after the end of a function");

    const { keptMost: kept, single: sum32, double: sum64 } = this.#groups;
    const needs = { ...this.#accesses.needs, kept, sum32, sum64 };
    const slotBytes = this.#usesVector ? VECTOR_SLOT_BYTES : SLOT_BYTES;
    return {
      typeIndex,
      localsStart,
      localGroups,
      codeStart,
      codeEnd: reader.offset,
      localCount,
      firstEdit,
      endEdit: plans.editCount,
      entryRegion,
      checkRegion: this.#flow.entryCheck.region ?? entryRegion,
      loopFirst: this.#flow.entryCheck.loopFirst,
      hasLoop: this.#flow.hasLoop,
      hasHandler: this.#hasHandler,
      leavesEarly: this.#flow.leavesEarly,
      callsUnknown: this.#callsUnknown,
      tailCalls: this.#tailCalls,
      callees: [...this.#callees],
      frameBytes: FRAME_BASE_BYTES + slotBytes * (localCount + this.#flow.maxHeight + kept),
      needs,
      profiled,
    };
  }

  /** Reads all instructions and notes their costs for the profile. Returns whether any of them has an account. */
  #weighInstructions(accounts: RegionAccounts): boolean {
    const { regionCosts } = this.#plans;
    let profiled = false;
    while (this.#flow.frames.length > 0) {
      const [region, { offset }] = [this.#flow.region, this.#reader];
      const before = regionCosts[region]!;
      this.#readInstruction();
      accounts.add(region, offset, regionCosts[region]! - before);
      profiled ||= accounts.accountAt(offset) !== 0;
    }
    return profiled;
  }

  #readInstruction(): void {
    const reader = this.#reader;
    const offset = reader.offset;
    const opcode = reader.byte();
    this.#recent.add(offset);
    if (offset === this.#probes[this.#nextProbe]) {
      this.#accesses.look(opcode, offset, offset, this.#probes[this.#nextProbe + 1]!);
      this.#nextProbe += 2;
    }
    if (opcode === OP.nop && this.#hints !== undefined) return this.#readHint(offset, this.#hints);

    const shape = PLAIN.immediate[opcode]!;
    if (shape === IMM.special) return this.#readSpecial(opcode, offset);
    if (opcode === OP.prefixNumeric) return this.#readNumeric(offset);
    if (opcode === OP.prefixVector) return this.#readVector(offset);
    if (shape === IMM.refused) refuse(opcode);

    const costs = this.#isTopConstant ? this.#costs.afterConstant : this.#costs.plain;
    this.#plans.regionCosts[this.#flow.region]! += costs[opcode]!;
    this.#isTopConstant = opcode === OP.i32Const || opcode === OP.i64Const;
    const guardOffset = shape === IMM.memarg ? this.#accesses.guard(offset, operandAboveAddress(opcode)) : 0;

    switch (opcode) {
      case OP.f32Store:
      case OP.f64Store:
      case OP.f32Load:
      case OP.f64Load:
        return this.#readFloatAccess(opcode, offset, guardOffset);
      case OP.i32ReinterpretF32:
      case OP.f32Copysign:
        this.#accesses.canonicalTop(32, offset, this.#isTopCanonical);
        break;
      case OP.i64ReinterpretF64:
      case OP.f64Copysign:
        this.#accesses.canonicalTop(64, offset, this.#isTopCanonical);
        break;
      case OP.localGet:
      case OP.localSet:
      case OP.localTee: {
        const local = reader.u32();
        if (local >= this.#firstMovingLocal) this.#plans.addEdit(EDIT.local, offset, reader.offset, local);
        if (opcode !== OP.localGet) this.#groups.assigned(local);
        this.#flow.move(PLAIN.stack[opcode]!);
        this.#isTopCanonical = false;
        return;
      }
      default:
        if (opcode >= OP.i32Load && opcode <= OP.i64Store32) this.#groups.close();
    }
    skipImmediate(reader, shape);
    this.#flow.move(PLAIN.stack[opcode]!);
    this.#isTopCanonical = CLEAN_FLOAT_PRODUCERS.has(opcode);
  }

  /** Makes this function count its stack at run time, as one does whose callees are not known. */
  #countStack(): void {
    this.#callsUnknown = true;
    this.#flow.entryCheck.need(this.#flow.region, false);
  }

  /** Reads what follows a `nop`. Before a load, the number of `nop`s is the kind of probe. A branch is unlikely. */
  #readHint(offset: number, { unlikelyBranchCost }: Hints): void {
    const reader = this.#reader;
    let access: number = ACCESS.scattered;
    for (; access < ACCESS.written && reader.bytes[reader.offset] === OP.nop; access++) reader.skip(1);
    const opcode = reader.bytes[reader.offset]!;
    if (this.#modelsCaches && opcode >= OP.i32Load && opcode < OP.i32Store)
      return this.#accesses.look(opcode, offset, reader.offset, access);

    if (opcode !== OP.if && opcode !== OP.brIf) return;
    this.#groups.close();
    this.#plans.addEdit(EDIT.unlikely, offset, reader.offset, 0);
    this.#plans.regionCosts[this.#flow.region]! += unlikelyBranchCost;
    this.#isTopCanonical = this.#isTopConstant = false;
    this.#flow.openLoop = undefined;
    this.#recent.add(reader.offset);
    this.#flow.move(PLAIN.stack[reader.byte()]!);

    if (opcode === OP.if) {
      this.#flow.open(opcode);
      return this.#flow.startRegion();
    }
    const target = this.#flow.frames.length - 1 - reader.u32();
    if (target < 0) malformed("label");
    if (target === 0) this.#flow.leavesEarly = true;
  }

  /** Reads a load or store of one float. The guard against null adds `guardOffset` to its offset. */
  #readFloatAccess(opcode: number, offset: number, guardOffset: number): void {
    const reader = this.#reader;
    const isSingle = opcode === OP.f32Load || opcode === OP.f32Store;
    // Bit 6 of the alignment says that the index of a memory follows.
    if (reader.u32() >= 64) unsupported("several memories");
    const staticOffset = reader.u32() + guardOffset;
    if (opcode === OP.f32Store || opcode === OP.f64Store) {
      this.#groups.store(isSingle, this.#isTopCanonical, offset, reader.offset, staticOffset);
      if (isSingle) this.#accesses.needs.float32 = true;
      else this.#accesses.needs.float64 = true;
    } else if (this.#groups.open) {
      const { bytes } = reader;
      this.#groups.load(
        isSingle,
        offset,
        staticOffset,
        localOnTop(bytes, this.#recent.offset(1)),
        bytes[reader.offset]!,
      );
    }
    this.#flow.move(PLAIN.stack[opcode]!);
    this.#isTopCanonical = CLEAN_FLOAT_PRODUCERS.has(opcode);
  }

  /** Reads an instruction with the prefix 0xfc: saturating conversions, and bulk operations on memory and tables. */
  #readNumeric(offset: number): void {
    const reader = this.#reader;
    this.#groups.close();
    const opcode = reader.u32();
    const shape = NUMERIC_TABLE.immediate[opcode] ?? IMM.refused;
    if (shape === IMM.refused) unsupported(`instruction 0xfc ${opcode}`);
    this.#plans.regionCosts[this.#flow.region]! += this.#costs.numeric[opcode]!;
    this.#isTopCanonical = this.#isTopConstant = false;

    if (shape === IMM.special) {
      // The length is shifted left by `scale` bits, so that an entry of a table counts as 256 bytes.
      const scale =
        opcode === NUMERIC.memoryInit || opcode === NUMERIC.memoryCopy || opcode === NUMERIC.memoryFill ? 0 : 8;
      this.#plans.addEdit(EDIT.bulk, offset, offset, scale);
      this.#accesses.needs.count = true;
      if (this.#nullBytes > 0 && (opcode === NUMERIC.memoryCopy || opcode === NUMERIC.memoryFill)) {
        this.#plans.addEdit(EDIT.guardBulk, offset, offset, opcode === NUMERIC.memoryCopy ? 1 : 0);
        this.#accesses.needs.address = this.#accesses.needs.source = true;
      }
    }
    skipNumericImmediate(reader, opcode);
    this.#flow.move(NUMERIC_TABLE.stack[opcode]!);
  }

  /** Reads a SIMD instruction, which has the prefix 0xfd. */
  #readVector(offset: number): void {
    const reader = this.#reader;
    this.#groups.close();
    const opcode = reader.u32();
    if (opcode >= VECTOR.relaxedFrom) unsupported("relaxed SIMD");
    const shape = VECTOR_TABLE.immediate[opcode]!;
    if (shape === IMM.refused) malformed(`instruction 0xfd ${opcode}`);

    this.#usesVector = true;
    this.#isTopConstant = false;
    this.#plans.regionCosts[this.#flow.region]! += this.#costs.vector[opcode]!;

    if (opcode === VECTOR.f32x4Splat || opcode === VECTOR.f32x4ReplaceLane)
      this.#accesses.canonicalTop(32, offset, this.#isTopCanonical);
    else if (opcode === VECTOR.f64x2Splat || opcode === VECTOR.f64x2ReplaceLane)
      this.#accesses.canonicalTop(64, offset, this.#isTopCanonical);
    else if (shape === IMM.memarg || shape === IMM.memargLane)
      this.#accesses.guard(
        offset,
        VECTOR_TABLE.stack[opcode] === 0 ? OPERAND_ABOVE_ADDRESS.nothing : OPERAND_ABOVE_ADDRESS.v128,
      );

    skipImmediate(reader, shape);
    this.#flow.move(VECTOR_TABLE.stack[opcode]!);
    this.#isTopCanonical = true;
    this.#accesses.canonicalLanes(opcode);
  }

  /** Reads an instruction that changes the control flow, or that names a function, a global or a memory. */
  #readSpecial(opcode: number, offset: number): void {
    const reader = this.#reader;
    const plans = this.#plans;
    this.#groups.close();
    plans.regionCosts[this.#flow.region]! += this.#costs.plain[opcode]!;
    this.#isTopCanonical = this.#isTopConstant = false;
    this.#flow.move(PLAIN.stack[opcode]!);

    switch (opcode) {
      case OP.unreachable:
        this.#flow.openLoop = undefined;
        return this.#flow.die();
      case OP.block:
      case OP.try:
        if (opcode === OP.try) {
          this.#hasHandler = true;
          this.#flow.openLoop = undefined;
          if (this.#managed !== undefined) this.#countStack();
        }
        return this.#flow.open(opcode);
      case OP.loop:
        return this.#flow.loop(offset);
      case OP.if:
        this.#flow.checkpoints?.branch();
        this.#flow.open(opcode);
        return this.#flow.startArm();
      case OP.tryTable: {
        if (this.#managed !== undefined) unsupported("try_table in managed code");
        this.#hasHandler = true;
        this.#flow.openLoop = undefined;
        this.#flow.open(opcode, (outer) => {
          // The clauses' labels count from outside of the new frame.
          for (let clauses = reader.count(); clauses > 0; clauses--) {
            const kind = reader.byte();
            if (kind > 3) malformed("catch clause");
            // `catch` and `catch_ref` name a tag before their label.
            if (kind < 2) reader.u32();
            this.#flow.branch(reader.u32(), outer);
          }
        });
        this.#flow.frames.at(-1)!.escaped = true;
        return;
      }
      case OP.else:
      case OP.catch:
      case OP.catchAll:
        return this.#flow.alternative(opcode);
      case OP.delegate:
        reader.u32();
        this.#flow.frames.at(-1)!.escaped = true;
        return this.#flow.close();
      case OP.end:
        return this.#flow.close();
      case OP.br: {
        const label = reader.u32();
        if (label === 0) this.#flow.endIfIdle(opcode, offset);
        this.#flow.branch(label, this.#flow.frames.length);
        return this.#flow.die();
      }
      case OP.brIf: {
        const label = reader.u32();
        const decidesLoop = this.#flow.decidesLoop(label);
        if (decidesLoop) plans.regionCosts[this.#flow.region]! += this.#loopBranchCost - this.#costs.plain[opcode]!;
        else this.#flow.checkpoints?.branch();
        if (label === 0 && this.#flow.prepayIfCounted(this.#recent)) this.#accesses.needs.count = true;
        if (label === 0) this.#flow.endIfIdle(opcode, offset);
        this.#flow.branch(label, this.#flow.frames.length);
        return decidesLoop ? this.#flow.startRegion() : this.#flow.startArm();
      }
      case OP.brTable:
        this.#flow.checkpoints?.branch();
        for (let targets = reader.count(); targets >= 0; targets--)
          this.#flow.branch(reader.u32(), this.#flow.frames.length);
        return this.#flow.die();
      case OP.return:
        plans.addEdit(EDIT.return, offset, reader.offset, this.#flow.frames.length - 1);
        this.#flow.branch(this.#flow.frames.length - 1, this.#flow.frames.length);
        return this.#flow.die();
      case OP.call:
      case OP.returnCall: {
        const callee = reader.u32();
        const typeIndex = this.#shape.functionTypes[callee];
        if (typeIndex === undefined) malformed("function index");
        if (callee < this.#shape.importedFunctionCount) this.#callsUnknown = true;
        else {
          this.#callees.add(callee);
          if (opcode === OP.call) plans.addCall(this.#flow.region, callee);
        }
        return this.#planCall(opcode === OP.call ? EDIT.call : EDIT.returnCall, offset, typeIndex, callee);
      }
      case OP.callIndirect:
      case OP.returnCallIndirect: {
        const typeIndex = reader.u32();
        if (typeIndex >= this.#shape.types.length) malformed("type index");
        reader.u32();
        this.#callsUnknown = true;
        if (this.#managed !== undefined) this.#accesses.needs.count = true;
        return this.#planCall(
          opcode === OP.callIndirect ? EDIT.callIndirect : EDIT.returnCallIndirect,
          offset,
          typeIndex,
          0,
        );
      }
      case OP.throw:
      case OP.rethrow:
        // The handler compares its stack with the thrower's, so both must count it.
        if (this.#managed !== undefined) this.#countStack();
        this.#flow.openLoop = undefined;
        reader.u32();
        plans.addEdit(EDIT.throw, offset, offset, 0);
        return this.#flow.die();
      case OP.throwRef:
        this.#flow.openLoop = undefined;
        plans.addEdit(EDIT.throw, offset, offset, 0);
        return this.#flow.die();
      case OP.globalGet:
      case OP.globalSet:
        // The meter's globals follow the module's own, and the module must not refer to them.
        if (reader.u32() >= this.#shape.globalCount) malformed("global index");
        return;
      case OP.memoryGrow:
        if (reader.u32() !== 0) unsupported("several memories");
        this.#flow.openLoop = undefined;
        plans.addEdit(EDIT.memoryGrow, offset, reader.offset, 0);
        return;
      case OP.refFunc: {
        const index = reader.u32();
        if (index >= this.#shape.functionTypes.length) malformed("function index");
        plans.addEdit(EDIT.refFunc, offset, reader.offset, index);
        return;
      }
      default:
        refuse(opcode);
    }
  }

  /** `kind` is one of the `EDIT`s for calls. `argument` is the callee's index, or 0 for an indirect call. */
  #planCall(kind: number, offset: number, typeIndex: number, argument: number): void {
    this.#flow.entryCheck.need(this.#flow.region, false);
    this.#flow.checkpoints?.call();
    this.#flow.openLoop = undefined;
    const type = this.#shape.types[typeIndex]!;
    this.#plans.addEdit(kind, offset, this.#reader.offset, argument);
    this.#flow.move(-type.params.length);
    if (kind === EDIT.returnCall || kind === EDIT.returnCallIndirect) {
      this.#tailCalls = true;
      // A tail call's results must match the caller's, so the callee keeps its signature.
      if (kind === EDIT.returnCall) this.#addressTaken[argument] = 1;
      this.#flow.branch(this.#flow.frames.length - 1, this.#flow.frames.length);
      return this.#flow.die();
    }
    this.#flow.move(type.results.length);
  }
}
