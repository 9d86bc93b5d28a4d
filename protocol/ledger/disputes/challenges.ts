/** Which challenges of a verdict are valid (protocol.md §7). */
import {
  codec,
  dispute as disputeShape,
  DISPUTE_BYTES_MAX,
  DISPUTE_KIND,
  type NodeId,
  requestIdOf,
  RESULT_KIND,
  type SignedMessage,
  type Statement,
  statement as statementShape,
} from "../../model/index.ts";
import { judgesOf, takesPart, teamOf } from "../clusters/history.ts";
import type { Ledger } from "../state.ts";
import type { LedgerSubmission, LedgerVerdict } from "../submission.ts";
import { sameFinding } from "./finding.ts";
import { mayHaveDisputePanel } from "./panel.ts";
import { DISPUTES_LOST_MAX, type Heard, HEARINGS_OPEN_MAX, reopenedCount } from "./state.ts";
import { isSealedAsRequired } from "../secrecy/freeze.ts";
import { isCurrentLogin } from "../administration/teams.ts";
import { RESULT_BYTES_MAX } from "../../model/messages/evaluation.ts";
import { namesItsBlock } from "../forks.ts";
import { areComparable, hasAllowedProfile } from "../profiles.ts";

export type DisputeError =
  | "not-in-roster"
  | "login-reset"
  | "excluded"
  | "not-deterministic"
  | "unknown-submission"
  | "not-settled"
  | "other-attempt"
  | "being-judged"
  | "heard-already"
  | "spent"
  | "too-many"
  | "no-jury"
  | "finalized"
  | "no-dissent";

/** A challenge as a message states it. The signature is not checked here. */
export interface SignedChallenge {
  readonly id: ReturnType<typeof requestIdOf>;
  readonly signer: NodeId;
  /** The login key that the message names. */
  readonly login?: NodeId | undefined;
  readonly submission: LedgerSubmission["id"];
  readonly attempt: number;
  readonly reason: string;
  /** The signed result of an outvoted evaluator, or null if another node disputes. */
  readonly result: Statement | null;
}

export function openChallenge(message: SignedMessage): SignedChallenge | undefined {
  const id = requestIdOf(message);
  const { signer } = message;
  if (message.kind === DISPUTE_KIND) {
    const body = codec.decode(disputeShape, message.body, DISPUTE_BYTES_MAX);
    return (
      body && {
        id,
        signer,
        login: body.login?.key,
        submission: body.submission,
        attempt: body.attempt,
        reason: body.reason,
        result: null,
      }
    );
  }
  if (message.kind !== RESULT_KIND) return undefined;
  const result = codec.decode(statementShape, message.body, RESULT_BYTES_MAX);
  return result && { id, signer, submission: result.submission, attempt: result.attempt, reason: "", result };
}

/** Why a challenge would be void now. Its sender checks before sending, and every node checks when it is logged. */
export function validateChallenge(ledger: Ledger, challenge: SignedChallenge): DisputeError | undefined {
  const { disputes, basis, administration } = ledger;
  if (!takesPart(ledger.maps, challenge.signer)) return "not-in-roster";
  if (!isCurrentLogin(ledger, challenge.signer, challenge.login)) return "login-reset";
  if (ledger.excluded.has(challenge.signer)) return "excluded";
  if (!basis.manifest.deterministic) return "not-deterministic";
  if (administration.finalized !== null) return "finalized";
  const submission = ledger.submissions.get(challenge.submission);
  if (submission === undefined) return "unknown-submission";
  const { verdict } = submission;
  if (submission.rejudging !== null) return "being-judged";
  if (submission.phase !== "settled" || verdict === null) return "not-settled";
  if (challenge.result !== null) {
    // It is logged even if no panel can be drawn, because a second dissent leads to quarantine.
    return validateDissent(ledger, submission, verdict, challenge.signer, challenge.result);
  }
  if (verdict.statement.attempt !== challenge.attempt) return "other-attempt";
  const open = [...disputes.open.values()].filter((each) => each.by === challenge.signer).length;
  if ((disputes.lost.get(challenge.signer) ?? 0) + open >= DISPUTES_LOST_MAX) return "spent";
  return validateHearing(ledger, submission, verdict, challenge);
}

/** Returns why no panel will review it. */
export function validateHearing(
  ledger: Ledger,
  submission: LedgerSubmission,
  verdict: LedgerVerdict,
  challenge: SignedChallenge,
): DisputeError | undefined {
  const { disputes } = ledger;
  if (disputes.open.has(challenge.submission) || decisionOn(ledger, submission) !== undefined) return "heard-already";
  if (disputes.open.size - reopenedCount(disputes) >= HEARINGS_OPEN_MAX) return "too-many";
  const { signer, result } = challenge;
  const dissents = new Map(result === null ? [] : [[signer, result] as const]);
  const by = result === null ? signer : null;
  return mayHaveDisputePanel(ledger, { submission, before: verdict, by, dissents }) ? undefined : "no-jury";
}

/**
 * The signed result must differ from the current verdict, and belong to a task that the log assigned to its signer: the
 * verdict's own, another attempt on the same tests, or a dispute.
 */
function validateDissent(
  ledger: Ledger,
  submission: LedgerSubmission,
  verdict: LedgerVerdict,
  signer: NodeId,
  result: Statement,
): DisputeError | undefined {
  const { statement } = verdict;
  if (teamOf(ledger.maps, signer) === submission.submitter || sameFinding(statement, result)) return "no-dissent";
  const assigned = submission.assignments[result.attempt - 1];
  if (assigned?.session !== result.session || assigned.cluster !== result.cluster) return "no-dissent";
  if (!namesItsBlock(ledger, result, assigned) || !areComparable(ledger, submission, statement, result))
    return "no-dissent";
  if (!hasAllowedProfile(ledger, submission, result)) return "no-dissent";
  if (result.block !== undefined && !isSealedAsRequired(submission, result)) return "no-dissent";
  if (assigned.revision !== submission.assignments[statement.attempt - 1]?.revision) return "no-dissent";
  const members = assigned.jury ?? judgesOf(ledger.maps, assigned) ?? [];
  return members.includes(signer) ? undefined : "no-dissent";
}

/** The dispute that confirmed or produced the current verdict, or ended undecided. A verdict can be disputed once. */
export function decisionOn(ledger: Ledger, submission: LedgerSubmission): Heard | undefined {
  return submission.verdict === null ? undefined : ledger.disputes.decided.get(submission.verdict);
}
