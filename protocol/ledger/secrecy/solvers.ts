/**
 * `evaluators: solvers`. A member becomes a solver of a problem when a trusted judge has signed its full score. Only
 * then does it get the problem's keys, because a key cannot be taken back. Panels are drawn from the solvers. A team's
 * solve makes a solver of whichever node holds its mandate.
 */
import { type Block, DISPUTE_PANEL, hashOfText, type Instant, type NodeId, rule, TRUSTED } from "../../model/index.ts";
import { CLUSTER_SIZE_MIN } from "../clusters/cluster-map.ts";
import { absentIn, beaconOf, mapOf } from "../clusters/history.ts";
import { sessionStart } from "../clusters/session-clock.ts";
import { contestantOf, nodeOf } from "../clusters/mandates.ts";
import type { Ledger, LedgerChange } from "../state.ts";
import type { LedgerSubmission, LedgerVerdict } from "../submission.ts";
import { currentRevision, judgedRevision, problemOf, testsAt } from "./tests.ts";
import { onSolvesInDoubt } from "./source-keys.ts";
import { measureOf } from "../../model/messages/manifest.ts";
import { canJudgeIn } from "../../model/language-table.ts";

/** Three friends who solve first hold the majority of 2 % of the panels of five from a pool of 15. */
const POOL_PER_PANEL_MEMBER = 3;
/** Beyond a tenth of the members, or this many, more solvers are not worth a trusted judge's second run. */
const POOL_WANTED_MAX = 1000;
/** Sages reveal the next beacon a few seconds early. Solves logged later than this wait for another session. */
const BEACON_LEAD_MS = 30_000;

export function poolMin({ basis }: Ledger): number {
  return POOL_PER_PANEL_MEMBER * basis.manifest.clusterSize;
}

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

function isFullScore(ledger: Ledger, { problem }: LedgerSubmission, verdict: LedgerVerdict | null): boolean {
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

/** Called after the entries of each block. */
export function recordSolves(ledger: Ledger, changes: readonly LedgerChange[], block: Block): void {
  if (ledger.basis.manifest.evaluators !== "solvers") return;
  for (const change of changes) {
    revokeSolve(ledger, change);
    if (change.type !== "settled" && change.type !== "rejudged" && change.type !== "heard") continue;
    const { submission } = change;
    const verdict = change.type === "heard" ? change.heard.after : change.verdict;
    if (verdict === null || !isSignedByTrustedJudge(verdict) || !isFullScore(ledger, submission, verdict)) continue;
    if (!mayMakeSolver(ledger, submission) || hasSolved(ledger, submission.submitter, submission.problem)) continue;
    const solves = ledger.secrecy.solves.get(submission.problem) ?? new Map();
    solves.set(submission.submitter, { submission: submission.id, at: block.at as Instant });
    ledger.secrecy.solves.set(submission.problem, solves);
  }
}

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
function hasSolved(ledger: Ledger, contestant: NodeId, problem: string): boolean {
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

/** Whether a trusted judge should run this panel's verdict again, so that its submitter can join the pool. */
export function needsConfirmation(ledger: Ledger, submission: LedgerSubmission): boolean {
  const { problem, submitter, verdict } = submission;
  if (!isFullScore(ledger, submission, verdict) || !mayMakeSolver(ledger, submission)) return false;
  if (hasSolved(ledger, submitter, problem) || !canJudge(ledger, nodeOf(ledger, submitter), submission)) return false;
  const wanted = Math.max(2 * poolMin(ledger), Math.min(POOL_WANTED_MAX, ledger.maps.members.size / 10));
  return solversOf(ledger, problem).length < wanted;
}

function canJudge({ maps, basis }: Ledger, node: NodeId, { language }: LedgerSubmission): boolean {
  const capabilities = maps.members.get(node)?.capabilities;
  return capabilities?.judgeProfile === basis.manifest.judgeProfile && canJudgeIn(capabilities.languages, language);
}

/**
 * The panel for a submission's first attempt, or undefined if trusted judges must take it. The lot depends on the
 * session's beacon, the problem and the submitter, so resubmitting or waiting within a session does not change it.
 */
export function drawPanel(
  ledger: Ledger,
  submission: LedgerSubmission,
  session: number,
): readonly NodeId[] | undefined {
  const { problem, submitter } = submission;
  const solves = ledger.secrecy.solves.get(problem);
  const beacon = beaconOf(ledger.maps, session);
  if (solves === undefined || beacon === undefined || submission.assignments.length > 0) return undefined;
  const { manifest } = ledger.basis;
  const until = sessionStart(ledger.basis, session) - Math.min(BEACON_LEAD_MS, manifest.sessionMs / 2);
  const absent = absentIn(ledger.maps, session);
  const pool: NodeId[] = [];
  for (const [contestant, { at }] of solves) {
    const node = nodeOf(ledger, contestant);
    if (at > until || contestant === submitter || absent.has(node) || ledger.quarantine.suspended.has(node)) continue;
    // A node that took its team's mandate after the draw could have been chosen for the beacon.
    if (node !== contestant && mapOf(ledger.maps, session)?.map.clusterOf.has(node) !== true) continue;
    if (canJudge(ledger, node, submission) && isSolver(ledger, node, problem)) pool.push(node);
  }
  if (pool.length < poolMin(ledger)) return undefined;
  const panel: NodeId[] = [];
  while (panel.length < Math.max(CLUSTER_SIZE_MIN, manifest.clusterSize)) {
    const lot = hashOfText(`${beacon}/panel/${problem}/${submitter}/${panel.length}`);
    panel.push(...pool.splice(Number.parseInt(lot.slice(0, 12), 16) % pool.length, 1));
  }
  return panel;
}
