/**
 * A judge whose own line has a queue tells its cluster's leader, which then prefers the others. Everyone's verdicts
 * would otherwise wait behind that judge's upload. A false claim only avoids work, as an abstention would.
 */
import type { BodyOf, NodeId } from "../../protocol/model/index.ts";
import { send } from "../effects.ts";
import { ACCEPT, ignore, type Validity } from "../routing.ts";
import type { Live, Machine } from "../state.ts";

const QUEUE_MS = 500;
const BLOCKS_BEHIND_MAX = 64;
const REPEAT_MS = 3000;
/** A line that has been relieved looks fine, so it is spared for a while. */
const SPARED_MS = 30_000;

export function reportSlowLine(m: Machine, { sessions: [view], evaluator, catchUp, chain }: Live): void {
  const leader = view?.leaders.get(view.cluster ?? -1)?.leader;
  const hasQueue = m.line.isFull && m.line.backlogMs >= QUEUE_MS;
  // A judge signs only what its log asks for, so it cannot finish a task while it downloads that log.
  const isDownloading = catchUp.asked !== null && catchUp.target - chain.committed.head.index > BLOCKS_BEHIND_MAX;
  if (leader === undefined || leader === m.self || !(hasQueue || isDownloading)) return;
  if (Math.abs(m.now - (evaluator.slowLineAt.get(m.self) ?? 0)) < REPEAT_MS) return;
  evaluator.slowLineAt.set(m.self, m.now);
  send(m, leader, "slow-line", { at: m.now });
}

export function onSlowLine(m: Machine, { evaluator }: Live, { at }: BodyOf<"slow-line">, signer: NodeId): Validity {
  if (Math.abs(m.now - at) >= SPARED_MS) return ignore("stale");
  evaluator.slowLineAt.set(signer, at);
  return ACCEPT;
}

export function hasSlowLine({ self, now }: Machine, { evaluator }: Live, member: NodeId): boolean {
  const at = evaluator.slowLineAt.get(member);
  return member !== self && at !== undefined && Math.abs(now - at) < SPARED_MS;
}
