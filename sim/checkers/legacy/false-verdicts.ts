/** Invariant 4 in protocol 6: while one honest machine of the organizer's works, no false verdict lasts. */
import type { Ledger, LedgerSubmission } from "../../../protocol/ledger/state.ts";
import type { Hash } from "../../../protocol/model/index.ts";
import { openedStatement } from "../../contest/secrets.ts";
import { type CheckerMaker, Violation } from "../checker.ts";
import { confirmedLedger } from "../right-verdict.ts";

const NAME = "4-right-verdict";

export const noFalseVerdictLasts: CheckerMaker = (context) => {
  const { contest, model } = context;
  const { plannedOf } = contest;

  /** Finalizing does not wait for a verdict that the final scoreboard would not show, whatever it was. */
  const isOffFinalBoard = ({ administration, standings, submissions }: Ledger, id: Hash): boolean => {
    if (administration.finalized === null) return false;
    const { submitter, problem, at, override } = submissions.get(id) as LedgerSubmission;
    if (administration.disqualified.has(submitter) || override !== undefined) return true;
    if (standings.rules.withdrawn?.includes(problem) === true) return true;
    const earlier = standings.submissions.get(submitter)?.filter((each) => each.id !== id && each.at <= at) ?? [];
    const isSolved = earlier.some((each) => each.problem === problem && plannedOf.get(each.id)?.verdict === "AC");
    return isSolved && standings.rules.scoreMode !== "last";
  };

  const injustice = (): string | undefined => {
    const ledger = confirmedLedger(context);
    if (ledger === undefined) return undefined;
    for (const { id, verdict, practice } of ledger.submissions.values()) {
      const [truth, known] = [plannedOf.get(id)?.verdict, model.submissions.get(id)];
      if (verdict === null || practice || truth === undefined || known === undefined) continue;
      const inForce = openedStatement(contest, known, verdict.statement).verdict;
      if (inForce !== truth && !isOffFinalBoard(ledger, id)) return `${inForce} for ${truth} is still in force`;
    }
    return undefined;
  };

  return {
    name: NAME,
    // Nothing is corrected after finalizing, so a false verdict in the final results is still there when the run ends.
    awaited: injustice,
    settled() {
      const what = injustice();
      if (what !== undefined) throw new Violation(NAME, what);
    },
  };
};
