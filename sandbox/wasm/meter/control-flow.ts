/**
 * Follows the blocks, loops and operand heights of the function that is being analyzed, and divides it into regions.
 *
 * Costs are gathered in *regions*: sets of instructions that all run whenever the first of them runs (unless the run
 * ends in between). Code after a block belongs to the region before the block when no branch leaves the block for
 * somewhere farther out, so that a region often spans several basic blocks and is charged once. A run that ends inside
 * a region (trap, exit, exception) has paid for all of it: deterministic all the same.
 */
import { malformed } from "../binary/errors.ts";
import { Reader } from "../binary/reader.ts";
import type { AnalysisContext } from "./analysis-context.ts";
import { CheckpointPlanner } from "./checkpoints.ts";
import { countedLoop, independentRounds, type RecentInstructions } from "./counted-loop.ts";
import { skipDead } from "./dead-code.ts";
import { EntryCheck } from "./entry-check.ts";
import { type IdleLoopOptions, isIdle } from "./idle-loop.ts";
import { readBlockType } from "./immediates.ts";
import type { ManagedOptions } from "./managed.ts";
import type { ModuleShape } from "./module-shape.ts";
import { OP } from "./opcodes.ts";
import { EDIT, type PlanBuffer } from "./plan.ts";
import { recurrenceCycles } from "./recurrence.ts";

interface Frame {
  readonly opcode: number;
  /** The offset of its first instruction. */
  readonly start: number;
  readonly entryRegion: number;
  /** The first region that begins inside of it. */
  readonly firstRegion: number;
  /** Operand heights: below the frame's parameters, and after its end. */
  readonly baseHeight: number;
  readonly paramCount: number;
  readonly resultCount: number;
  /** A branch inside leaves for somewhere farther out than this frame's end. */
  escaped: boolean;
  /** A branch goes to this frame's end. */
  targeted: boolean;
}

/** The innermost open loop, while it may still turn out to be a counted loop. */
interface OpenLoop {
  /** How many frames are open in it. */
  readonly depth: number;
  readonly start: number;
  readonly region: number;
  /** Edits before it and at its start. */
  readonly prepayEdit: number;
  readonly chargeEdit: number;
}

/** The most that an iteration may cost unchecked, as a multiple of its prepaid part. */
const UNCHECKED_MAX = 8;

export class ControlFlow {
  readonly entryCheck = new EntryCheck();
  readonly checkpoints: CheckpointPlanner | undefined;
  frames: Frame[] = [];
  region = 0;
  maxHeight = 0;
  leavesEarly = false;
  hasLoop = false;
  openLoop: OpenLoop | undefined;
  readonly #shape: ModuleShape;
  readonly #plans: PlanBuffer;
  readonly #managed: ManagedOptions | undefined;
  readonly #iterationCost: number;
  readonly #cycleCost: number;
  readonly #steadyPercent: number;
  readonly #prepays: boolean;
  readonly #idleLoops: IdleLoopOptions | undefined;
  #reader: Reader = new Reader(new Uint8Array(0));
  #height = 0;

  constructor(context: AnalysisContext) {
    this.checkpoints = context.predicts ? new CheckpointPlanner(context.plans) : undefined;
    this.#shape = context.shape;
    this.#plans = context.plans;
    this.#managed = context.managed;
    this.#iterationCost = context.costs.instructions.iteration;
    this.#cycleCost = context.costs.cycle ?? 0;
    this.#steadyPercent = context.costs.steadyPercent;
    this.#prepays = context.prepays;
    this.#idleLoops = context.idleLoops;
  }

  /** Starts a function. */
  enter(reader: Reader, entryRegion: number, resultCount: number): void {
    this.#reader = reader;
    this.region = entryRegion;
    this.entryCheck.enter(entryRegion);
    this.checkpoints?.enter();
    this.#height = this.maxHeight = 0;
    this.leavesEarly = this.hasLoop = false;
    this.frames = [];
    this.openLoop = undefined;
    this.#push(OP.block, 0, resultCount);
  }

