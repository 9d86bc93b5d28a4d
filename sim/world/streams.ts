/**
 * When the last message on each stream arrives. One table of numbers with open addressing: a map for each node costs
 * four reads from memory for a message instead of one, and an allocation once times exceed 31 bits.
 */

const SLOTS_INITIAL = 1024;
/** In a slot's first number; pairs count from 1. */
const EMPTY = 0;
/** In its second number: nothing arrives at time 0. */
const CLOSED = 0;

export class Streams {
  readonly #nodes: number;
  /** For each slot its pair and its arrival. At most half of the slots are taken. */
  #table = new Float64Array(2 * SLOTS_INITIAL);
  #taken = 0;

  constructor(nodes: number) {
    this.#nodes = nodes;
  }

  /** Undefined: the stream is not open. */
  lastArrival(from: number, to: number): number | undefined {
    const arrival = this.#table[this.#placeOf(this.#pair(from, to)) + 1];
    return arrival === CLOSED ? undefined : arrival;
  }

  /** Opens the stream. @param arrival above 0 */
  note(from: number, to: number, arrival: number): void {
    this.#put(this.#pair(from, to), arrival);
    if (4 * this.#taken > this.#table.length) this.#grow();
  }

  /** In both directions. */
  close(a: number, b: number): void {
    this.#table[this.#placeOf(this.#pair(a, b)) + 1] = CLOSED;
    this.#table[this.#placeOf(this.#pair(b, a)) + 1] = CLOSED;
  }

  #pair(from: number, to: number): number {
    return from * this.#nodes + to + 1;
  }

  #put(pair: number, arrival: number): void {
    const place = this.#placeOf(pair);
    if (this.#table[place] === EMPTY) this.#taken += 1;
    this.#table[place] = pair;
    this.#table[place + 1] = arrival;
  }

  /** Where the pair is, or would be. */
  #placeOf(pair: number): number {
    const table = this.#table;
    const mask = table.length - 2;
    // Fibonacci hashing: the upper bits of the product.
    let place = (Math.imul(pair, 0x9e3779b1) >>> Math.clz32(mask)) & mask;
    while (table[place] !== pair && table[place] !== EMPTY) place = (place + 2) & mask;
    return place;
  }

  #grow(): void {
    const before = this.#table;
    this.#table = new Float64Array(2 * before.length);
    this.#taken = 0;
    for (let place = 0; place < before.length; place += 2) {
      if (before[place + 1] !== CLOSED) this.#put(before[place] as number, before[place + 1] as number);
    }
  }
}
