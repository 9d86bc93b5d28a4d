/**
 * Heartbeats, failure detection and rejoining (protocol.md §8).
 *
 * Cluster leaders and the central leader send heartbeats, and members answer with echoes. A silent member is first
 * suspected, and then taken for dead. A node that hears no leader says `hello` to a peer, whose `bearings` name the
 * leaders and the head, the last committed block. A cluster without work rests, with fewer heartbeats.
 *
 * `m` is this node's whole state, and `live` is the part that exists once the member list is known.
 *
 * A `view` is this node's knowledge of one session. The leaders of the first few clusters are the first candidates for
 * central leader. A heartbeat or an echo whose `cluster` is null is the central leader's. A crowd is a contest that is
 * too large for every node to connect to every other.
 */
import { peerOf } from "./state.ts";
import {
  type BodyOf,
  type codec,
  DEAD_REPORTED_MAX,
  echo,
  type Heartbeat,
  hello,
  type Instant,
  type LeaderCertificate,
  nextInteger,
  type NodeId,
  termOf,
  termOfCertificate,
} from "../../protocol/model/index.ts";
import { mapOf } from "../../protocol/ledger/clusters/history.ts";
import { emit, notify, randomWait, send, sendAll, setTimer } from "../effects.ts";
import { watchProgress } from "../council/distrust.ts";
import { keepUp } from "../council/upkeep.ts";
import { learnCentralLeader, onCentralLeaderHeard, watchOrStand } from "../election/central-election.ts";
import { decidesCentral, isAbandoned } from "../election/central-scope.ts";
import { clusterTiming, firstLeaders, isResting, leaderOf, standsFirst } from "../election/first-clusters.ts";
import {
  learnClusterLeader,
  onClusterLeaderHeard,
  reportLeadership,
  returnToLeader,
  watchClusterLeader,
} from "../election/cluster-election.ts";
import { noteConnection, othersOf } from "../election/timeouts.ts";
import { isDistrusted } from "../evidence/accusation.ts";
import { isSage, sagesOf } from "../joining/joining.ts";
import { expectHead, noteHead, sourcesOf } from "../log/catch-up.ts";
import { checkHead } from "../log/forks.ts";
import { sendClockProbe, askTime, isClockUnreliable, noteRoundTrip } from "./clock.ts";
import type { Leading, Live, Machine, SessionView } from "../state.ts";
import { answerRecovery } from "../recovery/councils.ts";
import { ACCEPT, ignore, type Validity } from "../routing.ts";
import { greet } from "./greeting.ts";
import { showFence } from "../repair/passing.ts";
import { noteLeaderHead } from "../repair/starting.ts";
import { noteLeaderHeard, setResting } from "../election/changes.ts";
import { noteGreeting } from "../recovery/state.ts";
import { heartbeatMsMin, isVotedOut, slackMs } from "../line.ts";
import { connectedMembers, isCrowd } from "./neighbours.ts";
import { quietForMs, quietIntervalMs } from "./quiet.ts";

export const HEARTBEAT_TIMER = "heartbeat";
export const DISCOVERY_TIMER = "roam";
export const PREPARATION_TIMER = "preparation";

/** A new leader sends a heartbeat at once. Only leaders send them. */
export function startBeating(m: Machine): void {
  setTimer(m, HEARTBEAT_TIMER, 0);
}

/** Sends this node's heartbeats as a cluster's leader, as the central leader, or as both. */
export function onHeartbeatTimer(m: Machine, live: Live): void {
  const view = live.sessions[0];
  const inCluster = view !== undefined && leadsCluster(m, live);
  if (inCluster) {
    beatCluster(m, live, view);
    reportLeadership(m, live, false);
  }
  if (live.leading !== null) {
    beatCentral(m, live, view);
    keepUp(m, live);
  }

  if (!inCluster && live.leading === null) return;
  // The interval is longer for a resting cluster, on a slow connection, and while the contest is quiet.
  const { heartbeatMs } = live.leading === null ? clusterTiming(m, live) : m.timing;
  setTimer(m, HEARTBEAT_TIMER, Math.max(heartbeatMs, heartbeatMsMin(m), quietIntervalMs(m, live)));
}

