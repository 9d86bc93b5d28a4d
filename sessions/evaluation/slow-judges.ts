/**
 * Hedged requests: a leader asks a spare judge when one is much slower than the others, and then asks the slow one last
 * for a while. The slow judge keeps its task, and the first majority counts.
 */
import type { NodeId } from "../../protocol/model/index.ts";
import { UNLIMITED_LINE } from "../line.ts";
import { slowAfterMs } from "../sending/delays.ts";
import type { CoordinatedTask, Live, Machine } from "../state.ts";

/** A judge that is not asked cannot be timed, so it gets another chance after this long. */
const ASKED_LAST_MS = 30_000;

export function isSlowJudge(m: Machine, live: Live, member: NodeId): boolean {
  return m.line.slowPeers.includes(member) || wasOutpaced(m, live, member);
}

function wasOutpaced({ now }: Machine, { evaluator }: Live, member: NodeId): boolean {
  const at = evaluator.outpacedAt.get(member);
  return at !== undefined && Math.abs(now - at) < ASKED_LAST_MS;
}

/**
 * Call this when a member has committed after `tookMs`. Returns how much longer the others may take, if this member is
 * the median. A minority that answers without judging can therefore make no one look slow.
 */
export function hedgeDelayMs(m: Machine, { asked, commitments }: CoordinatedTask, tookMs: number): number | undefined {
  // Peers on this machine share its processor, so a spare would be no faster.
  if (m.line === UNLIMITED_LINE) return undefined;
  if (commitments.size !== Math.floor(asked.size / 2) + 1 && asked.size !== 2) return undefined;
  if (commitments.size === asked.size) return undefined;
  return slowAfterMs(Math.max(tookMs, m.line.roundTripMs)) - tookMs;
}

function owes({ certificate, asked, commitments, abstained }: CoordinatedTask, member: NodeId): boolean {
  if (certificate !== null || !asked.has(member)) return false;
  return !commitments.has(member) && !abstained.has(member);
}

/** The time of {@link hedgeDelayMs} is over. */
export function markOutpaced(m: Machine, { tasks, evaluator }: Live, held: CoordinatedTask): void {
  for (const [member, asked] of held.asked) {
    if (!owes(held, member)) continue;
    // A member that was asked for an older task first has a queue, which says nothing about its speed.
    const oldest = [...tasks.values()].find((task) => owes(task, member));
    if (oldest !== held) continue;
    asked.isOutpaced = true;
    evaluator.outpacedAt.set(member, m.now);
  }
}
