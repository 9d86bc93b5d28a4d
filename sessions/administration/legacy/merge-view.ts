/** What the organizer sees after a fork: what was merged, and what may need a decision. */
import { isPaused } from "../../../protocol/contest/index.ts";
import { mayOrder } from "../../../protocol/ledger/administration/authority.ts";
import { hiddenFrom } from "../../../protocol/ledger/administration/orders.ts";
import { displayNameOf } from "../../../protocol/ledger/clusters/history.ts";
import { type Merge, undecidedIn } from "../../../protocol/ledger/legacy/merge/state.ts";
import { countOf } from "../../../protocol/ledger/scheduling/limits.ts";
import { keepsSecrets } from "../../../protocol/ledger/secrecy/judges.ts";
import { judgedRevision, problemOf } from "../../../protocol/ledger/secrecy/tests.ts";
import type { Ledger, LedgerSubmission } from "../../../protocol/ledger/state.ts";
import type { NodeId } from "../../../protocol/model/index.ts";
import type { Live, Machine } from "../../state.ts";
import type { MergeFinding, MergeSummary, MergeView } from "../commands.ts";
import { faulty } from "../faults.ts";

const FINDINGS_SHOWN_MAX = 500;

export function mergeSummary(m: Machine, { ledger }: Live, merge: Merge): MergeSummary {
  return summaryOf(ledger, merge, mayOrder(ledger, m.self) ? findingsOf(ledger, merge) : []);
}

function summaryOf(ledger: Ledger, merge: Merge, findings: readonly MergeFinding[]): MergeSummary {
  const submissions = new Set(merge.submissions).size;
  const commands = commandsKept(ledger, merge).length;
  return { fork: merge.fork, submissions, commands, decisions: findings.length };
}

/** An organizer does not know which branch won, so this has the commands of both, except the automatic ones. */
function commandsKept({ administration }: Ledger, merge: Merge): Merge["commands"] {
  const during = administration.orders.filter(
    ({ at, action }) =>
      at > merge.forkedAt && at <= merge.at && action.type !== "open-verdicts" && action.type !== "final-tests",
  );
  const all = new Map([...during, ...merge.commands].map((order) => [order.id, order]));
  for (const { order } of merge.failed) all.delete(order.id);
  return [...all.values()].sort((a, b) => a.at - b.at);
}

export function mergeViews(ledger: Ledger): readonly MergeView[] {
  const { merges, deferred } = ledger.administration;
  return merges.map((merge) => {
    const { forkedAt, at, starts, questions, admissions } = merge;
    const findings = findingsOf(ledger, merge);
    return {
      ...summaryOf(ledger, merge, findings),
      forkedAt,
      mergedAt: at,
      starts,
      questions,
      admissions,
      merged: commandsKept(ledger, merge).map((order) => ({ command: order.action.type, at: order.at })),
      waiting: deferred.filter(({ fork }) => fork === merge.fork).length,
      findings: findings.slice(0, FINDINGS_SHOWN_MAX),
    };
  });
}

function findingsOf(ledger: Ledger, merge: Merge): readonly MergeFinding[] {
  const { orders, timeline } = ledger.administration;
  const nameOf = (node: NodeId): string => displayNameOf(ledger.maps, node) ?? node;
  const findings: MergeFinding[] = merge.failed.map(({ order: { action, at }, fault }) => ({
    type: "command-failed",
    at,
    command: action.type,
    reason: faulty(ledger, fault, at).reason,
  }));
  for (const { order } of undecidedIn(merge))
    findings.push({ type: "command-held", at: order.at, command: order.action.type });
  const moves = orders.filter(({ action, at }) => action.type === "extend" && at > merge.forkedAt && at < merge.at);
  const merged = moves.filter(({ id }) => merge.commands.some((order) => order.id === id));
  if (merged.length > 0 && merged.length < moves.length) findings.push({ type: "both-moved-end", at: merge.at });
  for (const team of merge.startedTwice)
    findings.push({ type: "started-twice", at: timeline.starts?.[team] ?? merge.at, displayName: nameOf(team) });
  const tooLate = new Set(merge.tooLate);
  for (const submission of ledger.submissions.values()) {
    const { id, at, submitter, problem, practice } = submission;
    const isConcerned = !practice && at >= merge.forkedAt && at <= merge.at;
    const types = tooLate.has(id)
      ? (["after-finalization"] as const)
      : isConcerned
        ? conflictsOf(ledger, submission)
        : [];
    for (const type of types) findings.push({ type, at, submission: id, problem, displayName: nameOf(submitter) });
  }
  return findings;
}

function conflictsOf(ledger: Ledger, submission: LedgerSubmission): readonly MergeFinding["type"][] {
  const { administration, limits } = ledger;
  const { at, submitter, problem, login, override, dismissed, sealed } = submission;
  // The jury has decided already.
  if (override !== undefined || dismissed) return [];
  const newLogin = administration.teams.get(submitter)?.login;
  const resetAt = administration.orders.find(
    ({ action }) =>
      action.type === "teams" && action.teams.some((team) => team.id === submitter && team.login === newLogin),
  )?.at;
  const revision = administration.revisions.get(problem)?.findLastIndex((each) => each.at <= at) ?? -1;
  const most = problemOf(ledger, problem)?.submissionsMax ?? Number.POSITIVE_INFINITY;
  const conflicts = {
    "during-pause": isPaused(administration.timeline, at),
    "after-end": submission.afterEnd === true,
    "old-login": login !== newLogin && resetAt !== undefined && resetAt <= at,
    "over-limit": countOf(limits, submitter, problem) > most,
    "not-frozen": keepsSecrets(ledger) && sealed !== true && at >= (hiddenFrom(ledger, at) ?? Number.POSITIVE_INFINITY),
    "old-tests": (judgedRevision(submission) ?? Number.POSITIVE_INFINITY) <= revision,
  };
  return (Object.keys(conflicts) as (keyof typeof conflicts)[]).filter((type) => conflicts[type]);
}
