/** Judges the members' practice on an organizer's machine, one program at a time. The members take turns. */
import { monotonicTime } from "../../../system/clock/index.ts";
import { logFailure } from "../../../system/errors/index.ts";
import { attempt as attempted } from "../../../system/files/index.ts";
import type { Sandbox } from "../../../sandbox/index.ts";
import { outcomeOf } from "./catalog.ts";
import type { ShelvedProblem } from "./shelf.ts";
import { type Attempt, attemptsOf, peopleWithPractice, storedWork, type WorkStore } from "./work-store.ts";
import { workIn } from "./work.ts";

/** A problem may have to wait for the end of a round, and a language for its compiler. */
const RETRY_MS = 60_000;
const RETRY_AFTER_FAILURE_MS = 15 * 60_000;

export interface JudgeOptions {
  readonly root: string;
  readonly store: WorkStore;
  readonly sandbox: () => Promise<Sandbox>;
  /** Undefined if the problem cannot be judged now. */
  readonly problemOf: (attempt: Attempt) => Promise<ShelvedProblem | undefined>;
  readonly signal: AbortSignal;
}

export class PracticeJudge {
  readonly #options: JudgeOptions;
  /** By person, in the order of their turns. */
  readonly #waiting = new Map<string, { readonly attempt: Attempt; dueMs: number }[]>();
  #hasReadDisk = false;
  #running: Promise<void> | undefined;

  constructor(options: JudgeOptions) {
    this.#options = options;
  }

  add(person: string, attempt: Attempt): void {
    if (this.#hasReadDisk) this.#enqueue(person, attempt);
    this.resume();
  }

  /** Judges what is due. The first call also finds what an earlier process has left. */
  resume(): void {
    const { root } = this.#options;
    for (const person of this.#hasReadDisk ? [] : peopleWithPractice(root)) {
      // One member's damaged file must not keep the others from their verdicts.
      const saved = attempted(() => attemptsOf(root, person), logFailure("read a member's practice", []));
      for (const attempt of saved) if (attempt.verdict === null) this.#enqueue(person, attempt);
    }
    this.#hasReadDisk = true;
    if (this.#running === undefined && this.#next() !== undefined) this.#running = this.#judgeAll();
  }

  async idle(): Promise<void> {
    await this.#running;
  }

  #enqueue(person: string, attempt: Attempt): void {
    this.#waiting.set(person, [...(this.#waiting.get(person) ?? []), { attempt, dueMs: 0 }]);
  }

  #next() {
    for (const [person, entries] of this.#options.signal.aborted ? [] : this.#waiting) {
      const entry = entries.find(({ dueMs }) => dueMs <= monotonicTime());
      if (entry !== undefined) return { person, entry };
    }
    return undefined;
  }

  async #judgeAll(): Promise<void> {
    for (let next = this.#next(); next !== undefined; next = this.#next()) {
      const { person, entry } = next;
      const retryMs = await this.#judge(person, entry.attempt).catch((error: unknown) => {
        if (!this.#options.signal.aborted) logFailure("judge a member's practice")(error);
        return RETRY_AFTER_FAILURE_MS;
      });
      if (retryMs !== undefined) entry.dueMs = monotonicTime() + retryMs;
      const left = this.#waiting.get(person)?.filter((each) => each !== entry || retryMs !== undefined) ?? [];
      this.#waiting.delete(person);
      if (left.length > 0) this.#waiting.set(person, left);
    }
    this.#running = undefined;
  }

  /** Returns how long to wait if it has no verdict yet. */
  async #judge(person: string, attempt: Attempt): Promise<number | undefined> {
    const { root, store, sandbox, problemOf, signal } = this.#options;
    const shelved = await problemOf(attempt);
    if (shelved === undefined) return RETRY_MS;
    const body = storedWork(root, person, attempt.id)?.body;
    const sources = (body && workIn(body))?.files.map(({ filename, source }) => ({ name: filename, bytes: source }));
    if (sources === undefined) {
      await store.settle(person, attempt.id, { verdict: "JE", isSolved: false });
      return undefined;
    }

    const { problem, directory: packageDirectory, fullScoreMicros } = shelved;
    const task = { language: attempt.language, sources, problem, packageDirectory, tests: "all" } as const;
    const result = await (await sandbox()).judge(task, { signal });
    await store.settle(person, attempt.id, outcomeOf(result, fullScoreMicros));
    return undefined;
  }
}
