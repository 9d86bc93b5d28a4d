/**
 * The one schedule on which submissions and their attestations are sent again (load.md, "Retries"). Like TCP's
 * retransmission timeout, it starts above the measured wait and doubles.
 */
import { backOff } from "../effects.ts";
import type { Live, Machine } from "../state.ts";
import { isRush } from "./rush.ts";
import type { OutboxItem } from "./state.ts";

/** The wait that is assumed for a queue until it is measured, and the most that a leader can make others expect. */
const QUEUE_WAIT_MS = { min: 1200, max: 5000 };
/** As in RFC 6298. */
const SAMPLE_WEIGHT = 1 / 8;
/** A sweep goes through all that a node holds, so behind a queue it runs at most this often. */
const SWEEP_MS = 250;

/** One of this node's submissions has its receipt. Earlier copies may have been lost, so the last one counts. */
export function measureWait({ outbox, now }: Machine, { sent }: OutboxItem): void {
  if (sent === undefined) return;
  const waitedMs = Math.min(QUEUE_WAIT_MS.max, Math.max(0, now - sent.at));
  outbox.receiptWaitMs += SAMPLE_WEIGHT * (waitedMs - outbox.receiptWaitMs);
}

/**
 * How long a submission is expected to queue for its receipt. Without any sign of a queue this is 0, because an earlier
 * long wait was then an outage, which says nothing about the next one.
 */
export function queueWaitMs(m: Machine, live: Live): number {
  return isRush(m, live) ? Math.max(QUEUE_WAIT_MS.min, Math.round(m.outbox.receiptWaitMs)) : 0;
}

/** The pause after that many attempts. */
export function retryDelayMs(m: Machine, live: Live, attempts: number): number {
  return backOff(m, attempts, Math.max(m.timing.retryMinMs, queueWaitMs(m, live)));
}

export function sweepIntervalMs(m: Machine, live: Live): number {
  return Math.min(SWEEP_MS, queueWaitMs(m, live));
}
