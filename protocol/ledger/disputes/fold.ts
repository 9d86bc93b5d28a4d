/**
 * Folds disputes (protocol.md §7, §9). A challenge to a verdict opens a hearing. At the start of a session, the hearing
 * gets a panel of members, who run the submission again. Their result upholds or overturns the verdict.
 *
 * - A challenge is a contestant's complaint, or a dissent: the signed result of an evaluator that was outvoted.
 * - The beacon is a session's random value. It draws the panel, so it must be unknown when the hearing opens.
 * - A hearing's field `jury` holds its panel, `before` the disputed verdict, and `heard` the number of draws so far.
 * - Testimony is the record of who signed which result, from which an organizer's machine later decides who lied.
 * - A contest "keeps secrets" if only trusted judges and solvers may see the tests.
 *
 * A function in `rule(…)` is one that contests of an older protocol replace. Read `rule(f)` as `f`.
 */
import {
  type Block,
  DISPUTE_PANEL,
  type EntryOf,
  type Instant,
  type LogHead,
  type NodeId,
  rule,
  sessionOfTerm,
  type Verifier,
  verifyMessage,
} from "../../model/index.ts";
import { isOutdated } from "../administration/rejudging.ts";
import { isOutOfAttempts } from "../attempts.ts";
import { closingLeadMs, sessionAt, sessionStart } from "../clusters/session-clock.ts";
import { beaconOf } from "../clusters/history.ts";
import { validateVerdict } from "../certificates/verdict.ts";
import type { Ledger, LedgerChange } from "../state.ts";
import { type LedgerSubmission, type LedgerVerdict, rescore, verdictOf } from "../submission.ts";
import { fitsProblem, sameFinding } from "./finding.ts";
import { addFault, clearFault } from "./quarantine.ts";
import { drawDisputePanel, mayHaveDisputePanel } from "./panel.ts";
import { type Heard, type Hearing, HEARINGS_MAX, newHearing, REOPENED_MAX, reopenedCount } from "./state.ts";
import { isSealedAsRequired } from "../secrecy/freeze.ts";
import { isTrustedJudge, keepsSecrets } from "../secrecy/judges.ts";
import { isCountersigned } from "../administration/teams.ts";
import { namesItsBlock } from "../forks.ts";
import { decisionOn, openChallenge, type SignedChallenge, validateChallenge, validateHearing } from "./challenges.ts";
import { problemOf } from "../secrecy/tests.ts";
import { areComparable, hasAllowedProfile } from "../profiles.ts";
import { hasMajorityReruns } from "../confirmation/majority.ts";
import { isConfirmed, wasRerun } from "../confirmation/status.ts";
import { convictByPanel, recordTestimony } from "./convictions.ts";
import { taintedVerdicts } from "./reopening.ts";
import { drawChecks } from "./spot-checks.ts";

/** How long before a session its beacon may be known. A dispute that is logged later waits for the session after. */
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

/**
 * Folds a challenge. It opens a hearing if it may, and a dissent also counts against its signer until it is cleared.
 */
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
  const isGenuine =
    verifyMessage(verifier, ledger.basis.contest, message) && isCountersigned(verifier, ledger, message);
  if (!isGenuine) return voided("forged");

  ledger.administration.requests.add(challenge.id);
  const submission = ledger.submissions.get(challenge.submission) as LedgerSubmission;
  const { disputes } = ledger;
  if (challenge.result === null) return [openHearing(ledger, submission, challenge, block.at)];

  // The challenge is a dissent, so either its signer or the verdict is wrong.
  const { signer, result } = challenge;
  const contradicted = { type: "contradicted", submission, node: signer, challenge: challenge.id } as const;
  if (ledger.basis.studyRules?.skipsAppeals === true) return [contradicted];
  recordTestimony(ledger, submission, [signer], result);
  // If a panel has decided this verdict already, the dissent contradicts that panel, and convicts its signer.
  const decision = decisionOn(ledger, submission);
  const isSettledByPanel =
    decision !== undefined && decision.outcome !== "undecided" && !disputes.open.has(submission.id);
  if (isSettledByPanel) return [contradicted, ...convictByPanel(ledger, [signer], submission.id, block.index)];

  // Otherwise it is a fault for now. It joins the open hearing, or opens one if that is allowed.
  const changes = [contradicted, ...addFault(ledger, signer, submission.id, block.index)];
  disputes.open.get(challenge.submission)?.dissents.set(signer, result);
  const hearingFault = validateHearing(ledger, submission, submission.verdict as LedgerVerdict, challenge);
  return hearingFault === undefined ? [...changes, openHearing(ledger, submission, challenge, block.at)] : changes;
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
 * Opens hearings for the verdicts that excluded nodes decided, as far as there is room.
 * @param from the first session whose beacon may draw their panels
 */
