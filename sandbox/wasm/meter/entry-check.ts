/** Places a function's entry checks as late as possible, but before every call and loop. */

export class EntryCheck {
  /** The region at whose start the checks go, once something needs them. */
  region: number | undefined;
  /** True if a loop in the same region comes first. Its header checks the fuel, so only the stack is left to check. */
  loopFirst = false;
  #left = false;
  /** How many frames were open where the function's regions begin, from its first region on. */
  #depths: number[] = [];
  #first = 0;

  /** A function begins with region `first`. */
  enter(first: number): void {
    this.region = undefined;
    this.loopFirst = this.#left = false;
    this.#depths = [1];
    this.#first = first;
  }

  /** The next region begins inside of `depth` frames. */
  begin(depth: number): void {
    this.#depths.push(depth);
  }

  /**
   * Called before a loop or a call in region `current`, which the entry checks must precede. They go at the start of
   * the first region that needs them, so an earlier return pays nothing. If a later one can be reached without passing
   * that region, they move to the function's entry.
   */
  need(current: number, loop: boolean): void {
    if (this.region === undefined) {
      this.region = current;
      this.loopFirst = loop;
    }
    if (this.#left) {
      this.region = this.#first;
      this.loopFirst = false;
    }
    this.#left = false;
  }

  /** Code that follows is not reached through regions that began inside of more than `depth` frames. */
  leave(depth: number): void {
    if (this.region !== undefined && this.#depths[this.region - this.#first]! > depth) this.#left = true;
  }
}
