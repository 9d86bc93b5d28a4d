/** The one form into which every format is read, and the checks that they share. */
import { PROBLEMS_MAX } from "../../protocol/model/messages/manifest.ts";
import type { Verdict } from "../../protocol/model/verdict.ts";

/** A World Finals' feed with every test run has 40 MB, and a string cannot be much longer than twice this. */
export const STANDINGS_BYTES_MAX = 256 * 1024 * 1024;
/** The largest online rounds have about 40,000 contestants and 200,000 submissions. */
const TEAMS_MAX = 200_000;
export const SUBMISSIONS_MAX = 1_000_000;

/** The message says what is wrong with a file, and can follow its name and a colon. */
export class StandingsError extends Error {
  override readonly name = "StandingsError";
}

export interface RecordedSubmission {
  /** Since the start. */
  readonly ms: number;
  /** Indexes into the contest's teams and problems. */
  readonly team: number;
  readonly problem: number;
  /** Null if the file has none, as in a frozen scoreboard. */
  readonly verdict: Verdict | null;
  readonly costsPenalty: boolean;
  /** Only an event feed of a contest with points has it. */
  readonly score?: number;
}

/** The tries that a ranklist counts in one cell, but whose times it does not give. */
export interface UntimedTries {
  readonly team: number;
  readonly problem: number;
  /** In their order. */
  readonly verdicts: readonly (Verdict | null)[];
  /** The time of the solve, or the contest's end. */
  readonly beforeMs: number;
}

export interface RecordedContest {
  readonly format: "event feed" | "ranklist" | "ghost file" | "archive";
  /** Empty if the file has none, and so is a problem's. */
  readonly name: string;
  readonly durationMs: number;
  readonly problems: readonly { readonly id: string; readonly label: string; readonly name: string }[];
  readonly teams: readonly {
    readonly id: string;
    readonly name: string;
    readonly isOfficial: boolean;
    /** Only a ranklist and an archive state it, for their official teams. */
    readonly rank?: number;
  }[];
  /** Those made during the contest, earliest first. */
  readonly submissions: readonly RecordedSubmission[];
  /** Those made before the start or after the end. */
  readonly outside: readonly RecordedSubmission[];
  readonly untimed: readonly UntimedTries[];
  /** A minute or a second if all times are whole ones, and otherwise 1. */
  readonly resolutionMs: number;
  /** Sentences about what is odd in the file, or was left out. */
  readonly notes: readonly string[];
}

/** Submissions with equal times keep their order. @throws StandingsError */
export function recordedContest(read: Omit<RecordedContest, "outside" | "resolutionMs">): RecordedContest {
  const { durationMs, problems, teams } = read;
  if (!(durationMs > 0 && Number.isFinite(durationMs))) throw new StandingsError("the contest has no duration");
  checkCount(problems.length, PROBLEMS_MAX, "problems");
  checkCount(teams.length, TEAMS_MAX, "teams");
  checkCount(read.submissions.length, SUBMISSIONS_MAX, "submissions");
  const isInside = ({ ms }: RecordedSubmission): boolean => ms >= 0 && ms < durationMs;
  const sorted = read.submissions.toSorted((a, b) => a.ms - b.ms);
  const submissions = sorted.filter(isInside);
  return {
    ...read,
    submissions,
    outside: sorted.filter((each) => !isInside(each)),
    resolutionMs: [60_000, 1000].find((unitMs) => submissions.every(({ ms }) => ms % unitMs === 0)) ?? 1,
  };
}

export function checkCount(count: number, max: number, things: string): void {
  if (count > max) throw new StandingsError(`it has more than ${max.toLocaleString("en-US")} ${things}`);
}

/** A value from the file, short enough for a message. */
export function quoted(value: unknown): string {
  if (typeof value === "object" && value !== null) return Array.isArray(value) ? "a list" : "an object";
  return JSON.stringify(typeof value === "string" ? value.slice(0, 40) : (value ?? null));
}
