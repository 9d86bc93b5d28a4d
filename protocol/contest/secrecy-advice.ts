/** What a level of `evaluators:` keeps secret, and how much it asks of the organizer's machines. */
import type { Manifest } from "../model/index.ts";
import { counted } from "../model/words.ts";

type Level = Manifest["evaluators"];

/** One or two sentences for the organizer. */
export function describeLevel(level: Level): string {
  if (level === "organizers")
    return "Only trusted judges see the hidden tests and the sources. Keep one online: without one, submissions wait.";
  if (level === "solvers")
    return "A contestant's machine judges only problems that its owner has solved. Trusted judges take the first solves, so keep one online.";
  return `"evaluators: ${level}" keeps nothing secret: every machine can read the hidden tests, and contestants' machines receive other contestants' sources. "evaluators: solvers" prevents that.`;
}

export interface JudgingLoad {
  readonly level: Level;
  readonly teams: number;
  readonly durationMs: number;
  readonly sessionMs: number;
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
/** A pool has three solvers for each member of a panel, and a solve takes about three submissions. */
const SUBMISSIONS_PER_PANEL_MEMBER = 9;

/** The cores that trusted judges need together so that no queue builds up at the peak. Zero if everyone judges. */
export function coresNeeded({ level, teams, durationMs, sessionMs, clusterSize, problems }: JudgingLoad): number {
  if (level !== "organizers" && level !== "solvers") return 0;
  const costs = problems.map(({ tests, timeMs, measuredMs = Infinity }) => {
    const guessedMs = timeMs * SHARE_OF_TIME_LIMIT;
    // Even where the tests are tiny, some submissions run into the limit once.
    return COMPILE_MS + Math.min(tests * guessedMs, guessedMs + tests * (TEST_OVERHEAD_MS + SLOWDOWN * measuredMs));
  });
  const perMs = (submissions: (index: number) => number): number =>
    costs.reduce((sum, cost, index) => sum + cost * submissions(index), 0) / durationMs;
  const early = Math.min(teams, SUBMISSIONS_PER_PANEL_MEMBER * clusterSize + (teams * sessionMs) / durationMs);
  const isShared = (index: number): boolean => level === "solvers" && problems[index]?.hasPanels === true;
  const peak = PEAK_FACTOR * perMs((index) => (isShared(index) ? early : teams));
  // There are no panels in the first session.
  return Math.max(
    1,
    Math.ceil(
      Math.max(
        peak,
        perMs(() => teams),
      ),
    ),
  );
}

export function describeCores(cores: number, teams: number): string {
  return `For ${counted(teams, "team")}, trusted judges need about ${counted(cores, "core")} in total (dikast sage --slots ${cores}).`;
}
