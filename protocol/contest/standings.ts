/**
 * The scoreboard as an incremental fold. Given new teams and submissions, it recomputes only what they affect. Equal
 * histories give equal scoreboards, in whatever order they were reported.
 *
 * A `Ranking` is a cached scoreboard. A change only marks its team and problem there, and the rows are recomputed when
 * the scoreboard is next read. `hiddenFrom` is the start of the freeze, from which verdicts are hidden, or null. The
 * rules' `starts` are the teams' own start times, in a contest where each team chooses when to begin.
 */
import type { NodeId } from "../model/index.ts";
import type { Board } from "./board.ts";
import { copyOfRanking, rank, type Ranking, update, wholeBoardOf } from "./ranking.ts";
import type { JudgedSubmission, ScoringRules, Team } from "./rules.ts";

export interface Standings {
  rules: ScoringRules;
  /** This table can change in place, so a cache of it must also watch {@link teamChangesIn}. */
  teams: ReadonlyMap<NodeId, Team>;
  /** Each team's submissions in log order. The lists are short, and take a third of the memory of maps. */
  readonly submissions: Map<NodeId, readonly JudgedSubmission[]>;
  /** The last frozen and the last unfrozen scoreboard, with the changes since. An organizer's node serves both. */
  shown: readonly Ranking[] | undefined;
}

/**
 * The teams by id, for each list of teams. Nodes in one process share the table for the same list, because a simulator
 * runs ten thousand of them.
 */
const tables = new WeakMap<readonly Team[], ReadonlyMap<NodeId, Team>>();

function tableOf(teams: readonly Team[]): ReadonlyMap<NodeId, Team> {
  const table = tables.get(teams) ?? new Map(teams.map((team) => [team.id, team]));
  tables.set(teams, table);
  return table;
}

export function newStandings(rules: ScoringRules, teams: readonly Team[]): Standings {
  return { rules, teams: tableOf(teams), submissions: new Map(), shown: undefined };
}

/** Replaces all teams, and marks those that were added, changed or removed. */
export function setTeams(standings: Standings, teams: readonly Team[]): void {
  const before = standings.teams;
  standings.teams = tableOf(teams);
  if (standings.shown === undefined) return;
  for (const id of before.keys()) if (!standings.teams.has(id)) markTeamChanged(standings, id);
  for (const team of teams) if (!isSame(before.get(team.id), team)) markTeamChanged(standings, team.id);
}

/** The tables that are changed in place, with the team of each change. All others may be shared, and never change. */
const teamChanges = new WeakMap<Standings["teams"], NodeId[]>();

/** The teams that {@link setTeam} has put into this table, in order. The list only grows. */
export function teamChangesIn(teams: Standings["teams"]): readonly NodeId[] {
  return teamChanges.get(teams) ?? [];
}

/** Replaces one team, or adds it after the others. */
export function setTeam(standings: Standings, team: Team): void {
  const changes = teamChanges.get(standings.teams) ?? [];
  // A table without changes may be shared, so it is copied before its first one.
  if (changes.length === 0) {
    standings.teams = new Map(standings.teams);
    teamChanges.set(standings.teams, changes);
  }
  (standings.teams as Map<NodeId, Team>).set(team.id, team);
  changes.push(team.id);
  markTeamChanged(standings, team.id);
}

/**
 * Makes `copy` use the table of teams of the standings that it was copied from. Returns how many of the table's changes
 * it has seen, which the next call takes as `seen`.
 */
export function shareTeams(copy: Standings, teams: Standings["teams"], seen: number): number {
  for (const id of teamChangesIn(copy.teams).slice(seen)) markTeamChanged(copy, id);
  if (copy.teams !== teams) setTeams(copy, [...teams.values()]);
  copy.teams = teams;
  return teamChangesIn(teams).length;
}

/** Called when the schedule may have changed, which includes most of the organizer's commands. */
export function setRules(standings: Standings, rules: ScoringRules): void {
  const { starts: oldStarts, ...oldRules } = standings.rules;
  const { starts, ...newRules } = rules;
  standings.rules = rules;

  // If only some teams' starts differ, only their rows are recomputed. Any other change can affect every row.
  const isSameKind = (oldStarts === undefined) === (starts === undefined);
  if (standings.shown === undefined || !isSameKind || !isSame(oldRules, newRules)) {
    standings.shown = undefined;
    return;
  }
  if (oldStarts === undefined || starts === undefined) return;
  for (const id of standings.teams.keys()) if (oldStarts[id] !== starts[id]) markTeamChanged(standings, id);
}