/** Called after each block, because a cluster may have changed between idle and busy. */
export function followWork(m: Machine, live: Live): void {
  const { clusterElection: election } = live;
  if (election?.role.type !== "settled") return;
  const rests = isResting(m, live);
  if (rests === election.rests) return;
  setResting(m, live, election, rests);
  if (election.role.certificate.leader !== m.self) watchClusterLeader(m, live, election);
  else if (!rests) startBeating(m);
}

export function leadsCluster(m: Machine, live: Live): boolean {
  const role = live.clusterElection?.role;
  return role?.type === "settled" && role.certificate.leader === m.self;
}

function beatCluster(m: Machine, live: Live, view: SessionView): void {
  if (view.cluster === null) return;
  const certificate = view.leaders.get(view.cluster);
  if (certificate === undefined) return;
  const others = view.members.filter((member) => member !== m.self);
  sendAll(m, others, "heartbeat", {
    cluster: view.cluster,
    session: view.session,
    round: certificate.round,
    at: m.now,
    head: live.chain.committed.head,
  });
  for (const member of others) watchMember(m, live, view, member);
}

/** Silent members are suspected, then dead: their work is given to others. */
function watchMember(m: Machine, live: Live, view: SessionView, member: NodeId): void {
  const scope = view.cluster ?? 0;
  // Silence counts from the last message, but not from before this node's election. The network gets some slack.
  const since = Math.max(m.peers.get(member)?.heardAt ?? 0, live.clusterElection?.settledAt ?? 0);
  const silentMs = m.now - since - slackMs(m);
  const wasSuspect = live.suspects.has(member);
  const timing = clusterTiming(m, live);

  if (silentMs >= timing.deadMs) {
    if (live.dead.has(member)) return;
    live.suspects.add(member);
    live.dead.add(member);
    notify(m, { type: "died", peer: member, scope });
    emit(m, { type: "member-died", member, scope });
  } else if (silentMs >= timing.suspectMs) {
    if (wasSuspect) return;
    live.suspects.add(member);
    notify(m, { type: "suspected", peer: member, scope });
  } else if (wasSuspect) {
    live.suspects.delete(member);
    if (live.dead.delete(member)) notify(m, { type: "returned", peer: member, scope });
  }
}

/**
 * The receivers are the voters and candidates: the council and the first cluster leaders. The other cluster leaders
 * receive heartbeats in rotation, or the leader's traffic would grow with the network.
 */
function beatCentral(m: Machine, live: Live, view: SessionView | undefined): void {
  const { leading } = live;
  if (leading === null) return;
  const receivers = new Set<NodeId>([...live.chain.committed.councils.flat(), ...firstLeaders(m, view)]);
  for (const leader of nextInTurn(m, live, leading, view)) receivers.add(leader);
  receivers.delete(m.self);
  const { session, round } = leading.certificate;
  sendAll(m, receivers, "heartbeat", {
    cluster: null,
    session,
    round,
    at: m.now,
    head: live.chain.committed.head,
  });
}

/**
 * Picks the next leaders outside the first clusters, so that all are covered within {@link TURN_MS_PART} of `deadMs`.
 */
function nextInTurn(m: Machine, live: Live, leading: Leading, view: SessionView | undefined): readonly NodeId[] {
  if (view === undefined || view.drawn.map.clusters.length <= m.timing.standingClusters) return [];
  const clusters = view.drawn.map.clusters.length;
  const intervalMs = Math.max(m.timing.heartbeatMs, quietIntervalMs(m, live));
  const share = Math.ceil((clusters * intervalMs) / (m.timing.deadMs * TURN_MS_PART));
  // `beaten` is the cluster at which the rotation continues.
  const from = leading.beaten;
  leading.beaten = (from + share) % clusters;
  return Array.from({ length: Math.min(share, clusters) }, (_, index) => (from + index) % clusters).flatMap(
    (cluster) => {
      const leader = view.leaders.get(cluster)?.leader;
      return leader === undefined ? [] : [leader];
    },
  );
}

/** Each leader gets about two heartbeats before it would take the central leader for dead. */
const TURN_MS_PART = 1 / 2;

