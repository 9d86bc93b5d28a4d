/** Which submissions are on time for a grade. */
import {
  type Board,
  boardOf,
  isOverFor,
  isScored,
  type JudgedSubmission,
  newStandings,
  record,
  unhidden,
} from "../contest/index.ts";
import type { Ledger } from "./state.ts";
import { judged, type LedgerSubmission } from "./submission.ts";
import { problemOf } from "./secrecy/tests.ts";
import { submissionsBy } from "./submission-index.ts";
import { isBeforeReopening } from "./administration/announced.ts";

/** By the deadline as it is now. */
export function isOnTime(ledger: Ledger, submission: LedgerSubmission): boolean {
  return submission.practice
    ? hasBecomePunctual(ledger, submission)
    : isScored(ledger.standings.rules, judged(submission));
}

/** Whether a submission that came late is within a deadline that has been extended since. */
export function hasBecomePunctual(ledger: Ledger, submission: LedgerSubmission): boolean {
  if (!submission.practice || submission.heldOut !== undefined) return false;
  if (!isWithinDeadline(ledger, submission)) return false;
  const { submitter, problem, index } = submission;
  const limit = problemOf(ledger, problem)?.submissionsMax ?? null;
  if (limit === null) return true;
  // Late work has no limit on submissions, so only as much of it counts as the team has attempts left.
  const counted = submissionsBy(ledger, submitter)
    .filter((each) => each.problem === problem && !each.dismissed)
    .filter((each) => !each.practice || (each.index < index && isWithinDeadline(ledger, each)));
  return counted.length < limit;
}

function isWithinDeadline(ledger: Ledger, { submitter, problem, at }: LedgerSubmission): boolean {
  const { administration } = ledger;
  if (isOverFor(administration.timeline, submitter, at) || isBeforeReopening(ledger, submitter, at)) return false;
  // A later sitting must not count what was tried out on the final tests in the meantime.
  const finalTests = administration.revisions.get(problem)?.find(({ sealedBundle }) => sealedBundle === null);
  return finalTests === undefined || at < finalTests.at;
}

/** A hidden team gets a grade too, so it has a row here. */
export function boardFrom({ standings: { rules, teams } }: Ledger, submissions: readonly JudgedSubmission[]): Board {
  const standings = newStandings(rules, [...teams.values()].map(unhidden));
  for (const each of submissions) record(standings, each);
  return boardOf(standings, null);
}
