/** Final tests stay encrypted until the end. Then an order makes them the problem's tests and rejudges with them. */
import { isOverForAll, type JudgedSubmission, lastCounted } from "../../contest/index.ts";
import { type Action, type Hash, hashOf, type NodeId } from "../../model/index.ts";
import { isSecretLevel } from "../../model/secrecy.ts";
import { followsTests, isErased, requeue } from "../administration/rejudging.ts";
import type { LoggedAdminCommand, AdminCommandError, Rejudging } from "../administration/state.ts";
import type { Ledger } from "../state.ts";
import { isSealed, type LedgerSubmission } from "../submission.ts";
import { isPretested, problemOf, testRevisions, testsAt } from "./tests.ts";
import { hiddenFrom } from "../administration/hidden-from.ts";
import { isRuledOn } from "../administration/settling.ts";

type FinalTests = Extract<Action, { readonly type: "final-tests" }>;

/** Submissions that have a verdict from pretests only, and could still score. */
export function pretested(ledger: Ledger, problem: string): readonly LedgerSubmission[] {
  const made = [...ledger.submissions.values()].filter(
    (each) => each.problem === problem && followsTests(ledger, each) && !isErased(ledger, each),
  );
  const replaced = problemOf(ledger, problem)?.optimization === undefined ? undefined : replacedAmong(ledger, made);
  const due = made.filter(
    (each) => isPretested(ledger, each) && mayScore(ledger, each) && replaced?.has(each.id) !== true,
  );
  const tried = due.length === 0 ? undefined : triedOnFinalTests(ledger, problem);
  return due.filter((each) => !(tried?.has(each.id) === true && isRuledOn(ledger, each)));
}

export function mayScore(ledger: Ledger, submission: LedgerSubmission): boolean {
  const verdict = submission.verdict?.statement.verdict;
  if (isSealed(submission)) return true;
  return ledger.basis.manifest.rules.type === "icpc" ? verdict === "AC" : verdict !== "CE";
}

export function finalRunsOf({ secrecy, administration }: Ledger, problem: string): readonly Rejudging[] {
  const runs = [...secrecy.finalRuns].flatMap((id) => administration.rejudgings.get(id) ?? []);
  return runs.filter(({ selection }) => selection.problem === problem);
}

function triedOnFinalTests(ledger: Ledger, problem: string): ReadonlySet<Hash> {
  const applied = finalRunsOf(ledger, problem).filter(({ status }) => status === "applied");
  return new Set(applied.flatMap(({ submissions }) => submissions.map(({ id }) => id)));
}

/** Submissions that a run of the final tests left without a verdict. They are tried again until the jury rules. */
export function failedFinalTests(ledger: Ledger, problem: string): readonly LedgerSubmission[] {
  const tried = triedOnFinalTests(ledger, problem);
  return tried.size === 0 ? [] : pretested(ledger, problem).filter(({ id }) => tried.has(id));
}

/**
 * In an optimization problem only a team's last submission counts, so the final tests skip the earlier ones. The last
 * one before the freeze is run too: the frozen scoreboard shows it, and skipping it would tell that a later one
 * compiled.
 */
function replacedAmong(ledger: Ledger, made: readonly LedgerSubmission[]): ReadonlySet<Hash> {
  const { standings } = ledger;
  const from = hiddenFrom(ledger, ledger.blockAt) ?? Number.POSITIVE_INFINITY;
  const shownOf = (team: NodeId) => standings.submissions.get(team)?.filter(({ at }) => at < from) ?? [];
  const last = new Map<NodeId, JudgedSubmission | undefined>();
  const isReplaced = ({ submitter, problem, at, index }: LedgerSubmission): boolean => {
    if (!last.has(submitter)) last.set(submitter, lastCounted(standings.rules, problem, shownOf(submitter)));
    const counted = last.get(submitter);
    return counted !== undefined && (at - counted.at || index - counted.index) < 0;
  };
  return new Set(made.filter(isReplaced).map(({ id }) => id));
}

/** Problems whose results are not final until their final tests have run. */
export function problemsWithPretests(ledger: Ledger): readonly string[] {
  return ledger.basis.manifest.problems
    .map(({ id }) => id)
    .filter((id) => testRevisions(ledger, id).some(({ finalTests }) => finalTests !== undefined))
    .filter((id) => testsAt(ledger, id).finalTests !== undefined || pretested(ledger, id).length > 0);
}

export function validateFinalTests(
  ledger: Ledger,
  { problem, key }: FinalTests,
  at: number,
): AdminCommandError | undefined {
  if (problemOf(ledger, problem) === undefined) return "unknown-problem";
  if (!isOverForAll(ledger.administration.timeline, at)) return "not-over";
  if (!problemsWithPretests(ledger).includes(problem)) return "nothing-selected";
  if (hasOpenWork(ledger, problem)) return "unjudged";
  const { finalTests } = testsAt(ledger, problem);
  const wanted = finalTests === undefined || isSecretLevel(ledger.basis.manifest) ? null : finalTests.keyHash;
  return (key && hashOf(key)) === wanted ? undefined : "wrong-key";
}

/** A verdict from the pretests that arrived later would replace the final one. */
function hasOpenWork(ledger: Ledger, problem: string): boolean {
  const { pending, disputes, administration } = ledger;
  const rejudged = [...administration.rejudgings.values()].flatMap(({ status, submissions }) =>
    status === "judging" || status === "judged" ? submissions : [],
  );
  const disputed = [...disputes.open.values()].map(({ submission }) => submission);
  // New late work can keep arriving, so it is left for a further run.
  const isAwaited = (each: LedgerSubmission): boolean =>
    !each.practice || (followsTests(ledger, each) && each.verdict !== null);
  return [...pending.values(), ...disputed, ...rejudged].some((each) => each.problem === problem && isAwaited(each));
}

/** The order may be repeated, for instance when a dispute has turned a rejection into a pretest pass. */
export function startFinalTests(
  ledger: Ledger,
  { id, by, at }: LoggedAdminCommand,
  { problem, key }: FinalTests,
): void {
  const { administration, secrecy } = ledger;
  const { finalTests } = testsAt(ledger, problem);
  if (finalTests !== undefined) {
    const revision = { sealedBundle: null, package: null, key: null, at, secretTests: finalTests };
    administration.revisions.set(problem, [...(administration.revisions.get(problem) ?? []), revision]);
    if (key !== null) secrecy.publicKeys.set(finalTests.keyHash, key);
  }
  secrecy.finalRuns.add(id);
  const submissions = pretested(ledger, problem);
  if (submissions.length === 0) return;
  const selection = { submission: null, problem, language: null, verdict: null };
  requeue(ledger, { id, by, at, selection, reason: "final tests" }, submissions);
}
