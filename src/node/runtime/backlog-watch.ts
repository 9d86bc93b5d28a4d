/** Tells the owner of a trusted judge when contestants have to wait for it. */
import { formatDuration } from "../../../protocol/model/format.ts";

const BEHIND_MS = 60_000;
/** Well below that, so that the warning does not come and go. */
const CAUGHT_UP_MS = 15_000;

export interface BacklogNotice {
  readonly type: "backlog-changed";
  readonly isBehind: boolean;
  readonly text: string;
}

export class BacklogWatch {
  #warnsAtMs = BEHIND_MS;

  /** Records the present delay, and returns what to say. The warning is repeated whenever the delay has doubled. */
  poll(delayMs: number): BacklogNotice | undefined {
    if (delayMs >= this.#warnsAtMs) {
      this.#warnsAtMs = 2 * delayMs;
      const text = `judging is ${formatDuration(delayMs)} behind; close other programs on this machine, or add a judge`;
      return { type: "backlog-changed", isBehind: true, text };
    }
    if (this.#warnsAtMs === BEHIND_MS || delayMs > CAUGHT_UP_MS) return undefined;
    this.#warnsAtMs = BEHIND_MS;
    return { type: "backlog-changed", isBehind: false, text: "judging on this machine has caught up" };
  }
}
