/** What candidates and voters of a cluster's election share (protocol.md §4, cluster scope). */
import { STORED, codec, ELECTION_BYTES_MAX, type NodeId, type Vote, vote } from "../../protocol/model/index.ts";
import { notify, store } from "../effects.ts";
import type { Election, Machine, SessionView } from "../state.ts";
import type { Ballot } from "./intervals.ts";

export const CLUSTER_ELECTION_TIMER = "election/cluster";
const VOTE_KEY = STORED.clusterVote;

export function ballotOf(election: Election, view: SessionView): Ballot {
  return { scope: view.cluster ?? 0, session: election.session, round: election.round };
}

/**
 * A node votes once per session and round, and only in increasing order. This survives restarts, clock changes and
 * changes of the cluster map.
 */
export function mayVote(m: Machine, session: number, round: number): boolean {
  const cast = m.castVote;
  if (cast === null || session > cast.session) return true;
  return session === cast.session && round > cast.round;
}

/** The vote is stored before it is sent. */
export function castFor(m: Machine, view: SessionView, round: number, candidate: NodeId): Vote {
  const ballot: Vote = { cluster: view.cluster, session: view.session, round, candidate, head: null };
  m.castVote = ballot;
  store(m, { key: VOTE_KEY, value: codec.encode(vote, ballot) });
  notify(m, { type: "vote-cast", scope: view.cluster ?? 0, session: view.session, round, candidate });
  return ballot;
}

export function restoreClusterVote(m: Machine, key: string, value: Uint8Array): void {
  if (key === VOTE_KEY) m.castVote = codec.decode(vote, value, ELECTION_BYTES_MAX) ?? null;
}
