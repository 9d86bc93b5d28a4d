/** Everything that may still change a contest's results, or that makes them differ from what the tests now say. */
import { isOverForAll } from "../../contest/index.ts";
import { type Hash, rule } from "../../model/index.ts";
import { STATEMENT_ONLY } from "../../model/statement-only.ts";
import { unattestedClaim } from "../attestation.ts";
import { hasLateFacts } from "../facts/finalizing.ts";
import { problemsWithPretests } from "../secrecy/final-tests.ts";
import { isPretested, judgedRevision, testsAt } from "../secrecy/tests.ts";
import type { Ledger } from "../state.ts";
import type { LedgerSubmission } from "../submission.ts";
import { unfinished } from "./orders.ts";
import { followsTests, isErased } from "./rejudging.ts";
import { hasBecomePunctual } from "../grading.ts";
import type { Rejudging } from "./state.ts";

export type Caveat =
  | { readonly type: "running" }
  /** Work has arrived that only another finalization can include. */
  | { readonly type: "late-facts" }
  | { readonly type: "unjudged" | "judge-errors" | "delayed" | "disputes"; readonly count: number }
  /** `problem` is null if the rejudging covers several. */
  | {
      readonly type: "rejudging";
      readonly rejudging: Hash;
      readonly problem: string | null;
      readonly count: number;
      readonly judged: number;
    }
  /** `stale-late-work` cannot be rejudged, because the contest is final or from before protocol 6. */
  | { readonly type: "replaced-tests" | "stale-late-work"; readonly problem: string; readonly count: number }
  | { readonly type: "final-tests"; readonly problem: string };

type OutdatedVerdicts = Extract<Caveat, { readonly problem: string; readonly count: number }>;

/** For an archive, which has only the log. A node also knows the organizer's answers, and lists its open items. */
export function caveatsOf(ledger: Ledger, at: number): readonly Caveat[] {
  const { administration } = ledger;
  const late = hasLateFacts(ledger) ? [{ type: "late-facts" } as const] : [];
  if (administration.finalized !== null) {
    const { length: count } = claimsSinceFinalizing(ledger);
    const claims = count === 0 ? [] : [{ type: "delayed", count } as const];
    return [...late, ...claims, ...outdatedVerdicts(ledger)];
  }
  const { deadLetters, disputes } = unfinished(ledger, at);
  const unjudged = [...ledger.pending.values()].filter(
    (each) => each.verdict === null && (!each.practice || hasBecomePunctual(ledger, each)),
  ).length;
  const delayed = [...administration.claims].filter((id) => {
    const submission = ledger.submissions.get(id);
    // Points do not depend on the time, unless the delay turned the submission into practice.
    const matters = submission !== undefined && (submission.practice || ledger.standings.rules.type === "icpc");
    return matters && unattestedClaim(ledger, submission) !== undefined;
  }).length;
  // An override stands, whatever the panel finds.
  const undecided = [...ledger.disputes.open.values()].filter(({ submission }) => submission.override === undefined);
  const isOver = isOverForAll(administration.timeline, at);
  const counts = [
    { type: "unjudged", count: unjudged },
    { type: "judge-errors", count: deadLetters },
    { type: "delayed", count: delayed },
    { type: "disputes", count: Math.min(disputes, undecided.length) },
  ] as const;
  return [
    ...(isOver ? [] : [{ type: "running" } as const]),
    ...counts.filter(({ count }) => count > 0),
    ...openRejudgings(ledger)
      .filter(({ id }) => !ledger.secrecy.finalRuns.has(id))
      .map(({ id, submissions, results }): Caveat => {
        const [problem = null, other] = new Set(submissions.map((each) => each.problem));
        const counted = { count: submissions.length, judged: results.size };
        return { type: "rejudging", rejudging: id, problem: other === undefined ? problem : null, ...counted };
      }),
    ...outdatedVerdicts(ledger),
    // Until the end, it is normal that the final tests have not run.
    ...(isOver ? problemsWithPretests(ledger) : []).map((problem) => ({ type: "final-tests", problem }) as const),
  ];
}

function openRejudgings({ administration }: Ledger): readonly Rejudging[] {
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
  const { finalized } = ledger.administration;
  if (finalized === null) return [];
  return unacceptedClaims(ledger).filter(({ at }) => at > finalized.at);
});

/** Verdicts that count and come from tests that have been replaced since. An override is the jury's last word. */
export function outdatedVerdicts(ledger: Ledger): readonly OutdatedVerdicts[] {
  const { administration, submissions } = ledger;
  const open = administration.finalized === null ? openRejudgings(ledger) : [];
  const rejudged = new Set(open.flatMap((each) => each.submissions.map(({ id }) => id)));
  const harmless = new Set(
    administration.orders.flatMap(({ action }) =>
      action.type === "replace" && action.reason === STATEMENT_ONLY ? [action.sealedBundle] : [],
    ),
  );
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
