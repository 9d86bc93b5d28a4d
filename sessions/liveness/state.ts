/** Creates and resets what a node has observed of the others' silence. */
import type { NodeId } from "../../protocol/model/index.ts";
import { NEVER } from "../effects.ts";
import type { Live, Machine, Peer } from "../state.ts";

export function newAttendance(): Live["attendance"] {
  return { roll: null, falseReports: { term: -1, count: 0 }, presenceTries: 0 };
}

/** A new session or leader gives every member a new chance. */
export function forgetSuspicions(live: Live): void {
  live.suspects.clear();
  live.dead.clear();
}

/** The clock has stepped back, and no peer can have been heard in the future. */
export function retimePeers({ peers, now }: Machine): void {
  for (const peer of peers.values()) {
    if (peer.heardAt > now) peer.heardAt = now;
    if (peer.echoedAt > now) peer.echoedAt = now;
  }
}

/** The clock has stepped, so the reports of this session no longer apply. */
export function forgetReports(live: Live): void {
  Object.assign(live.attendance, newAttendance());
  live.reportedDead.clear();
  live.clusterNotified.clear();
}

/** Returns a peer's record, creating it if needed. Only members get one, which bounds their number. */
export function peerOf(m: Machine, id: NodeId): Peer {
  let peer = m.peers.get(id);
  if (peer === undefined) {
    peer = { connected: false, heardAt: NEVER, arrivingAt: NEVER, echoedAt: NEVER, rttMs: null };
    m.peers.set(id, peer);
  }
  return peer;
}

export function setConnected(m: Machine, peer: NodeId, isConnected: boolean): void {
  peerOf(m, peer).connected = isConnected;
}

/** Arriving bytes show that a peer is alive, even if no message is complete yet. */
export function noteArrivals({ peers, now }: Machine, arriving: readonly NodeId[]): void {
  for (const id of arriving) {
    const peer = peers.get(id);
    if (peer !== undefined) peer.arrivingAt = peer.heardAt = now;
  }
}
