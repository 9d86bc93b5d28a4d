/** What grades need of the log. */
import type { ContestResults, Entrant } from "../contest/grades/index.ts";
import {
  type Board,
  boardOf,
  isOverFor,
  isScored,
  type JudgedSubmission,
  newStandings,
  record,
} from "../contest/index.ts";
import type { NodeId } from "../model/index.ts";
import { displayNameOf } from "./clusters/history.ts";
import { hasConfirmations, isConfirmed } from "./confirmation/status.ts";
import type { Ledger } from "./state.ts";
import { judged, type LedgerSubmission } from "./submission.ts";
import { followsTests } from "./administration/rejudging.ts";
import { isPretested, problemOf } from "./secrecy/tests.ts";
import { submissionsBy } from "./submission-index.ts";
import { problemsWithPretests } from "./secrecy/final-tests.ts";

/** `ledger` must be one whose verdicts can be read. */
export function resultsIn(ledger: Ledger, entrants?: ReadonlyMap<NodeId, Entrant>): ContestResults {
  const { standings, administration, basis, maps } = ledger;
  const all = [...ledger.submissions.values()].filter(
    ({ dismissed, problem }) => !dismissed && standings.rules.withdrawn?.includes(problem) !== true,
  );
  const { onTime = [], late = [] } = Object.groupBy(all, (each) => (isOnTime(ledger, each) ? "onTime" : "late"));
  const untested = basis.manifest.rules.feedback === "samples" ? problemsWithPretests(ledger) : [];
  const awaiting = all.filter((each) => untested.includes(each.problem) && mayPassHiddenTests(ledger, each));
  return {
    name: basis.manifest.name,
    rules: standings.rules,
    board: boardOf(standings, null),
    ...(onTime.some(({ practice }) => practice) && { gradedBoard: boardFrom(ledger, onTime.map(judged)) }),
    awaitingTests: new Set(awaiting.map(({ id }) => id)),
    submissions: onTime.map(judged),
    late: late.map(judged),
    unconfirmed: new Set(all.filter((each) => isUnconfirmedLateWork(ledger, each)).map(({ id }) => id)),
    overridden: new Set(all.flatMap(({ id, override }) => (override === undefined ? [] : [id]))),
    disqualified: [...administration.disqualified.keys()].flatMap(
      (id) => entrants?.get(id)?.name ?? displayNameOf(maps, id) ?? [],
    ),
    entrants,
  };
}

/** The results' count of confirmed verdicts leaves late work out, and nothing is confirmed after finalizing. */
function isUnconfirmedLateWork(ledger: Ledger, submission: LedgerSubmission): boolean {
  const { practice, verdict, override } = submission;
  if (!hasConfirmations(ledger) || !practice || verdict === null || override !== undefined) return false;
  return !isConfirmed(submission);
}

/** By the deadline as it is now. */
export function isOnTime(ledger: Ledger, submission: LedgerSubmission): boolean {
  return submission.practice
    ? hasBecomePunctual(ledger, submission)
    : isScored(ledger.standings.rules, judged(submission));
}

/** Whether a submission that came late is within a deadline that has been extended since. */
export function hasBecomePunctual(ledger: Ledger, submission: LedgerSubmission): boolean {
  if (!submission.practice || !isWithinDeadline(ledger, submission)) return false;
  const { submitter, problem, index } = submission;
  const limit = problemOf(ledger, problem)?.submissionsMax ?? null;
  if (limit === null) return true;
  // Late work has no limit on submissions, so only as much of it counts as the team has attempts left.
  const counted = submissionsBy(ledger, submitter)
    .filter((each) => each.problem === problem && !each.dismissed)
    .filter((each) => !each.practice || (each.index < index && isWithinDeadline(ledger, each)));
  return counted.length < limit;
}

function isWithinDeadline({ administration }: Ledger, { submitter, problem, at }: LedgerSubmission): boolean {
  if (isOverFor(administration.timeline, submitter, at)) return false;
  // A later sitting must not count what was tried out on the final tests in the meantime.
  const finalTests = administration.revisions.get(problem)?.find(({ sealedBundle }) => sealedBundle === null);
  return finalTests === undefined || at < finalTests.at;
}

export function boardFrom({ standings: { rules, teams } }: Ledger, submissions: readonly JudgedSubmission[]): Board {
  const standings = { ...newStandings(rules, []), teams };
  for (const each of submissions) record(standings, each);
  return boardOf(standings, null);
}

function mayPassHiddenTests(ledger: Ledger, submission: LedgerSubmission): boolean {
  const { verdict, override } = submission;
  if (verdict === null) return true;
  if (override !== undefined || verdict.statement.verdict === "CE") return false;
  return isPretested(ledger, submission) && followsTests(ledger, submission);
}
