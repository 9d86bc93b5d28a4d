/**
 * Whether one of the organizer's machines has what it needs to continue alone. She may switch the other one off as soon
 * as she reads "ready", so a machine that is asked first fetches what the other has saved so far.
 */
import { delay, monotonicTime } from "../../../system/clock/index.ts";
import { logFailure } from "../../../system/errors/index.ts";
import { hashIn } from "../../../protocol/ledger/forks.ts";
import type { Hash, NodeId } from "../../../protocol/model/index.ts";
import type { NodeMachine } from "../../../sessions/core/index.ts";
import { holdsDroppedFacts, unloggedOf } from "../../../sessions/index.ts";
import { type OtherMachine, type Progress, PROGRESS_FACTS_MAX } from "../sages/index.ts";

/** A machine that is online tells of its log within this time. */
const STARTING_MS = 5_000;
/** A node that follows a busy log is always a few blocks behind. */
const BLOCKS_BEHIND_MAX = 64;
/** A submission's source code that this many requests have not found is not worth waiting for. */
const SOURCE_ATTEMPTS = 12;
/** The machine that has asked gives up after 5 s. */
const CATCH_UP_MS_MAX = 2_000;
const PAUSE_MS = 20;

export class Readiness {
  readonly #self: NodeId;
  readonly #machine: NodeMachine;
  readonly #fetchDesk: (from: NodeId) => Promise<boolean>;
  readonly #startedMs = monotonicTime();

  constructor(self: NodeId, machine: NodeMachine, fetchDesk: (from: NodeId) => Promise<boolean>) {
    this.#self = self;
    this.#machine = machine;
    this.#fetchDesk = fetchDesk;
  }

  progress(): Progress {
    const { participant } = this.#machine;
    const { live, lobby } = participant;
    if (live === null || live.chain.committed.head.index < 0)
      return { head: null, facts: [...lobby.facts.keys()].slice(-PROGRESS_FACTS_MAX), hasUnlogged: false };
    const { index, hash } = live.chain.committed.head;
    const hasRequests = unloggedOf(participant, "request").some(({ isAutomatic }) => isAutomatic !== true);
    return { head: { index, hash }, facts: [], hasUnlogged: hasRequests || holdsDroppedFacts(participant, live) };
  }

  /** Whether this machine soon has the other's desk and log. If not, fetching them continues afterwards. */
  async catchUpWith({ id, progress }: OtherMachine): Promise<boolean> {
    if (progress.hasUnlogged) return false;
    const endMs = monotonicTime() + CATCH_UP_MS_MAX;
    const fetching = this.#fetchDesk(id).catch(logFailure("fetch another machine's desk"));
    if ((await Promise.race([fetching, delay(CATCH_UP_MS_MAX, false, { ref: false })])) !== true) return false;
    while (!this.#hasReached(progress) && monotonicTime() < endMs) await delay(PAUSE_MS);
    return this.#hasReached(progress);
  }

  #hasReached({ head, facts }: Progress): boolean {
    const { live, lobby } = this.#machine.participant;
    if (head === null) return this.progress().head !== null || facts.every((id) => lobby.facts.has(id));
    return live !== null && hashIn(live.ledger.history, head.index, live.chain.committed.head) === head.hash;
  }

  /** A standby is ready once the log names it and it has the earlier sources, for rejudging and the archive. */
  isStarting(): boolean {
    const { live, now } = this.#machine.participant;
    if (live === null) return monotonicTime() - this.#startedMs < STARTING_MS;
    if (now < live.basis.startsAt) return false;

    // `catchUp.target` is how far the log is known to reach. `uncollected` has the submissions whose sources are
    // missing here, and only those from before this process started are waited for.
    const { catchUp, chain, ledger, uncollected } = live;
    if (catchUp.target > chain.committed.head.index + BLOCKS_BEHIND_MAX) return true;
    const startedAt = now - (monotonicTime() - this.#startedMs);
    const isAwaited = ([id, attempts]: [Hash, number]): boolean =>
      attempts <= SOURCE_ATTEMPTS && (ledger.submissions.get(id)?.at ?? now) < startedAt;
    return !ledger.administration.seats.isHolder(this.#self) || [...uncollected].some(isAwaited);
  }
}
