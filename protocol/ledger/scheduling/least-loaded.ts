/**
 * Finds the least loaded of thousands of clusters in logarithmic time, with a tournament tree whose nodes hold the
 * minimum load below them.
 */
export class LeastLoaded {
  readonly #leaves: number;
  /** The root is at 1, the children of i at 2i and 2i + 1; a cluster that takes no work has an infinite load. */
  readonly #least: Float64Array;

  constructor(loads: readonly number[]) {
    this.#leaves = 2 ** Math.ceil(Math.log2(Math.max(2, loads.length)));
    this.#least = new Float64Array(2 * this.#leaves).fill(Number.POSITIVE_INFINITY);
    this.#least.set(loads, this.#leaves);
    for (let at = this.#leaves - 1; at > 0; at -= 1) this.#least[at] = this.#below(at);
  }

  set(index: number, load: number): void {
    let at = this.#leaves + index;
    this.#least[at] = load;
    for (at >>= 1; at > 0; at >>= 1) {
      const least = this.#below(at);
      if (this.#least[at] === least) return;
      this.#least[at] = least;
    }
  }

  loadOf(index: number): number {
    return this.#least[this.#leaves + index] as number;
  }

  /** The first cluster with the least load at or after `from`, wrapping around. Undefined if none accepts work. */
  find(from: number): number | undefined {
    const least = this.#least[1] as number;
    if (least === Number.POSITIVE_INFINITY) return undefined;
    let at = this.#leaves + from;
    if (this.#least[at] !== least) {
      // Climbs until a subtree to the right has the least load. Otherwise it is to the left of `from`.
      while (at > 1 && (at % 2 === 1 || this.#least[at + 1] !== least)) at >>= 1;
      at = at > 1 ? at + 1 : 1;
    }
    while (at < this.#leaves) at = this.#least[2 * at] === least ? 2 * at : 2 * at + 1;
    return at - this.#leaves;
  }

  #below(at: number): number {
    return Math.min(this.#least[2 * at] as number, this.#least[2 * at + 1] as number);
  }
}
