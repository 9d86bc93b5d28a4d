/** What a level of `evaluators:` keeps secret, and how much it asks of the organizer's machines. */
import type { Manifest } from "../model/index.ts";
import { counted } from "../model/words.ts";

type Level = Manifest["evaluators"];

/** That of a contest whose settings name none. */
export const DEFAULT_CLUSTER_SIZE = 5;

/** How many other contestants' nodes must have solved a problem to judge it. Browsers do not count. */
export const SOLVERS_NEEDED = 3;

/** A few sentences for the organizer. With `hasKnownTests`, contestants have had some of the tests before. */
export function describeLevel(level: Level, hasKnownTests = false): string {
  if (level === "organizers")
    return `Only trusted judges see ${hasKnownTests ? "" : "the hidden tests and "}the sources. Keep one online: without one, submissions wait.`;
  if (level === "solvers")
    return "Once three contestants who run dikast have solved a problem, their machines judge it by majority. A contestant's machine judges only problems that its owner has solved. Keep a trusted judge online: it judges until then and during the freeze, and confirms every verdict.";
  return `"evaluators: ${level}" keeps nothing secret: every machine can read the hidden tests, and contestants' machines receive other contestants' sources. "evaluators: solvers" prevents that. Your machines still confirm every verdict, and judge everything if fewer than three contestants run dikast.`;
}

export interface JudgingLoad {
  readonly level: Level;
  readonly teams: number;
  readonly durationMs: number;
  readonly clusterSize: number;
  readonly problems: readonly {
    readonly tests: number;
    readonly timeMs: number;
    /** The slowest test of any accepted reference solution, if they were run. */
    readonly measuredMs?: number | undefined;
    /** False if the problem has final tests or no fixed maximum score. Only trusted judges take it then. */
    readonly hasPanels: boolean;
  }[];
}

/** Typical of ICPC regionals: one submission for each team and problem, and a peak of four times the average. */
const PEAK_FACTOR = 4;
const COMPILE_MS = 2000;
/** Most runs stop early or finish well within the limit. */
const SHARE_OF_TIME_LIMIT = 0.2;
/** Starting a program and checking its output. */
const TEST_OVERHEAD_MS = 5;
/** Contestants' solutions are slower than the jury's. */
const SLOWDOWN = 2;
/** A solve takes about three submissions. */
const SUBMISSIONS_PER_SOLVE = 3;

/**
 * The cores that trusted judges need together so that no queue builds up at the peak. They also run again what
 * contestants' machines have judged. That can wait for an idle moment, but has to be done by the end.
 */
export function coresNeeded({ level, teams, durationMs, problems }: JudgingLoad): number {
  const costs = problems.map(({ tests, timeMs, measuredMs = Infinity }) => {
    const guessedMs = timeMs * SHARE_OF_TIME_LIMIT;
    // Even where the tests are tiny, some submissions run into the limit once.
    return COMPILE_MS + Math.min(tests * guessedMs, guessedMs + tests * (TEST_OVERHEAD_MS + SLOWDOWN * measuredMs));
  });
  const perMs = (submissions: (index: number) => number): number =>
    costs.reduce((sum, cost, index) => sum + cost * submissions(index), 0) / durationMs;
  const early = Math.min(teams, SUBMISSIONS_PER_SOLVE * SOLVERS_NEEDED);
  const firstVerdicts = (index: number): number => {
    if (level !== "organizers" && level !== "solvers") return 0;
    return level === "solvers" && problems[index]?.hasPanels === true ? early : teams;
  };
  const [peak, average] = [PEAK_FACTOR * perMs(firstVerdicts), perMs(() => teams)];
  return Math.max(1, Math.ceil(Math.max(peak, average)));
}

export function describeCores(cores: number, teams: number): string {
  return `For ${counted(teams, "team")}, trusted judges need about ${counted(cores, "core")} in total (dikast sage --slots ${cores}).`;
}
