/** What an answer's steps would do to points and ranks. */
import { readableRejudging } from "../../../../sessions/index.ts";
import { changesScore, lacksResult } from "../../../../protocol/ledger/claims.ts";
import type { Ledger } from "../../../../protocol/ledger/state.ts";
import type { LedgerSubmission } from "../../../../protocol/ledger/submission.ts";
import { supposing } from "../../../../protocol/ledger/supposing.ts";
import type { Action, Hash, NodeId } from "../../../../protocol/model/index.ts";
import {
  contestGradesOf,
  decisionKey,
  type Marks,
  mergedBy,
  pointsFrom,
  weightedTotal,
} from "../../../classroom/rules/grades/index.ts";
import { resultsIn } from "../../../classroom/rules/results/index.ts";
import type { Preview, Standing } from "../index.ts";
import type { Step } from "./item.ts";
import type { Situation } from "./situation.ts";

/** A class fits, and a public round's reply stays small. */
const CHANGES_MAX = 50;

const current = new WeakMap<Situation, ReadonlyMap<NodeId, Standing>>();

/** Undefined if the steps touch no result. */
export function previewOf(situation: Situation, steps: readonly Step[]): Preview | undefined {
  const { lookup, state, ledger, marks } = situation;
  const actions = steps.flatMap((step) => actionsOf(ledger, step));
  const verdicts = new Map(steps.flatMap((step) => verdictsOf(situation, step)));
  const changesLog = actions.length + verdicts.size > 0 || steps.some(({ type }) => type === "finalize-again");
  const needsJudging = steps.some((step) => awaitsJudges(ledger, step));
  if (!changesLog && !steps.some(({ type }) => type === "mark"))
    return needsJudging ? { changes: [], more: 0, needsJudging } : undefined;
  const known = current.get(situation) ?? standingsIn(situation, ledger, marks);
  current.set(situation, known);
  const supposed = changesLog ? supposing(ledger, { actions, verdicts, at: state.now }) : ledger;
  const next = standingsIn(situation, supposed, marksAfter(marks, steps));
  const changes = [...new Set([...next.keys(), ...known.keys()])]
    .map((team) => ({ team, before: known.get(team) ?? UNRANKED, after: next.get(team) ?? UNRANKED }))
    .filter(({ before, after }) => scoresDiffer(before, after) || before.rank !== after.rank)
    .sort((a, b) => Number(scoresDiffer(b.before, b.after)) - Number(scoresDiffer(a.before, a.after)));
  return {
    changes: changes.slice(0, CHANGES_MAX).map((each) => ({ ...each, name: lookup.teamName(each.team) })),
    more: Math.max(0, changes.length - CHANGES_MAX),
    needsJudging,
  };
}

export function changesScoreOf({ ledger, state }: Situation, team: NodeId, steps: readonly Step[]): boolean {
  const actions = steps.flatMap((step) => actionsOf(ledger, step));
  return changesScore(ledger, team, actions, state.now);
}

const UNRANKED: Standing = { points: 0, rank: null, penaltyMinutes: 0 };

function scoresDiffer(before: Standing, after: Standing): boolean {
  return before.points !== after.points || before.penaltyMinutes !== after.penaltyMinutes;
}

/** A class is graded and not ranked. Someone who took part twice has one grade. */
function standingsIn({ lookup, isClass }: Situation, ledger: Ledger, marks: Marks): ReadonlyMap<NodeId, Standing> {
  const results = { ...resultsIn(ledger), marks };
  const { teams, problems } = contestGradesOf("", results);
  const ranks = new Map(isClass ? [] : results.board.rows.map(({ team, rank }) => [team, rank]));
  const personOf = (team: NodeId): string => (isClass && lookup.personOf(team)) || team;
  const inFixedOrder = isClass ? teams.toSorted((a, b) => (a.team < b.team ? -1 : 1)) : teams;
  return new Map(
    mergedBy(inFixedOrder, ({ team }) => personOf(team)).map((grade) => {
      const { micros, open } = weightedTotal(grade, problems);
      const points = open === "pending" ? null : pointsFrom(micros);
      return [grade.team, { points, rank: ranks.get(grade.team) || null, penaltyMinutes: grade.penalty }];
    }),
  );
}

function actionsOf({ facts }: Ledger, step: Step): readonly Action[] {
  if (step.type === "decide-held" && step.decision === "confirm")
    return [facts.result.decisions.get(step.command)?.action ?? []].flat();
  if (step.type !== "order") return [];
  const { command } = step;
  if (command.type === "override") {
    const { type, submission, verdict = null, pointsMicros = null, reason } = command;
    return [{ type, submission, ruling: { type: "open", verdict, pointsMicros, reason } }];
  }
  const movesTimes =
    command.type === "accept-time" || command.type === "reject-outage" || command.type === "correct-clock";
  return movesTimes || command.type === "dismiss" ? [command] : [];
}

function verdictsOf({ state, live }: Situation, step: Step): readonly (readonly [Hash, LedgerSubmission["verdict"]])[] {
  if (step.type !== "order" || step.command.type !== "rejudge-apply") return [];
  const rejudging = live.ledger.administration.rejudgings.get(step.command.rejudging);
  return rejudging === undefined ? [] : [...readableRejudging(state, rejudging).results];
}

function marksAfter(marks: Marks, steps: readonly Step[]): Marks {
  const decisions = new Map(Object.entries(marks.decisions));
  for (const step of steps) {
    if (step.type !== "mark") continue;
    if (step.decision === null) decisions.delete(decisionKey(step.team, step.problem));
    else decisions.set(decisionKey(step.team, step.problem), step.decision);
  }
  return { ...marks, decisions: Object.fromEntries(decisions) };
}

function awaitsJudges(ledger: Ledger, step: Step): boolean {
  if (step.type === "rejudge") return true;
  if (step.type === "settle") return step.blocker === "final-tests-due";
  if (step.type !== "order") return false;
  if (step.command.type !== "accept-time") return step.command.type === "replay";
  const submission = ledger.submissions.get(step.command.submission);
  return submission !== undefined && lacksResult(ledger, submission);
}
