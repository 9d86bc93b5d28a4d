/**
 * Detects that a restarted node has caught up with the log. A timeout cannot show that, because a slow link may still
 * be delivering blocks.
 */
import type { ParticipantState } from "../../../sessions/index.ts";

/** Peers that have kept in touch for this long, without a word of further blocks or a leader, have none. */
const QUIET_PERIOD_MS = 10_000;

export class CatchUpDetector {
  #beganAt: number | undefined;
  /** The last block that any peer has spoken of. The state forgets it if no one supplies it. */
  #claimed = -1;
  #inTouchSince: number | undefined;

  /** Records what the node knows now, and returns whether it has caught up. Call it repeatedly. */
  poll({ live, peers, now }: ParticipantState): boolean {
    if (live === null) return false;
    const { head, at } = live.chain.committed;
    this.#beganAt ??= now;
    this.#claimed = Math.max(this.#claimed, live.catchUp.target);
    // A new block is proof enough, so a busy contest or a lying peer cannot keep the problems sealed.
    if (head.index >= 0 && (head.index >= this.#claimed || at >= this.#beganAt)) return true;
    const connected = [...peers.values()].filter((peer) => peer.connected);
    const expectsBlocks = live.catchUp.target > head.index || (head.index < 0 && live.leader !== null);
    if (expectsBlocks || connected.length === 0) {
      this.#inTouchSince = undefined;
      return false;
    }
    const since = (this.#inTouchSince ??= now);
    return connected.some(({ heardAt }) => heardAt >= since + QUIET_PERIOD_MS);
  }
}
