/**
 * `evaluators: solvers`. A member becomes a solver of a problem when a trusted judge has signed or confirmed its full
 * score. Only then may it judge that problem, because what it sees cannot be taken back. A team's solve makes a solver
 * of whichever node holds its mandate.
 */
import { type Block, DISPUTE_PANEL, type Instant, type NodeId, rule, TRUSTED } from "../../model/index.ts";
import { CLUSTER_SIZE_MIN } from "../clusters/cluster-map.ts";
import { contestantOf, nodeOf } from "../clusters/mandates.ts";
import { wasRerun } from "../confirmation/status.ts";
import type { Ledger, LedgerChange } from "../state.ts";
import type { LedgerSubmission, LedgerVerdict } from "../submission.ts";
import { currentRevision, judgedRevision, problemOf, testsAt } from "./tests.ts";
import { onSolvesInDoubt } from "./source-keys.ts";
import { measureOf } from "../../model/messages/manifest.ts";

/** A problem's solvers judge a submission if this many of them, beside its author, can. */
export const SOLVERS_MIN = CLUSTER_SIZE_MIN;

/**
 * Whether a full score on this problem is the end of a contestant's interest in it. It is not if final tests are
 * still to come, if the problem has no fixed maximum, or if a faster or smaller solution would rank higher.
 */
function hasPanels(ledger: Ledger, id: string): boolean {
  const problem = problemOf(ledger, id);
  if (ledger.basis.manifest.evaluators !== "solvers" || problem === undefined) return false;
  if (problem.outputOnly === undefined && measureOf(ledger.basis.manifest.rules) !== undefined) return false;
  const hasMaximum = problem.fullScoreMicros !== null && problem.worstScoreMicros === undefined;
  return hasMaximum && testsAt(ledger, id, 0).finalTests === undefined && testsAt(ledger, id).finalTests === undefined;
}

export function isFullScore(ledger: Ledger, { problem }: LedgerSubmission, verdict: LedgerVerdict | null): boolean {
  const full = problemOf(ledger, problem)?.fullScoreMicros ?? Number.POSITIVE_INFINITY;
  return verdict?.statement.verdict === "AC" && verdict.statement.scoreMicros >= full;
}

/** Frozen submissions are left out: a new solver would reveal a solve that the scoreboard hides. */
export const mayMakeSolver = rule((ledger: Ledger, submission: LedgerSubmission): boolean => {
  const { practice, sealed, submitter, problem } = submission;
  // A team may sign in on a node later.
  const mayJudge = ledger.maps.members.has(submitter) || ledger.administration.teams.get(submitter)?.enrolled === true;
  return !practice && sealed !== true && mayJudge && hasPanels(ledger, problem);
});

/** At a secret level every dispute panel consists of trusted judges. */
export function isSignedByTrustedJudge({ statement }: LedgerVerdict): boolean {
  return statement.cluster === TRUSTED || statement.cluster === DISPUTE_PANEL;
}

/** Called after the entries of each block. Returns the problem of each new solve. */
export function recordSolves(ledger: Ledger, changes: readonly LedgerChange[], block: Block): readonly string[] {
  if (ledger.basis.manifest.evaluators !== "solvers") return [];
  const problems: string[] = [];
  const record = (submission: LedgerSubmission, verdict: LedgerVerdict | null): void => {
    const { id, submitter, problem } = submission;
    if (!isFullScore(ledger, submission, verdict) || !mayMakeSolver(ledger, submission)) return;
    if (hasSolved(ledger, submitter, problem)) return;
    const solves = ledger.secrecy.solves.get(problem) ?? new Map();
    ledger.secrecy.solves.set(problem, solves.set(submitter, { submission: id, at: block.at as Instant }));
    problems.push(problem);
  };
  for (const change of changes) {
    revokeSolve(ledger, change);
    if (change.type !== "settled" && change.type !== "rejudged" && change.type !== "heard") continue;
    const verdict = change.type === "heard" ? change.heard.after : change.verdict;
    if (verdict !== null && isSignedByTrustedJudge(verdict)) record(change.submission, verdict);
  }
  for (const submission of confirmedIn(ledger, changes, block)) record(submission, submission.verdict);
  return problems;
}

/** The submissions whose verdicts the block confirms. The upgrade also brings those that made no solver before. */
export const confirmedIn = rule(
  ({ submissions, upgradedIn }: Ledger, changes: readonly LedgerChange[], block: Block): LedgerSubmission[] => {
    if (upgradedIn === block.index) return [...submissions.values()].filter(wasRerun);
    const ids = changes.flatMap((change) => (change.type === "confirmed" ? change.submissions : []));
    return ids.flatMap((id) => submissions.get(id) ?? []).filter(wasRerun);
  },
);

/** A solver that competes again must not read its rivals' next sources. */
export const revokeSolve = rule((ledger: Ledger, change: LedgerChange): void => {
  const action = change.type === "ordered" && change.fault === null ? change.order.action : undefined;
  const overridden = action?.type === "override" ? ledger.submissions.get(action.submission) : undefined;
  const submission = change.type === "heard" ? change.submission : overridden;
  if (submission === undefined) return;
  const { id, problem, submitter, override, verdict } = submission;
  const solves = ledger.secrecy.solves.get(problem);
  const solve = solves?.get(submitter);
  if (solve?.submission !== id || solve.isRevoked === true) return;
  if (override === undefined && isFullScore(ledger, submission, verdict)) return;
  solves?.set(submitter, { ...solve, isRevoked: true });
  onSolvesInDoubt(ledger, problem);
});

export function isSolver(ledger: Ledger, node: NodeId, problem: string): boolean {
  return ledger.maps.members.has(node) && hasSolved(ledger, contestantOf(ledger, node), problem);
}

/** A solve counts while its verdict is in force and its tests are the current ones. */
export function hasSolved(ledger: Ledger, contestant: NodeId, problem: string): boolean {
  const solve = ledger.secrecy.solves.get(problem)?.get(contestant);
  const submission = solve && ledger.submissions.get(solve.submission);
  if (submission === undefined || !hasPanels(ledger, problem)) return false;
  // The jury has ruled on the solve, so its owner may be competing again.
  if (submission.override !== undefined) return false;
  if (ledger.excluded.has(nodeOf(ledger, contestant)) || ledger.administration.disqualified.has(contestant))
    return false;
  return (
    isFullScore(ledger, submission, submission.verdict) &&
    judgedRevision(submission) === currentRevision(ledger, problem)
  );
}

export function solversOf(ledger: Ledger, problem: string): readonly NodeId[] {
  return [...(ledger.secrecy.solves.get(problem)?.keys() ?? [])]
    .map((contestant) => nodeOf(ledger, contestant))
    .filter((node) => isSolver(ledger, node, problem));
}
