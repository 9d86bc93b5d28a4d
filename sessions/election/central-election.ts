/**
 * A candidate's side of the election of the central leader (protocol.md §4, central scope). The candidates are the
 * leaders of the clusters, those of the first few clusters before the others. The voters are the council. A term is a
 * session of the contest and a round within it.
 *
 * A vote is also the `Sealed` promise of §5: it reports the voter's head, its last block, and the voter stops
 * acknowledging lower terms. The winner continues from the highest head among its votes, so any candidate may win.
 *
 * A node's role goes from `idle` through `waiting` to `candidate` or `voter`, and is `settled` once it knows the
 * leader. Its standing is its right to be a candidate. `m` is this node's whole state, and `live` is the part that
 * exists once the member list is known.
 *
 * `live.promised` is the highest term that this node has promised, or −1. A certificate is the winner's votes, and a
 * tenure is one node's unbroken time as leader in a session. A vote is `dropped` if its voter has given up a block that
 * it once acknowledged, and then counts only with evidence of a lie. A node that has lost data is behind its fence
 * until its log has passed every term in which it may have signed something.
 */
import { isClockUnchecked } from "../clock/doubt.ts";
import { askTime } from "../liveness/clock.ts";
import { isBehindFence, showFenceToSages } from "../repair/fence.ts";
import { askCouncil, awaitsCouncil } from "../repair/starting.ts";
import {
  type appendRefused,
  type codec,
  type Instant,
  later,
  type LeaderCertificate,
  type NodeId,
  roundOfTerm,
  ROUNDS_MAX,
  sessionOfTerm,
  type SignedMessage,
  termOf,
  termOfCertificate,
  type Vote,
  VOTE_KIND,
} from "../../protocol/model/index.ts";
import { forward, emit, notify, publish, sendAll, setTimer, signed } from "../effects.ts";
import { accuse } from "../evidence/accusation.ts";
import { countsDropped } from "../evidence/justification.ts";
import { endOf } from "../../protocol/ledger/chain.ts";
import { compareHeads } from "../../protocol/ledger/linked-block.ts";
import { requestTail, noteHead } from "../log/catch-up.ts";
import type { CastVote, Live, Machine } from "../state.ts";
import { majorityOf, majorityOfEach } from "../../protocol/ledger/certificates/quorum.ts";
import { committedCouncils, councilsInForce } from "../recovery/councils.ts";
import { ACCEPT, ignore, reject, type Validity } from "../routing.ts";
import {
  ballotOf,
  castFor,
  CENTRAL_ELECTION_TIMER,
  hasDropped,
  isTrusted,
  standingOf,
  votersOf,
} from "./central-scope.ts";
import { firstLeaders, isReserve, standsFirst } from "./first-clusters.ts";
import { validateCentralCertificate } from "../../protocol/ledger/certificates/leader.ts";
import { candidacyWait, electionTimeout, requestRetry, reserveWait, roundBound } from "./intervals.ts";
import { centralTimeoutMs, missedIn, noteHeartbeat, noteNewLeader, waitOn } from "./timeouts.ts";
import { beginTenure } from "../council/watches.ts";
import { isFutureTerm } from "../log/future.ts";

/** Each session elects a new central leader. The current one continues until a majority of the council has voted. */
export function beginCentralElection(m: Machine, live: Live, session: number): void {
  const election = live.centralElection;
  // After a restart, the node continues above the round that it has promised in this session.
  const promisedHere = live.promised >= 0 && sessionOfTerm(live.promised) === session;
  election.session = session;
  election.round = promisedHere ? Math.min(ROUNDS_MAX, roundOfTerm(live.promised) + 1) : 0;
  election.role = { type: "idle" };
  election.failures = 0;
  election.heardAt = m.now;

  if (live.leader !== null && live.leader.session === session) settle(m, live, live.leader, live.leading !== null);
  else watchOrStand(m, live);
}

/**
 * An eligible node always has a timer running: it either watches a leader or stands for election. Call this whenever
 * its eligibility, the leader, or its trust in the leader may have changed. Eligibility can come at any time: a member
 * that voted for a candidate that has since failed may be elected by its cluster, and then be the only possible
 * candidate.
 */
