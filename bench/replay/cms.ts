/** Replays the files of a CMS ranking server, and compares the ranks with the published ones. */
import { existsSync, readFileSync } from "node:fs";
import path from "node:path";
import { plainProblem } from "../../sim/contest/plain-manifest.ts";
import { type PublishedSubmission, replayed } from "./replayed.ts";

interface Task {
  readonly max_score: number;
  readonly score_precision: number;
}

interface Contest {
  readonly begin: number;
  readonly end: number;
  readonly score_precision: number;
}

interface Submission {
  readonly task: string;
  readonly time: number;
  readonly score: number;
  /** The points of each subtask. */
  readonly extra: readonly string[];
}

export interface CmsOutcome {
  readonly contestants: number;
  readonly submissions: number;
  readonly wrongRanks: { readonly scoreboard: readonly string[]; readonly feed: readonly string[] };
}

const micros = (points: number): number => Math.round(points * 1e6);

// This is how the ranking server's page rounds and sums.
const round = (points: number, decimals = 0): number => Math.round(points * 10 ** decimals) / 10 ** decimals;

/** `deductions` has the points that the jury took from contestants, by their ids. */
export function replayCms(folder: string, deductions: ReadonlyMap<string, number>): CmsOutcome {
  const read = <T>(file: string): Readonly<Record<string, T>> =>
    JSON.parse(readFileSync(path.join(folder, file), "utf8")) as Record<string, T>;
  const tasks = read<Task>("tasks/index.html");
  const days = Object.values(read<Contest>("contests/index.html"));
  const users = Object.keys(read("users/index.html"));
  const begin = Math.min(...days.map((day) => day.begin));
  const precision = Math.max(...days.map((day) => day.score_precision));
  const submissions = users
    .flatMap((user, team) => {
      const own = existsSync(path.join(folder, "sublist", user))
        ? Object.values(read<Submission>(`sublist/${user}`))
        : [];
      return own.map(({ task, time, score, extra }): PublishedSubmission => {
        const verdict = score === tasks[task]?.max_score ? "AC" : "WA";
        const groupScoresMicros = extra.map((part) => micros(Number(part)));
        return {
          team,
          problem: task,
          ms: (time - begin) * 1000,
          verdict,
          // Under `max_subtask`, CMS sums the subtasks, and does not use the submission's own score.
          scoreMicros: groupScoresMicros.reduce((sum, part) => sum + part, 0),
          groupScoresMicros,
        };
      });
    })
    .sort((a, b) => a.ms - b.ms);
  const { board, feed } = replayed({
    manifest: {
      // The files do not have the contestants' extra time.
      durationMs: (submissions.at(-1)?.ms ?? 0) + 1000,
      problems: Object.entries(tasks).map(([id, { max_score: full, score_precision: scorePrecision }]) =>
        plainProblem(id, { label: id, pointsMicros: micros(full), fullScoreMicros: micros(full), scorePrecision }),
      ),
      rules: {
        type: "ioi",
        penaltyMinutes: 0,
        freezeMs: null,
        compileErrorPenalty: false,
        scoreMode: "max_subtask",
        submissionIntervalMs: 0,
        scorePrecision: precision,
      },
    },
    teams: users.map((user) => ({ deductedMicros: micros(deductions.get(user) ?? 0) })),
    submissions,
    medals: null,
  });
  const scores = read<Readonly<Record<string, number>>>("scores");
  const totals = users.map((user) =>
    round(
      Object.entries(scores[user] ?? {}).reduce(
        (sum, [task, points]) => sum + round(points, tasks[task]?.score_precision),
        0,
      ),
      precision,
    ),
  );
  const wrongIn = (
    rows: readonly { readonly team: string; readonly rank: number; readonly score: number }[],
  ): string[] =>
    rows.flatMap(({ team, rank, score }) => {
      const total = totals[Number(team)] ?? 0;
      const published = 1 + totals.filter((other) => other > total).length;
      return rank === published && score === total
        ? []
        : [`${users[Number(team)]}: rank ${rank} with ${score}, not ${published} with ${total}`];
    });
  const scoreboard = wrongIn(board.rows.map((row) => ({ ...row, score: row.pointsMicros / 1e6 })));
  return {
    contestants: users.length,
    submissions: submissions.length,
    wrongRanks: { scoreboard, feed: wrongIn(feed.rows) },
  };
}
