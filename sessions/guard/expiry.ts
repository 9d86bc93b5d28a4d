/**
 * Only the signer of an irreversible step can tell whether it is still safe. Suppose that the sage sends `final-tests`
 * at 12:00 to a leader that has just lost its council. At 12:05 the organizer extends the contest, and at 12:10 the
 * council is back. The old command must not be logged then. So other nodes forget their copies unless the signer keeps
 * offering it (`queued.ts`).
 */
import { openOrder } from "../../protocol/ledger/administration/orders.ts";
import { type GuardedStep, isGuarded } from "../../protocol/model/doubts.ts";
import { requestIdOf, type SignedMessage } from "../../protocol/model/index.ts";
import type { Leading, Machine } from "../state.ts";
import { withdrawRequest } from "../council/state.ts";

export const OFFER_INTERVAL_MAX_MS = 5000;
/** Two offers in a row may be lost. */
const KEPT_MS = 3 * OFFER_INTERVAL_MAX_MS;

export function guardedStepIn(message: SignedMessage): GuardedStep | undefined {
  const order = openOrder(message);
  const type = order?.action.type;
  // A finalization can be followed by another.
  if (type === "finalize" && order?.decision !== undefined) return undefined;
  return type !== undefined && isGuarded(type) ? type : undefined;
}

/** When to forget a request that has just been offered. Undefined unless it is such a step. */
export function expiryOf(m: Machine, message: SignedMessage): number | undefined {
  return guardedStepIn(message) === undefined ? undefined : m.now + KEPT_MS;
}

/** A leader that has lost its council keeps its queue until the council is back, however long that takes. */
export function dropExpiredSteps(m: Machine, leading: Leading): void {
  const { queue } = leading;
  for (let place = queue.length - 1; place >= 0; place -= 1) {
    const proposal = queue[place];
    if (proposal?.type !== "entry" || proposal.entry.type !== "order") continue;
    if (proposal.expiresAt === undefined || m.now <= proposal.expiresAt) continue;
    withdrawRequest(leading, place, requestIdOf(proposal.entry.message));
  }
}
