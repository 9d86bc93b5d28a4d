/** What a submission's run on one test needs, and the outcomes that every kind of problem shares. */
import { describeCause } from "../../protocol/model/explanation.ts";
import type { FileIo, TestCase } from "../../protocol/model/problem.ts";
import type { Verdict } from "../../protocol/model/verdict.ts";
import type { Program, RunLimits, RunOutcome, RunStatus } from "../engine.ts";
import type { SubmittedCode } from "./prompts.ts";
import { JudgeError } from "./engine.ts";
import { causeOfStatus } from "./explanation.ts";
import type { Callee } from "./functions/call.ts";
import type { TestScore } from "./grading.ts";
import { missingModuleIn } from "./hints.ts";
import type { TestOutcome, TestRecorder } from "./report.ts";

export interface TestRun {
  readonly submission: Program;
  /** With it, a sample that fails only because of a prompt says so. */
  readonly code?: SubmittedCode;
  readonly limits: RunLimits;
  readonly test: TestCase;
  readonly packageDirectory: string;
  /** More than 1 for multi-pass problems. */
  readonly passesMax: number;
  /** Whether the submission may write files beside it; the embedded sandbox alone can let it. */
  readonly fileWriting: boolean;
  readonly fileIo?: FileIo | undefined;
  /** Present in a function problem. */
  readonly callee?: Callee | undefined;
  readonly endsWithInput?: boolean | undefined;
  readonly recorder?: TestRecorder | undefined;
  /** A custom input that replaces the test's files. Without `ownAnswer`, any output is accepted. */
  readonly ownInput?: Uint8Array | undefined;
  readonly ownAnswer?: Uint8Array | undefined;
  /** With `ownInput`: the outcome has the answer that this submission gives. */
  readonly makesAnswer?: boolean;
}

export const NO_SCORE: TestScore = { type: "none" };
export const NOTHING = new Uint8Array(0);

export function measured({ cost, memoryBytes, missedFile, stderr }: RunOutcome, judged: Judged): TestOutcome {
  // A program may probe for a local input file and then use standard input.
  const needsHint = missedFile === true && (judged.verdict !== "AC" || judged === ENDED_WELL);
  const missingModule = judged.verdict === "RE" ? missingModuleIn(stderr) : undefined;
  return {
    ...judged,
    cost,
    memoryBytes,
    ...(needsHint ? { missedFile } : {}),
    ...(missingModule && { missingModule }),
  };
}

/** The program hit a limit or failed. */
export function stopped(outcome: RunOutcome, verdict: Verdict): TestOutcome {
  const { status } = outcome;
  const cause = status.type === "exited" ? null : causeOfStatus(status);
  const message = cause === null ? statusMessage(status) : describeCause(cause);
  return measured(outcome, { verdict, score: NO_SCORE, message, remark: message });
}

export const ENDED_WELL: Judged = { verdict: "AC", score: NO_SCORE, message: "", remark: "" };

export type Judged = Pick<TestOutcome, "verdict" | "score" | "message" | "remark" | "mismatch">;

/** @throws JudgeError for a status that is this machine's fault and no verdict. */
export function statusVerdict(status: RunStatus): Exclude<Verdict, "WA" | "AC" | "CE"> | undefined {
  switch (status.type) {
    case "exited":
      return status.code === 0 ? undefined : "RE";
    case "trapped":
      // Two programs that wait for each other would run into the wall clock on other judges.
      return status.reason === "deadlock" ? "TLE" : "RE";
    case "cost-exceeded":
      return "TLE";
    case "memory-exceeded":
      return "MLE";
    case "output-exceeded":
      return "OLE";
    case "abstained":
      throw new JudgeError(status.reason);
  }
}

export function statusMessage(status: RunStatus): string {
  if (status.type === "exited") return `exit code ${status.code}`;
  return status.type === "trapped" ? status.reason : status.type.replace("cost", "time").replace("-", " limit ");
}
