/** How the threads of a communication task wait for their turns. */
import type { PackReference } from "../../sandbox.ts";
import type { PartyJob, PartyResult } from "./communication.ts";
import { NO_ONE, type PipeNetwork } from "./pipe-network.ts";

export interface PartyStart {
  readonly job: PartyJob;
  readonly packs: readonly PackReference[];
  /** A shared word for each program, which is 1 when it may continue. */
  readonly turn: Int32Array;
}

/** `party` and `next` name a program that needs a thread. */
export type PartyMessage =
  | { readonly type: "start"; readonly party: number }
  | { readonly type: "ended"; readonly result: PartyResult; readonly next: number | undefined };

/** About 0.1 ms, which is longer than it takes to wake a thread and get a short reply. */
const POLLS_MAX = 5_000;
/** After polling has failed again and again, only one wait in this many tries it. */
const BACKOFF_MAX = 4_096;

export class ThreadTurns {
  readonly #network: PipeNetwork;
  readonly #words: Int32Array;
  readonly #self: number;
  /** How many waits go without polling after the next failure, and how many still do. */
  #backoff = 1;
  #skipped = 0;

  constructor(network: PipeNetwork, words: Int32Array, self: number) {
    this.#network = network;
    this.#words = words;
    this.#self = self;
  }

  /** Wakes the program whose turn it is. If that has no thread yet, it returns its number instead. */
  pass(): number | undefined {
    const { turn } = this.#network;
    if (this.#network.claimStart()) return turn;
    if (turn === NO_ONE) return undefined;
    Atomics.store(this.#words, turn, 1);
    Atomics.notify(this.#words, turn);
    return undefined;
  }

  /** Runs the steps to their end, and blocks the thread whenever they yield. */
  finish<T>(steps: Generator<void, T>, start: (party: number) => void): T {
    for (;;) {
      const step = steps.next();
      if (step.done === true) return step.value;
      const unstarted = this.pass();
      if (unstarted !== undefined) start(unstarted);
      this.#poll();
      while (Atomics.exchange(this.#words, this.#self, 0) === 0) Atomics.wait(this.#words, this.#self, 0);
    }
  }

  /** Falling asleep takes longer than most turns, but polling only helps while the other program has a core too. */
  #poll(): void {
    if (this.#skipped-- > 0) return;
    let polls = 0;
    while (polls < POLLS_MAX && Atomics.load(this.#words, this.#self) === 0) polls++;
    const hasFailed = polls === POLLS_MAX;
    this.#skipped = hasFailed ? this.#backoff : 0;
    this.#backoff = hasFailed ? Math.min(4 * this.#backoff, BACKOFF_MAX) : Math.max(1, this.#backoff >> 1);
  }
}
