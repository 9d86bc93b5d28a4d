/** Estimates how long one slot would need for everything that waits for a verdict. */
import { awaitsConfirmation } from "../../../../protocol/ledger/confirmation/status.ts";
import { firstGuess, type Ledger } from "../../../../protocol/ledger/state.ts";

/** Submissions to one problem differ widely, so the average is over about this many. */
const RUNS_AVERAGED = 10;

/**
 * The log's own times include waiting, so they grow with the queue. This node's runs are a sample without that bias.
 * Until it has run a problem, each submission counts as one time limit.
 */
export class WaitingWork {
  /** By problem. */
  readonly #measured = new Map<string, { readonly runs: number; readonly averageMs: number }>();

  recordRun(problem: string, ms: number): void {
    const { runs, averageMs } = this.#measured.get(problem) ?? { runs: 0, averageMs: 0 };
    const counted = Math.min(RUNS_AVERAGED, runs + 1);
    this.#measured.set(problem, { runs: counted, averageMs: averageMs + (ms - averageMs) / counted });
  }

  /** Includes rejudging, final tests, practice and confirmations. */
  seconds(ledger: Ledger): number {
    const waiting = new Set([...ledger.pending.values(), ...ledger.administration.waiting.values()]);
    for (const submission of ledger.submissions.values())
      if (awaitsConfirmation(ledger, submission)) waiting.add(submission);
    let ms = 0;
    for (const submission of waiting)
      ms += this.#measured.get(submission.problem)?.averageMs ?? firstGuess(ledger, submission);
    return Math.round(ms) / 1000;
  }
}
