/**
 * Hedged requests: a leader asks a spare judge when one is much slower than the others, and then asks the slow one last
 * for a while. The slow judge keeps its task, and the first majority counts.
 */
import type { NodeId } from "../../protocol/model/index.ts";
import { UNLIMITED_LINE } from "../line.ts";
import { slowAfterMs } from "../sending/delays.ts";
import type { CoordinatedTask, Live, Machine } from "../state.ts";
import { isLarge } from "../sending/classifying.ts";

/** A judge that is not asked cannot be timed, so it gets another chance after this long. */
const ASKED_LAST_MS = 30_000;

/** 0 for a judge that is not slow, and always below 2. A majority may need the least slow of the others. */
export function slownessOf(m: Machine, live: Live, member: NodeId): number {
  const { slowPeers } = m.line;
  return Number(wasOutpaced(m, live, member)) + (1 + slowPeers.indexOf(member)) / (1 + slowPeers.length);
}

function wasOutpaced({ now }: Machine, { evaluator }: Live, member: NodeId): boolean {
  const at = evaluator.outpacedAt.get(member);
  return at !== undefined && Math.abs(now - at) < ASKED_LAST_MS;
}

/**
 * Call this when a member has committed after `tookMs`. Returns how long the others may take, if this member is the
 * median. A minority that answers without judging can therefore make no one look slow.
 */
export function hedgeAfterMs(m: Machine, { asked, commitments }: CoordinatedTask, tookMs: number): number | undefined {
  // Peers on this machine share its processor, so a spare would be no faster.
  if (m.line === UNLIMITED_LINE) return undefined;
  if (commitments.size < Math.ceil(asked.size / 2) || commitments.size === asked.size) return undefined;
  return slowAfterMs(Math.max(tookMs, m.line.roundTripMs));
}

function owes({ certificate, asked, commitments, abstained }: CoordinatedTask, member: NodeId): boolean {
  if (certificate !== null || !asked.has(member)) return false;
  return !commitments.has(member) && !abstained.has(member);
}

/** Marks the members that have had the task for longer than `allowedMs`. */
export function markOutpaced(m: Machine, live: Live, held: CoordinatedTask, allowedMs: number): void {
  // The task may still be waiting for this node's own uplink, and a further copy would only join it there.
  const queuedMs = isLarge(held.message) ? m.line.backlogMs : m.line.delayMs;
  for (const [member, asked] of held.asked) {
    if (!owes(held, member) || asked.isOutpaced === true) continue;
    if (m.now - asked.askedAt < allowedMs + 2 * queuedMs) continue;
    // A member that was asked for an older task first has a queue, which says nothing about its speed.
    if (oldestTaskOf(live, member) !== held && !wasOutpaced(m, live, member)) continue;
    asked.isOutpaced = true;
    live.evaluator.outpacedAt.set(member, m.now);
  }
}

function oldestTaskOf({ tasks }: Live, member: NodeId): CoordinatedTask | undefined {
  for (const task of tasks.values()) if (owes(task, member)) return task;
  return undefined;
}

/** Whether a member may yet turn out to be slow. A spare can be, too. */
export function mayBeOutpaced(held: CoordinatedTask): boolean {
  return [...held.asked].some(([member, { isOutpaced }]) => isOutpaced !== true && owes(held, member));
}
