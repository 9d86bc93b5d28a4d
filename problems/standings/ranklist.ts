/** The Standard Ranklist (srk). A cell lists its submissions, or has only a count and the time of the solve. */
import * as v from "valibot";
import {
  checkCount,
  quoted,
  type RecordedContest,
  recordedContest,
  type RecordedSubmission,
  StandingsError,
  SUBMISSIONS_MAX,
  type UntimedTries,
} from "./contest.ts";
import { VerdictReader } from "./verdicts.ts";

const UNIT_MS = { ms: 1, s: 1000, min: 60_000, h: 3_600_000, d: 86_400_000 } as const;
const FREE_BY_DEFAULT = ["FB", "AC", "?", "NOUT", "CE", "UKE", null];

const TIME = v.tuple([v.pipe(v.number(), v.finite()), v.picklist(["ms", "s", "min", "h", "d"])]);
const RESULT = v.nullish(v.string(), null);
const CELL = v.object({
  result: RESULT,
  time: v.nullish(TIME),
  tries: v.nullish(v.pipe(v.number(), v.integer(), v.minValue(0)), 0),
  solutions: v.nullish(v.array(v.object({ result: RESULT, time: TIME })), []),
});
/** A name may come in several languages. */
const NAME = v.pipe(
  v.union([v.string(), v.object({ fallback: v.string() })]),
  v.transform((name) => (typeof name === "string" ? name : name.fallback)),
);
const RANKLIST = v.object({
  contest: v.object({ duration: TIME, title: v.nullish(NAME, "") }),
  problems: v.array(v.object({ alias: v.nullish(v.string()), title: v.nullish(NAME, "") })),
  sorter: v.nullish(
    v.object({
      algorithm: v.string(),
      config: v.nullish(
        v.object({
          noPenaltyResults: v.nullish(v.array(RESULT)),
          rankingTimePrecision: v.nullish(v.string()),
          penalty: v.nullish(TIME),
        }),
      ),
    }),
  ),
  rows: v.array(
    v.object({
      user: v.object({ name: NAME, official: v.nullish(v.boolean(), true) }),
      score: v.object({ value: v.number(), time: v.nullish(TIME) }),
      statuses: v.array(CELL),
    }),
  ),
});

type Ranklist = v.InferOutput<typeof RANKLIST>;
type Cell = v.InferOutput<typeof CELL>;
export type RanklistTime = readonly [amount: number, unit: keyof typeof UNIT_MS];

export const msOf = ([amount, unit]: RanklistTime = [0, "ms"]): number => Math.round(amount * UNIT_MS[unit]);
export const isSolve = (result: string | null): boolean => result === "AC" || result === "FB";

/** A team's and a problem's id is its index. @throws StandingsError */
export function contestOfRanklist(json: unknown): RecordedContest {
  const list = parsed(json);
  const durationMs = msOf(list.contest.duration);
  const free = list.sorter?.config?.noPenaltyResults ?? FREE_BY_DEFAULT;
  const verdicts = new VerdictReader();
  const cells = list.rows.flatMap(({ statuses }, team) => statuses.map((cell, problem) => ({ cell, team, problem })));
  const tries = cells.reduce((sum, { cell }) => sum + Math.max(cell.tries, cell.solutions.length), 0);
  checkCount(tries, SUBMISSIONS_MAX, "submissions");
  // Only the mark says which of two solves with the same published time came first.
  const submissions = cells
    .toSorted((a, b) => Number(b.cell.result === "FB") - Number(a.cell.result === "FB"))
    .flatMap(({ cell, team, problem }) =>
      timedIn(cell).map(({ result, time }): RecordedSubmission => {
        const costsPenalty = !isSolve(result) && !free.includes(result);
        return { ms: msOf(time), team, problem, verdict: verdicts.read(result), costsPenalty };
      }),
    );
  const contest = recordedContest({
    format: "ranklist",
    name: list.contest.title,
    durationMs,
    problems: list.problems.map(({ alias, title }, at) => ({ id: `${at}`, label: alias ?? `${at + 1}`, name: title })),
    teams: teamsIn(list),
    submissions,
    untimed: cells
      .map(({ cell, team, problem }) => ({ team, problem, ...untimedIn(cell, durationMs) }))
      .filter((each) => each.verdicts.length > 0),
    notes: verdicts.notes(),
  });
  return { ...contest, notes: [...contest.notes, ...contradictions(list, contest), ...penaltyNotes(list, contest)] };
}