export function watchOrStand(m: Machine, live: Live): void {
  const election = live.centralElection;
  if (standingOf(m, live) === undefined) return;
  if (election.role.type === "idle") considerOpening(m, live);
  else if (election.role.type === "settled") {
    if (isFollowed(m, live, election.role.certificate)) watchLeader(m, live);
    else nextRound(m, live, "leader-silent");
  }
  // In any other role, the timer was started when the node took that role.
}

function watchLeader(m: Machine, live: Live): void {
  setTimer(m, CENTRAL_ELECTION_TIMER, missedIn(m, live.centralElection, centralTimeoutMs(m, live)));
}

/** True if this node leads, or has no reason to suspect the leader. */
function isFollowed(m: Machine, live: Live, leader: LeaderCertificate): boolean {
  return leader.leader === m.self ? live.leading !== null : isTrusted(live, leader);
}

/**
 * The election opens when all first clusters have a leader, after a grace period when a majority have, or eventually
 * regardless.
 */
function considerOpening(m: Machine, live: Live): void {
  const election = live.centralElection;
  const view = live.sessions[0];
  if (election.role.type !== "idle" || view === undefined || standingOf(m, live) === undefined) return;
  const clusterCount = Math.min(view.drawn.map.clusters.length, m.timing.standingClusters);
  const { centralGraceMs, centralOpenMs } = m.timing;
  const sinceMs = m.now - view.enteredAt;
  const leaderCount = firstLeaders(m, view).length;

  // Only the leaders of the first clusters may open it at once. The others wait for at least the grace period.
  const isOpen =
    (leaderCount === clusterCount && standsFirst(m, view.drawn.map, view.cluster)) ||
    (sinceMs >= centralGraceMs && leaderCount >= majorityOf(clusterCount)) ||
    sinceMs >= centralOpenMs;
  if (isOpen) {
    election.role = { type: "waiting" };
    setTimer(m, CENTRAL_ELECTION_TIMER, waitToStand(m, live, firstLeaders(m, view)));
  } else {
    setTimer(m, CENTRAL_ELECTION_TIMER, (sinceMs < centralGraceMs ? centralGraceMs : centralOpenMs) - sinceMs);
  }
}

/** The first clusters' leaders stand in the order of the draw. The others wait for them. */
function waitToStand(m: Machine, live: Live, candidates: readonly NodeId[]): number {
  const election = live.centralElection;
  if (isReserve(m, live)) return reserveWait(m, live.sessions[0]?.drawn.map.clusters.length ?? 0, votersOf(live));
  return candidacyWait(m, live, ballotOf(election), candidates, votersOf(live), election.failures);
}

/** The election has one timer, whose meaning depends on this node's role. */
export function onCentralElectionTimer(m: Machine, live: Live): void {
  const election = live.centralElection;
  const { role } = election;
  if (standingOf(m, live) === undefined) {
    // The wait is over. If this node becomes eligible again, it starts over.
    if (role.type !== "settled") election.role = { type: "idle" };
    return;
  }
  switch (role.type) {
    case "idle":
      considerOpening(m, live);
      return;
    case "waiting":
      // A leader dates the log, so a member that has just restarted compares its clock first.
      if (isClockUnchecked(m)) {
        askTime(m, votersOf(live));
        setTimer(m, CENTRAL_ELECTION_TIMER, m.timing.heartbeatMs);
      } else stand(m, live);
      return;
    case "candidate":
      if (m.now < role.until) retry(m, live);
      else nextRound(m, live, "timeout");
      return;
    case "voter":
      nextRound(m, live, "timeout");
      return;
    case "settled":
      // A leader only keeps its timer running. Any other node has missed the leader's heartbeat.
      if (role.certificate.leader === m.self && live.leading !== null) {
        setTimer(m, CENTRAL_ELECTION_TIMER, m.timing.suspectMs);
      } else if (isFollowed(m, live, role.certificate)) onLeaderOverdue(m, live);
      else nextRound(m, live, "leader-silent");
  }
}

