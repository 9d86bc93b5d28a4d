/**
 * Decides which of the organizer's machines sends a queued email. They all have the queue, because it is on the desk,
 * whose revision counts its changes.
 *
 * A message's owner is the machine that has queued it. If the owner is gone, another machine takes over, and repeats
 * the messages of which it has not heard. So a sender may be only a few messages ahead of what the others know.
 */
import { currentTime } from "../../../system/clock/index.ts";
import type { NodeId } from "../../../protocol/model/index.ts";

export interface DutyOptions {
  readonly self: NodeId;
  readonly organizers: () => readonly NodeId[];
  readonly connected: () => readonly NodeId[];
  /** The desk's revision up to which the other machines that follow it have everything. */
  readonly sharedRevision: () => number;
}

/** A machine that has not been seen for this long counts as gone. A restart takes less, and so needs no takeover. */
export const ABSENCE_MS = 60_000;
/** A machine that has been off or asleep needs this long to hear what the others have sent for it. */
export const SETTLING_MS = 15_000;
/** A takeover repeats at most this many messages. */
export const UNSHARED_MAX = 10;

export class Duty {
  readonly #options: DutyOptions;
  readonly #lastSeen = new Map<NodeId, number>();
  /** The desk's revisions after the last attempts. */
  #attempts: readonly number[] = [];
  #organizers: readonly NodeId[] = [];
  /** When this machine started, or last woke from sleep. */
  #awakeSince = 0;
  #lookedAt = 0;

  constructor(options: DutyOptions) {
    this.#options = options;
  }

  /** Call this every second. It reads the time of day, which also passes while the machine sleeps. */
  look(): void {
    const now = currentTime();
    if (!this.#isAwake(now)) {
      this.#awakeSince = now;
      this.#lastSeen.clear();
    }
    this.#lookedAt = now;
    this.#organizers = this.#options.organizers().toSorted();
    for (const id of this.#options.connected()) if (this.#organizers.includes(id)) this.#lastSeen.set(id, now);
  }

  /** A machine sends what it has queued. The first one that is present also sends for those that are gone. */
  sendsFor(owner: NodeId): boolean {
    const [{ self }, organizers, now] = [this.#options, this.#organizers, currentTime()];
    if (!organizers.includes(self)) return false;
    if (organizers.length === 1) return true;
    if (!this.#isAwake(now) || now - this.#awakeSince < SETTLING_MS) return false;

    const isPresent = (id: NodeId): boolean =>
      id === self || now - (this.#lastSeen.get(id) ?? this.#awakeSince) < ABSENCE_MS;
    return (organizers.includes(owner) && isPresent(owner) ? owner : organizers.find(isPresent)) === self;
  }

  noteAttempt(revision: number): void {
    this.#attempts = [...this.#attempts, revision].slice(-UNSHARED_MAX);
  }

  /** Whether the other machines have heard of enough of the last attempts for another message to go out. */
  isShared(): boolean {
    const [oldest = 0] = this.#attempts;
    return this.#attempts.length < UNSHARED_MAX || oldest <= this.#options.sharedRevision();
  }

  /** A long gap since the last `look` means that the machine has slept, or that its clock was set. */
  #isAwake(now: number): boolean {
    return Math.abs(now - this.#lookedAt) < ABSENCE_MS / 2;
  }
}
