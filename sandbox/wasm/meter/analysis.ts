/** Reads one function body, adds up the costs of its regions, and plans its edits. */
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
 * What V8's frames take beside locals and operands (return address, frame pointer, instance, marker, spill alignment).
 */
const FRAME_BASE_BYTES = 80;
const SLOT_BYTES = 8;
const VECTOR_SLOT_BYTES = 16;

export class FunctionAnalyzer {
  readonly #shape: ModuleShape;
  readonly #plans: PlanBuffer;
  readonly #addressTaken: Uint8Array;
  readonly #costs: OpcodeCosts;
  readonly #entryCost: number;
  readonly #loopBranchCost: number;
  readonly #caches: boolean;
  readonly #managed: ManagedOptions | undefined;
  readonly #hints: Hints | undefined;

  readonly #nullBytes: number;
  readonly #accounts: RegionAccounts | undefined;
  readonly #locality: LocalityAnalyzer | undefined;

  // The state of the function being read.
  /** The offsets and kinds of the accesses to probe, and the position in that list. */
  #looks: readonly number[] = [];
  #nextLook = 0;
  #reader: Reader = new Reader(new Uint8Array(0));
  #hasHandler = false;
  #callsUnknown = false;
  #tailCalls = false;
  /** Declared locals from this index on may move; `Infinity` in functions whose signature stays. */
  #movingLocals = Infinity;
  #callees: Set<number> = new Set();
  readonly #recent = new RecentInstructions();
  readonly #groups: StoreGroups;
  readonly #flow: ControlFlow;
  readonly #accesses: AccessPlanner;
  #usesVector = false;
  /** True if the top value was just produced by an instruction that cannot create a NaN. */
  #cleanTop = false;
  /** True if the top value is a constant from the previous instruction. */
  #constantTop = false;

  constructor(context: AnalysisContext) {
    this.#shape = context.shape;
    this.#caches = context.caches;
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
    this.#looks = locality?.find(codeStart, end, type.params.length, localCount) ?? [];
    this.#nextLook = 0;
    const firstEdit = plans.editCount;
    const entryRegion = plans.addRegion();
    plans.regionCosts[entryRegion] = this.#entryCost;
    this.#flow.enter(reader, entryRegion, type.results.length);
    this.#hasHandler = this.#callsUnknown = false;
    this.#cleanTop = this.#constantTop = false;
    this.#tailCalls = false;
    this.#movingLocals = this.#addressTaken[functionIndex] === 0 ? type.params.length : Infinity;
    this.#callees = new Set();
    this.#accesses.enter(reader);
    this.#groups.enter();
    const profiled = this.#accounts !== undefined && this.#weighInstructions(this.#accounts);
    while (this.#flow.frames.length > 0) this.#instruction();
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
      this.#instruction();
      accounts.add(region, offset, regionCosts[region]! - before);
      profiled ||= accounts.accountAt(offset) !== 0;
    }
    return profiled;
  }