/** Follows a known leader's heartbeat and echoes it. Any other heartbeat means that one of the two nodes is behind. */
export function onHeartbeat(m: Machine, live: Live, body: Heartbeat, signer: NodeId): Validity {
  // `checkHead` is true if the sender's log has forked from this one. Otherwise this node may have blocks to fetch.
  if (!checkHead(m, live, signer, body.head)) expectHead(m, live, signer, body.head.index);
  if (isDistrusted(live, signer)) return ignore("excluded");
  const isLeader = body.cluster === null ? hearCentral(m, live, body, signer) : hearCluster(m, live, body, signer);
  if (!isLeader) {
    const newer = newerLeader(live, body);
    if (newer === undefined) sayHello(m, live, signer);
    // A leader that was replaced learns it here.
    else if (newer.leader !== signer) send(m, signer, "leader-known", newer);
    return ignore("unknown-leader");
  }

  if (!isEchoDue(m, live, body, signer)) return ACCEPT;
  const { cluster, session, round, at } = body;
  // A cluster's leader uses its echo to tell the central leader which of its members are dead.
  const reportsDead = cluster === null && live.dead.size > 0;
  const dead = reportsDead ? [...live.dead].sort().slice(0, DEAD_REPORTED_MAX) : [];
  send(m, signer, "echo", { cluster, session, round, at, dead });
  return ACCEPT;
}

/** Not every heartbeat needs a reply, because the leader gets the next one before it suspects a member. */
function isEchoDue(m: Machine, live: Live, { cluster }: Heartbeat, leader: NodeId): boolean {
  const peer = peerOf(m, leader);
  // The central leader suspects no one before `deadMs`.
  const isRelaxed = cluster === null && quietForMs(m, live) > 0;
  const everyMs = isRelaxed ? m.timing.deadMs / ECHOES_UNTIL_DEAD : m.timing.suspectMs / ECHOES_PER_SUSPICION;
  if (m.now - peer.echoedAt < everyMs) return false;
  peer.echoedAt = m.now;
  return true;
}

const ECHOES_PER_SUSPICION = 4;
const ECHOES_UNTIL_DEAD = 5;

/** A known certificate for the same scope that supersedes the heartbeat's. */
function newerLeader(live: Live, body: Heartbeat): LeaderCertificate | undefined {
  const view = live.sessions.find((sessionView) => sessionView.session === body.session);
  const certificate = body.cluster === null ? live.leader : view?.leaders.get(body.cluster);
  if (certificate === null || certificate === undefined) return undefined;
  return termOfCertificate(certificate) > termOf(body.session, body.round) ? certificate : undefined;
}

/** Returns whether the heartbeat is from the central leader that this node knows. */
function hearCentral(m: Machine, live: Live, body: Heartbeat, signer: NodeId): boolean {
  const { leader } = live;
  if (leader?.leader !== signer || leader.session !== body.session || leader.round !== body.round) return false;
  onCentralLeaderHeard(m, live);
  noteLeaderHead(m, live, body.head);
  // A node that has lost data tells the leader so, and a council member checks that the log is advancing.
  showFence(m, live, signer);
  watchProgress(m, live, body);
  return true;
}

/** Returns false if the heartbeat is from a leader that this node does not know, so that one of the two is behind. */
function hearCluster(m: Machine, live: Live, body: Heartbeat, signer: NodeId): boolean {
  const view = live.sessions[0];
  const election = live.clusterElection;
  // An outgoing leader still sends heartbeats just after the session's end. They are ignored.
  if (view === undefined || view.session > body.session) return true;
  if (view.session !== body.session || view.cluster !== body.cluster || election === null) return false;
  // The leader was abandoned, so its cluster elects another one whatever it sends.
  if (isAbandoned(live, signer) || isVotedOut(m, signer)) return true;
  if (election.role.type !== "settled") return returnToLeader(m, live, view, signer, body.round);
  const { leader, round } = election.role.certificate;
  if (leader !== signer || round !== body.round) return false;
  onClusterLeaderHeard(m, live, election);
  return true;
}

