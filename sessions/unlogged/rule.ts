/** What `delivery.ts` needs to know about each type of unlogged fact. */
import type { Failed } from "../administration/faults.ts";
import type { DisputeFailed } from "../disputes/faults.ts";
import type { Live, Machine } from "../state.ts";
import type { UnloggedFact } from "./state.ts";

/**
 * - due: the log lacks it, and could take it.
 * - held: something else must be logged first.
 * - settled: the log has it, or can never take it.
 * - a failure: the log can never take it, and its author is told why.
 */
export type FactStatus = "due" | "held" | "settled" | Failed | DisputeFailed;

export interface DeliveryRule {
  readonly statusOf: (m: Machine, live: Live, fact: UnloggedFact) => FactStatus;
  /** Sends it to those who can log it. By default, that is the leader. */
  readonly offer?: (m: Machine, live: Live, fact: UnloggedFact) => void;
  /** The time until the next offer. By default, the usual back-off. */
  readonly waitMs?: (m: Machine, fact: UnloggedFact) => number;
}
