/** When a contest runs, kept beside its store so that contests can be listed without opening them. */
import * as v from "valibot";
import { currentTime } from "../../../system/clock/index.ts";
import { stateFile } from "../../../system/files/index.ts";

const time = v.nullable(v.number());
const saved = v.object({
  startsAt: time,
  endsAt: time,
  isFinal: v.boolean(),
  awaitsNodes: v.optional(v.boolean()),
  awaitsReruns: v.optional(v.boolean()),
  addedAt: v.optional(v.number()),
  organizes: v.optional(v.boolean()),
  passesOnStandbys: v.optional(v.boolean()),
  isEarlier: v.optional(v.boolean()),
  clockOffsetMs: v.optional(v.number()),
  testsGivenOut: v.optional(v.record(v.string(), v.picklist(["published", "solvers"]))),
});
export const SCHEDULE_FILE = stateFile("schedule.json", saved, { hasSpare: false });

export interface Schedule {
  /** Null if the organizer starts the contest by hand and has not done so yet. */
  readonly startsAt: number | null;
  /** Null before the start, and during a pause. */
  readonly endsAt: number | null;
  readonly isFinal: boolean;
  /** The results are final, but some nodes have not been heard since before the end, and may still bring work. */
  readonly awaitsNodes?: boolean | undefined;
  /** The results are final, but the contestants' nodes have yet to rerun what the organizer's machines judged alone. */
  readonly awaitsReruns?: boolean | undefined;
  /** When this machine created or joined the contest. Undefined if that was before 0.8.0. */
  readonly addedAt?: number | undefined;
  /** This machine may issue admin commands. A transfer can change that. */
  readonly organizes?: boolean | undefined;
  /** It has standbys, and they may follow to its club's next round. */
  readonly passesOnStandbys?: boolean | undefined;
  /** It is of an earlier protocol. Undefined if it was last opened by 0.11.0 or earlier. */
  readonly isEarlier?: boolean | undefined;
  /** While it is open and the system's clock is wrong: what must be added to that clock to get the contest's time. */
  readonly clockOffsetMs?: number | undefined;
  /** At an organizer: how contestants have got secret tests, by problem. Undefined up to 0.11.0. */
  readonly testsGivenOut?: Readonly<Record<string, "published" | "solvers">> | undefined;
}

export type Stage = "upcoming" | "running" | "finished";

export function stageOf({ startsAt, endsAt, isFinal, clockOffsetMs = 0 }: Schedule, systemMs: number): Stage {
  const nowMs = systemMs + clockOffsetMs;
  if (isFinal || (endsAt !== null && endsAt <= nowMs)) return "finished";
  return startsAt === null || startsAt > nowMs ? "upcoming" : "running";
}

/** Undefined if the contest was last opened by 0.3.0 or earlier, or if the file is damaged. */
export function scheduleIn(directory: string): Schedule | undefined {
  return SCHEDULE_FILE.read(directory);
}

/** The time by which these contests run. A closed contest has no time of its own, so only the open ones count. */
export function timeIn(contests: readonly { readonly directory: string; readonly isRunning: boolean }[]): number {
  const offsets = contests.flatMap(({ directory, isRunning }) =>
    isRunning ? (scheduleIn(directory)?.clockOffsetMs ?? []) : [],
  );
  return currentTime() + (offsets[0] ?? 0);
}

/** False if the schedule is unknown. */
export function isFinished(directory: string): boolean {
  const schedule = scheduleIn(directory);
  return schedule !== undefined && stageOf(schedule, currentTime()) === "finished";
}
