/** Folds disputes: opens hearings, draws their panels, and applies their results (protocol.md §7, §9). */
import {
  type Block,
  DISPUTE_PANEL,
  type EntryOf,
  type Hash,
  hashOfText,
  type Instant,
  type LogHead,
  type NodeId,
  rule,
  sessionOfTerm,
  TRUSTED,
  type Verifier,
  verifyMessage,
} from "../../model/index.ts";
import { isOutdated } from "../administration/rejudging.ts";
import { isOutOfAttempts } from "../attempts.ts";
import { closingLeadMs, sessionAt, sessionStart } from "../clusters/session-clock.ts";
import { beaconOf, mapOf } from "../clusters/history.ts";
import { validateVerdict } from "../certificates/verdict.ts";
import { CLUSTER_SIZE_MIN } from "../clusters/cluster-map.ts";
import { wasDiverted, wasHeldUp } from "../scheduling/placement.ts";
import type { Ledger, LedgerChange } from "../state.ts";
import { type LedgerSubmission, type LedgerVerdict, rescore, verdictOf } from "../submission.ts";
import { fitsProblem, sameFinding } from "./finding.ts";
import { addFault, clearFault } from "./quarantine.ts";
import { drawDisputePanel, mayHaveDisputePanel } from "./panel.ts";
import {
  CHECKS_MAX,
  type Heard,
  type Hearing,
  HEARINGS_MAX,
  HEARINGS_OPEN_MAX,
  REOPENED_MAX,
  reopenedCount,
} from "./state.ts";
import { isSealedAsRequired } from "../secrecy/freeze.ts";
import { isTrustedJudge, keepsSecrets } from "../secrecy/judges.ts";
import { isSignedByTrustedJudge, needsConfirmation } from "../secrecy/solvers.ts";
import { isCountersigned } from "../administration/teams.ts";
import { namesItsBlock } from "../forks.ts";
import { decisionOn, openChallenge, type SignedChallenge, validateChallenge, validateHearing } from "./challenges.ts";
import { problemOf } from "../secrecy/tests.ts";
import { areComparable, hasAllowedProfile } from "../profiles.ts";
import { isConfirmed, wasRerun } from "../confirmation/status.ts";
import { convictByPanel, recordTestimony } from "./convictions.ts";
import { taintedVerdicts } from "./reopening.ts";

/** A verdict with a single signature deserves a closer look than one of a cluster. */
const STAND_IN_CHECKS_PERCENT = 20;
/** How much more often a verdict is checked if the loads chose its cluster instead of the lot. */
const DIVERTED_CHECKS_FACTOR = 5;

/** Sages reveal the next session's randomness early, so a dispute that is logged this late waits a session. */
export const unknownLeadMs = rule(({ basis: { manifest } }: Ledger): number => {
  return closingLeadMs(manifest);
});

function currentSession(ledger: Ledger, at: number): number {
  return Math.max(sessionOfTerm(ledger.term), sessionAt(ledger.basis, at as Instant) ?? 0);
}

/** The first session whose beacon is still unknown to all. */
function firstSession(ledger: Ledger, at: number): number {
  const next = currentSession(ledger, at) + 1;
  const leadMs = unknownLeadMs(ledger);
  return at < sessionStart(ledger.basis, next) - leadMs ? next : next + 1;
}

function voided(fault: string): readonly LedgerChange[] {
  return [{ type: "void", entry: "dispute", fault }];
}

export function applyDispute(
  ledger: Ledger,
  { message }: EntryOf<"dispute">,
  block: Block,
  verifier: Verifier,
): readonly LedgerChange[] {
  const challenge = openChallenge(message);
  if (challenge === undefined) return voided("malformed");
  if (ledger.administration.requests.has(challenge.id)) return voided("duplicate");
  const fault = validateChallenge(ledger, challenge);
  if (fault !== undefined) return voided(fault);
  if (!verifyMessage(verifier, ledger.basis.contest, message) || !isCountersigned(verifier, ledger, message))
    return voided("forged");
  ledger.administration.requests.add(challenge.id);
  const submission = ledger.submissions.get(challenge.submission) as LedgerSubmission;
  const { disputes } = ledger;
  if (challenge.result === null) return [openHearing(ledger, submission, challenge, block.at)];
  const { signer, result } = challenge;
  const contradicted = { type: "contradicted", submission, node: signer, challenge: challenge.id } as const;
  recordTestimony(ledger, submission, [signer], result);
  const decision = decisionOn(ledger, submission);
  // A panel has already rerun it and reached a different result.
  if (decision !== undefined && decision.outcome !== "undecided" && !disputes.open.has(submission.id)) {
    return [contradicted, ...convictByPanel(ledger, [signer], submission.id, block.index)];
  }
  const changes = [contradicted, ...addFault(ledger, signer, submission.id, block.index)];
  disputes.open.get(challenge.submission)?.dissents.set(signer, result);
  const unheard = validateHearing(ledger, submission, submission.verdict as LedgerVerdict, challenge);
  return unheard === undefined ? [...changes, openHearing(ledger, submission, challenge, block.at)] : changes;
}

