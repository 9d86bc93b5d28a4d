/**
 * Before protocol 8, the leader logs every secret task for the trusted judges, and the fold passes it on to a panel
 * that it draws from a large pool of solvers. A confirmation makes no solver, so a hearing in the next session does.
 */
import { hashOfText, type NodeId, PANEL, TRUSTED } from "../../model/index.ts";
import { before, type Difference } from "../../model/earlier/differences.ts";
import { canJudgeIn } from "../../model/language-table.ts";
import { CLUSTER_SIZE_MIN } from "../clusters/cluster-map.ts";
import { absentIn, beaconOf, mapOf } from "../clusters/history.ts";
import { nodeOf } from "../clusters/mandates.ts";
import { sessionStart } from "../clusters/session-clock.ts";
import { needsHearingToJudge } from "../disputes/spot-checks.ts";
import { divideSolvers } from "../scheduling/solver-clusters.ts";
import { delegationOf } from "../secrecy/route.ts";
import { confirmedIn, hasSolved, isFullScore, isSolver, mayMakeSolver, solversOf } from "../secrecy/solvers.ts";
import type { Ledger } from "../state.ts";
import type { LedgerSubmission } from "../submission.ts";

export const SOLVER_PANELS: readonly Difference<Ledger["rulebook"]>[] = [
  before("solverClusters").skip(divideSolvers),
  before("solverClusters").replace(confirmedIn, () => []),
  before("solverClusters").replace(needsHearingToJudge, growsPool),
  before("solverClusters").replace(delegationOf, (ledger, submission, { session }) => {
    const panel = drawPanel(ledger, submission, session);
    return panel === undefined ? { cluster: TRUSTED, jury: null } : { cluster: PANEL, jury: panel };
  }),
];

const POOL_PER_PANEL_MEMBER = 3;
/** Beyond a tenth of the members, or this many, more solvers are not worth a trusted judge's second run. */
const POOL_WANTED_MAX = 1000;
/** Sages reveal the next beacon a few seconds early. Solves logged later than this wait for another session. */
const BEACON_LEAD_MS = 30_000;

function poolMin({ basis }: Ledger): number {
  return POOL_PER_PANEL_MEMBER * basis.manifest.clusterSize;
}

/** Whether a trusted judge should run this panel's verdict again, so that its submitter can join the pool. */
function growsPool(ledger: Ledger, submission: LedgerSubmission): boolean {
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
function drawPanel(ledger: Ledger, submission: LedgerSubmission, session: number): readonly NodeId[] | undefined {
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
