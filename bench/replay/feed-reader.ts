/**
 * Ranks an event feed as a client of the Contest API does, by the rules in "Contest Control System Requirements",
 * "Scoring Data Generation". It shares no code with dikast, so that it can check the feed against the scoreboard.
 */

type Item = Readonly<Record<string, unknown>>;

export interface FeedLine {
  readonly type: string;
  readonly id: string | null;
  readonly data: Item;
}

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

interface Run {
  readonly team: string;
  readonly problem: string;
  readonly seconds: number;
  readonly isSolved: boolean;
  readonly costsPenalty: boolean;
  readonly score: number;
}

function secondsOf(reltime: unknown): number {
  return String(reltime)
    .split(":")
    .reduce((sum, part) => 60 * sum + Number(part), 0);
}

const wholeMinutes = (seconds: number): number => Math.floor(seconds / 60) * 60;

export function readFeed(lines: Iterable<FeedLine>): ReadFeed {
  const byType = Map.groupBy(lines, ({ type }) => type);
  const all = (type: string): Item[] => [...new Map(byType.get(type)?.map(({ id, data }) => [id, data])).values()];
  const [contest = {}] = all("contest");
  const teams = all("teams").filter((team) => team["hidden"] !== true);
  const shown = new Set(teams.map((team) => team["id"]));
  const types = new Map(all("judgement-types").map((type) => [type["id"], type]));
  const current = all("judgements").filter((judgement) => judgement["current"] !== false);
  const judgements = new Map(current.map((judgement) => [judgement["submission_id"], judgement]));
  const runs = all("submissions")
    .map((submission): Run => {
      const judgement = judgements.get(submission["id"]);
      const type = types.get(judgement?.["judgement_type_id"]);
      return {
        team: String(submission["team_id"]),
        problem: String(submission["problem_id"]),
        seconds: secondsOf(submission["contest_time"]),
        isSolved: type?.["solved"] === true,
        costsPenalty: type?.["penalty"] === true,
        score: Number(judgement?.["score"] ?? 0),
      };
    })
    .filter(({ team, seconds }) => shown.has(team) && seconds < secondsOf(contest["duration"]))
    .sort((a, b) => a.seconds - b.seconds);
  const byTeam = Map.groupBy(runs, ({ team }) => team);
  const totals = teams.map((team) => totalsOf(contest, team, byTeam.get(String(team["id"])) ?? [])).sort(compare);
  const rows: ReadRow[] = [];
  for (const [place, row] of totals.entries()) {
    const above = rows.at(-1);
    rows.push({ ...row, rank: above !== undefined && compare(above, row) === 0 ? above.rank : place + 1 });
  }
  return {
    rows,
    first: new Map(
      runs
        .filter(({ isSolved }) => isSolved)
        .reverse()
        .map(({ problem, team }) => [problem, team]),
    ),
    awards: new Map(all("awards").map((award) => [String(award["id"]), award["team_ids"] as string[]])),
  };
}

type Totals = Omit<ReadRow, "rank">;

function compare(a: Totals, b: Totals): number {
  return b.score - a.score || a.penaltySeconds - b.penaltySeconds || a.lastSeconds - b.lastSeconds;
}

/** It also follows the extensions that docs/reference/apis.md describes, such as `adjustment`. */
function totalsOf(contest: Item, team: Item, runs: readonly Run[]): Totals {
  const added = (team["adjustment"] ?? {}) as { readonly score?: number; readonly penalty_time?: number };
  const names = { team: String(team["id"]), name: String(team["name"]) };
  const byProblem = [...Map.groupBy(runs, ({ problem }) => problem).values()];
  if (contest["scoreboard_type"] === "score") {
    const points = byProblem.reduce((sum, own) => sum + Math.max(...own.map(({ score }) => score)), added.score ?? 0);
    const scale = 10 ** Number(contest["score_precision"] ?? 6);
    return {
      ...names,
      score: Math.round(Math.max(0, points) * scale + 1e-6) / scale,
      penaltySeconds: 0,
      lastSeconds: 0,
    };
  }
  const { penalty_time: stated, penalty_rounding: rounding } = contest;
  const penalty = typeof stated === "number" ? 60 * stated : secondsOf(stated);
  let [score, total, last] = [0, 60 * (added.penalty_time ?? 0), 0];
  for (const own of byProblem) {
    const solve = own.find(({ isSolved }) => isSolved);
    if (solve === undefined) continue;
    const time = rounding === undefined ? wholeMinutes(solve.seconds) : Math.floor(solve.seconds);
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
