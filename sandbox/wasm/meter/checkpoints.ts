/**
 * Places the checkpoints of a function, at which the model of branches sees the path taken (`branch-model.ts`).
 *
 * The model finds at most one misprediction between two checkpoints, but each checkpoint takes real time. So there is
 * one at the start of each loop whose iterations can differ, and one after every few *choices*: places where the paths
 * of a branch meet again, or where a loop ends. Functions that may be recursive get another before their first call.
 */
import { EDIT, type PlanBuffer } from "./plan.ts";

const CHOICES_PER_CHECKPOINT = 2;

interface Loop {
  /** The edit that charges an iteration. */
  readonly headerEdit: number;
  isRepeated: boolean;
  hasCheckpoint: boolean;
}

export class CheckpointPlanner {
  readonly #plans: PlanBuffer;
  #loops: Loop[] = [];
  /** There has been a branch since the last choice. */
  #hasBranched = false;
  #choices = 0;
  #armCount = 0;
  /** The edit after the last choice. It becomes a checkpoint only if another choice follows before the next one. */
  #dueEdit: number | undefined;

  constructor(plans: PlanBuffer) {
    this.#plans = plans;
  }

  /** Whether the innermost loop begins with a checkpoint. */
  get isInCheckedLoop(): boolean {
    return this.#loops.at(-1)?.hasCheckpoint === true;
  }

  /** Starts a function. */
  enter(): void {
    this.#loops = [];
    this.#armCount = 0;
    this.#restart();
  }

  /** A conditional branch that neither repeats nor leaves a loop, or a branch through a table. */
  branch(): void {
    this.#hasBranched = true;
    this.call();
  }

  /** The model tells paths apart by their cost, so equal arms, also of consecutive branches, must differ a little. */
  armSurcharge(): number {
    return 1 + (this.#armCount++ % CHOICES_PER_CHECKPOINT);
  }

  /** The callee's choices are not known. */
  call(): void {
    this.#checkLoop();
    if (this.#dueEdit === undefined) return;
    this.#plans.change(this.#dueEdit, EDIT.checkpoint, 0, this.#plans.to(this.#dueEdit));
    this.#dueEdit = undefined;
    this.#choices = 0;
  }

  openLoop(headerEdit: number): void {
    this.call();
    this.#loops.push({ headerEdit, isRepeated: false, hasCheckpoint: false });
    this.#restart();
  }

  /** A branch to the start of a loop. A second one is another path through the iteration. */
  repeatLoop(): void {
    const loop = this.#loops.at(-1)!;
    if (loop.isRepeated) this.#checkLoop();
    loop.isRepeated = true;
  }

  /** @param offset follows the loop's `end`. */
  closeLoop(offset: number): void {
    this.#loops.pop();
    this.#restart();
    this.#hasBranched = true;
    this.meet(offset);
  }

  /** Several paths may meet at `offset`. */
  meet(offset: number): void {
    if (this.#hasBranched) this.#choices++;
    this.#hasBranched = false;
    if (this.#choices < CHOICES_PER_CHECKPOINT) return;
    this.#dueEdit = this.#plans.editCount;
    this.#plans.addEdit(EDIT.nothing, offset, offset, 0);
  }

  #restart(): void {
    this.#hasBranched = false;
    this.#choices = 0;
    this.#dueEdit = undefined;
  }

  #checkLoop(): void {
    const loop = this.#loops.at(-1);
    if (loop === undefined || loop.hasCheckpoint) return;
    const plans = this.#plans;
    loop.hasCheckpoint = true;
    plans.change(loop.headerEdit, EDIT.checkpointLoop, plans.argument(loop.headerEdit), plans.to(loop.headerEdit));
  }
}
