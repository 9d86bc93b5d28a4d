/** Runs this node's evaluations with bounded concurrency, cancellation and throttled progress. */
import { currentTime } from "../../../system/clock/index.ts";
import type { EvaluationOutcome, EvaluationRequest, TaskId } from "../../../protocol/model/index.ts";
import type { JudgingPause } from "../../../protocol/model/judging-turn.ts";

export interface EvaluationHooks {
  readonly signal: AbortSignal;
  readonly onProgress: (done: number, total: number) => void;
}
/** Judges one submission in a sandbox. Returns `abstained` for any failure that is not the contestant's fault. */
export type Judge = (request: EvaluationRequest, hooks: EvaluationHooks) => Promise<EvaluationOutcome | JudgingPause>;

export interface EvaluatorEvents {
  onProgress(task: TaskId, done: number, total: number): void;
  onFinished(task: TaskId, outcome: EvaluationOutcome | JudgingPause): void;
}

/** The machine has its own queue, so this only absorbs brief overlaps. */
export const EVALUATIONS_WAITING_MAX = 1_000;
const PROGRESS_EVERY_MS = 100;
/** The sandboxes report a reason only as text. These are the ones that an idle machine would not give. */
const CAUSED_BY_LOAD = /wall-clock|too busy|no memory left|short of memory/;

export class Evaluator {
  readonly #judge: Judge;
  readonly #slots: number;
  readonly #events: EvaluatorEvents;
  readonly #running = new Map<TaskId, AbortController>();
  #waiting: EvaluationRequest[] = [];
  #closed = false;

  /** `slots` is the number of concurrent evaluations, at least 1. */
  constructor(judge: Judge, slots: number, events: EvaluatorEvents) {
    this.#judge = judge;
    this.#slots = slots;
    this.#events = events;
  }

  start(request: EvaluationRequest): void {
    if (this.#closed || this.#running.has(request.task)) return;
    if (this.#waiting.length >= EVALUATIONS_WAITING_MAX) {
      this.#events.onFinished(request.task, {
        type: "abstained",
        reason: "too many evaluations are waiting at this node",
        busy: true,
      });
      return;
    }
    this.#waiting.push(request);
    this.#next();
  }

  cancel(task: TaskId): void {
    this.#waiting = this.#waiting.filter((request) => request.task !== task);
    this.#running.get(task)?.abort(new Error("cancelled"));
    this.#running.delete(task);
    this.#next();
  }

  /** Cancels everything; no event follows. */
  close(): void {
    this.#closed = true;
    this.#waiting = [];
    for (const controller of this.#running.values()) controller.abort(new Error("the node stops"));
    this.#running.clear();
  }

  #next(): void {
    while (!this.#closed && this.#running.size < this.#slots) {
      const request = this.#waiting.shift();
      if (request === undefined) return;
      void this.#run(request);
    }
  }

  async #run(request: EvaluationRequest): Promise<void> {
    const controller = new AbortController();
    this.#running.set(request.task, controller);
    const isCurrent = (): boolean => !this.#closed && this.#running.get(request.task) === controller;
    let lastMs = 0;
    const onProgress = (done: number, total: number): void => {
      const nowMs = currentTime();
      if (!isCurrent() || nowMs - lastMs < PROGRESS_EVERY_MS) return;
      lastMs = nowMs;
      this.#events.onProgress(request.task, done, total);
    };
    let outcome: EvaluationOutcome | JudgingPause;
    try {
      outcome = await this.#judge(request, { signal: controller.signal, onProgress });
    } catch (error) {
      outcome = { type: "abstained", reason: error instanceof Error ? error.message : String(error) };
    }
    if (!isCurrent()) return; // Cancelled meanwhile: the answer is not needed.
    this.#running.delete(request.task);
    const busy = outcome.type === "abstained" && CAUSED_BY_LOAD.test(outcome.reason);
    this.#events.onFinished(request.task, outcome.type === "abstained" && busy ? { ...outcome, busy } : outcome);
    this.#next();
  }
}
