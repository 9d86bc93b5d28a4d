/**
 * What this machine's sandbox has found, so that it runs no source twice on the same tests (protocol.md §7, "No run is
 * repeated"). Nothing here is stored: after a restart the sandbox may be another one, and the log says what is left.
 */
import { hashOfJoined } from "../../protocol/model/hashing.ts";
import type { EvaluationOutcome, EvaluationRequest, Hash, TaskId } from "../../protocol/model/index.ts";
import type { JudgingTurn } from "../../protocol/model/judging-turn.ts";
import { testsIdAt } from "../../protocol/ledger/secrecy/tests.ts";
import type { Ledger } from "../../protocol/ledger/state.ts";

/** About 4,000 results of 30 tests each. The least recently used ones go first. */
export const MEMORY_BYTES_MAX = 16 * 1024 * 1024;
const RUN_BYTES = 400;
const TEST_BYTES = 100;
const STEP_BYTES = 50;

/** A run of the sandbox. It is entered when it begins, so that an equal task can wait for it. */
export interface Run {
  readonly task: TaskId;
  readonly startedAt: number;
  /** Its progress, by the time that it had run. */
  steps: { readonly ms: number; readonly done: number; readonly total: number }[];
  end: { readonly ms: number; readonly outcome: Extract<EvaluationOutcome, { readonly type: "judged" }> } | null;
}

export interface RunMemory {
  /** By {@link keyOf}, the least recently used first. */
  readonly runs: Map<Hash, { readonly run: Run; readonly bytes: number }>;
  bytes: number;
}

/** How an evaluation relates to the memory. It lasts for all of its turns. */
type Playing = Recording | Replay;

export interface Position {
  readonly run: Run;
  /** The time that it has run, as of `at`. */
  ms: number;
  at: number;
}

interface Recording extends Position {
  readonly type: "recording";
  readonly key: Hash;
}

export interface Replay extends Position {
  readonly type: "replay";
  readonly slowdown: number;
  /** How many of the run's steps it has reported. */
  reported: number;
  turn: (JudgingTurn & { readonly fromMs: number }) | undefined;
}

/** A job or an idle run. */
export interface Playable {
  playing?: Playing | undefined;
}

export function newRunMemory(): RunMemory {
  return { runs: new Map(), bytes: 0 };
}

/**
 * The hash of everything that a result depends on, apart from the sandbox, which only a restart changes. Undefined if
 * runs are not repeatable, or if the log does not have those tests yet.
 */
export function keyOf(ledger: Ledger, request: EvaluationRequest): Hash | undefined {
  const { problem, revision, language, files } = request;
  const tests = ledger.basis.manifest.deterministic ? testsIdAt(ledger, problem, revision) : undefined;
  if (tests === undefined) return undefined;
  const layout = files.map(({ filename, source }) => [filename, source.length]);
  return hashOfJoined(JSON.stringify([problem, tests, language, layout]), ...files.map(({ source }) => source));
}

export function recall(memory: RunMemory, key: Hash): Run | undefined {
  const run = memory.runs.get(key)?.run;
  if (run !== undefined) remember(memory, key, run);
  return run;
}

export function remember(memory: RunMemory, key: Hash, run: Run): void {
  forget(memory, key);
  const { tests = [], compileLog = "" } = run.end?.outcome.result ?? {};
  const bytes = RUN_BYTES + TEST_BYTES * tests.length + STEP_BYTES * run.steps.length + 2 * compileLog.length;
  memory.runs.set(key, { run, bytes });
  memory.bytes += bytes;
  for (const oldest of memory.runs.keys()) {
    if (memory.bytes <= MEMORY_BYTES_MAX) return;
    forget(memory, oldest);
  }
}

function forget(memory: RunMemory, key: Hash): void {
  memory.bytes -= memory.runs.get(key)?.bytes ?? 0;
  memory.runs.delete(key);
}
