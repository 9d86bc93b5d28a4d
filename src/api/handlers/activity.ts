import { monotonicTime } from "../../../system/clock/index.ts";

/** Knows how long no page, guest or command has used a contest. */
export class Activity {
  #users = 0;
  #usedAtMs = monotonicTime();

  get idleMs(): number {
    return this.#users > 0 ? 0 : monotonicTime() - this.#usedAtMs;
  }

  touch(): void {
    this.#usedAtMs = monotonicTime();
  }

  /** The contest is in use until the returned function is called. */
  begin(): () => void {
    let isOver = false;
    this.#users += 1;
    return () => {
      if (!isOver) this.#users -= 1;
      isOver = true;
      this.touch();
    };
  }

  async during<T>(work: () => Promise<T>): Promise<T> {
    const end = this.begin();
    return await work().finally(end);
  }
}
