/**
 * Hedged requests: a leader asks a spare judge when one is much slower than the others, and then asks the slow one last
 * for a while. The slow judge keeps its task, and the first majority counts.
 */
import type { NodeId } from "../../protocol/model/index.ts";
import { UNLIMITED_LINE } from "../line.ts";
import { allowedDelayMs, expectedDelayMs, slowAfterMs, WORK_COUNTS_MS } from "../sending/delays.ts";
import type { CoordinatedTask, Live, Machine } from "../state.ts";
import { isLarge } from "../sending/classifying.ts";

/** About what a judge sends for one task. */
const ANSWER_BYTES = 1000;
/** The organizer's machines need a further block and a run of their own, so they cannot make up a shorter delay. */
const WORTH_FALLING_BACK_MS = 1000;

/** A slow judge's delay, and 0 for all others. A majority may need the least slow one. */
export function slownessOf(m: Machine, live: Live, member: NodeId): number {
  const delayMs = delayOf(m, live, member);
  return delayMs > allowedDelayMs(m.line) ? delayMs : 0;
}

function delayOf(m: Machine, live: Live, member: NodeId): number {
  return expectedDelayMs(m.line.peers.get(member), ANSWER_BYTES, outpacedMs(m, live, member));
}

function outpacedMs({ now }: Machine, { evaluator }: Live, member: NodeId): number {
  const last = evaluator.outpaced.get(member);
  return last !== undefined && Math.abs(now - last.at) < WORK_COUNTS_MS ? last.tookMs : 0;
}

/**
 * Call this when a member has committed after `tookMs`. Returns how long the others may take, if this member is the
 * median. So at least half of the judges would have to answer without judging to make another look slow.
 */
export function hedgeAfterMs(m: Machine, { asked, commitments }: CoordinatedTask, tookMs: number): number | undefined {
  // Peers on this machine share its processor, so a spare would be no faster.
  if (m.line === UNLIMITED_LINE) return undefined;
  if (commitments.size < Math.ceil(asked.size / 2) || commitments.size === asked.size) return undefined;
  return slowAfterMs(Math.max(tookMs, m.line.roundTripMs));
}

/** A judge that keeps up again counts as half as slow. The task may have been too short to show more. */
export function noteCommitted(
  { evaluator }: Live,
  { allowedMs }: CoordinatedTask,
  member: NodeId,
  tookMs: number,
): void {
  const last = evaluator.outpaced.get(member);
  if (last !== undefined && tookMs <= (allowedMs ?? tookMs)) last.tookMs /= 2;
}

function owes({ certificate, asked, commitments, abstained }: CoordinatedTask, member: NodeId): boolean {
  if (certificate !== null || !asked.has(member)) return false;
  return !commitments.has(member) && !abstained.has(member);
}

/** The task may still be waiting for this node's own uplink, and a further copy would only join it there. */
function limitMs({ line }: Machine, { message, allowedMs = Number.POSITIVE_INFINITY }: CoordinatedTask): number {
  return allowedMs + 2 * (isLarge(message) ? line.backlogMs : line.delayMs);
}

/** Marks the members whose delay is longer than the task allows. */
export function markOutpaced(m: Machine, live: Live, held: CoordinatedTask): void {
  for (const [member, asked] of held.asked) {
    if (!owes(held, member)) continue;
    const earlierMs = outpacedMs(m, live, member);
    // A member that was asked for an older task first has a queue, which says nothing about its speed.
    const tookMs = earlierMs > 0 || oldestTaskOf(live, member) === held ? m.now - asked.askedAt : 0;
    if (tookMs >= limitMs(m, held))
      live.evaluator.outpaced.set(member, { at: m.now, tookMs: Math.max(earlierMs, tookMs) });
    if (delayOf(m, live, member) >= limitMs(m, held)) asked.isOutpaced = true;
  }
}

function oldestTaskOf({ tasks }: Live, member: NodeId): CoordinatedTask | undefined {
  for (const task of tasks.values()) if (owes(task, member)) return task;
  return undefined;
}

/** Whether every judge that still owes its result is far behind the others. */
export function areFarBehind(m: Machine, live: Live, held: CoordinatedTask): boolean {
  const dueMs = limitMs(m, held) + WORTH_FALLING_BACK_MS;
  return [...held.asked].every(([member, { askedAt }]) => {
    if (!owes(held, member) || live.suspects.has(member)) return true;
    // Its earlier tasks may have been much longer than this one.
    return expectedDelayMs(m.line.peers.get(member), ANSWER_BYTES, m.now - askedAt) >= dueMs;
  });
}
