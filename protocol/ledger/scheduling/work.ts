/** How much judging each member has given and used, and how fast its machine is (protocol.md §6.3). */
import { type NodeId, rule } from "../../model/index.ts";
import { nodeOf } from "../clusters/mandates.ts";
import type { Ledger, Work } from "../state.ts";

const NO_WORK: Work = { givenMs: 0, usedMs: 0, speedPercent: 100 };

/**
 * Slots are the member's own claim, and a leader can bend measured times. These bounds limit how much work a
 * dishonest cluster can attract: four times that of an ordinary machine with one slot.
 */
const CAPACITY_MIN = 50;
const CAPACITY_MAX = 400;
const SPEED_MIN = 50;
const SPEED_MAX = 200;

export function workOf({ work }: Ledger, node: NodeId): Work {
  return work.get(node) ?? NO_WORK;
}

/** 100 is one slot at the usual speed. */
export function capacityOf(slots: number, { speedPercent }: Work = NO_WORK): number {
  return Math.min(CAPACITY_MAX, Math.max(CAPACITY_MIN, slots * speedPercent));
}

/** Whether a member has used more judging than it has given. Under load its submissions wait for the others'. */
export function isInDebt(ledger: Ledger, submitter: NodeId): boolean {
  const { givenMs, usedMs } = workOf(ledger, nodeOf(ledger, submitter));
  return usedMs > givenMs;
}

/**
 * @param tookMs from assignment to verdict; undefined if the task shared its cluster, which says nothing about speed
 */
export const recordWork = rule(
  (ledger: Ledger, submitter: NodeId, voters: readonly NodeId[], costMs: number, tookMs: number | undefined): void => {
    const measured = tookMs === undefined ? undefined : Math.floor((100 * costMs) / Math.max(1, tookMs));
    for (const voter of voters) {
      const { givenMs, usedMs, speedPercent } = workOf(ledger, voter);
      const sample = Math.min(SPEED_MAX, Math.max(SPEED_MIN, measured ?? speedPercent));
      ledger.work.set(voter, {
        givenMs: givenMs + costMs,
        usedMs,
        speedPercent: Math.round((7 * speedPercent + sample) / 8),
      });
    }
    const payer = nodeOf(ledger, submitter);
    const { givenMs, usedMs, speedPercent } = workOf(ledger, payer);
    ledger.work.set(payer, { givenMs, usedMs: usedMs + costMs * voters.length, speedPercent });
  },
);
