/**
 * What the evaluator, which schedules the sandbox's child processes, knows about a job from the moment it is queued
 * until it ends. A helper is a further process that runs some of the job's tests.
 */
import type { JudgeOptions } from "../../sandbox.ts";
import type { JobProgress } from "./job-progress.ts";
import type { Job, JobResult } from "./messages.ts";
import type { RunChild } from "./process-pool.ts";
import type { SharedTests } from "./shared-tests.ts";

/** Thrown for a job that this machine could not carry out. The judge then abstains: it gives no verdict. */
export class JobLost extends Error {
  override readonly name = "JobLost";
}

export interface QueuedJob {
  readonly job: Job;
  readonly options: JudgeOptions;
  /** The process that this job is pinned to, for as long as that process lives. */
  readonly child: RunChild | undefined;
  readonly resolve: (result: JobResult) => void;
  readonly reject: (error: unknown) => void;
  /** Cancels the job. It is set while the job runs. */
  stop: ((error: unknown) => void) | undefined;
  /** How many tests have been reported, so that a repeated job does not report them again. */
  reportedTests: number;
  /** A helper shares this with the job that it helps. */
  readonly progress: JobProgress;
  /** Present if the job can pause or get help. */
  readonly tests: SharedTests | undefined;
  /** True for the copy of a job that runs some of its tests in a further process. */
  readonly isHelper: boolean;
  /** True if its process was told to stop early. The judge error that it then returns is not a fault. */
  wasDismissed?: true;
}

/** True if the process ended without a verdict on the program: it failed, paused, or left the rest to another. */
export function isUndecided(outcome: JobResult): boolean {
  // JE stands for "judge error".
  return "result" in outcome && outcome.result.verdict === "JE";
}