function openHearing(
  ledger: Ledger,
  submission: LedgerSubmission,
  challenge: SignedChallenge,
  at: number,
): LedgerChange {
  const { signer, result, reason } = challenge;
  const hearing: Hearing = {
    ...newHearing(submission, submission.verdict as LedgerVerdict, at as Instant, firstSession(ledger, at)),
    by: result === null ? signer : null,
    reason,
    dissents: new Map(result === null ? [] : [[signer, result]]),
  };
  ledger.disputes.open.set(submission.id, hearing);
  return { type: "disputed", hearing, challenge: challenge.id };
}

/**
 * Spot checks. A few settled verdicts are drawn by the beacon of a session that began after they were signed, and are
 * heard as if they had been disputed. An evaluator therefore never knows which of its results will be checked.
 */
function drawChecks(ledger: Ledger, session: number, beacon: Hash, at: Instant): readonly LedgerChange[] {
  const { disputes, basis, administration } = ledger;
  const { deterministic, checksPercent } = basis.manifest;
  const leadMs = unknownLeadMs(ledger);
  const changes: LedgerChange[] = [];
  let confirmations = 0;
  const diverted: LedgerSubmission[] = [];
  const hasPanelMembers = (mapOf(ledger.maps, session)?.map.clusterOf.size ?? 0) > CLUSTER_SIZE_MIN;
  for (const submission of disputes.unchecked) {
    const { verdict, id } = submission;
    // The beacon may have been known when it was signed, so the next draw decides.
    if (verdict !== null && verdict.at > sessionStart(basis, session) - leadMs) continue;
    // Peers check the organizer's machines when they are back.
    const isStandIn = verdict?.statement.cluster === TRUSTED && !keepsSecrets(ledger);
    if (isStandIn && !hasPanelMembers) continue;
    const isHeldUp = !keepsSecrets(ledger) && wasHeldUp(ledger, submission);
    // It is not let off because there are too many. It waits for a later session.
    if (isHeldUp && (changes.length >= CHECKS_MAX || disputes.open.size >= HEARINGS_OPEN_MAX)) continue;
    disputes.unchecked.delete(submission);
    const isOpen =
      disputes.open.has(id) || submission.rejudging !== null || decisionOn(ledger, submission) !== undefined;
    if (!deterministic || administration.finalized !== null || verdict === null || isOpen) continue;
    if (disputes.open.size >= HEARINGS_OPEN_MAX || (keepsSecrets(ledger) && isSignedByTrustedJudge(verdict))) continue;
    if (confirmations < CHECKS_MAX && needsConfirmation(ledger, submission)) {
      const hearing = newHearing(submission, verdict, at, session);
      disputes.open.set(id, hearing);
      changes.push({ type: "disputed", hearing, challenge: null });
      confirmations += 1;
      continue;
    }
    if (wasRerun(submission)) continue;
    if (!isHeldUp && !isStandIn && wasDiverted(submission)) {
      diverted.push(submission);
      continue;
    }
    const percent = isHeldUp ? 100 : isStandIn ? Math.max(STAND_IN_CHECKS_PERCENT, checksPercent) : checksPercent;
    if (percent === 0 || changes.length - confirmations >= CHECKS_MAX) continue;
    const lot = hashOfText(`${beacon}/check/${id}`);
    if (Number.parseInt(lot.slice(0, 8), 16) % 100 >= percent) continue;
    const hearing = newHearing(submission, verdict, at, session);
    if (drawDisputePanel(ledger, session, beacon, hearing) === undefined) continue;
    disputes.open.set(id, hearing);
    changes.push({ type: "disputed", hearing, challenge: null });
  }
  return [...changes, ...checkDiverted(ledger, session, beacon, at, diverted)];
}