/** The leader's heartbeat is overdue. This node waits a little longer, or starts a new round. */
function onLeaderOverdue(m: Machine, live: Live): void {
  const waitMs = waitOn(m, live.centralElection, centralTimeoutMs(m, live), m.timing);
  if (waitMs > 0) setTimer(m, CENTRAL_ELECTION_TIMER, waitMs);
  else nextRound(m, live, "leader-silent");
}

/** Abandons the old term and requests votes for a higher one. */
export function nextRound(m: Machine, live: Live, reason: "timeout" | "leader-silent"): void {
  const election = live.centralElection;
  const { session, role } = election;
  // The new round must exceed this node's last one, its own promise, and any promise that a voter has reported.
  const promisedRound =
    sessionOfTerm(live.promised) === session && live.promised >= 0 ? roundOfTerm(live.promised) : -1;
  const refusedBelow = role.type === "candidate" ? role.refusedBelow : -1;
  election.failures = reason === "timeout" ? election.failures + 1 : 0;
  election.round = Math.min(ROUNDS_MAX, Math.max(election.round, promisedRound, refusedBelow) + 1);
  election.role = { type: "waiting" };
  notify(m, { type: "re-election", scope: "central", session, round: election.round, reason });

  // The leader that has fallen silent gets no turn among the candidates.
  const silent = role.type === "settled" ? role.certificate.leader : undefined;
  const candidates = firstLeaders(m, live.sessions[0]).filter((leader) => leader !== silent);
  setTimer(m, CENTRAL_ELECTION_TIMER, waitToStand(m, live, candidates));
}

/**
 * Requests votes. The candidate promises itself nothing until it has enough, and remains a council member meanwhile.
 */
function stand(m: Machine, live: Live): void {
  const election = live.centralElection;
  if (termOf(election.session, election.round) <= live.promised) {
    nextRound(m, live, "timeout");
    return;
  }

  const until = later(m.now, electionTimeout(m, votersOf(live), election.failures));
  election.role = { type: "candidate", votes: new Map(), asked: new Set([m.self]), until, asks: 1, refusedBelow: -1 };
  showFenceToSages(m, live);
  askCouncil(m, live);
  askVoters(m, live, false);
  setTimer(m, CENTRAL_ELECTION_TIMER, Math.min(until - m.now, requestRetry(m, votersOf(live), 1)));
  tryWin(m, live);
}

/** Requests and replies can be lost, or arrive before the receiver has entered the session or abandoned its leader. */
function retry(m: Machine, live: Live): void {
  const { role } = live.centralElection;
  if (role.type !== "candidate") return;
  role.asks += 1;
  askVoters(m, live, true);
  // A vote counts only once this node has the voter's blocks, so the missing ones are requested again too.
  for (const [voter, cast] of role.votes) {
    if (cast.head !== null && compareHeads(cast.head, endOf(live.chain).head) > 0) requestTail(m, live, voter);
  }
  setTimer(m, CENTRAL_ELECTION_TIMER, Math.min(role.until - m.now, requestRetry(m, votersOf(live), role.asks)));
  // Its own vote may have waited for the council's answers.
  if (m.start.hasAsked) tryWin(m, live);
}

/** Requests votes from those who have not been asked yet, or on a retry from all who have not voted. */
function askVoters(m: Machine, live: Live, isRetry: boolean): void {
  const election = live.centralElection;
  const standing = standingOf(m, live);
  const { role } = election;
  if (role.type !== "candidate" || standing === undefined) return;
  const receivers = votersOf(live).filter(
    (voter) => voter !== m.self && (isRetry ? !role.votes.has(voter) : !role.asked.has(voter)),
  );
  for (const voter of receivers) role.asked.add(voter);
  const { session, round } = election;
  sendAll(m, receivers, "vote-request", { cluster: null, session, round, standing });
}

