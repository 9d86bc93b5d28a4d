/**
 * Folds what the organizer's machines found when they ran the peers' verdicts again (protocol.md §7). The same entry
 * carries a member's votes on the organizer's verdicts, which `majority.ts` counts.
 */
import {
  type Block,
  type EntryOf,
  type Instant,
  type LogHead,
  type NodeId,
  requestIdOf,
  rule,
  type SignedMessage,
  type Statement,
  TRUSTED,
  type VerdictCertificate,
  type Verifier,
  verifyMessage,
} from "../../model/index.ts";
import { type CheckedVerdict, openConfirmation } from "../../model/messages/confirmation.ts";
import { validateVerdict } from "../certificates/verdict.ts";
import { teamOf } from "../clusters/history.ts";
import { acquit, convict } from "../disputes/convictions.ts";
import { fitsProblem, sameFinding } from "../disputes/finding.ts";
import { clearFault } from "../disputes/quarantine.ts";
import type { Heard } from "../disputes/state.ts";
import { hashIn } from "../forks.ts";
import { areComparable } from "../profiles.ts";
import { isSealedAsRequired } from "../secrecy/freeze.ts";
import { isTrustedJudge, keepsSecrets } from "../secrecy/judges.ts";
import { judgedRevision, problemOf } from "../secrecy/tests.ts";
import { type Ledger, type LedgerChange, voided } from "../state.ts";
import { type LedgerSubmission, type LedgerVerdict, rescore, verdictOf } from "../submission.ts";
import { restsOnFalseReceipt } from "./amendment.ts";
import { applyVote, hasMajorityReruns, isEffectiveVote } from "./majority.ts";
import { awaitsConfirmation, wasRerun } from "./status.ts";

/**
 * The parts of a confirmation that would take effect now. Signatures are not checked here.
 * @param end the end of the log, for a caller outside the fold
 */
export function effectiveParts(ledger: Ledger, message: SignedMessage, end?: LogHead): readonly CheckedVerdict[] {
  const body = mayConfirm(ledger, message.signer) ? openConfirmation(message) : undefined;
  if (body === undefined || hashIn(ledger.history, body.head.index, end) !== body.head.hash) return [];
  return body.verdicts.filter((checked) => isEffective(ledger, message.signer, checked));
}

function mayConfirm(ledger: Ledger, signer: NodeId): boolean {
  return isTrustedJudge(ledger, signer) || (hasMajorityReruns(ledger) && ledger.maps.members.has(signer));
}

export const isEffective = rule((ledger: Ledger, signer: NodeId, checked: CheckedVerdict): boolean => {
  if (!isTrustedJudge(ledger, signer)) return isEffectiveVote(ledger, signer, checked);
  // A node that was a member when it signed this has not confirmed the verdict.
  if (checked.found !== undefined) return false;
  const submission = ledger.submissions.get(checked.submission);
  if (submission === undefined || !awaitsConfirmation(ledger, submission)) return false;
  // A panel or a rejudging has replaced the verdict meanwhile.
  if (submission.verdict?.statement.attempt !== checked.attempt) return false;
  // A contestant can hold a sage's seat.
  if (teamOf(ledger.maps, signer) === submission.submitter) return false;
  // A team signs what it submits, so a receipt never needs an amendment.
  if (checked.amendment !== undefined) return false;
  return checked.correction === undefined || isCorrectionOf(ledger, submission, checked.correction.statement);
});

function isCorrectionOf(ledger: Ledger, submission: LedgerSubmission, statement: Statement): boolean {
  if (statement.submission !== submission.id || statement.cluster !== TRUSTED) return false;
  // If a panel was drawn meanwhile, it has taken this number, and the signer sends the correction again.
  if (statement.attempt !== submission.assignments.length + 1) return false;
  return isSealedAsRequired(submission, statement) && fitsProblem(problemOf(ledger, submission.problem), statement);
}

export function applyConfirmation(
  ledger: Ledger,
  { message }: EntryOf<"confirmation">,
  block: Block,
  verifier: Verifier,
): readonly LedgerChange[] {
  const { signer } = message;
  const { contest } = ledger.basis;
  if (!mayConfirm(ledger, signer)) return [voided("confirmation", "not-entitled")];
  if (!verifyMessage(verifier, contest, message)) return [voided("confirmation", "forged")];
  if (!isTrustedJudge(ledger, signer)) {
    // The message may name a submission twice.
    for (const checked of effectiveParts(ledger, message))
      if (isEffectiveVote(ledger, signer, checked)) applyVote(ledger, signer, checked);
    return [{ type: "voted", request: requestIdOf(message), by: signer }];
  }
  const changes: LedgerChange[] = [];
  const submissions = new Set<LedgerSubmission["id"]>();
  for (const checked of effectiveParts(ledger, message)) {
    if (submissions.has(checked.submission)) continue;
    const part = applyPart(ledger, checked, signer, block, verifier);
    if (part.isSettled) submissions.add(checked.submission);
    changes.push(...part.changes);
  }
  return [...changes, { type: "confirmed", request: requestIdOf(message), by: signer, submissions: [...submissions] }];
}