/** The operating system closes a dead process's connections, so a closed connection shortens the leader's timeout. */
export function onLeaderConnection(m: Machine, live: Live, peer: NodeId, isConnected: boolean): void {
  const { centralElection, clusterElection } = live;
  // These say whether the peer is the central leader, or the leader of this node's cluster.
  const ledContest = noteConnection(m, centralElection, peer, isConnected);
  const ledCluster = clusterElection !== null && noteConnection(m, clusterElection, peer, isConnected);
  if (!isConnected) {
    const otherVoters = new Set<NodeId>(ledCluster ? othersOf(m, live, clusterElection) : []);
    if (ledContest && decidesCentral(m, live))
      for (const node of othersOf(m, live, centralElection)) otherVoters.add(node);
    // The greeting reconnects a live leader. The time that this may take is measured again with the other voters.
    askTime(m, otherVoters);
    if (otherVoters.size > 0) sayHello(m, live, peer);
  }
  if (ledContest) watchOrStand(m, live);
  if (ledCluster) watchClusterLeader(m, live, clusterElection);
}

/** An echo repeats its heartbeat's time, which gives the round trip. */
export function onEcho(m: Machine, live: Live, body: codec.ShapeOf<typeof echo>, signer: NodeId): Validity {
  const rttMs = Math.max(0, m.now - body.at);
  if (rttMs < m.timing.deadMs) noteRoundTrip(m, signer, rttMs);
  if (body.cluster === null && live.leading !== null) noteDead(m, live, body.dead, signer);
  return ACCEPT;
}

/** A cluster leader speaks for the members of its own cluster only. */
function noteDead(m: Machine, live: Live, dead: readonly NodeId[], signer: NodeId): void {
  const view = live.sessions[0];
  const cluster = view?.drawn.map.clusterOf.get(signer);
  if (view === undefined || cluster === undefined || view.leaders.get(cluster)?.leader !== signer) return;
  live.clusterNotified.set(signer, m.now);
  const reported = new Set(dead);
  for (const member of view.drawn.map.clusters[cluster] ?? []) {
    if (reported.has(member)) live.reportedDead.set(member, m.now);
    else live.reportedDead.delete(member);
  }
}

/** A node that hears no leader, or has none, asks a peer that should know. */
export function onDiscoveryTimer(m: Machine, live: Live): void {
  const isUnclustered = hasNoCluster(m, live);
  const lostAt =
    live.heardLeaderAt + (isUnclustered ? UNCLUSTERED_TIMEOUT_FACTOR * m.timing.deadMs : clusterTiming(m, live).deadMs);
  // No one has a leader before the first election, and a crowd would ask the sage and the council all at once.
  const isTooEarly = isCrowd(live) && m.now < live.basis.startsAt + m.timing.deadMs;
  const isLost = m.now > lostAt && !isTooEarly;

  // A lost node greets a random peer. The choice varies, because any one group of peers may be unreachable.
  const neighbors = isUnclustered && !mayBeDrawn(m, live) ? connectedMembers(m, live) : [];
  if (isLost && (neighbors.length === 0 || nextInteger(m.random, 4) === 0)) {
    const members =
      nextInteger(m.random, 2) === 0 ? sourcesOf(m, live) : live.roster.members.map((member) => member.id);
    const sages = sagesOf(m);
    const pool = nextInteger(m.random, 4) === 0 ? sages : members;
    const peer = pool[nextInteger(m.random, Math.max(1, pool.length))];
    if (peer !== undefined && peer !== m.self) sayHello(m, live, peer);
  }

  if (isClockUnreliable(m) || nextInteger(m.random, TURNS_PER_CLOCK_PROBE) === 0) sendClockProbe(m, live);

  // A member without a cluster polls a neighbor, or else the leader.
  const informant = neighbors[nextInteger(m.random, Math.max(1, neighbors.length))] ?? live.leader?.leader;
  if (isUnclustered && informant !== undefined && informant !== m.self) sayHello(m, live, informant);

  const soonMs = m.timing.deadMs / 2;
  const pollMs = mayBeDrawn(m, live) ? soonMs : UNDRAWN_SLOWER * soonMs;
  // A node that has a leader checks again when that leader would time out.
  setTimer(
    m,
    DISCOVERY_TIMER,
    isUnclustered ? pollMs : Math.max(soonMs, lostAt - m.now) + randomWait(m, m.timing.deadMs),
  );
}

/** One time request in this many turns is enough for a clock that agrees with the others. */
const TURNS_PER_CLOCK_PROBE = 3;
/** A member without a cluster gets no heartbeats, so it polls instead. */
const UNCLUSTERED_TIMEOUT_FACTOR = 2;
/**
 * A node that does not evaluate has no cluster to return to. It asks less often, and asks a neighbor, or the leader
 * would be busy with connections from all of them.
 */
