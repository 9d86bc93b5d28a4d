/** The teams that the log may lack. One update runs at a time, and at most one more is queued behind it. */
import Mutex from "p-mutex";
import type { NodeId } from "../../../protocol/model/index.ts";

export class LogQueue {
  readonly #publish: (only?: readonly NodeId[]) => Promise<void>;
  readonly #lock = new Mutex();
  readonly #due = new Set<NodeId>();
  #isAllDue = false;
  #queued: Promise<void> | undefined;

  /** `publish` must not reject. */
  constructor(publish: (only?: readonly NodeId[]) => Promise<void>) {
    this.#publish = publish;
  }

  get isBusy(): boolean {
    return this.#lock.isLocked;
  }

  /** Adds `only` these teams, or all. */
  add(only?: readonly NodeId[]): void {
    if (only === undefined) this.#isAllDue = true;
    for (const id of only ?? []) this.#due.add(id);
  }

  clear(): void {
    this.#isAllDue = false;
    this.#due.clear();
  }

  /** Resolves when the teams that have been added so far are published. */
  async flush(): Promise<void> {
    await (this.#queued ??= this.#lock.withLock(async () => {
      this.#queued = undefined;
      const only = this.#isAllDue ? undefined : [...this.#due];
      this.clear();
      if (only?.length !== 0) await this.#publish(only);
    }));
  }
}
