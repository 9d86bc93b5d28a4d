/**
 * The stack traces of a submission's exceptions. The host records them and writes them to standard error. The program
 * never sees these, so its cost does not depend on what the engine reports.
 */
import type { StackFrame } from "../../../protocol/model/explanation.ts";
import { framesOf } from "../explain/engine-stack.ts";
import { lastAtMost } from "../meter/index.ts";
import { SUBMISSION_MODULE } from "./code/module-writer.ts";
import type { Origin, OriginMap } from "./code/origins.ts";

/** Recording takes real time that the program does not pay for, so later exceptions have no trace. */
const RECORDED_MAX = 20_000;
const KEPT_MAX = 256;

export interface SourceMap {
  readonly origins: readonly Origin[];
  /** By offsets in the metered module. */
  readonly map: OriginMap;
}

/** Serves one run. */
export class StackTraces {
  readonly #source: SourceMap;
  /** By the address of the exception, the newest last. Objects never move. */
  readonly #recorded = new Map<number, Error>();
  #count = 0;

  constructor(source: SourceMap) {
    this.#source = source;
  }

  record(exception: number): void {
    this.#recorded.delete(exception);
    if (++this.#count > RECORDED_MAX) return;
    this.#recorded.set(exception, new Error());
    if (this.#recorded.size > KEPT_MAX) this.#recorded.delete(this.#recorded.keys().next().value!);
  }

  /** The lines that a JVM prints, without the library's. Each trace is printed once, which bounds the real time. */
  take(exception: number): string {
    const frames = this.framesOf(this.#recorded.get(exception));
    this.#recorded.delete(exception);
    return frames.map((frame) => `\tat ${frame.function}(${frame.file}:${frame.line})\n`).join("");
  }

  framesOf(error: unknown): StackFrame[] {
    const { origins, map } = this.#source;
    return framesOf(error, SUBMISSION_MODULE).flatMap(({ offset }) => {
      const frames: StackFrame[] = [];
      let origin = origins[(map.origins[lastAtMost(map.offsets, offset)] ?? 0) - 1];
      for (; origin !== undefined; origin = origins[origin.caller - 1])
        frames.push({ function: origin.function, file: origin.file, line: origin.line });
      return frames;
    });
  }
}
