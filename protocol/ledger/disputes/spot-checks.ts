/**
 * Spot checks (protocol.md §9). A few settled verdicts are drawn at random, and get a hearing as if they had been
 * disputed: a panel of other members runs the submission again. They are drawn by the beacon, the random value of a
 * session that began after they were signed, so an evaluator never knows which of its results will be checked.
 *
 * Two kinds of verdict are checked more often, because timing could have chosen their judges. A held-up one waited long
 * for its cluster. A diverted one went to another cluster than the lot gives, because of the clusters' loads.
 *
 * A contest "keeps secrets" if only trusted judges and solvers may see the tests.
 */
import { type Hash, hashOfText, type Instant, rule, TRUSTED } from "../../model/index.ts";
import { sessionStart } from "../clusters/session-clock.ts";
import { mapOf } from "../clusters/history.ts";
import { CLUSTER_SIZE_MIN } from "../clusters/cluster-map.ts";
import { wasDiverted, wasHeldUp } from "../scheduling/placement.ts";
import type { Ledger, LedgerChange } from "../state.ts";
import type { LedgerSubmission, LedgerVerdict } from "../submission.ts";
import { drawDisputePanel, mayHaveDisputePanel } from "./panel.ts";
import { CHECKS_MAX, HEARINGS_OPEN_MAX, newHearing } from "./state.ts";
import { keepsSecrets } from "../secrecy/judges.ts";
import { isSignedByTrustedJudge } from "../secrecy/solvers.ts";
import { decisionOn } from "./challenges.ts";
import { wasRerun } from "../confirmation/status.ts";

/**
 * A stand-in verdict is one that an organizer's machine gave for absent peers. It has a single signature, and so
 * deserves a closer look than one of a cluster.
 */
const STAND_IN_CHECKS_PERCENT = 20;
/** How much more often a verdict is checked if the loads chose its cluster instead of the lot. */
const DIVERTED_CHECKS_FACTOR = 5;

/** Whether only a hearing can make the submitter a solver. Today its confirmation does. */
export const needsHearingToJudge = rule((_ledger: Ledger, _submission: LedgerSubmission): boolean => false);

/** Whether too few members are present to check the verdict, but enough may return. */
export const awaitsPanel = rule(
  (ledger: Ledger, submission: LedgerSubmission, session: number, beacon: Hash): boolean => {
    const { verdict } = submission;
    if (verdict === null || wasRerun(submission) || ledger.administration.finalized !== null) return false;
    const hearing = newHearing(submission, verdict, verdict.at, session);
    return drawDisputePanel(ledger, session, beacon, hearing) === undefined && mayHaveDisputePanel(ledger, hearing);
  },
);