/**
 * These checks have their own limit. If more are drawn, verdicts that score come first, because a wrong rejection is
 * disputed by its submitter. The lot orders the rest, so that no moment of a session is safe.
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
    .map((submission) => ({
      submission,
      lot: Number.parseInt(hashOfText(`${beacon}/check/${submission.id}`).slice(0, 8), 16),
    }))
    .filter(({ lot }) => lot % 100 < DIVERTED_CHECKS_FACTOR * basis.manifest.checksPercent)
    .sort((a, b) => Number(scores(b.submission)) - Number(scores(a.submission)) || a.lot - b.lot);
  const changes: LedgerChange[] = [];
  for (const { submission } of drawn.slice(
    0,
    Math.max(0, Math.min(CHECKS_MAX, HEARINGS_OPEN_MAX - disputes.open.size)),
  )) {
    const hearing = newHearing(submission, submission.verdict as LedgerVerdict, at, session);
    if (drawDisputePanel(ledger, session, beacon, hearing) === undefined) continue;
    disputes.open.set(submission.id, hearing);
    changes.push({ type: "disputed", hearing, challenge: null });
  }
  return changes;
}

function scores({ verdict }: LedgerSubmission): boolean {
  return verdict?.statement.verdict === "AC" || (verdict?.statement.scoreMicros ?? 0) > 0;
}

function newHearing(submission: LedgerSubmission, before: LedgerVerdict, at: Instant, from: number): Hearing {
  return { submission, before, by: null, reason: "", dissents: new Map(), at, from, heard: 0, jury: null };
}

/**
 * Opens hearings for the verdicts that excluded nodes decided, as far as there is room.
 * @param from the first session whose beacon may draw their panels
 */
function reopenTainted(ledger: Ledger, at: Instant, from: number): readonly LedgerChange[] {
  const room = REOPENED_MAX - reopenedCount(ledger.disputes);
  const changes: LedgerChange[] = [];
  for (const { submission, attempt } of taintedVerdicts(ledger)) {
    if (changes.length >= room) break;
    const plain = newHearing(submission, submission.verdict as LedgerVerdict, at, from);
    const hearing: Hearing = { ...plain, reason: "A machine that signed it was excluded.", isReopened: true };
    if (!mayHaveDisputePanel(ledger, hearing)) continue;
    submission.reopenedAttempt = attempt;
    ledger.disputes.open.set(submission.id, hearing);
    changes.push({ type: "disputed", hearing, challenge: null });
  }
  return changes;
}

/** Called after a block's entries. Whatever finds no room now is reopened at the start of a later session. */
export function reopenAfter(ledger: Ledger, changes: readonly LedgerChange[], { at }: Block): readonly LedgerChange[] {
  if (!changes.some(({ type }) => type === "excluded")) return [];
  return reopenTainted(ledger, at as Instant, firstSession(ledger, at));
}

/** At the start of a session, each disputed verdict gets its own panel, unless it has used up its chances. */
export function drawDisputePanels(ledger: Ledger, session: number, block: Block): readonly LedgerChange[] {
  const { index } = block;
  const at = block.at as Instant;
  const beacon = beaconOf(ledger.maps, session);
  const changes: LedgerChange[] =
    beacon === undefined ? [] : [...drawChecks(ledger, session, beacon, at), ...reopenTainted(ledger, at, session)];
  for (const hearing of ledger.disputes.open.values()) {
    if (session < hearing.from || beacon === undefined) continue;
    hearing.jury = null;
    const hasHadItsChances = hearing.heard >= HEARINGS_MAX || isOutOfAttempts(ledger, hearing.submission);
    if (hasHadItsChances || hearing.submission.rejudging !== null) {
      changes.push(...close(ledger, hearing, null, at, index));
      continue;
    }
    hearing.heard += 1;
    const drawn = drawDisputePanel(ledger, session, beacon, hearing);
    if (drawn === undefined) continue;
    const { submission, before } = hearing;
    const revision = submission.assignments[before.statement.attempt - 1]?.revision ?? 0;
    const assignment = { session, cluster: DISPUTE_PANEL, at, revision, index, jury: drawn.members };
    submission.assignments = [...submission.assignments, assignment];
    // A panel's runs do not count as the contest's attempts.
    submission.triesFrom += 1;
    const disputePanel = { session, attempt: submission.assignments.length, ...drawn };
    hearing.jury = disputePanel;
    changes.push({ type: "jury", hearing, jury: disputePanel });
  }
  return changes;
}

/** Applies the dispute panel's certificate. */
export function applyDisputeVerdict(
  ledger: Ledger,
  { certificate }: EntryOf<"verdict">,
  block: Block,
  verifier: Verifier,
): readonly LedgerChange[] {
  const { statement } = certificate;
  const fault = validateDisputeVerdict(ledger, certificate, verifier);
  const hearing = ledger.disputes.open.get(statement.submission);
  if (fault !== undefined || hearing === undefined)
    return [{ type: "void", entry: "verdict", fault: fault ?? "no-hearing" }];
  const at = block.at as Instant;
  const after = verdictOf(certificate, hearing.submission, hearing.jury?.members ?? [], block);
  return close(ledger, hearing, isDecisive(ledger, hearing, after) ? after : null, at, block.index);
}

