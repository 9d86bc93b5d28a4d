/** The practice of one data directory, which all of its running contests share. */
import { setTimeout } from "../../../system/clock/index.ts";
import { handledElsewhere, logFailure } from "../../../system/errors/index.ts";
import type { Sandbox } from "../../../sandbox/index.ts";
import type { NodeId } from "../../../protocol/model/index.ts";
import type { LocalSubmissions } from "../../node/practice/index.ts";
import { Coach, type CoachOptions } from "./coach.ts";
import { Membership, membershipsIn } from "./membership.ts";

/** Compilers take seconds to load, and much memory to keep. No program is judged for this long. */
const SANDBOX_IDLE_MS = 30 * 60_000;

export interface HubOptions extends Pick<CoachOptions, "root" | "withNode"> {
  readonly openSandbox: () => Promise<Sandbox>;
}

export class PracticeHub {
  readonly root: string;
  readonly coach: Coach;
  readonly #options: HubOptions;
  readonly #stopping = new AbortController();
  readonly #memberships = new Map<string, Membership>();
  readonly #queues = new Map<string, Promise<LocalSubmissions>>();
  #sandbox: Promise<Sandbox> | undefined;
  #idleTimer: NodeJS.Timeout | undefined;

  constructor(options: HubOptions) {
    this.root = options.root;
    this.#options = options;
    this.coach = new Coach({ ...options, sandbox: this.#useSandbox, signal: this.#stopping.signal });
  }

  membership(club: string): Membership {
    const membership = this.#memberships.get(club) ?? new Membership(this.root, club);
    this.#memberships.set(club, membership);
    return membership;
  }

  /** Undefined unless the contest is a round of a club of which this machine's owner is a member. */
  membershipFor(contest: string): Membership | undefined {
    return membershipsIn(this.root)
      .map((club) => this.membership(club))
      .find((each) => each.hasRound(contest));
  }

  /** The first call also judges what an earlier process has left. */
  async queueOf(membership: Membership, self: NodeId): Promise<LocalSubmissions> {
    const load = async (): Promise<LocalSubmissions> => {
      const queue = membership.createQueue(self, this.#useSandbox);
      await queue.load();
      return queue;
    };
    const queue = this.#queues.get(membership.club) ?? load();
    this.#queues.set(membership.club, queue);
    return await queue;
  }

  async close(): Promise<void> {
    this.#stopping.abort();
    for (const queue of this.#queues.values()) await (await queue.catch(handledElsewhere))?.stop();
    await this.coach.judge.idle();
    await this.coach.store.idle();
    await this.#closeSandbox();
  }

  readonly #useSandbox = async (): Promise<Sandbox> => {
    clearTimeout(this.#idleTimer);
    this.#idleTimer = setTimeout(() => void this.#closeSandbox(), SANDBOX_IDLE_MS).unref();
    this.#sandbox ??= this.#options.openSandbox();
    return await this.#sandbox.catch((error: unknown) => {
      this.#sandbox = undefined;
      throw error;
    });
  };

  async #closeSandbox(): Promise<void> {
    const sandbox = this.#sandbox;
    this.#sandbox = undefined;
    clearTimeout(this.#idleTimer);
    await (await sandbox?.catch(handledElsewhere))?.close().catch(logFailure("close the sandbox for practice"));
  }
}
