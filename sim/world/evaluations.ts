/** A virtual node's evaluations, limited to its evaluator's concurrency. */
import type { EvaluationRequest, Event, TaskId } from "../../src/model/index.ts";
import type { RandomStream } from "../engine/random.ts";
import type { EvaluatorModel } from "./evaluator.ts";

interface Evaluation {
  readonly request: EvaluationRequest;
  status: "waiting" | "running" | "over";
}

/** The node that judges. */
export interface Judge {
  readonly evaluator: () => EvaluatorModel;
  /** Runs unless the node has died meanwhile. */
  readonly after: (micros: number, run: () => void) => void;
  readonly hears: (make: (at: Event["at"]) => Event) => void;
}

export class Evaluations {
  readonly #judge: Judge;
  readonly #random: RandomStream;
  readonly #all = new Map<TaskId, Evaluation>();
  #running = 0;

  constructor(judge: Judge, random: RandomStream) {
    this.#judge = judge;
    this.#random = random;
  }

  begin(request: EvaluationRequest): void {
    this.#all.set(request.task, { request, status: "waiting" });
    this.#runNext();
  }

  cancel(task: TaskId): void {
    const evaluation = this.#all.get(task);
    if (evaluation !== undefined) this.#finish(evaluation);
  }

  /** The node has died. */
  clear(): void {
    this.#all.clear();
    this.#running = 0;
  }

  #runNext(): void {
    const { concurrency } = this.#judge.evaluator();
    for (const evaluation of this.#all.values()) {
      if (this.#running >= concurrency) return;
      if (evaluation.status === "waiting") this.#run(evaluation);
    }
  }

  #run(evaluation: Evaluation): void {
    this.#running += 1;
    evaluation.status = "running";
    const { request } = evaluation;
    const { task } = request;
    const evaluator = this.#judge.evaluator();
    const micros = Math.max(1, Math.round(evaluator.costMicros(request, this.#random)));
    const total = evaluator.progressSteps + 1;
    for (let done = 1; done < total; done += 1) {
      this.#judge.after(Math.ceil((micros * done) / total), () => {
        if (evaluation.status !== "running") return;
        this.#judge.hears((at) => ({ type: "evaluation-progressed", at, task, done, total }));
      });
    }
    this.#judge.after(micros, () => {
      if (evaluation.status !== "running") return;
      this.#finish(evaluation);
      const outcome = this.#judge.evaluator().outcome(request, this.#random);
      this.#judge.hears((at) => ({ type: "evaluation-finished", at, task, outcome }));
    });
  }

  /** Done, or killed: the slot is free at once. */
  #finish(evaluation: Evaluation): void {
    if (evaluation.status === "running") this.#running -= 1;
    evaluation.status = "over";
    this.#all.delete(evaluation.request.task);
    this.#runNext();
  }
}
