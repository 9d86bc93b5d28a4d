/**
 * A machine has one line, but several senders: the node of each contest, and the server for browsers. They spend the
 * tokens of one pacer, and take turns by weighted fair queueing. Each sender orders its own queue.
 */
import { Pacer } from "./pace.ts";

/** A download keeps a small share, because its reader gives up on a silent stream. */
const WEIGHTS = { messages: 512, pages: 64, downloads: 4, compilers: 1 };
export type Traffic = keyof typeof WEIGHTS;
/** A sender that has had a turn this recently is also sending probes. */
const ACTIVE_MS = 1000;

export interface Sender {
  /** The most urgent traffic that it could write now. While there is any, it must keep asking for its turn. */
  waiting(): Traffic | undefined;
  /** The usual round trip to its receivers on an empty line. */
  roundTripMs(): number;
}

interface Account {
  /** The bytes that it has sent, divided by their weight. A message does not pay for the download before it. */
  readonly served: Record<Traffic, number>;
  turnMs: number;
}

export class Budget {
  readonly pacer = new Pacer();
  readonly #accounts = new Map<Sender, Account>();
  /** Where the latest turn began. No sender can save up the turns that it did not use. */
  #served = 0;

  join(sender: Sender): void {
    const served = { messages: 0, pages: 0, downloads: 0, compilers: 0 };
    this.#accounts.set(sender, { served, turnMs: Number.NEGATIVE_INFINITY });
  }

  leave(sender: Sender): void {
    this.#accounts.delete(sender);
  }

  /** Calls `write`, which returns its bytes, unless there are no tokens or another sender is next. True if it did. */
  takeTurn(sender: Sender, nowMs: number, write: () => number): boolean {
    const account = this.#accounts.get(sender);
    const traffic = this.pacer.hasTokens ? sender.waiting() : undefined;
    if (account === undefined || traffic === undefined) return false;
    const start = Math.max(this.#served, account.served[traffic]);
    for (const [other, { served }] of this.#accounts) {
      const rival = other === sender ? undefined : other.waiting();
      if (rival !== undefined && Math.max(this.#served, served[rival]) < start) return false;
    }
    this.#served = start;
    account.turnMs = nowMs;
    account.served[traffic] = start + write() / WEIGHTS[traffic];
    return true;
  }

  /** The longest of the usual round trips of those that are sending. */
  roundTripMs(nowMs: number): number {
    const active = [...this.#accounts].filter(([, { turnMs }]) => nowMs - turnMs < ACTIVE_MS);
    return Math.max(0, ...active.map(([sender]) => sender.roundTripMs()));
  }
}
