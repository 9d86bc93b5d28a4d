/** Lets a bounded number of transfers run at a time, in order of arrival. */
export class Turns {
  readonly #waiting: (() => void)[] = [];
  #free: number;

  constructor(runningMax: number) {
    this.#free = runningMax;
  }

  get waiting(): number {
    return this.#waiting.length;
  }

  /** Resolves to the function that ends the turn. */
  async take(): Promise<() => void> {
    if (this.#free > 0) this.#free -= 1;
    else await new Promise<void>((resolve) => this.#waiting.push(resolve));
    return () => {
      const next = this.#waiting.shift();
      if (next === undefined) this.#free += 1;
      else next();
    };
  }
}
