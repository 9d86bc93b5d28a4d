/** Records what a submission did on one test, for the person who is trying it. It is never part of a result. */
import type { CheckerMessage } from "../../protocol/model/checker-messages.ts";
import type { Explanation } from "../../protocol/model/explanation.ts";
import type { TestCase } from "../../protocol/model/problem.ts";
import type { Verdict } from "../../protocol/model/verdict.ts";
import type { RunOutcome } from "../engine.ts";
import type { TestReport, Turn } from "../sandbox.ts";
import type { TestScore } from "./grading.ts";
import type { CallReport } from "../../protocol/model/functions/call-report.ts";

/** The number of bytes of each stream that are shown. */
export const SHOWN_BYTES_MAX = 64 * 1024;
const TURNS_MAX = 1_000;

/** Records a test as it runs. For a multi-pass test it keeps the last pass. */
export class TestRecorder {
  #outcome: RunOutcome | undefined;
  #turns: (Omit<Turn, "bytes"> & { parts: Uint8Array[] })[] = [];
  #turnBytes = 0;
  #isCut = false;
  readonly #explain: (outcome: RunOutcome) => Explanation | undefined;

  constructor(explain: (outcome: RunOutcome) => Explanation | undefined) {
    this.#explain = explain;
  }

  ran(outcome: RunOutcome): void {
    this.#outcome = outcome;
  }

  /** What one side of a conversation said, as the submission reads and writes it. */
  readonly said = (from: Turn["from"], bytes: Uint8Array, instance?: number): void => {
    if (bytes.length === 0) return;
    const last = this.#turns.at(-1);
    const isFull = this.#turnBytes + bytes.length > SHOWN_BYTES_MAX || this.#turns.length >= TURNS_MAX;
    if (this.#isCut || isFull) {
      this.#isCut = true;
      return;
    }
    this.#turnBytes += bytes.length;
    // The buffer is the program's own memory.
    const said = Uint8Array.from(bytes);
    if (last?.from === from && last.instance === instance) last.parts.push(said);
    else this.#turns.push({ from, parts: [said], ...(instance === undefined ? {} : { instance }) });
  };

  reportOf(
    test: TestCase,
    { verdict, cost, memoryBytes, remark, mismatch, call, answer, score }: TestOutcome,
    isInteractive: boolean,
  ): TestReport {
    const { status, stdout = NOTHING, stderr = NOTHING } = this.#outcome ?? {};
    const explanation = this.#outcome && this.#explain(this.#outcome);
    return {
      id: test.id,
      verdict,
      cost,
      memoryBytes,
      exitCode: status?.type === "exited" ? status.code : null,
      stdout: Uint8Array.from(stdout.subarray(0, SHOWN_BYTES_MAX)),
      stderr: Uint8Array.from(stderr.subarray(0, SHOWN_BYTES_MAX)),
      isCut: this.#isCut || stdout.length > SHOWN_BYTES_MAX || stderr.length > SHOWN_BYTES_MAX,
      turns: isInteractive
        ? this.#turns.map(({ parts, ...turn }) => ({ ...turn, bytes: new Uint8Array(Buffer.concat(parts)) }))
        : null,
      remark,
      ...(score.type === "score" && { scoreMicros: score.micros }),
      ...(mismatch && { mismatch }),
      ...(call && { call }),
      ...(explanation && { explanation }),
      ...(answer && { answer }),
    };
  }
}

const NOTHING = new Uint8Array(0);

/** A submission's run on one test, after validation. */
export interface TestOutcome {
  readonly verdict: Verdict;
  readonly cost: number;
  readonly memoryBytes: number;
  readonly score: TestScore;
  /** The program could not open a file, which may explain its result. */
  readonly missedFile?: true;
  /** The Python module whose import ended the program. */
  readonly missingModule?: string;
  /** For judges: what was wrong. Never part of a digest. */
  readonly message: string;
  /** For contestants: the validator's message to the team, or how the program ended. */
  readonly remark: string;
  readonly mismatch?: CheckerMessage;
  /** In a function problem, where the output is the result as text. */
  readonly call?: CallReport;
  /** If the run was to make the test's answer. */
  readonly answer?: Uint8Array;
}
