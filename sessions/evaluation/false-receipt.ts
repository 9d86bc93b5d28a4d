/**
 * The scoreboard goes by the receipt, and the sandbox by the source. A leader and a council of liars can make the two
 * differ, for example to have the solution of an easy problem count for a hard one.
 */
import { isFiledAs } from "../../src/ledger/confirmation/amendment.ts";
import type { LedgerSubmission } from "../../src/ledger/submission.ts";
import type { NodeId, Submission } from "../../src/model/index.ts";

export const FALSE_RECEIPT = "its receipt names another team, problem or language than its source";

export function matchesReceipt(logged: LedgerSubmission, signer: NodeId, source: Submission): boolean {
  return isFiledAs(logged, { submitter: signer, problem: source.problem, language: source.language });
}
