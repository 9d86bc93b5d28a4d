/** What scripts read, in plain words and units: seconds, bytes, points. `openapi.json` describes each field. */
import type { QuestionView, SubmissionView } from "../../../../sessions/index.ts";
import type { Board } from "../../../contest/index.ts";

export type RestObject = Readonly<Record<string, unknown>>;

/** waiting: nobody has received it · queued: received, and waits for machines · judging · judged · failed: nobody could judge it. */
const STATES = {
  queued: "waiting",
  accepted: "queued",
  assigned: "judging",
  settled: "judged",
  "dead-letter": "failed",
} as const satisfies Record<SubmissionView["phase"], string>;

function timeOf(at: number | null): string | null {
  return at === null ? null : new Date(at).toISOString();
}

/** `costPerVirtualMs`: of the judge profile. */
export function submissionObject(view: SubmissionView, costPerVirtualMs: number | null): RestObject {
  const { progress, testsDone, costMax, scoreMicros } = view;
  return {
    id: view.submission,
    problem: view.problem,
    language: view.language,
    state: STATES[view.phase],
    // Its own node forgets when it was sent once it is judged.
    submitted: timeOf(view.sentAt ?? view.receivedAt),
    received: timeOf(view.receivedAt),
    judged: timeOf(view.settledAt),
    verdict: view.verdict,
    points: scoreMicros === null ? null : scoreMicros / 1_000_000,
    completed: testsDone ?? progress?.done ?? 0,
    total: testsDone ?? progress?.total ?? null,
    time: costMax === null || costPerVirtualMs === null ? null : Math.round(costMax / costPerVirtualMs) / 1000,
    memory: view.memoryBytesMax,
    compiler: view.compileLog,
    waits: view.waits ?? view.refusal,
  };
}

export function boardObject({ rules, frozen, problems, rows }: Board): RestObject {
  return {
    rules,
    frozen,
    rows: rows.map((row) => ({
      rank: row.rank,
      name: row.displayName,
      solved: row.solved,
      penalty: row.penaltyMinutes,
      points: row.pointsMicros / 1_000_000,
      problems: row.cells.map((cell, index) => ({
        label: problems[index]?.label ?? cell.problem,
        attempts: cell.attempts,
        pending: cell.pending,
        solved: cell.solved,
        first: cell.first,
        minutes: cell.minutes,
        points: cell.pointsMicros / 1_000_000,
      })),
    })),
  };
}

export function questionObject({ id, at, problem, text, answers }: QuestionView): RestObject {
  return {
    id,
    asked: timeOf(at),
    problem,
    text,
    answers: answers.map((answer) => ({ time: timeOf(answer.at), to_all: answer.toAll, text: answer.text })),
  };
}

export { timeOf };
