/** The results as they would be after further commands, worked out by the rules of the fold. Nothing is changed. */
import { isOverFor, newStandings, record, type ScoringRules, type Team, type Timeline } from "../contest/index.ts";
import { type Action, type Hash, type Instant, type NodeId, rule } from "../model/index.ts";
import { actionInForce, applyDecision, copyOfDecided, type Decided } from "../result/decisions.ts";
import type { Decision } from "../result/facts.ts";
import { inDeviceOrder } from "../result/order.ts";
import { compareTimed, type Outcome, outcomeOf, withWindows } from "../result/outcomes.ts";
import { type Result, windowsUnder } from "../result/result.ts";
import { believedTime } from "../result/times.ts";
import { describedTeamsOf } from "./administration/teams.ts";
import { rulingOf } from "./facts/finalizing.ts";
import { rankedUnder, rulesUnder } from "./facts/showing.ts";
import type { Ledger } from "./state.ts";
import { judged, type LedgerSubmission } from "./submission.ts";
import { submissionsBy } from "./submission-index.ts";

export interface Supposition {
  readonly actions: readonly Action[];
  readonly at: number;
  /** The verdicts of rejudgings that would be applied. */
  readonly verdicts?: ReadonlyMap<Hash, LedgerSubmission["verdict"]>;
  /** Leaves all other teams out, which is much quicker. */
  readonly only?: NodeId;
}

/** Only its submissions, timeline and standings are new. If the results are final, it assumes another finalization. */
export function supposing(ledger: Ledger, { actions, at, verdicts, only }: Supposition): Ledger {
  const { administration, facts } = ledger;
  const decided = copyOfDecided(facts.result.decided);
  for (const action of actions) applyDecision(facts.result.basis, decided, unsigned(action, at));
  const { timeline, rules, teams } = settingUnder(ledger, decided, only);
  const result = { ...facts.result, decided, timeline };
  const standings = newStandings(rules, teams);
  const submissions = new Map<Hash, LedgerSubmission>();
  for (const { id: team } of teams) {
    const outcomes = outcomesOf(result, team);
    for (const { id } of submissionsBy(ledger, team)) {
      const logged = ledger.submissions.get(id) as LedgerSubmission;
      const submission = { ...logged, ...timingOf(result, logged, outcomes.get(id)) };
      submission.verdict = verdicts?.get(id) ?? logged.verdict;
      submission.override = overrideUnder(ledger, decided, submission);
      if (submission.verdict !== null) submission.finalFigures = undefined;
      submissions.set(id, submission);
      if (!submission.practice && !submission.dismissed) record(standings, judged(submission));
    }
  }
  return { ...ledger, submissions, standings, administration: { ...administration, timeline } };
}

interface Setting {
  readonly timeline: Timeline;
  readonly rules: ScoringRules;
  readonly teams: readonly Team[];
}

export const settingUnder = rule((ledger: Ledger, decided: Decided, only: NodeId | undefined): Setting => {
  const result = { ...ledger.facts.result, decided };
  const starters = only === undefined ? [...result.windows.keys()] : result.windows.has(only) ? [only] : [];
  const timeline = withWindows(decided.timeline, new Map(starters.map((team) => [team, windowsUnder(result, team)])));
  const teams = only === undefined ? describedTeamsOf(ledger) : [ledger.standings.teams.get(only) ?? []].flat();
  return { timeline, rules: rulesUnder(ledger.basis, decided, timeline), teams: rankedUnder(decided, teams) };
});

function unsigned(action: Action, at: number): Decision {
  return { type: "decision", id: "" as Hash, by: "" as NodeId, previous: null, counter: 0, replaces: [], at, action };
}

function outcomesOf(result: Result, team: NodeId): ReadonlyMap<Hash, Outcome> {
  const rules = { manifest: result.basis.manifest, decided: result.decided, timeline: result.timeline };
  const known = result.byTeam.get(team) ?? [];
  const timed = known.map(({ fact, time }) => ({ fact, time: believedTime(result, fact) ?? time }));
  const outcomes: Outcome[] = [];
  for (const each of inDeviceOrder(timed).sort(compareTimed)) outcomes.push(outcomeOf(rules, each, outcomes));
  return new Map(outcomes.map((each) => [each.fact.id, each]));
}

/** A contest from before protocol 7 has no outcomes. */
function timingOf(
  { decided, timeline }: Result,
  { id, submitter }: LedgerSubmission,
  outcome: Outcome | undefined,
): Partial<LedgerSubmission> {
  if (outcome === undefined) {
    const at = actionInForce(decided, "accept-time", id)?.at as Instant | undefined;
    return at === undefined ? {} : { at, practice: isOverFor(timeline, submitter, at) };
  }
  const { at, status } = outcome;
  return {
    at,
    practice: status !== "counts",
    dismissed: status === "dismissed",
    afterEnd: (status === "counts" && isOverFor(timeline, submitter, at)) || undefined,
    heldOut: status === "counts" || status === "practice" || status === "dismissed" ? undefined : status,
  };
}

function overrideUnder(
  ledger: Ledger,
  { inForce }: Decided,
  submission: LedgerSubmission,
): LedgerSubmission["override"] {
  const ruling = inForce.get(`override/${submission.id}`);
  if (ruling === undefined || ruling.id === submission.ruledBy) return submission.override;
  return rulingOf(ledger, submission, ruling);
}
