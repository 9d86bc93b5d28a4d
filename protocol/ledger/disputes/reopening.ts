/** A conviction reopens the past: verdicts that have no majority without the excluded nodes (protocol.md §7). */
import { DISPUTE_PANEL, rule } from "../../model/index.ts";
import { majorityOf } from "../certificates/quorum.ts";
import { isConfirmed, isReviewable, mayScore } from "../confirmation/status.ts";
import { keepsSecrets } from "../secrecy/judges.ts";
import type { Ledger } from "../state.ts";
import type { LedgerSubmission } from "../submission.ts";
import { decisionOn } from "./challenges.ts";
import { disputeQuorum } from "./panel.ts";

export interface TaintedVerdict {
  readonly submission: LedgerSubmission;
  /** The attempt of the certificate that has lost its majority. */
  readonly attempt: number;
  /** How many of its signers are still in good standing. */
  readonly signersLeft: number;
}

/** The unconfirmed verdicts that must be judged again, the most suspicious first. */
export const taintedVerdicts = rule((ledger: Ledger): readonly TaintedVerdict[] => {
  const { excluded, disputes, basis } = ledger;
  if (excluded.size === 0 || !basis.manifest.deterministic) return [];
  // Only trusted judges could hear them, and those confirm every verdict anyway.
  if (keepsSecrets(ledger)) return [];
  const tainted: TaintedVerdict[] = [];
  for (const submission of ledger.submissions.values()) {
    if (submission.practice || isConfirmed(submission) || !isReviewable(ledger, submission)) continue;
    if (submission.verdict === null) continue;
    // A verdict that a panel has upheld rests on that panel.
    const { statement, voters } = decisionOn(ledger, submission)?.after ?? submission.verdict;
    const { attempt } = statement;
    if (submission.reopenedAttempt === attempt || disputes.open.has(submission.id)) continue;
    const signersLeft = voters.filter((voter) => !excluded.has(voter)).length;
    if (signersLeft < quorumOf(submission, attempt)) tainted.push({ submission, attempt, signersLeft });
  }
  return tainted.sort(
    (a, b) => a.signersLeft - b.signersLeft || Number(mayScore(b.submission)) - Number(mayScore(a.submission)),
  );
});

function quorumOf({ assignments }: LedgerSubmission, attempt: number): number {
  const assigned = assignments[attempt - 1];
  const size = (assigned?.jury ?? assigned?.members ?? []).length;
  return assigned?.cluster === DISPUTE_PANEL ? disputeQuorum(size, 0) : majorityOf(size);
}
