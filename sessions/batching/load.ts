/** How busy a node is, and so how long it collects work before it sends it (protocol.md §6.11). */
import type { NodeId, SignedMessage } from "../../src/model/index.ts";
import type { Timing } from "../timing.ts";

export const ROUND_TIMER = "round";
/** The load is roughly the number of items in this much time. */
const WINDOW_MS = 500;
/** Rounds reach their full length at this multiple of `busyLoad`. */
const FULL_ROUND_FACTOR = 3;

export interface Batching {
  load: number;
  loadAt: number;
  /** Whether the timer that ends the round is set. */
  isRoundOpen: boolean;
  /** The messages of this round by receiver, in order. */
  readonly held: Map<NodeId, SignedMessage[]>;
}

interface Loaded {
  readonly batching: Batching;
  readonly timing: Timing;
  readonly now: number;
}

export function newBatching(): Batching {
  return { load: 0, loadAt: 0, isRoundOpen: false, held: new Map() };
}

function loadOf({ batching, now }: Loaded): number {
  return batching.load * Math.max(0, 1 - Math.abs(now - batching.loadAt) / WINDOW_MS);
}

/** Counts a message or a log entry that a submission has caused. */
export function addLoad(m: Loaded): void {
  m.batching.load = loadOf(m) + 1;
  m.batching.loadAt = m.now;
}

/** Zero unless the node is busy. */
export function roundMs(m: Loaded): number {
  const { busyLoad, roundMaxMs } = m.timing;
  const load = loadOf(m);
  return load <= busyLoad ? 0 : Math.ceil(roundMaxMs * Math.min(1, load / (FULL_ROUND_FACTOR * busyLoad)));
}