function isSame(a: object | undefined, b: object): boolean {
  return a === b || JSON.stringify(a) === JSON.stringify(b);
}

/** Replaces all of a team's submissions. They are in log order. */
export function recordTeam(standings: Standings, team: NodeId, submissions: readonly JudgedSubmission[]): void {
  standings.submissions.set(team, submissions);
  markTeamChanged(standings, team);
}

/** Removes a submission from the scoring. */
export function forget(standings: Standings, submission: JudgedSubmission): void {
  const { submitter, id } = submission;
  const remaining = standings.submissions.get(submitter)?.filter((entry) => entry.id !== id) ?? [];
  standings.submissions.set(submitter, remaining);
  markChanged(standings, submission);
}

/** Adds or replaces a submission. */
export function record(standings: Standings, submission: JudgedSubmission): void {
  const { submitter, id } = submission;
  const history = standings.submissions.get(submitter) ?? [];
  // The list stays in log order. The search goes backwards, because the submission is almost always among the last.
  let place = history.length;
  while (place > 0 && (history[place - 1] as JudgedSubmission).index > submission.index) place -= 1;
  const isReplacement = history[place - 1]?.id === id;
  standings.submissions.set(
    submitter,
    isReplacement ? history.with(place - 1, submission) : history.toSpliced(place, 0, submission),
  );
  markChanged(standings, submission);
}

/** Notes in each cached scoreboard that this team and this problem must be recomputed. */
function markChanged(
  { shown }: Standings,
  { submitter, problem }: Pick<JudgedSubmission, "submitter" | "problem">,
): void {
  for (const { changedTeams, changedProblems } of shown ?? []) {
    changedTeams.add(submitter);
    changedProblems.add(problem);
  }
}

function markTeamChanged(standings: Standings, submitter: NodeId): void {
  for (const { id } of standings.rules.problems) markChanged(standings, { submitter, problem: id });
}

/** Returns the same object until something changes. `hiddenFrom` is the start of the freeze, or null for no freeze. */
export function boardOf(standings: Standings, hiddenFrom: number | null): Board {
  return wholeBoardOf(rankingOf(standings, hiddenFrom));
}

/**
 * Like {@link boardOf}, but cheaper for a caller that needs only some rows. The next call changes the result in place.
 */
export function rankingOf(standings: Standings, hiddenFrom: number | null): Ranking {
  const cached = standings.shown?.find((ranking) => ranking.hiddenFrom === hiddenFrom);
  if (cached !== undefined) {
    update(cached, standings);
    return cached;
  }

  // The new scoreboard replaces the cached one of its kind, frozen or unfrozen, and the other kind stays.
  const ranking = rank(standings, hiddenFrom);
  const counterpart = standings.shown?.filter(({ head }) => head.frozen !== ranking.head.frozen) ?? [];
  standings.shown = [ranking, ...counterpart];
  return ranking;
}

/**
 * A copy for trying out other verdicts. It includes the cached scoreboard for `hiddenFrom`, so that only the changed
 * teams are ranked again.
 */
export function copyOfStandings(standings: Standings, hiddenFrom: number | null): Standings {
  const shown = [copyOfRanking(rankingOf(standings, hiddenFrom))];
  return {
    rules: standings.rules,
    teams: new Map(standings.teams),
    submissions: new Map(standings.submissions),
    shown,
  };
}

/**
 * The unfrozen scoreboard in the form whose hash organizers sign when they finalize. Every node rejects that command
 * unless the hash matches its own scoreboard, so this form can never change. In particular it always counts compile
 * errors as attempts, as the first release did. It is used only for the hash; people see {@link boardOf}.
 */
export function signedBoardOf({ rules, teams, submissions }: Standings): Board {
  const signed = { ...rules, signed: true } as const;
  return wholeBoardOf(rank({ rules: signed, teams, submissions }, null));
}
