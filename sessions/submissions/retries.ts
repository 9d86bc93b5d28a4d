/**
 * The one schedule on which submissions and their attestations are sent again (load.md, "Retries"). Like TCP's
 * retransmission timeout, it starts above the measured wait and doubles.
 */
import type { Block } from "../../protocol/model/index.ts";
import { backOff } from "../effects.ts";
import type { Live, Machine } from "../state.ts";
import { isUnderLoad } from "./rush.ts";

/** A shorter wait is no queue. The upper bound is the most that a leader can make others expect. */
const QUEUE_WAIT_MS = { min: 600, max: 5000 };
/** Under load, one stall makes thousands of receipts late before any of them can be measured. */
const LOADED_WAIT_MS_MIN = 1200;
const MEASUREMENT_LASTS_MS = 15_000;
/** A sweep goes through all that a node holds, so behind a queue it runs at most this often. */
const SWEEP_MS = 250;

/** One late block follows any hiccup. As in CoDel (RFC 8289), only the delay that persists is a queue. */
function measuredWaitMs({ outbox: { receiptWaits }, now }: Machine): number {
  const { earlierMs, lastMs, at } = receiptWaits;
  return Math.abs(now - at) < MEASUREMENT_LASTS_MS ? Math.min(earlierMs, lastMs, QUEUE_WAIT_MS.max) : 0;
}

/**
 * Notes the longest wait among a committed block's receipts: the time in the leader's queue, or for this node's own
 * submission the time since its last copy. Earlier copies may have been lost in an outage.
 */
export function measureWait({ outbox, now }: Machine, { at, entries }: Block): void {
  let lastMs = -1;
  for (const entry of entries) {
    if (entry.type !== "receipt") continue;
    const sentAt = outbox.get(entry.submission)?.sent?.at ?? now;
    lastMs = Math.max(lastMs, at - entry.at, now - sentAt, 0);
  }
  if (lastMs < 0) return;
  const before = outbox.receiptWaits;
  const isRecent = Math.abs(at - before.at) < MEASUREMENT_LASTS_MS;
  outbox.receiptWaits = { earlierMs: isRecent ? before.lastMs : 0, lastMs, at };
}

/** How long a submission is expected to queue for its receipt, or 0. */
export function queueWaitMs(m: Machine, live: Live): number {
  const waitMs = Math.max(measuredWaitMs(m), isUnderLoad(m, live) ? LOADED_WAIT_MS_MIN : 0);
  return waitMs < QUEUE_WAIT_MS.min ? 0 : waitMs;
}

/** The pause after that many attempts. */
export function retryDelayMs(m: Machine, live: Live, attempts: number): number {
  return backOff(m, attempts, Math.max(m.timing.retryMinMs, queueWaitMs(m, live)));
}

export function sweepIntervalMs(m: Machine, live: Live): number {
  return Math.min(SWEEP_MS, queueWaitMs(m, live));
}
