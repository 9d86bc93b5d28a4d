/** What the audit adds to the comparison that every node makes: the signed hash, and running verdicts again. */
import type { Difference } from "../../protocol/contest/index.ts";
import type { AuditedContest } from "../../protocol/ledger/audit.ts";
import { scoredText } from "../../protocol/ledger/comparison/verdicts.ts";
import type { Ledger } from "../../protocol/ledger/state.ts";
import { isSealed } from "../../protocol/ledger/submission.ts";
import { type Hash, TRUSTED } from "../../protocol/model/index.ts";
import type { Figures } from "../../protocol/model/messages/facts.ts";
import { Fault } from "./fault.ts";
import type { Rerun } from "./rerun/index.ts";

/** Call this only when no verdict is encrypted, because the signed scoreboard includes the frozen ones. */
export function checkFinalBoard({ finalized, boardHash }: AuditedContest): void {
  if (finalized !== null && finalized.board !== boardHash)
    throw new Fault("board", "the organizer finalized another scoreboard than the log gives");
}

/** The submission's final verdict, if the log lacks or contradicts it. */
export function uncertifiedFigures({ submissions }: Ledger, id: Hash): Figures | undefined {
  const logged = submissions.get(id);
  if (logged === undefined || isSealed(logged)) return undefined;
  const { finalFigures, verdict } = logged;
  return scoredText(logged, finalFigures) === scoredText(logged, verdict?.statement) ? undefined : finalFigures;
}

/** For each submission, the last difference in which the organizer's machines alone say how its program behaves. */
export function claimedVerdicts(ledger: Ledger, differences: readonly Difference[]): ReadonlyMap<Hash, Difference> {
  const claims = new Map<Hash, Difference>();
  for (const difference of differences) {
    const { type, submission, decision } = difference;
    if (type !== "verdict" || submission === undefined) continue;
    const rejudged = decision && ledger.administration.rejudgings.get(decision)?.results.get(submission);
    const isOwnWord = rejudged?.voters.length === 1 || rejudged?.statement.cluster === TRUSTED;
    if (decision === undefined || isOwnWord) claims.set(submission, difference);
  }
  return claims;
}

/** The claim as a run of its program leaves it. Undefined if that run proves nothing. */
export function afterRerun(
  { basis, submissions, administration }: Ledger,
  claim: Difference,
  { outcome, comparison }: Pick<Rerun, "outcome" | "comparison">,
): Difference | undefined {
  // A rejudging remains the jury's choice, even if its verdict is right.
  if (outcome === "equal") return claim.basis === "decision" ? claim : { ...claim, basis: "rerun" };
  if (outcome !== "different" || comparison !== "bits" || !basis.manifest.deterministic) return undefined;
  const problem = submissions.get(claim.submission as Hash)?.problem ?? "";
  const mayHaveOtherTests = claim.basis === "unseen" && administration.revisions.has(problem);
  return mayHaveOtherTests ? undefined : { ...claim, basis: "refuted" };
}