  move(effect: number): void {
    this.#height += effect;
    if (this.#height > this.maxHeight) this.maxHeight = this.#height;
  }

  loop(offset: number): void {
    const plans = this.#plans;
    this.entryCheck.need(this.region, true);
    const prepayEdit = plans.editCount;
    plans.addEdit(EDIT.nothing, offset, offset, 0);
    this.open(OP.loop);
    this.hasLoop = true;
    const chargeEdit = plans.editCount;
    this.startRegion(EDIT.chargeLoop);
    this.checkpoints?.openLoop(chargeEdit);
    plans.regionCosts[this.region]! += this.#iterationCost;
    this.openLoop = {
      depth: this.frames.length,
      start: this.#reader.offset,
      region: this.region,
      prepayEdit,
      chargeEdit,
    };
  }

  /** Whether a branch controls a loop, by jumping to its start or out of the innermost one. */
  decidesLoop(label: number): boolean {
    const target = this.frames.length - 1 - label;
    if (this.frames[target]?.opcode === OP.loop) return true;
    return target < this.frames.findLastIndex(({ opcode }) => opcode === OP.loop);
  }

  /** Called at a `br_if` to the innermost frame. If it ends a counted loop, all iterations are charged in advance. */
  prepayIfCounted(recent: RecentInstructions): boolean {
    const loop = this.openLoop;
    const plans = this.#plans;
    if (loop === undefined || loop.depth !== this.frames.length || loop.region !== this.region) return false;
    if (this.#reader.bytes[this.#reader.offset] !== OP.end) return false;
    if (plans.regionCosts.length === loop.region + 1 && independentRounds(this.#shape, loop.start, recent.offset(0)))
      plans.regionCosts[loop.region] = Math.floor((plans.regionCosts[loop.region]! * this.#steadyPercent) / 100);
    // A checkpoint must see the same fuel whether loops are prepaid or not.
    if (!this.#prepays || this.checkpoints?.isInCheckedLoop) return false;
    let beside = 0;
    for (let region = loop.region + 1; region < plans.regionCosts.length; region++)
      beside += plans.regionCosts[region]!;
    if (beside > UNCHECKED_MAX * plans.regionCosts[loop.region]!) return false;
    const counted = countedLoop(this.#shape, loop.start, recent, loop.region);
    if (counted === undefined) return false;
    plans.change(loop.prepayEdit, EDIT.prepay, plans.countedLoops.push(counted) - 1, plans.to(loop.prepayEdit));
    plans.change(loop.chargeEdit, EDIT.nothing, 0, plans.to(loop.chargeEdit));
    return true;
  }

  /** Called after a branch to the innermost frame, which is at `offset`. */
  endIfIdle(opcode: number, offset: number): void {
    const frame = this.frames.at(-1)!;
    // A loop's parameters can change from one iteration to the next.
    if (this.#idleLoops === undefined || frame.opcode !== OP.loop || frame.paramCount > 0) return;
    if (isIdle(this.#shape, frame.start, offset, this.#idleLoops))
      this.#plans.addEdit(EDIT.repeatIdle, offset, this.#reader.offset, opcode);
  }

  #push(opcode: number, paramCount: number, resultCount: number): void {
    this.frames.push({
      opcode,
      start: this.#reader.offset,
      entryRegion: this.region,
      firstRegion: this.#plans.regionCosts.length,
      baseHeight: this.#height - paramCount,
      paramCount,
      resultCount,
      escaped: false,
      targeted: false,
    });
  }

  open(opcode: number, readClauses?: (outer: number) => void): void {
    const outer = this.frames.length;
    const { paramCount, resultCount } = readBlockType(this.#reader, this.#shape);
    readClauses?.(outer);
    this.#push(opcode, paramCount, resultCount);
  }

  /** A branch to label `label`, seen from inside the first `depth` frames. */
  branch(label: number, depth: number): void {
    const target = depth - 1 - label;
    if (target < 0) malformed("label");
    if (this.openLoop !== undefined && target < this.openLoop.depth) this.openLoop = undefined;
    for (let i = depth - 1; i > target; i--) this.frames[i]!.escaped = true;
    const frame = this.frames[target]!;
    if (frame.opcode !== OP.loop) frame.targeted = true;
    else this.checkpoints?.repeatLoop();
    if (target === 0) this.leavesEarly = true;
  }

  startRegion(kind: number = EDIT.charge): void {
    this.region = this.#plans.addRegion();
    this.entryCheck.begin(this.frames.length);
    this.#plans.addEdit(kind, this.#reader.offset, this.#reader.offset, this.region);
  }

  /** Starts the region that directly follows a conditional branch. */
  startArm(): void {
    this.startRegion();
    this.#plans.regionCosts[this.region]! += this.checkpoints?.armSurcharge() ?? 0;
  }

  /** `else`, `catch`, `catch_all`: the frame's next arm. */
  alternative(opcode: number): void {
    const frame = this.frames.at(-1);
    if (frame === undefined) malformed("unbalanced blocks");
    this.entryCheck.leave(this.frames.length - 1);
    this.#height = frame.baseHeight;
    if (opcode === OP.else) this.move(frame.paramCount);
    else if (opcode === OP.catch) {
      const tag = this.#shape.tagTypes[this.#reader.u32()];
      if (tag === undefined) malformed("tag index");
      this.move(this.#shape.types[tag]!.params.length);
    }
    const { offset } = this.#reader;
    if (opcode !== OP.else && this.#managed !== undefined)
      this.#plans.addEdit(EDIT.resume, offset, offset, this.#managed.unwindingCost ?? 0);
    this.startRegion();
  }

  close(): void {
    const frame = this.frames.pop();
    if (frame === undefined) malformed("unbalanced blocks");
    this.entryCheck.leave(this.frames.length);
    if (frame.opcode === OP.loop) this.#closeLoop(frame);
    this.#height = frame.baseHeight;
    this.move(frame.resultCount);
    if (this.frames.length === 0) return;
    if (frame.opcode === OP.loop) this.checkpoints?.closeLoop(this.#reader.offset);
    else if (frame.targeted || frame.opcode === OP.if) this.checkpoints?.meet(this.#reader.offset);
    if (!frame.escaped) this.region = frame.entryRegion;
    else this.startRegion();
  }

  /** Raises the cost of an iteration to that of the loop's recurrence. */
  #closeLoop({ start, firstRegion }: Frame): void {
    this.openLoop = undefined;
    if (this.#cycleCost === 0) return;
    const { regionCosts } = this.#plans;
    let missing = this.#cycleCost * recurrenceCycles(this.#shape, start, this.#reader.offset - 1);
    for (let region = firstRegion; region < regionCosts.length && missing > 0; region++)
      missing -= regionCosts[region]!;
    if (missing > 0) regionCosts[firstRegion]! += missing;
  }

  /** The code up to the current frame's next arm or end is unreachable, so it is parsed but omitted. */
  die(): void {
    const from = this.#reader.offset;
    skipDead(this.#reader, this.#shape);
    if (this.#reader.offset > from) this.#plans.addEdit(EDIT.drop, from, this.#reader.offset, 0);
  }
}
