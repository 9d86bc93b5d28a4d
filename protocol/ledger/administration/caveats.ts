/** The claimed times that finalizing leaves out, and the verdicts that differ from what the tests now say. */
import { rule } from "../../model/index.ts";
import { statementCorrections } from "./statement-corrections.ts";
import { unattestedClaim } from "../attestation.ts";
import { isPretested, judgedRevision, testsAt } from "../secrecy/tests.ts";
import type { Ledger } from "../state.ts";
import type { LedgerSubmission } from "../submission.ts";
import { followsTests, isErased } from "./rejudging.ts";
import type { Rejudging } from "./state.ts";

/** `stale-late-work` cannot be rejudged, because the contest is final or from before protocol 6. */
interface OutdatedVerdicts {
  readonly type: "replaced-tests" | "stale-late-work";
  readonly problem: string;
  readonly count: number;
}

export function openRejudgings({ administration }: Ledger): readonly Rejudging[] {
  return [...administration.rejudgings.values()].filter(({ status }) => status === "judging" || status === "judged");
}

/** A team that was cut off alone at the end has only its own word for the time, so its work is practice. */
export function unacceptedClaims(ledger: Ledger): readonly LedgerSubmission[] {
  const { claims, disqualified } = ledger.administration;
  return [...claims]
    .flatMap((id) => ledger.submissions.get(id) ?? [])
    .filter(({ practice, heldOut, submitter }) => practice && heldOut === undefined && !disqualified.has(submitter))
    .filter((each) => unattestedClaim(ledger, each) !== undefined);
}

/** Those that the organizer could not know of when finalizing. They can still be included. */
export const claimsSinceFinalizing = rule((ledger: Ledger): readonly LedgerSubmission[] => {
  if (ledger.administration.finalized === null) return [];
  return unacceptedClaims(ledger).filter((each) => !wasLoggedBeforeFinalizing(ledger, each));
});

/** The log's order decides, because correcting a clock can move the submission's own time across the finalization. */
export function wasLoggedBeforeFinalizing({ administration, facts }: Ledger, logged: LedgerSubmission): boolean {
  const { finalized } = administration;
  return finalized !== null && logged.loggedAt <= finalized.at && logged.block < (facts.final?.block ?? Infinity);
}

/** Verdicts that count and come from tests that have been replaced since. An override is the jury's last word. */
export function outdatedVerdicts(ledger: Ledger): readonly OutdatedVerdicts[] {
  const { administration, submissions } = ledger;
  const open = administration.finalized === null ? openRejudgings(ledger) : [];
  const rejudged = new Set(open.flatMap((each) => each.submissions.map(({ id }) => id)));
  const harmless = statementCorrections(ledger);
  return [...administration.revisions].flatMap(([problem, revisions]) => {
    const current = revisions.findLastIndex(({ sealedBundle }) => sealedBundle && !harmless.has(sealedBundle)) + 1;
    const haveFinalTestsRun = testsAt(ledger, problem).finalTests === undefined;
    let replaced = 0;
    let stale = 0;
    for (const each of submissions.values()) {
      if (each.problem !== problem || each.dismissed || each.override !== undefined || rejudged.has(each.id)) continue;
      if (isErased(ledger, each)) continue;
      const isOutdated = (judgedRevision(each) ?? current) < current;
      const missedFinalTests =
        haveFinalTestsRun && isPretested(ledger, each) && each.verdict?.statement.verdict === "AC";
      if (followsTests(ledger, each)) replaced += Number(isOutdated);
      else stale += Number(isOutdated || missedFinalTests);
    }
    const found = [
      { type: "replaced-tests", problem, count: replaced },
      { type: "stale-late-work", problem, count: stale },
    ] as const;
    return found.filter(({ count }) => count > 0);
  });
}
