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

export class ThreadTurns {
  readonly #network: PipeNetwork;
  readonly #words: Int32Array;
  readonly #self: number;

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
      while (Atomics.exchange(this.#words, this.#self, 0) === 0) Atomics.wait(this.#words, this.#self, 0);
    }
  }
}