/** The rows are in their published order, and neighbours with equal totals share a rank. */
function teamsIn({ rows, sorter }: Ranklist): RecordedContest["teams"] {
  const unitMs = sorter?.config?.rankingTimePrecision === "min" ? UNIT_MS.min : 1;
  let above = { totals: "", rank: 0, place: 0 };
  return rows.map(({ user: { name, official }, score }, index) => {
    if (!official) return { id: `${index}`, name, isOfficial: false };
    const [totals, place] = [`${score.value} ${Math.floor(msOf(score.time ?? undefined) / unitMs)}`, above.place + 1];
    above = { totals, rank: totals === above.totals ? above.rank : place, place };
    return { id: `${index}`, name, isOfficial: true, rank: above.rank };
  });
}

function parsed(json: unknown): Ranklist {
  const { success, output, issues } = v.safeParse(RANKLIST, json, { abortEarly: true });
  if (!success) {
    const [issue] = issues;
    const fault = issue.input === undefined ? "is missing" : `cannot be ${quoted(issue.input)}`;
    throw new StandingsError(`the ranklist's ${v.getDotPath(issue) ?? "content"} ${fault}`);
  }
  const uneven = output.rows.findIndex(({ statuses }) => statuses.length !== output.problems.length);
  if (uneven >= 0) throw new StandingsError(`the ranklist's rows.${uneven} does not have one status for each problem`);
  return output;
}

/** The time in a cell without a solve has no defined meaning, and is often 0. */
function timedIn({ result, time, solutions }: Cell): Cell["solutions"] {
  if (solutions.length > 0) return solutions;
  return isSolve(result) && time != null ? [{ result, time }] : [];
}

function untimedIn(cell: Cell, durationMs: number): Pick<UntimedTries, "verdicts" | "beforeMs"> {
  const timed = timedIn(cell);
  const solve = timed.find(({ result }) => isSolve(result));
  const hasUntimedSolve = isSolve(cell.result) && timed.length === 0;
  const length = Math.max(cell.tries - timed.length, Number(hasUntimedSolve));
  const rejected = cell.result === "?" ? null : "WA";
  return {
    verdicts: Array.from({ length }, (_, index) => (hasUntimedSolve && index === length - 1 ? "AC" : rejected)),
    beforeMs: Math.min(durationMs, solve === undefined ? durationMs : msOf(solve.time)),
  };
}

/** Under ICPC rules, a row's score is its number of solves. */
function contradictions({ sorter, rows }: Ranklist, { submissions, untimed }: RecordedContest): readonly string[] {
  if (sorter?.algorithm !== "ICPC") return [];
  const solves = [
    ...submissions.filter(({ verdict }) => verdict === "AC"),
    ...untimed.filter(({ verdicts }) => verdicts.includes("AC")),
  ];
  const byTeam = Map.groupBy(solves, ({ team }) => team);
  const solvedBy = (team: number): number => new Set(byTeam.get(team)?.map(({ problem }) => problem)).size;
  const { length } = rows.filter(({ score }, team) => score.value !== solvedBy(team));
  return length === 0 ? [] : [`Teams whose published score differs from their solves during the contest: ${length}.`];
}

const keyOf = ({ team, problem }: Pick<UntimedTries, "team" | "problem">): string => `${team}/${problem}`;

const sum = (values: readonly number[]): number => values.reduce((total, each) => total + each, 0);

/** Many files have the minute of each solve, but totals that were summed from its second. */
function penaltyNotes({ sorter, rows }: Ranklist, { submissions, untimed }: RecordedContest): readonly string[] {
  if (sorter?.algorithm !== "ICPC") return [];
  const penaltyMs = msOf(sorter.config?.penalty ?? [20, "min"]);
  const untimedCounts = new Map(untimed.map((each) => [keyOf(each), each.verdicts.length]));
  const times = rows.map((): number[] => []);
  for (const [key, tries] of Map.groupBy(submissions, keyOf)) {
    const solve = tries.find(({ verdict }) => verdict === "AC");
    if (solve === undefined) continue;
    const wrong = tries.slice(0, tries.indexOf(solve)).filter(({ costsPenalty }) => costsPenalty).length;
    times[solve.team]?.push(solve.ms + (wrong + (untimedCounts.get(key) ?? 0)) * penaltyMs);
  }
  const minutes = (ms: number): number => Math.floor(ms / UNIT_MS.min);
  const { length } = rows.filter(({ score: { time } }, team) => {
    const own = times[team] ?? [];
    return time != null && ![sum(own.map(minutes)), minutes(sum(own))].includes(minutes(msOf(time)));
  });
  return [
    ...(penaltyMs === 20 * UNIT_MS.min ? [] : [`A rejected try cost ${penaltyMs / UNIT_MS.min} minutes there.`]),
    ...(length === 0 ? [] : [`Teams whose published penalty does not follow from the file's own times: ${length}.`]),
  ];
}