function reopenTainted(ledger: Ledger, at: Instant, from: number): readonly LedgerChange[] {
  const room = REOPENED_MAX - reopenedCount(ledger.disputes);
  const changes: LedgerChange[] = [];
  for (const { submission, attempt } of taintedVerdicts(ledger)) {
    if (changes.length >= room) break;
    const ordinary = newHearing(submission, submission.verdict as LedgerVerdict, at, from);
    const hearing: Hearing = { ...ordinary, reason: "A machine that signed it was excluded.", isReopened: true };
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
  if (beacon === undefined) return [];

  const checks = drawChecks(ledger, session, beacon, at, unknownLeadMs(ledger));
  const changes = [...checks, ...reopenTainted(ledger, at, session)];
  for (const hearing of ledger.disputes.open.values()) {
    // This session's beacon may have been known when the hearing opened, so a later one draws its panel.
    if (session < hearing.from) continue;
    hearing.jury = null;
    const hasHadItsChances = hearing.heard >= HEARINGS_MAX || isOutOfAttempts(ledger, hearing.submission);
    if (hasHadItsChances || hearing.submission.rejudging !== null) {
      changes.push(...closeHearing(ledger, hearing, null, at, index));
      continue;
    }

    hearing.heard += 1;
    const panel = drawDisputePanel(ledger, session, beacon, hearing);
    if (panel === undefined) continue;

    // The panel runs the same revision of the tests as the disputed verdict.
    const { submission, before } = hearing;
    const revision = submission.assignments[before.statement.attempt - 1]?.revision ?? 0;
    const assignment = { session, cluster: DISPUTE_PANEL, at, revision, index, jury: panel.members };
    submission.assignments = [...submission.assignments, assignment];
    // A panel's runs do not count as the contest's attempts.
    submission.triesFrom += 1;
    const disputePanel = { session, attempt: submission.assignments.length, ...panel };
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
  return closeHearing(ledger, hearing, isDecisive(ledger, hearing, after) ? after : null, at, block.index);
}

/** Whether the panel's result decides the hearing. Otherwise the hearing ends undecided, and the verdict stays. */
function isDecisive(ledger: Ledger, { submission, before }: Hearing, { statement }: LedgerVerdict): boolean {
  const disputed = before.statement;
  // The panel has run the tests of the disputed verdict, which a rejudging may have replaced meanwhile.
  if (isOutdated(ledger, submission, before)) return false;
  // The organizer's machines outrank the peers. If one has confirmed the verdict, a panel can only agree.
  if (wasRerun(submission) && !keepsSecrets(ledger) && !sameFinding(disputed, statement)) return false;
  if (areComparable(ledger, submission, disputed, statement)) return true;
  // With another sandbox, only a trusted judge may replace a verdict, and only if more than time and memory differ.
  return (
    keepsSecrets(ledger) && (disputed.verdict !== statement.verdict || disputed.scoreMicros !== statement.scoreMicros)
  );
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

  // The witness proves that the panel ran the program, because it cannot be derived from the disputed verdict.
  if (statement.witness === null) return "no-witness";
  if (!isSealedAsRequired(hearing.submission, statement)) return "wrongly-sealed";
  if (!hasAllowedProfile(ledger, hearing.submission, statement)) return "other-profile";
  if (!fitsProblem(problemOf(ledger, hearing.submission.problem), statement)) return "wrong-figures";

  const hasUntrustedSigner =
    keepsSecrets(ledger) && certificate.votes.some(({ evaluator }) => !isTrustedJudge(ledger, evaluator));
  if (hasUntrustedSigner) return "foreign-evaluator";
  const check = { verifier, contest: ledger.basis.contest };
  const { members, quorum } = disputePanel;
  // The number of signatures tells a trusted judge's verdict from a majority's, which is never rerun.
  if (quorum === 1 && certificate.votes.length > 1 && hasMajorityReruns(ledger)) return "too-many-votes";
  return validateVerdict(check, certificate, members, hearing.submission.submitter, {
    quorum,
    electors: members.filter((member) => !ledger.attendance.barred.has(member)),
  });
}

/**
 * Ends a hearing with the panel's verdict `after`, or undecided if that is null. An evaluator whose result differs from
 * the panel's has lied. A disputer who was wrong loses one of its disputes.
 */
function closeHearing(
  ledger: Ledger,
  hearing: Hearing,
  after: LedgerVerdict | null,
  at: Instant,
  index: number,
): readonly LedgerChange[] {
  const { submission, before, by, reason, dissents } = hearing;
  const { disputes } = ledger;
  disputes.open.delete(submission.id);
  const panelResult = after?.statement;
  const isUpheld = panelResult !== undefined && sameFinding(panelResult, before.statement);
  const outcome = panelResult === undefined ? "undecided" : isUpheld ? "upheld" : "overturned";

  // Results from different sandboxes are not comparable. They may differ honestly, so they convict no one.
  const liars = new Set<NodeId>();
  if (panelResult !== undefined && areComparable(ledger, submission, panelResult, before.statement)) {
    if (!isUpheld) for (const voter of before.voters) liars.add(voter);
    for (const [node, result] of dissents) if (!sameFinding(panelResult, result)) liars.add(node);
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

  // A dissenter whose result the panel has confirmed is cleared of its fault.
  const vindicated = panelResult === undefined ? [] : [...dissents.keys()].filter((node) => !liars.has(node));
  const cleared = vindicated.flatMap((node) => clearFault(ledger, node, submission.id, index));
  return [
    { type: "heard", submission, heard },
    ...convictByPanel(ledger, heard.liars, submission.id, index),
    ...cleared,
  ];
}