const UNDRAWN_SLOWER = 3;

/**
 * Whether this member is in none of the session's clusters, because it joined late or was left out. It then reports
 * that it is present, or it would be left out again.
 */
function hasNoCluster(m: Machine, { ledger, sessions: [view] }: Live): boolean {
  return ledger.maps.members.has(m.self) && view !== undefined && !view.drawn.map.clusterOf.has(m.self);
}

/** Only a node that can judge some language is drawn into a cluster. */
function mayBeDrawn(m: Machine, { ledger }: Live): boolean {
  return (ledger.maps.members.get(m.self)?.capabilities.languages.length ?? 0) > 0;
}

/** Handles `bearings`, the reply to `hello`. */
export function onStatusReply(m: Machine, live: Live, body: BodyOf<"bearings">, signer: NodeId): Validity {
  if (!checkHead(m, live, signer, body.head)) followReportedHead(m, live, signer, body.head.index);
  if (body.central !== null) learnCentralLeader(m, live, body.central, signer, null);
  if (body.cluster !== null) learnClusterLeader(m, live, body.cluster, null);

  // A member without a cluster gets no heartbeats, so this reply stands in for one. If the member never judges, a
  // neighbor's reply is enough.
  const isHeard = signer === live.leader?.leader || (live.leader !== null && !mayBeDrawn(m, live));
  if (isHeard && hasNoCluster(m, live)) noteLeaderHeard(m, live);
  return ACCEPT;
}

/**
 * Fetches the blocks behind a peer's head. Gossip may still bring a member's, but not those that a sage committed while
 * this node was away.
 */
function followReportedHead(m: Machine, live: Live, peer: NodeId, index: number): void {
  if (isSage(m, peer)) noteHead(m, live, peer, index);
  else expectHead(m, live, peer, index);
}

/** Compares this node's clock with the sages', and before the start connects to its first cluster. */
export function prepareForStart(m: Machine, live: Live): void {
  askTime(m, live.ledger.administration.seats.holders());
  if (m.now < live.basis.startsAt) greetNextCluster(m, live, 0);
}

/** Connects to the next session's cluster in advance, so that the first votes do not wait for a dial. */
export function greetNextCluster(m: Machine, live: Live, session: number): void {
  const map = mapOf(live.ledger.maps, session)?.map;
  const cluster = map?.clusterOf.get(m.self);
  if (map === undefined || cluster === undefined) return;
  const isCandidate = standsFirst(m, map, cluster);
  const voters = new Set<NodeId>([
    ...(map.clusters[cluster] ?? []),
    ...(isCandidate ? live.chain.committed.councils.flat() : []),
  ]);
  voters.delete(m.self);
  for (const voter of voters) if (m.peers.get(voter)?.connected !== true) sayHello(m, live, voter);
  askTime(m, map.clusters[cluster] ?? []);
}

export function sayHello(m: Machine, live: Live, peer: NodeId): void {
  greet(m, live, [peer]);
}

/** Replies with the central leader, the leader of the sender's cluster, and this node's head. */
export function onHello(m: Machine, live: Live, body: codec.ShapeOf<typeof hello>, signer: NodeId): Validity {
  live.reportedDead.delete(signer);
  noteGreeting(m, live);
  if (!checkHead(m, live, signer, body.head)) expectHead(m, live, signer, body.head.index);
  const view = live.sessions[0];
  const cluster = view?.drawn.map.clusterOf.get(signer);
  const certificate = cluster === undefined ? undefined : leaderOf(live, cluster);
  const { head } = live.chain.committed;
  // A node with a later head answers a recovery with another hello, so the two would never stop.
  if (body.head.index <= head.index) answerRecovery(m, live, signer);
  send(m, signer, "bearings", { central: live.leader, cluster: certificate ?? null, head });
  return ACCEPT;
}

/** Any message proves that its signer is alive. */
export function recordContact(m: Machine, peer: NodeId, at: Instant): void {
  const record = m.peers.get(peer);
  if (record !== undefined) record.heardAt = at;
  else if (isKnown(m, peer)) peerOf(m, peer).heardAt = at;
}

/** Strangers get no record. */
function isKnown(m: Machine, peer: NodeId): boolean {
  if (m.live?.ledger.maps.members.has(peer)) return true;
  return isSage(m, peer);
}