/** Opens a session's checks. Its beacon may have been known for `leadMs` before the session began. */
export function drawChecks(
  ledger: Ledger,
  session: number,
  beacon: Hash,
  at: Instant,
  leadMs: number,
): readonly LedgerChange[] {
  const { disputes, basis, administration } = ledger;
  const { deterministic, checksPercent } = basis.manifest;
  const changes: LedgerChange[] = [];
  let confirmations = 0;
  const diverted: LedgerSubmission[] = [];
  // A panel needs members beyond those of the smallest cluster.
  const hasPanelMembers = (mapOf(ledger.maps, session)?.map.clusterOf.size ?? 0) > CLUSTER_SIZE_MIN;

  for (const submission of disputes.unchecked) {
    const { verdict, id } = submission;
    // The beacon may have been known when the verdict was signed, so the next draw decides.
    if (verdict !== null && verdict.at > sessionStart(basis, session) - leadMs) continue;
    // An organizer's machine stood in for absent peers. They check its verdict when they are back.
    const isStandIn = verdict?.statement.cluster === TRUSTED && !keepsSecrets(ledger);
    if (isStandIn && !hasPanelMembers) continue;
    const isHeldUp = !keepsSecrets(ledger) && wasHeldUp(ledger, submission);
    const isFull = changes.length >= CHECKS_MAX || disputes.open.size >= HEARINGS_OPEN_MAX;
    // A held-up verdict must be checked, so it waits for a session with room and with a panel.
    if (isHeldUp && (isFull || awaitsPanel(ledger, submission, session, beacon))) continue;

    // This draw is the verdict's only one, whether or not it leads to a check.
    disputes.unchecked.delete(submission);
    const hasOtherReview =
      disputes.open.has(id) || submission.rejudging !== null || decisionOn(ledger, submission) !== undefined;
    if (!deterministic || administration.finalized !== null || verdict === null || hasOtherReview) continue;
    // No hearing opens without room. Where the tests are secret, a trusted judge's verdict needs no check.
    if (disputes.open.size >= HEARINGS_OPEN_MAX || (keepsSecrets(ledger) && isSignedByTrustedJudge(verdict))) continue;

    // These hearings have their own limit.
    if (confirmations < CHECKS_MAX && needsHearingToJudge(ledger, submission)) {
      const hearing = newHearing(submission, verdict, at, session);
      disputes.open.set(id, hearing);
      changes.push({ type: "disputed", hearing, challenge: null });
      confirmations += 1;
      continue;
    }

    // An organizer's machine has run it again, and peers cannot overturn that.
    if (wasRerun(submission)) continue;
    if (!isHeldUp && !isStandIn && wasDiverted(submission)) {
      diverted.push(submission);
      continue;
    }

    // The lot decides about the rest. A check opens only if a panel can be drawn for it.
    const percent = isHeldUp ? 100 : isStandIn ? Math.max(STAND_IN_CHECKS_PERCENT, checksPercent) : checksPercent;
    if (percent === 0 || changes.length - confirmations >= CHECKS_MAX) continue;
    if (lotOf(beacon, id) % 100 >= percent) continue;
    const hearing = newHearing(submission, verdict, at, session);
    if (drawDisputePanel(ledger, session, beacon, hearing) === undefined) continue;
    disputes.open.set(id, hearing);
    changes.push({ type: "disputed", hearing, challenge: null });
  }
  return [...changes, ...checkDiverted(ledger, session, beacon, at, diverted)];
}

/**
 * The checks of diverted verdicts have their own limit. If more are drawn, verdicts that score come first, because a
 * wrong rejection is disputed by its submitter. The lot orders the rest, so that no moment of a session is safe.
 */
function checkDiverted(
  ledger: Ledger,
  session: number,
  beacon: Hash,
  at: Instant,
  diverted: readonly LedgerSubmission[],
): readonly LedgerChange[] {
  const { disputes, basis } = ledger;
  const drawn = diverted
    .map((submission) => ({ submission, lot: lotOf(beacon, submission.id) }))
    .filter(({ lot }) => lot % 100 < DIVERTED_CHECKS_FACTOR * basis.manifest.checksPercent)
    .sort((a, b) => Number(earnsPoints(b.submission)) - Number(earnsPoints(a.submission)) || a.lot - b.lot);

  const room = Math.max(0, Math.min(CHECKS_MAX, HEARINGS_OPEN_MAX - disputes.open.size));
  const changes: LedgerChange[] = [];
  for (const { submission } of drawn.slice(0, room)) {
    const hearing = newHearing(submission, submission.verdict as LedgerVerdict, at, session);
    if (drawDisputePanel(ledger, session, beacon, hearing) === undefined) continue;
    disputes.open.set(submission.id, hearing);
    changes.push({ type: "disputed", hearing, challenge: null });
  }
  return changes;
}

/** A submission's random number in the draw of spot checks. */
function lotOf(beacon: Hash, submission: Hash): number {
  return Number.parseInt(hashOfText(`${beacon}/check/${submission}`).slice(0, 8), 16);
}

function earnsPoints({ verdict }: LedgerSubmission): boolean {
  return verdict?.statement.verdict === "AC" || (verdict?.statement.scoreMicros ?? 0) > 0;
}
