/**
 * Ranks an event feed as a client of the Contest API does, by the rules in "Contest Control System Requirements",
 * "Scoring Data Generation". It shares no code with dikast's scoring or with the writer of its feed, so that it can
 * check the one against the other.
 */
import {
  contestOfFeed,
  Feed,
  type FeedItem as Item,
  type RecordedSubmission,
  reltimeMs,
} from "../../problems/standings/index.ts";

export interface ReadRow {
  readonly team: string;
  readonly name: string;
  readonly rank: number;
  /** Problems solved, or points. */
  readonly score: number;
  readonly penaltySeconds: number;
  readonly lastSeconds: number;
}

export interface ReadFeed {
  /** The teams that are not hidden, best first. */
  readonly rows: readonly ReadRow[];
  /** The team that solved each problem first, by the problem's id. */
  readonly first: ReadonlyMap<string, string>;
  /** The teams of each award that the feed states, by its id. */
  readonly awards: ReadonlyMap<string, readonly string[]>;
}

const wholeMinutes = (seconds: number): number => Math.floor(seconds / 60) * 60;

export function readFeed(events: Iterable<unknown>): ReadFeed {
  const feed = new Feed();
  for (const event of events) feed.add(event, "an event");
  const { teams, problems, submissions } = contestOfFeed(feed);
  const [contest = {}] = feed.all("contest");
  const runs = submissions.filter(({ team }) => teams[team]?.isOfficial);
  const byTeam = Map.groupBy(runs, ({ team }) => team);
  const totals = feed
    .all("teams")
    .flatMap((team, index) => (teams[index]?.isOfficial ? [totalsOf(contest, team, byTeam.get(index) ?? [])] : []))
    .sort(compare);
  const rows: ReadRow[] = [];
  for (const [place, row] of totals.entries()) {
    const above = rows.at(-1);
    rows.push({ ...row, rank: above !== undefined && compare(above, row) === 0 ? above.rank : place + 1 });
  }
  return {
    rows,
    first: new Map(
      runs
        .filter(({ verdict }) => verdict === "AC")
        .reverse()
        .map(({ problem, team }) => [problems[problem]?.id ?? "", teams[team]?.id ?? ""]),
    ),
    awards: new Map(feed.all("awards").map((award) => [String(award["id"]), award["team_ids"] as string[]])),
  };
}

type Totals = Omit<ReadRow, "rank">;

function compare(a: Totals, b: Totals): number {
  return b.score - a.score || a.penaltySeconds - b.penaltySeconds || a.lastSeconds - b.lastSeconds;
}

/** It also follows the extensions that docs/guides/tools.md describes, such as `adjustment`. */
function totalsOf(contest: Item, team: Item, runs: readonly RecordedSubmission[]): Totals {
  const added = (team["adjustment"] ?? {}) as { readonly score?: number; readonly penalty_time?: number };
  const names = { team: String(team["id"]), name: String(team["name"]) };
  const byProblem = [...Map.groupBy(runs, ({ problem }) => problem).values()];
  if (contest["scoreboard_type"] === "score") {
    const points = byProblem.reduce(
      (sum, own) => sum + Math.max(...own.map(({ score = 0 }) => score)),
      added.score ?? 0,
    );
    const scale = 10 ** Number(contest["score_precision"] ?? 6);
    return {
      ...names,
      score: Math.round(Math.max(0, points) * scale + 1e-6) / scale,
      penaltySeconds: 0,
      lastSeconds: 0,
    };
  }
  const { penalty_time: stated, penalty_rounding: rounding } = contest;
  const penalty = typeof stated === "number" ? 60 * stated : reltimeMs(stated, "the penalty") / 1000;
  let [score, total, last] = [0, 60 * (added.penalty_time ?? 0), 0];
  for (const own of byProblem) {
    const solve = own.find(({ verdict }) => verdict === "AC");
    if (solve === undefined) continue;
    const time = rounding === undefined ? wholeMinutes(solve.ms / 1000) : Math.floor(solve.ms / 1000);
    score += 1;
    total += time + penalty * own.slice(0, own.indexOf(solve)).filter(({ costsPenalty }) => costsPenalty).length;
    last = Math.max(last, time);
  }
  const rounded = rounding === "none" ? Math.floor : wholeMinutes;
  return {
    ...names,
    score,
    penaltySeconds: rounded(Math.max(0, total)),
    lastSeconds: contest["shared_ranks"] === true ? 0 : rounded(last),
  };
}
