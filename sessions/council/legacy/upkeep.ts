/** Before protocol 3 the leader keeps its council alive itself. */
import type { NodeId } from "../../../protocol/model/index.ts";
import { deadNodes } from "../../liveness/dead-nodes.ts";
import type { Live, Machine } from "../../state.ts";
import { composeCouncil } from "./composition.ts";
import { sendBodies } from "../bodies.ts";
import { enqueue } from "../leading.ts";

/** Replaces dead council members, so that the council also survives the next failure (§5). */
export function replaceDeadMembers(m: Machine, live: Live): void {
  const { leading } = live;
  const [view] = live.sessions;
  if (leading?.status !== "active" || view === undefined || leading.inFlight !== null) return;
  const council = live.chain.committed.councils.at(-1) ?? [];
  const since = (member: NodeId): number => Math.max(m.peers.get(member)?.heardAt ?? 0, leading.openedAt);
  const silent = council.filter(
    (member) => member !== m.self && (m.now - since(member) > m.timing.deadMs || leading.refusals.has(member)),
  );
  if (silent.length === 0) return;
  const next = composeCouncil(m, live, view, new Set([...deadNodes(m, live), ...silent]));
  if (next.join() === council.join() || next.length < council.length - silent.length) return;
  for (const member of next) {
    if (!council.includes(member)) sendBodies(m, live, member, live.ledger.pending.keys());
  }
  leading.openedAt = m.now;
  leading.refusals.clear();
  enqueue(m, live, { type: "entry", entry: { type: "council", council: next } });
}
