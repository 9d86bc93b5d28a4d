/** Which of a contest's guests have been at this host since it started, and which are there now. */
import type { NodeId } from "../../../protocol/model/index.ts";

/** An open page asks its host for something more often than this. */
const ONLINE_MS = 120_000;

const lastSeen = new WeakMap<object, Map<NodeId, number>>();

/** Only registered guests may be noted, which bounds the list. */
export function noteSeen(node: object, guest: NodeId): void {
  lastSeen.set(node, (lastSeen.get(node) ?? new Map<NodeId, number>()).set(guest, performance.now()));
}

export function presenceAt(node: object): { readonly seen: readonly NodeId[]; readonly online: readonly NodeId[] } {
  const all = [...(lastSeen.get(node) ?? [])];
  const since = performance.now() - ONLINE_MS;
  return { seen: all.map(([guest]) => guest), online: all.filter(([, at]) => at >= since).map(([guest]) => guest) };
}