/** Counts a vote for this node. Its signature is already verified, and goes into the certificate. */
export function onCentralVote(m: Machine, live: Live, body: Vote, signer: NodeId, signature: Uint8Array): Validity {
  const election = live.centralElection;
  if (election.role.type !== "candidate") return ignore("not-standing");
  if (body.session !== election.session || body.round !== election.round) return ignore("other-round");
  if (body.candidate !== m.self || body.head === null) return ignore("other-candidate");
  if (!election.role.asked.has(signer)) return ignore("not-asked");

  election.role.votes.set(signer, castOf(body, signature));
  if (compareHeads(body.head, endOf(live.chain).head) > 0) requestTail(m, live, signer);
  tryWin(m, live);
  return ACCEPT;
}

function castOf({ head, dropped }: Vote, signature: Uint8Array): CastVote {
  return dropped === true ? { head, dropped, signature } : { head, signature };
}

/** A voter has promised a higher round in this session, so the next round must exceed it. */
export function onVoteRefused(
  m: Machine,
  live: Live,
  { term, promised }: codec.ShapeOf<typeof appendRefused>,
  signer: NodeId,
): Validity {
  const election = live.centralElection;
  const { role, session, round } = election;
  if (role.type !== "candidate" || term !== termOf(session, round)) return ignore("not-standing");
  if (!role.asked.has(signer) || sessionOfTerm(promised) !== session) return ignore("not-asked");
  if (roundOfTerm(promised) >= roundBound(m, live, session)) return ignore("unheard-of-round");
  role.refusedBelow = Math.max(role.refusedBelow, roundOfTerm(promised));
  return ACCEPT;
}

/**
 * A candidate needs a majority of every council in force at the end of its log. A vote counts only once the candidate
 * has that voter's head, because those blocks may be committed, and may change the council whose votes it needs.
 *
 * It votes for itself last. Suppose that Ann alone misses a few heartbeats and stands. If she voted at once, she would
 * have promised a higher term, and would refuse the blocks of a healthy leader. As it is, she follows that leader
 * again.
 */
export function tryWin(m: Machine, live: Live): void {
  const election = live.centralElection;
  if (election.role.type !== "candidate") return;
  // Fetched blocks may have changed the council, so new voters are asked. No one wins while it switches branches.
  askVoters(m, live, false);
  if (live.forks.replay !== null) return;

  // After a fork, every candidate may have sat on the losing council. It then wins without its own vote.
  // So does a node that has lost data, and may have forgotten an earlier vote.
  const mustNotVote = isBehindFence(m, live) || (hasDropped(m, live) && !countsDropped(live, m.self));
  const selfVote = mustNotVote ? [] : [m.self];
  const end = endOf(live.chain);
  const countedVotes = [...election.role.votes].filter(
    ([voter, { head, dropped }]) =>
      head !== null && compareHeads(head, end.head) <= 0 && (dropped !== true || countsDropped(live, voter)),
  );

  const term = termOf(election.session, election.round);
  // It may have voted for another candidate, or taken a newer leader's blocks, while its requests were in flight.
  if (term <= live.promised) return;
  if (!majorityOfEach(councilsInForce(live), new Set([...selfVote, ...countedVotes.map(([voter]) => voter)]))) return;
  if (awaitsCouncil(m, live)) return;

  // This node has won. It votes, and announces the votes as its certificate.
  const ballot = castFor(m, live, term, m.self);
  const { signature } = signed(m, VOTE_KIND, ballot);
  const usable: (readonly [NodeId, CastVote])[] = [
    ...countedVotes,
    ...selfVote.map((voter) => [voter, castOf(ballot, signature)] as const),
  ];
  const certificate: LeaderCertificate = {
    cluster: null,
    session: election.session,
    round: election.round,
    leader: m.self,
    votes: usable.map(([voter, cast]) => ({ voter, ...cast })),
  };

  const announcement = signed(m, "leader", certificate);
  for (const voter of votersOf(live)) if (voter !== m.self) forward(m, voter, announcement);
  publish(m, announcement);
  emit(m, { type: "central-led", certificate, won: true });
}

/**
 * Handles an announcement, first-hand or forwarded. A node that is behind in the log catches up before it believes it.
 */
