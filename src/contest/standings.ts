/**
 * The scoreboard as an incremental fold. Given new teams and submissions, it recomputes only what they affect. Equal
 * histories give equal scoreboards, in whatever order they were reported.
 */
import type { NodeId } from "../model/index.ts";
import type { Board } from "./board.ts";
import { rank, type Ranking } from "./ranking.ts";
import type { JudgedSubmission, ScoringRules, Team } from "./rules.ts";

export interface Standings {
  rules: ScoringRules;
  teams: ReadonlyMap<NodeId, Team>;
  /** By team, in the log's order. Few have many: a list takes a third of what a map does. */
  readonly submissions: Map<NodeId, readonly JudgedSubmission[]>;
  /** The last scoreboard and the changes since, one for each value of `hiddenFrom`. */
  shown: Ranking | undefined;
}

/** Machines of one process that begin with the same list share its table: a simulator runs ten thousand of them. */
const tables = new WeakMap<readonly Team[], ReadonlyMap<NodeId, Team>>();

function tableOf(teams: readonly Team[]): ReadonlyMap<NodeId, Team> {
  const known = tables.get(teams) ?? new Map(teams.map((team) => [team.id, team]));
  tables.set(teams, known);
  return known;
}

export function newStandings(rules: ScoringRules, teams: readonly Team[]): Standings {
  return { rules, teams: tableOf(teams), submissions: new Map(), shown: undefined };
}

export function setTeams(standings: Standings, teams: readonly Team[]): void {
  standings.teams = tableOf(teams);
  standings.shown = undefined;
}

/** The end moved, or a pause began or ended. */
export function setRules(standings: Standings, rules: ScoringRules): void {
  standings.rules = rules;
  standings.shown = undefined;
}

/** A submission that counts for nothing from here on. */
export function forget(standings: Standings, submission: JudgedSubmission): void {
  const { submitter, id } = submission;
  const left = standings.submissions.get(submitter)?.filter((each) => each.id !== id) ?? [];
  standings.submissions.set(submitter, left);
  touch(standings, submission);
}

/** Adds a submission, or replaces what was known of it. */
export function record(standings: Standings, submission: JudgedSubmission): void {
  const { submitter, id } = submission;
  const known = standings.submissions.get(submitter) ?? [];
  // Stays in log order. The reported submission is almost always new, or among the last ones.
  let place = known.length;
  while (place > 0 && (known[place - 1] as JudgedSubmission).index > submission.index) place -= 1;
  const isKnown = known[place - 1]?.id === id;
  standings.submissions.set(
    submitter,
    isKnown ? known.with(place - 1, submission) : known.toSpliced(place, 0, submission),
  );
  touch(standings, submission);
}

function touch({ shown }: Standings, { submitter, problem }: JudgedSubmission): void {
  shown?.changedTeams.add(submitter);
  shown?.changedProblems.add(problem);
}

/** The same object until something changes. `hiddenFrom`: the freeze's instant, null for the whole truth. */
export function boardOf(standings: Standings, hiddenFrom: number | null): Board {
  const before = standings.shown?.hiddenFrom === hiddenFrom ? standings.shown : undefined;
  if (before !== undefined && before.changedTeams.size === 0) return before.board;
  standings.shown = rank(standings, hiddenFrom, before);
  return standings.shown.board;
}

/**
 * The whole board in the form whose hash organizers sign when they finalize. Every node folds that order and holds it
 * void unless the hash is its own board's, so this form can never change: contests that were finalized before compile
 * errors stopped to count as tries counted them here, and nodes of both versions agree on it. It is computed only for
 * the hash; what people see is {@link boardOf}.
 */
export function signedBoardOf({ rules, teams, submissions }: Standings): Board {
  const signed = { ...rules, signed: true } as const;
  return rank({ rules: signed, teams, submissions }, null).board;
}