  #instruction(): void {
    const reader = this.#reader;
    const offset = reader.offset;
    const opcode = reader.byte();
    this.#recent.add(offset);
    if (offset === this.#looks[this.#nextLook]) {
      this.#accesses.look(opcode, offset, offset, this.#looks[this.#nextLook + 1]!);
      this.#nextLook += 2;
    }
    if (opcode === OP.nop && this.#hints !== undefined) return this.#hint(offset, this.#hints);
    const shape = PLAIN.immediate[opcode]!;
    if (shape === IMM.special) return this.#special(opcode, offset);
    if (opcode === OP.prefixNumeric) return this.#numeric(offset);
    if (opcode === OP.prefixVector) return this.#vector(offset);
    if (shape === IMM.refused) refuse(opcode);
    const costs = this.#constantTop ? this.#costs.afterConstant : this.#costs.plain;
    this.#plans.regionCosts[this.#flow.region]! += costs[opcode]!;
    this.#constantTop = opcode === OP.i32Const || opcode === OP.i64Const;
    const added = shape === IMM.memarg ? this.#accesses.guard(offset, operandAboveAddress(opcode)) : 0;
    switch (opcode) {
      case OP.f32Store:
      case OP.f64Store:
      case OP.f32Load:
      case OP.f64Load:
        return this.#floatAccess(opcode, offset, added);
      case OP.i32ReinterpretF32:
      case OP.f32Copysign:
        this.#accesses.canonicalTop(32, offset, this.#cleanTop);
        break;
      case OP.i64ReinterpretF64:
      case OP.f64Copysign:
        this.#accesses.canonicalTop(64, offset, this.#cleanTop);
        break;
      case OP.localGet:
      case OP.localSet:
      case OP.localTee: {
        const local = reader.u32();
        if (local >= this.#movingLocals) this.#plans.addEdit(EDIT.local, offset, reader.offset, local);
        if (opcode !== OP.localGet) this.#groups.assigned(local);
        this.#flow.move(PLAIN.stack[opcode]!);
        this.#cleanTop = false;
        return;
      }
      default:
        if (opcode >= OP.i32Load && opcode <= OP.i64Store32) this.#groups.close();
    }
    skipImmediate(reader, shape);
    this.#flow.move(PLAIN.stack[opcode]!);
    this.#cleanTop = CLEAN_FLOAT_PRODUCERS.has(opcode);
  }

  #countStack(): void {
    this.#callsUnknown = true;
    this.#flow.entryCheck.need(this.#flow.region, false);
  }

  /** After a `nop` in code with hints. */
  #hint(offset: number, { unlikelyBranchCost }: Hints): void {
    const reader = this.#reader;
    let access: number = ACCESS.scattered;
    for (; access < ACCESS.written && reader.bytes[reader.offset] === OP.nop; access++) reader.skip(1);
    const opcode = reader.bytes[reader.offset]!;
    if (this.#caches && opcode >= OP.i32Load && opcode < OP.i32Store)
      return this.#accesses.look(opcode, offset, reader.offset, access);
    if (opcode !== OP.if && opcode !== OP.brIf) return;
    this.#groups.close();
    this.#plans.addEdit(EDIT.unlikely, offset, reader.offset, 0);
    this.#plans.regionCosts[this.#flow.region]! += unlikelyBranchCost;
    this.#cleanTop = this.#constantTop = false;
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

  /** A load or store of one float. */
  #floatAccess(opcode: number, offset: number, added: number): void {
    const reader = this.#reader;
    const single = opcode === OP.f32Load || opcode === OP.f32Store;
    if (reader.u32() >= 64) unsupported("several memories");
    const beyond = reader.u32() + added;
    if (opcode === OP.f32Store || opcode === OP.f64Store) {
      this.#groups.store(single, this.#cleanTop, offset, reader.offset, beyond);
      if (single) this.#accesses.needs.float32 = true;
      else this.#accesses.needs.float64 = true;
    } else if (this.#groups.open) {
      const { bytes } = reader;
      this.#groups.load(single, offset, beyond, localOnTop(bytes, this.#recent.offset(1)), bytes[reader.offset]!);
    }
    this.#flow.move(PLAIN.stack[opcode]!);
    this.#cleanTop = CLEAN_FLOAT_PRODUCERS.has(opcode);
  }

