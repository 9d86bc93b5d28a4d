/** What candidates and voters of a cluster's election share (protocol.md §4, cluster scope). */
import type { NodeId, Vote } from "../../protocol/model/index.ts";
import { notify } from "../effects.ts";
import type { Election, Machine, SessionView } from "../state.ts";
import type { Ballot } from "./intervals.ts";
import { castClusterVote } from "./promise.ts";

export const CLUSTER_ELECTION_TIMER = "election/cluster";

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
  castClusterVote(m, ballot);
  notify(m, { type: "vote-cast", scope: view.cluster ?? 0, session: view.session, round, candidate });
  return ballot;
}