export function learnCentralLeader(
  m: Machine,
  live: Live,
  certificate: LeaderCertificate,
  from: NodeId,
  announcement: SignedMessage | null,
): Validity {
  if (live.leader !== null && termOfCertificate(certificate) <= termOfCertificate(live.leader)) return ignore("known");
  const fault = validateCentralCertificate(live.rules, certificate, committedCouncils(live));
  if (fault === "no-majority") {
    // The voters may be a council that this node's log does not name yet, so it fetches their blocks.
    const highest = certificate.votes.reduce((most, cast) => Math.max(most, cast.head?.index ?? -1), -1);
    noteHead(m, live, from, highest);
    return ignore("behind");
  }
  if (fault !== undefined) {
    if (announcement !== null) accuse(m, live, "false-announcement", announcement.signer, [announcement]);
    return reject(fault);
  }

  if (live.ledger.excluded.has(certificate.leader)) return ignore("excluded");
  if (isFutureTerm(m, live, termOfCertificate(certificate))) return ignore("from-the-future");
  emit(m, { type: "central-led", certificate, won: false });
  return ACCEPT;
}

/** Acts on a checked certificate, received or won. Returns whether it is new. */
export function onCentralLed(m: Machine, live: Live, certificate: LeaderCertificate, won: boolean): boolean {
  if (!supersedesLeader(live, certificate)) return false;
  if (!continuesTenure(live, certificate)) beginTenure(live, certificate);
  live.leader = certificate;
  notify(m, {
    type: "leader-elected",
    scope: "central",
    session: certificate.session,
    round: certificate.round,
    leader: certificate.leader,
    voters: certificate.votes.map((cast) => cast.voter),
  });
  if (certificate.session === live.centralElection.session) settle(m, live, certificate, won);
  return true;
}

export function continuesTenure({ leader }: Live, certificate: LeaderCertificate): boolean {
  return leader?.leader === certificate.leader && leader.session === certificate.session;
}

function supersedesLeader({ leader, ledger }: Live, certificate: LeaderCertificate): boolean {
  if (leader === null) return true;
  const term = termOfCertificate(certificate);
  if (term !== termOfCertificate(leader)) return term > termOfCertificate(leader);
  // A council and the one that replaced it can each elect a leader for the same term. The log decides between them.
  return ledger.term === term && ledger.central?.leader === certificate.leader && leader.leader !== certificate.leader;
}

/** Follows an elected leader, which may be this node. */
function settle(m: Machine, live: Live, certificate: LeaderCertificate, won: boolean): void {
  const election = live.centralElection;
  election.round = certificate.round;
  if (certificate.leader === m.self && !won) {
    // It led this term before a restart, so the term is over.
    election.round = Math.min(ROUNDS_MAX, election.round + 1);
    election.role = { type: "idle" };
    watchOrStand(m, live);
    return;
  }
  election.role = { type: "settled", certificate };
  election.failures = 0;
  noteNewLeader(m, election);
  live.heardLeaderAt = m.now;
  if (standingOf(m, live) !== undefined) watchLeader(m, live);
}

/** The leader lied or censored a submitter, so an eligible node requests votes at once. */
export function deposeCentralLeader(m: Machine, live: Live): void {
  live.centralElection.heardAt = 0 as Instant;
  watchOrStand(m, live);
}

/** Handles the leader's heartbeat, which postpones the election timer of a node that could replace it. */
export function onCentralLeaderHeard(m: Machine, live: Live): void {
  const election = live.centralElection;
  const { leader } = live;
  if (leader !== null && !isTrusted(live, leader)) return;
  noteHeartbeat(m, election, m.timing);
  live.heardLeaderAt = m.now;
  // The leader is alive after all, so a node that suspected it alone follows it again.
  if (election.role.type !== "settled" && leader?.session === election.session) {
    election.role = { type: "settled", certificate: leader };
    election.failures = 0;
  }
  if (election.role.type === "settled" && standingOf(m, live) !== undefined) watchLeader(m, live);
}