  #numeric(offset: number): void {
    const reader = this.#reader;
    this.#groups.close();
    const opcode = reader.u32();
    const shape = NUMERIC_TABLE.immediate[opcode] ?? IMM.refused;
    if (shape === IMM.refused) unsupported(`instruction 0xfc ${opcode}`);
    this.#plans.regionCosts[this.#flow.region]! += this.#costs.numeric[opcode]!;
    this.#cleanTop = this.#constantTop = false;
    if (shape === IMM.special) {
      // An entry of a table counts as 256 bytes.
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

  #vector(offset: number): void {
    const reader = this.#reader;
    this.#groups.close();
    const opcode = reader.u32();
    if (opcode >= VECTOR.relaxedFrom) unsupported("relaxed SIMD");
    const shape = VECTOR_TABLE.immediate[opcode]!;
    if (shape === IMM.refused) malformed(`instruction 0xfd ${opcode}`);
    this.#usesVector = true;
    this.#constantTop = false;
    this.#plans.regionCosts[this.#flow.region]! += this.#costs.vector[opcode]!;
    if (opcode === VECTOR.f32x4Splat || opcode === VECTOR.f32x4ReplaceLane)
      this.#accesses.canonicalTop(32, offset, this.#cleanTop);
    else if (opcode === VECTOR.f64x2Splat || opcode === VECTOR.f64x2ReplaceLane)
      this.#accesses.canonicalTop(64, offset, this.#cleanTop);
    else if (shape === IMM.memarg || shape === IMM.memargLane)
      this.#accesses.guard(
        offset,
        VECTOR_TABLE.stack[opcode] === 0 ? OPERAND_ABOVE_ADDRESS.nothing : OPERAND_ABOVE_ADDRESS.v128,
      );
    skipImmediate(reader, shape);
    this.#flow.move(VECTOR_TABLE.stack[opcode]!);
    this.#cleanTop = true;
    this.#accesses.canonicalLanes(opcode);
  }

  #special(opcode: number, offset: number): void {
    const reader = this.#reader;
    const plans = this.#plans;
    this.#groups.close();
    plans.regionCosts[this.#flow.region]! += this.#costs.plain[opcode]!;
    this.#cleanTop = this.#constantTop = false;
    this.#flow.move(PLAIN.stack[opcode]!);
    switch (opcode) {
      case OP.unreachable:
        this.#flow.openLoop = undefined;
        return this.#flow.die();
      case OP.block:
      case OP.try:
        if (opcode === OP.try) this.#hasHandler = true;
        if (opcode === OP.try) this.#flow.openLoop = undefined;
        if (opcode === OP.try && this.#managed !== undefined) this.#countStack();
        return this.#flow.open(opcode);
      case OP.loop:
        return this.#flow.loop(offset);
      case OP.if:
        this.#flow.open(opcode);
        return this.#flow.startRegion();
      case OP.tryTable: {
        if (this.#managed !== undefined) unsupported("try_table in managed code");
        this.#hasHandler = true;
        this.#flow.openLoop = undefined;
        this.#flow.open(opcode, (outer) => {
          // The clauses' labels count from outside of the new frame.
          for (let clauses = reader.count(); clauses > 0; clauses--) {
            const kind = reader.byte();
            if (kind > 3) malformed("catch clause");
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
        if (this.#flow.decidesLoop(label))
          plans.regionCosts[this.#flow.region]! += this.#loopBranchCost - this.#costs.plain[opcode]!;
        if (label === 0 && this.#flow.prepayIfCounted(this.#recent)) this.#accesses.needs.count = true;
        if (label === 0) this.#flow.endIfIdle(opcode, offset);
        this.#flow.branch(label, this.#flow.frames.length);
        return this.#flow.startRegion();
      }
      case OP.brTable:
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
        return this.#called(opcode === OP.call ? EDIT.call : EDIT.returnCall, offset, typeIndex, callee);
      }
      case OP.callIndirect:
      case OP.returnCallIndirect: {
        const typeIndex = reader.u32();
        if (typeIndex >= this.#shape.types.length) malformed("type index");
        reader.u32();
        this.#callsUnknown = true;
        if (this.#managed !== undefined) this.#accesses.needs.count = true;
        return this.#called(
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

  #called(kind: number, offset: number, typeIndex: number, argument: number): void {
    this.#flow.entryCheck.need(this.#flow.region, false);
    this.#flow.openLoop = undefined;
    const type = this.#shape.types[typeIndex]!;
    this.#plans.addEdit(kind, offset, this.#reader.offset, argument);
    this.#flow.move(-type.params.length);
    if (kind === EDIT.returnCall || kind === EDIT.returnCallIndirect) {
      this.#tailCalls = true;
      // Its signature must stay what its callers say it is.
      if (kind === EDIT.returnCall) this.#addressTaken[argument] = 1;
      this.#flow.branch(this.#flow.frames.length - 1, this.#flow.frames.length);
      return this.#flow.die();
    }
    this.#flow.move(type.results.length);
  }
}
