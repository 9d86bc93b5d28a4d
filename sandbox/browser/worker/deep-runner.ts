/** Runs a program on the worker's own stack, and again on switched stacks if that is too small. */
import type {
  CommunicationOutcome,
  CommunicationRun,
  InteractionOutcome,
  Program,
  RunInput,
  RunLimits,
  Runner,
  RunOutcome,
  ValidatorOutcome,
} from "../../engine.ts";
import type { PackReference, Turn } from "../../sandbox.ts";
import { type RunnerOptions, WasmRunner } from "../../wasm/runner/index.ts";
import { CAN_SWITCH_STACKS, isOverflow, withSwitchedStacks } from "./stacks.ts";

export class DeepRunner implements Runner {
  readonly plain: WasmRunner;
  /** It has engines of its own, because their modules are rewritten. */
  readonly #switching: WasmRunner;
  /** Their further tests skip the first attempt. */
  readonly #deepPrograms = new WeakSet<Program>();

  constructor(options: RunnerOptions) {
    this.plain = new WasmRunner(options);
    this.#switching = new WasmRunner(options);
  }

  usePacks(packs: readonly PackReference[]): void {
    for (const { engines } of [this.plain, this.#switching]) engines.usePacks(packs);
  }

  async run(program: Program, input: RunInput, limits: RunLimits): Promise<ValidatorOutcome> {
    return await this.#deepEnough(
      program,
      (runner) => runner.run(program, input, limits),
      (outcome) => [outcome],
    );
  }

  async interact(...given: Parameters<Runner["interact"]>): Promise<InteractionOutcome> {
    const [submission, limits, interactor, interactorInput, interactorLimits, onSaid, input] = given;
    // Only the attempt that counts may be heard.
    let turns: Turn[] = [];
    const hear =
      onSaid && ((from: Turn["from"], bytes: Uint8Array) => turns.push({ from, bytes: new Uint8Array(bytes) }));
    const outcome = await this.#deepEnough(
      submission,
      (runner) => {
        turns = [];
        return runner.interact(submission, limits, interactor, interactorInput, interactorLimits, hear, input);
      },
      (ended) => [ended.submission, ended.interactor],
    );
    for (const { from, bytes } of turns) onSaid?.(from, bytes);
    return outcome;
  }

  async communicate(run: CommunicationRun): Promise<CommunicationOutcome> {
    return await this.#deepEnough(
      run.submission.program,
      (runner) => runner.communicate(run),
      ({ manager, instances }) => (manager === undefined ? instances : [manager, ...instances]),
    );
  }

  async #deepEnough<T>(
    program: Program,
    work: (runner: WasmRunner) => Promise<T>,
    outcomesOf: (result: T) => readonly RunOutcome[],
  ): Promise<T> {
    const hasOverflowed = (result: T): boolean =>
      outcomesOf(result).some(({ status }) => status.type === "abstained" && isOverflow(status.reason));
    const needsTrap = (result: T): boolean =>
      outcomesOf(result).some(({ status, observed }) => status.type === "trapped" || observed !== undefined);
    if (!this.#deepPrograms.has(program)) {
      const result = await work(this.plain);
      if (!hasOverflowed(result) || !CAN_SWITCH_STACKS) return result;
      this.#deepPrograms.add(program);
    }
    return await withSwitchedStacks(() => work(this.#switching), { hasOverflowed, needsTrap });
  }
}
