/**
 * The scoreboard goes by the receipt, and the sandbox by the source. A leader and a council of liars can make the two
 * differ, for example to have the solution of an easy problem count for a hard one.
 */
import { isFiledAs } from "../../protocol/ledger/confirmation/amendment.ts";
import type { LedgerSubmission } from "../../protocol/ledger/submission.ts";
import { countersignatureHolds, type NodeId, type Submission, submission } from "../../protocol/model/index.ts";
import { cachingVerifierOf } from "../routing.ts";
import type { Machine } from "../state.ts";

export const FALSE_RECEIPT = "its receipt names another team, login, problem or language than its source";

export function matchesReceipt(m: Machine, logged: LedgerSubmission, signer: NodeId, source: Submission): boolean {
  if (!hasLoginOf(m, logged, source)) return false;
  return isFiledAs(logged, { submitter: signer, problem: source.problem, language: source.language });
}

/** Someone with a team's old password can still sign as that team, but not with its new login. */
export function hasLoginOf(m: Machine, logged: LedgerSubmission, source: Submission): boolean {
  return (
    source.login?.key === logged.login && countersignatureHolds(cachingVerifierOf(m), m.contest, submission, source)
  );
}
