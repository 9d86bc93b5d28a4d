/**
 * What the candidates and the voters share in the election of the central leader (protocol.md §4, central scope; §5
 * `Sealed`). The candidates are the leaders of clusters, and the voters are the council. A term is a session of the
 * contest and a round within it. A recovery replaces a council that has lost its majority.
 *
 * `m` is this node's whole state, and `live` is the part that exists once the member list is known. To stand is to be a
 * candidate.
 */
import { isBehindFence } from "../repair/fence.ts";
import {
  type LeaderCertificate,
  type NodeId,
  roundOfTerm,
  sessionOfTerm,
  termOfCertificate,
  type Vote,
} from "../../protocol/model/index.ts";
import { emit, notify } from "../effects.ts";
import { isDistrusted } from "../evidence/accusation.ts";
import { endOf } from "../../protocol/ledger/chain.ts";
import { isBehindAcknowledged } from "../council/validate-block.ts";
import type { Election, Live, Machine, SessionView } from "../state.ts";
import { councilsInForce, isInForce, pendingRecovery } from "../recovery/councils.ts";
import type { Ballot } from "./intervals.ts";
import { hearsLeader } from "./timeouts.ts";
import { castCentralVote } from "./promise.ts";

export const CENTRAL_ELECTION_TIMER = "election/central";

/** Whether this node is stopping and the log has it as absent. It still votes, but no longer stands. */
export function hasRetired(m: Machine, { ledger }: Live): boolean {
  return m.stopping !== null && ledger.attendance.absent.has(m.self);
}

/**
 * This node's right to be a candidate: its certificate as a cluster's leader, or null if it may stand without one.
 * Undefined means that it may not stand.
 */
export function standingOf(m: Machine, live: Live): LeaderCertificate | null | undefined {
  const view = live.sessions[0];
  if (live.ledger.excluded.has(m.self)) return undefined;
  if (hasRetired(m, live)) return undefined;
  if (view === undefined || view.session !== live.centralElection.session) return undefined;
  const certificate = view.cluster === null ? undefined : view.leaders.get(view.cluster);
  if (certificate?.leader === m.self) return certificate;
  return standsAsSage(m, live, view, m.self) || standsAfterRecovery(live, m.self) ? null : undefined;
}

/** The council that the members have just named may stand too, because no cluster may be left that has a leader. */
export function standsAfterRecovery(live: Live, node: NodeId): boolean {
  const recovery = live.recovery.known;
  return (
    recovery?.statement.byMembers === true && isInForce(live, recovery) && recovery.statement.council.includes(node)
  );
}

/** A sage may stand while it sits on the council, and in a session without clusters. */
export function standsAsSage(m: Machine, live: Live, view: SessionView, node: NodeId): boolean {
  if (m.joining.seats?.wasSage(node) !== true) return false;
  return view.drawn.map.clusters.length === 0 || votersOf(live).includes(node);
}

/**
 * Whether this node must mark its vote as `dropped`, because its log may lack a block that it has acknowledged. That
 * happens after a fork or a loss of data, and a plain vote would then be evidence of a lie. A sage cannot be accused of
 * that, and recoveries need its vote.
 *
 * Suppose that Ann acknowledged block 11 on a branch that has lost, and her log now ends at block 10. A vote that names
 * block 10, together with her acknowledgement, would look as if she were hiding a block.
 */
export function hasDropped(m: Machine, live: Live): boolean {
  // After a loss of data, the fence is the highest term in which this node may have signed something.
  if (isBehindFence(m, live)) return true;
  if (!isBehindAcknowledged(live) || live.ledger.administration.seats.wasSage(m.self)) return false;

  // The transfer that made this node a sage may be missing from a log that has stopped. A node that accepts the
  // recovery knows of that transfer, but other leaders may not.
  const recovered = pendingRecovery(live)?.statement;
  const isAppointedBySages = recovered?.byMembers !== true && recovered?.council.includes(m.self) === true;
  return !isAppointedBySages;
}

export function ballotOf(election: Election): Ballot {
  return { scope: "central", session: election.session, round: election.round };
}

export function leadersOf(view: SessionView | undefined): readonly NodeId[] {
  return [...(view?.leaders.values() ?? [])].map(({ leader }) => leader);
}

/** The members of every council that is in force at the end of this node's log. */
export function votersOf(live: Live): readonly NodeId[] {
  return [...new Set(councilsInForce(live).flat())];
}

/** Whether this node is a voter or an eligible candidate. */
export function decidesCentral(m: Machine, live: Live): boolean {
  return standingOf(m, live) !== undefined || votersOf(live).includes(m.self);
}

/** Casts this node's vote. It is stored before the caller can send it. */
export function castFor(m: Machine, live: Live, term: number, candidate: NodeId): Vote {
  const ballot: Vote = {
    cluster: null,
    session: sessionOfTerm(term),
    round: roundOfTerm(term),
    candidate,
    head: endOf(live.chain).head,
    ...(hasDropped(m, live) ? { dropped: true } : {}),
  };
  castCentralVote(m, live, ballot);
  const { session, round } = ballot;
  notify(m, { type: "vote-cast", scope: "central", session, round, candidate });
  emit(m, { type: "promised", term });
  return ballot;
}

/** True if there is no evidence against the leader, and this node has no reason of its own to abandon it. */
export function isTrusted(live: Live, leader: LeaderCertificate): boolean {
  return !isDistrusted(live, leader.leader) && termOfCertificate(leader) !== live.distrustedTerm;
}

/** True if a majority of the council has abandoned the leader, and there is no successor yet (council/distrust). */
export function isAbandoned({ leader, distrust }: Live, node: NodeId): boolean {
  return leader?.leader === node && termOfCertificate(leader) === distrust.abandonedTerm;
}

/** Whether this node has just given that leader up. It does not reelect it before the others have had their say. */
export function isJustGivenUp(m: Machine, { leader, distrust, distrustedTerm }: Live, node: NodeId): boolean {
  if (leader?.leader !== node || termOfCertificate(leader) !== distrustedTerm) return false;
  return m.now - distrust.givenUpAt < m.timing.censorshipMs / 2;
}

/** Whether that session has a leader that this node trusts, and has heard from lately. It may be this node itself. */
export function isLeaderHeard(m: Machine, live: Live, session: number): boolean {
  if (live.leader === null || live.leader.session !== session) return false;
  if (!isTrusted(live, live.leader)) return false;
  return live.leader.leader === m.self ? live.leading !== null : hearsLeader(m, live, live.centralElection, m.timing);
}
