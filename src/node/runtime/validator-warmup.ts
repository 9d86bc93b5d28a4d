/** Compiles a problem's validator before anyone submits, because one that uses testlib takes ten seconds or more. */
import { delay, monotonicTime } from "../../../system/clock/index.ts";
import type { Sandbox } from "../../../sandbox/index.ts";
import type { ProblemLibrary } from "./problem-library.ts";
import { AbortError } from "../../../system/errors/index.ts";

export interface ValidatorWarmupOptions {
  readonly library: Pick<ProblemLibrary, "use">;
  readonly sandbox: () => Promise<Pick<Sandbox, "prepare">>;
  /** Whether evaluations are running or waiting. They have priority. */
  readonly isBusy: () => boolean;
  /** How long the node must be idle first. */
  readonly quietMs: number;
  /** Called if a problem could not be prepared. Its first submission reports the reason. */
  readonly onFailed: (problem: string, error: unknown) => void;
}

const POLL_INTERVAL_MS = 250;

/** Compiles one problem's validator at a time, while the node is idle. */
export class ValidatorWarmup {
  readonly #options: ValidatorWarmupOptions;
  readonly #wanted = new Set<string>();
  readonly #done = new Set<string>();
  readonly #abort = new AbortController();
  #working: Promise<void> | null = null;

  constructor(options: ValidatorWarmupOptions) {
    this.#options = options;
  }

  /** Queues an open problem. Repeated calls are harmless. */
  want(problem: string): void {
    if (this.#done.has(problem) || this.#abort.signal.aborted) return;
    this.#wanted.add(problem);
    this.#working ??= this.#work().finally(() => {
      this.#working = null;
    });
  }

  /** Cancels any compilation in progress. */
  async stop(): Promise<void> {
    this.#abort.abort(new AbortError("the node stops"));
    await this.#working;
  }

  async #work(): Promise<void> {
    const { library, sandbox, onFailed } = this.#options;
    const { signal } = this.#abort;
    for (const problem of this.#wanted) {
      try {
        await this.#quiet();
        const { problem: known, directory, release } = await library.use(problem, signal);
        try {
          await (await sandbox()).prepare(known, directory, { signal });
        } finally {
          release();
        }
        this.#done.add(problem);
      } catch (error) {
        if (signal.aborted) return;
        onFailed(problem, error);
      } finally {
        this.#wanted.delete(problem);
      }
    }
  }

  /** @throws when the node stops. */
  async #quiet(): Promise<void> {
    const { isBusy, quietMs } = this.#options;
    for (let quietFrom = monotonicTime(); monotonicTime() - quietFrom < quietMs; ) {
      await delay(POLL_INTERVAL_MS, undefined, { signal: this.#abort.signal });
      if (isBusy()) quietFrom = monotonicTime();
    }
  }
}
