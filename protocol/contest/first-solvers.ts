/**
 * Each division's first team to solve a problem fully with one submission, by the time of the receipt. Only ranked
 * teams count. While an earlier submission of the division waits for its verdict, no team is first yet.
 *
 * A *division* is a group of teams with its own ranks, and a *receipt* is the log's record of a submission. `ranked`
 * has the rules, the teams and their submissions. `hiddenFrom` is the start of the freeze, or null: submissions from
 * then on do not count here.
 */
import type { NodeId } from "../model/index.ts";
import { isFull, isPending } from "./cell.ts";
import { compareDivisions } from "./rows.ts";
import type { Ranked, ScoredProblem } from "./rules.ts";
import { compareText, countBefore, replaceIn } from "./sorted.ts";
import { competesForRank } from "./team-details.ts";
import { isScored, ownElapsedMs } from "./windows.ts";

/** A team's earliest submission to a problem that is a full solution, or may turn out to be one. */
interface Contender {
  readonly team: NodeId;
  readonly division: string;
  /** The receipt's time, or the time since the team's own start if teams start individually. */
  readonly at: number;
  /** Its position in the log, which breaks ties. */
  readonly index: number;
  readonly isJudged: boolean;
}

/** The race for one problem. */
export interface Race {
  /** Each team's contender. */
  readonly ofTeam: Map<NodeId, Contender>;
  /** The same contenders, sorted by division, and then the earliest first. */
  readonly contenders: Contender[];
  /** The first solver of each division that has one. */
  readonly winners: Map<string, NodeId>;
}

export function newRace(): Race {
  return { ofTeam: new Map(), contenders: [], winners: new Map() };
}

export function copyOfRace({ ofTeam, contenders, winners }: Race): Race {
  return { ofTeam: new Map(ofTeam), contenders: [...contenders], winners: new Map(winners) };
}

/** Reads the submissions of the `changed` teams again. Returns the teams that have become first or no longer are. */
export function updateRace(
  { ofTeam, contenders, winners }: Race,
  ranked: Ranked,
  problem: ScoredProblem,
  changed: ReadonlySet<NodeId>,
  hiddenFrom: number | null,
): readonly NodeId[] {
  const removed: Contender[] = [];
  const added: Contender[] = [];
  for (const team of changed) {
    const [before, after] = [ofTeam.get(team), contenderOf(ranked, problem, team, hiddenFrom)];
    if (before !== undefined) removed.push(before);
    if (after === undefined) ofTeam.delete(team);
    else {
      ofTeam.set(team, after);
      added.push(after);
    }
  }
  replaceIn(contenders, removed, added, compareContenders);

  // In each division that changed, the earliest contender wins once it is judged.
  const affected: NodeId[] = [];
  for (const division of new Set([...removed, ...added].map((contender) => contender.division))) {
    const earliest = contenders[countBefore(contenders, (contender) => contender.division < division)];
    const winner = earliest?.division === division && earliest.isJudged ? earliest.team : undefined;
    const former = winners.get(division);
    if (winner === former) continue;
    if (winner === undefined) winners.delete(division);
    else winners.set(division, winner);
    affected.push(...[former, winner].filter((team) => team !== undefined));
  }
  return affected;
}

function contenderOf(
  { rules, teams, submissions }: Ranked,
  problem: ScoredProblem,
  team: NodeId,
  hiddenFrom: number | null,
): Contender | undefined {
  const details = teams.get(team);
  if (details === undefined || !competesForRank(details)) return undefined;

  let first: Contender | undefined;
  for (const each of submissions.get(team) ?? []) {
    if (each.problem !== problem.id || !(isPending(each) || isFull(rules, problem, each))) continue;
    if (!isScored(rules, each) || (hiddenFrom !== null && each.at >= hiddenFrom)) continue;
    // With individual windows, the first team is the one that took the least time.
    const at = rules.starts === undefined ? each.at : ownElapsedMs(rules, team, each.at);
    const contender = { team, division: details.division ?? "", at, index: each.index, isJudged: !isPending(each) };
    if (first === undefined || compareContenders(contender, first) <= 0) first = contender;
  }
  return first;
}

function compareContenders(a: Contender, b: Contender): number {
  return compareDivisions(a, b) || a.at - b.at || a.index - b.index || compareText(a.team, b.team);
}