interface AppliedPart {
  readonly isSettled: boolean;
  readonly changes: readonly LedgerChange[];
}

export const applyPart = rule(
  (ledger: Ledger, checked: CheckedVerdict, signer: NodeId, block: Block, verifier: Verifier): AppliedPart => {
    const submission = ledger.submissions.get(checked.submission) as LedgerSubmission;
    const check = { verifier, contest: ledger.basis.contest };
    const fault = checked.correction && validateVerdict(check, checked.correction, [signer], submission.submitter);
    if (fault !== undefined) return { isSettled: false, changes: [voided("confirmation", fault)] };
    return { isSettled: true, changes: settle(ledger, submission, checked, signer, block) };
  },
);

/** Makes the signer's result the verdict, and judges everyone who has signed a result by it. */
function settle(
  ledger: Ledger,
  submission: LedgerSubmission,
  { exact, correction }: CheckedVerdict,
  by: NodeId,
  block: Block,
): readonly LedgerChange[] {
  const { id, testimony = [] } = submission;
  const before = submission.verdict as LedgerVerdict;
  const accomplices = restsOnFalseReceipt(submission) ? before.voters : [];
  const replacedEarlier = wasRerun(submission) ? submission.confirmation?.replaced : undefined;
  const after = correction === undefined ? before : correct(ledger, submission, correction, block);
  const replaced = correction === undefined ? replacedEarlier : before;
  submission.confirmation = { attempt: after.statement.attempt, by, replaced };
  if (testimony.length > 0) submission.testimony = undefined;

  const signed = [...testimony, ...before.voters.map((node) => ({ node, statement: before.statement }))];
  const refuted = exact ? signed.filter(({ statement }) => refutes(ledger, submission, after, statement)) : [];
  const liars = [...new Set([...accomplices, ...refuted.map(({ node }) => node)])].sort();
  const changes = [
    ...closeCase(ledger, submission, { before, after, liars, confirmedBy: by, at: block.at as Instant }),
    ...convict(ledger, liars, block.index),
  ];
  // A result that this run cannot refute, such as one on earlier tests, has only the word of peers against it.
  for (const { node } of testimony) {
    if (liars.includes(node)) continue;
    changes.push(...acquit(ledger, node, id, block.index), ...clearFault(ledger, node, id, block.index));
  }
  return changes;
}

function correct(
  ledger: Ledger,
  submission: LedgerSubmission,
  certificate: VerdictCertificate,
  block: Block,
): LedgerVerdict {
  const verdict = verdictOf(certificate, submission, [], block);
  const { session, cluster } = verdict.statement;
  const revision = judgedRevision(submission) ?? 0;
  const assignment = { session, cluster, at: verdict.at, revision, index: block.index, jury: null };
  submission.assignments = [...submission.assignments, assignment];
  submission.triesFrom += 1;
  refundDisputes(ledger, submission);
  submission.verdict = verdict;
  ledger.verdicts.push(verdict);
  rescore(ledger.standings, submission);
  return verdict;
}

/** A contestant who disputed the false verdict and lost before a panel was right after all. */
function refundDisputes({ disputes }: Ledger, { verdict }: LedgerSubmission): void {
  const heard = disputes.decided.get(verdict as LedgerVerdict);
  if (heard?.outcome !== "upheld" || heard.by === null) return;
  disputes.lost.set(heard.by, (disputes.lost.get(heard.by) ?? 1) - 1);
}

/** Whether the confirmed verdict proves that a signed result was a lie. */
function refutes(ledger: Ledger, submission: LedgerSubmission, confirmed: LedgerVerdict, signed: Statement): boolean {
  if (!ledger.basis.manifest.deterministic || sameFinding(confirmed.statement, signed)) return false;
  if (submission.assignments[signed.attempt - 1]?.revision !== judgedRevision(submission)) return false;
  return areComparable(ledger, submission, confirmed.statement, signed);
}

/** A correction is recorded like a dispute that overturned the verdict. An open dispute needs its panel no longer. */
function closeCase(
  ledger: Ledger,
  submission: LedgerSubmission,
  result: Pick<Heard, "before" | "liars" | "confirmedBy" | "at"> & { readonly after: LedgerVerdict },
): readonly LedgerChange[] {
  const { disputes } = ledger;
  const hearing = disputes.open.get(submission.id);
  const isUpheld = result.after === result.before;
  // At a secret level the hearing continues, because a trusted judge decides it anyway.
  if (isUpheld && (hearing === undefined || keepsSecrets(ledger))) return [];
  const heard: Heard = {
    ...result,
    submission: submission.id,
    by: hearing?.by ?? null,
    reason: hearing?.reason ?? "",
    dissenters: [...(hearing?.dissents.keys() ?? [])],
    openedAt: hearing?.at ?? result.at,
    outcome: isUpheld ? "upheld" : "overturned",
  };
  if (isUpheld && heard.by !== null) disputes.lost.set(heard.by, (disputes.lost.get(heard.by) ?? 0) + 1);
  disputes.open.delete(submission.id);
  disputes.heard.push(heard);
  disputes.decided.set(result.after, heard);
  return [{ type: "heard", submission, heard }];
}
