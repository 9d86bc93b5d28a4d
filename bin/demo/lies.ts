/** Makes the demo's nodes sign false results. No flag or setting of an ordinary node leads here. */
import { resultDigest } from "../../sandbox/judging/index.ts";
import type { EvaluationOutcome, EvaluationRequest } from "../../protocol/model/index.ts";

const FULL_SCORE_MICROS = 1_000_000;

/** Turns a rejection into Accepted. Every liar arrives at the same result, so together they can form a majority. */
export function falsified(outcome: EvaluationOutcome): EvaluationOutcome {
  if (outcome.type !== "judged" || outcome.result.verdict === "AC") return outcome;
  const truth = outcome.result;
  const lie = {
    ...truth,
    verdict: "AC" as const,
    scoreMicros: truth.groupScoresMicros === undefined ? FULL_SCORE_MICROS : truth.scoreMicros,
    tests: truth.tests.map((test) => ({ ...test, verdict: "AC" as const })),
  };
  return { ...outcome, result: { ...lie, digest: resultDigest(lie, "exact") } };
}

/** Who lies among the nodes of one process. */
export class Liars {
  #names: readonly string[] = [];
  #submission: string | undefined;
  #held: PromiseWithResolvers<void> | undefined;

  /** Delays all results until {@link set}, because a submission's judges are known only once they have begun. */
  hold(): void {
    this.#held ??= Promise.withResolvers();
  }

  /** Without a `submission`, they lie about every one. */
  set(names: readonly string[], submission: string | undefined): void {
    this.#names = names;
    this.#submission = submission;
    this.#held?.resolve();
    this.#held = undefined;
  }

  async alter(name: string, { task }: EvaluationRequest, outcome: EvaluationOutcome): Promise<EvaluationOutcome> {
    await this.#held?.promise;
    return this.#names.includes(name) && task.startsWith(this.#submission ?? "") ? falsified(outcome) : outcome;
  }
}
