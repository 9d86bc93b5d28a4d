/** Participants that start in one process, each behind the interface of a separate process. */
import type { SubmissionView } from "../../sessions/index.ts";
import type { Child } from "./child.ts";
import type { ProcessHandle } from "./node-process.ts";

/** The reason that a member's `exited` gives after {@link Crowd.killLeader}. */
export const KILLED = "killed by the demo";

export type LoggedSubmission = Pick<SubmissionView, "submission" | "receivedAt" | "settledAt" | "verdict">;

export interface KilledLeader {
  readonly name: string;
  readonly at: number;
  readonly term: number;
  readonly pending: number;
  /** What it had committed when it died. */
  readonly submissions: readonly LoggedSubmission[];
}

export class Crowd {
  readonly #names: readonly string[];
  readonly #start: () => Child;
  readonly #onKilled = new Map<string, (reason: string) => void>();
  readonly #restarts = new Map<string, Promise<unknown>>();
  #child: Child | undefined;

  constructor(names: readonly string[], start: () => Child) {
    this.#names = names;
    this.#start = start;
  }

  /** Starts the process on first use. */
  get child(): Child {
    return (this.#child ??= this.#start());
  }

  member(name: string): ProcessHandle {
    const { child } = this;
    const index = this.#names.indexOf(name);
    const restarted = this.#restarts.get(name);
    return {
      get pid() {
        return child.pid;
      },
      get hasExited() {
        return child.hasExited;
      },
      exited: Promise.race([child.exited, new Promise<string>((resolve) => this.#onKilled.set(name, resolve))]),
      get ready() {
        return Promise.all([child.ready, restarted]).then(([{ nodes }]) => ({
          node: (nodes as readonly string[])[index],
        }));
      },
      // The whole network stops together.
      stop: async () => await child.stop(),
      kill: () => child.kill(),
    };
  }

  /** Kills the central leader, if it is here and submissions are being judged. It is dead until `restart`. */
  async killLeader(restart: Promise<void>): Promise<KilledLeader | undefined> {
    const reply = await this.child.ask("kill-leader").catch(() => undefined);
    const killed = reply?.["killed"] as KilledLeader | undefined;
    if (killed === undefined) return undefined;
    const restarted = Promise.race([restart, this.child.exited]).then(() => this.child.ask("restart"));
    restarted.catch(() => undefined);
    this.#restarts.set(killed.name, restarted);
    this.#onKilled.get(killed.name)?.(KILLED);
    return killed;
  }
}