/** With another sandbox, only a trusted judge may replace a verdict, and only if more than the figures differ. */
function isDecisive(ledger: Ledger, { submission, before }: Hearing, { statement }: LedgerVerdict): boolean {
  const old = before.statement;
  // The panel has run the tests of the disputed verdict, which a rejudging may have replaced meanwhile.
  if (isOutdated(ledger, submission, before)) return false;
  // The organizer's machines outrank the peers. If one has confirmed the verdict, a panel can only agree.
  if (wasRerun(submission) && !keepsSecrets(ledger) && !sameFinding(old, statement)) return false;
  if (areComparable(ledger, submission, old, statement)) return true;
  return keepsSecrets(ledger) && (old.verdict !== statement.verdict || old.scoreMicros !== statement.scoreMicros);
}

export function validateDisputeVerdict(
  ledger: Ledger,
  certificate: EntryOf<"verdict">["certificate"],
  verifier: Verifier,
  /** The end of the log, for a caller outside the fold. */
  head?: LogHead,
): string | undefined {
  const { statement } = certificate;
  const hearing = ledger.disputes.open.get(statement.submission);
  const disputePanel = hearing?.jury;
  if (hearing === undefined || disputePanel === undefined || disputePanel === null) return "no-hearing";
  if (disputePanel.session !== statement.session || disputePanel.attempt !== statement.attempt) return "other-hearing";
  if (!namesItsBlock(ledger, statement, hearing.submission.assignments[disputePanel.attempt - 1], head))
    return "other-branch";
  if (statement.witness === null) return "no-witness";
  if (!isSealedAsRequired(hearing.submission, statement)) return "wrongly-sealed";
  if (!hasAllowedProfile(ledger, hearing.submission, statement)) return "other-profile";
  if (!fitsProblem(problemOf(ledger, hearing.submission.problem), statement)) return "wrong-figures";
  const isRemoved =
    keepsSecrets(ledger) && certificate.votes.some(({ evaluator }) => !isTrustedJudge(ledger, evaluator));
  if (isRemoved) return "foreign-evaluator";
  const check = { verifier, contest: ledger.basis.contest };
  const { members, quorum } = disputePanel;
  return validateVerdict(check, certificate, members, hearing.submission.submitter, {
    quorum,
    electors: members.filter((member) => !ledger.attendance.barred.has(member)),
  });
}

/** An evaluator whose result differs from the panel's has lied. A disputer who was wrong loses one of its disputes. */
function close(
  ledger: Ledger,
  hearing: Hearing,
  after: LedgerVerdict | null,
  at: Instant,
  index: number,
): readonly LedgerChange[] {
  const { submission, before, by, reason, dissents } = hearing;
  const { disputes } = ledger;
  disputes.open.delete(submission.id);
  const found = after?.statement;
  const isUpheld = found !== undefined && sameFinding(found, before.statement);
  const outcome = found === undefined ? "undecided" : isUpheld ? "upheld" : "overturned";
  const liars = new Set<NodeId>();
  if (found !== undefined && areComparable(ledger, submission, found, before.statement)) {
    if (!isUpheld) for (const voter of before.voters) liars.add(voter);
    for (const [node, result] of dissents) if (!sameFinding(found, result)) liars.add(node);
  }
  // A panel that agrees with an organizer's machine leaves nothing for such a machine to decide.
  if (after !== null && !(isUpheld && isConfirmed(submission))) {
    recordTestimony(ledger, submission, before.voters, before.statement);
    recordTestimony(ledger, submission, after.voters, after.statement);
  }
  if (isUpheld && by !== null) disputes.lost.set(by, (disputes.lost.get(by) ?? 0) + 1);
  if (outcome === "overturned" && after !== null) {
    submission.verdict = after;
    ledger.verdicts.push(after);
    rescore(ledger.standings, submission);
  }
  const heard: Heard = {
    submission: submission.id,
    by,
    reason,
    dissenters: [...dissents.keys()],
    openedAt: hearing.at,
    at,
    before,
    after,
    outcome,
    liars: [...liars].sort(),
  };
  disputes.heard.push(heard);
  if (submission.verdict !== null && !isOutdated(ledger, submission, before))
    disputes.decided.set(submission.verdict, heard);
  const vindicated = found === undefined ? [] : [...dissents.keys()].filter((node) => !liars.has(node));
  const cleared = vindicated.flatMap((node) => clearFault(ledger, node, submission.id, index));
  return [
    { type: "heard", submission, heard },
    ...convictByPanel(ledger, heard.liars, submission.id, index),
    ...cleared,
  ];
}
