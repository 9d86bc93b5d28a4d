/** What an organizer should know about a round's ghosts before it starts. */
import type { Contest } from "../../problems/packages/index.ts";
import type { ScoringRules } from "../../protocol/contest/index.ts";
import { formatDuration } from "../../protocol/model/format.ts";
import type { Instant } from "../../protocol/model/index.ts";
import { ghostBoardOf, ghostIdOf } from "./board.ts";
import { type Match, matchesOf } from "./matching.ts";
import type { GhostsFile } from "./recorded.ts";

export interface GhostsReport {
  readonly name: string;
  readonly teams: number;
  /** The real contest's. */
  readonly problems: GhostsFile["problems"];
  /** For each of the round's problems. */
  readonly matches: readonly (Match & { readonly id: string; readonly label: string; readonly name: string })[];
  /** Full sentences. */
  readonly notes: readonly string[];
}

type Ranking = Pick<Contest["settings"], "penalty" | "penaltyRounding" | "sharedRanks">;

export function reportOn(file: GhostsFile, contest: Contest): GhostsReport {
  const found = matchesOf(file, contest.problems);
  const matches = contest.problems.map(({ id, label, name }, at) => ({ id, label, name, ...(found[at] as Match) }));
  const missing = file.problems.filter((_, at) => !found.some(({ index }) => index === at)).map(({ label }) => label);
  const { duration, rules } = contest.settings;
  const notes = [
    rules === "score" && "The ghosts will not appear, because this round ranks by points.",
    missing.length === file.problems.length
      ? "The ghosts will not appear, because none of this round's problems is matched with one of theirs."
      : missing.length > 0 && `Their solves of ${missing.join(", ")} do not count, because this round lacks them.`,
    found.some(({ by }) => by === "letter") && "Some problems are matched only by their letters, so check them.",
    duration !== file.durationMs &&
      `Their contest lasted ${formatDuration(file.durationMs)}, and this round lasts ${formatDuration(duration)}.`,
    missing.length === 0 && noteOnRanks(file, contest.settings),
    ...file.notes,
  ].filter((note) => typeof note === "string");
  return { name: file.name, teams: file.teams.length, problems: file.problems, matches, notes };
}

export function reportLines({ name, teams, problems, matches, notes }: GhostsReport): readonly string[] {
  const pairs = matches.map(({ label, id, index }) => `${label} ${id} = ${problems[index ?? -1]?.label ?? "none"}`);
  return [`Ghosts: ${teams} of ${name}. Their letters: ${pairs.join(", ")}.`, ...notes.map((note) => `note: ${note}`)];
}

/** Undefined if the round's rules give the published ranks. */
function noteOnRanks(file: GhostsFile, own: Ranking): string | undefined {
  const moved = movedBy(file, own);
  if (moved === 0) return undefined;
  const lead = `Ghosts that this round's rules rank differently than was published: ${moved}.`;
  const better = (["solve", "total", "none"] as const).find(
    (penaltyRounding) => movedBy(file, { ...own, penaltyRounding }) === 0,
  );
  return better === undefined ? lead : `${lead} With "penalty_rounding: ${better}", none would be.`;
}

/** A file does not say how its ties were broken, so any rank within a tie agrees with it. */
function movedBy(file: GhostsFile, { penalty, penaltyRounding, sharedRanks }: Ranking): number {
  if (file.teams.every(({ rank }) => rank === undefined)) return 0;
  const ids = file.problems.map((_, index) => `${index}`);
  const rules: ScoringRules = {
    type: "icpc",
    startsAt: 0 as Instant,
    durationMs: file.durationMs,
    freezeMs: null,
    penaltyMinutes: penalty / 60_000,
    penaltyRounding: penaltyRounding === "solve" ? undefined : penaltyRounding,
    sharedRanks,
    compileErrorPenalty: false,
    scoreMode: "max",
    problems: ids.map((id) => ({ id, label: id, name: id, pointsMicros: 0, fullScoreMicros: null })),
  };
  const ranks = new Map(ghostBoardOf({ ...file, problems: ids }, rules).rows.map(({ team, rank }) => [team, rank]));
  const ties = Map.groupBy(file.teams, ({ rank }) => rank);
  return file.teams.filter(({ rank: published }, index) => {
    const rank = ranks.get(ghostIdOf(index)) ?? 0;
    return published !== undefined && (rank < published || rank >= published + (ties.get(published)?.length ?? 1));
  }).length;
}
