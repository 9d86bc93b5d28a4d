/**
 * A gap is a submission that a logged one names as its predecessor, and that the log lacks. It can still be put before
 * the team's later attempts (`result/order.ts`), so those get no verdict until it has come or its time is up.
 *
 * That goes for all attempts at the problem. Otherwise a team could reserve a place for its solution with a program
 * that does not compile, and try another one that names nothing.
 */
import type { NodeId } from "../../model/index.ts";
import type { SubmissionFact } from "../../result/facts.ts";
import { OVERTAKING_MS_MAX } from "../../result/order.ts";
import type { Ledger } from "../state.ts";
import type { Gap } from "./state.ts";

/** The rest covers the seconds by which stamps can differ from the times of blocks. */
export const GAP_WAIT_MS = 2 * OVERTAKING_MS_MAX;

/** Call this for each receipt. Returns a function that undoes it, for a leader that plans a block. */
export function noteGap(ledger: Ledger, { team, problem, previous }: SubmissionFact, at: number): () => void {
  if (previous === undefined || ledger.submissions.has(previous)) return doNothing;
  const { gaps } = ledger.facts;
  const before = gaps.get(team);
  gaps.set(team, [...(before ?? []).filter((gap) => isOpen(ledger, gap, at)), { missing: previous, problem, at }]);
  return () => (before === undefined ? gaps.delete(team) : gaps.set(team, before));
}

function doNothing(): void {}

function isOpen({ submissions }: Ledger, gap: Gap, at: number): boolean {
  return at - gap.at < GAP_WAIT_MS && !submissions.has(gap.missing);
}

interface Attempt {
  readonly submitter: NodeId;
  readonly problem: string;
  /** Absent if the receipt is in the block that is being planned. */
  readonly loggedAt?: number;
}

/** Whether a block of this time must not assign the submission. New gaps cannot prolong its wait. */
export function awaitsPrevious(ledger: Ledger, attempt: Attempt, at: number): boolean {
  const gaps = ledger.facts.gaps.get(attempt.submitter);
  if (gaps === undefined || at - (attempt.loggedAt ?? at) >= GAP_WAIT_MS) return false;
  return gaps.some((gap) => gap.problem === attempt.problem && isOpen(ledger, gap, at));
}
