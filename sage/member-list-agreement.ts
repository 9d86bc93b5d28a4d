/**
 * The sages agree on one member list by single-decree Paxos (Lamport, "Paxos made simple"). A proposer prepares a
 * ballot, collects promises, proposes a list, and collects votes. The votes' signatures form the list's certificate.
 *
 * A promise closes the sage's registration, and only then shows its reveal: its share of the randomness that draws the
 * first clusters. So no node can register an id that fits a known draw (protocol.md §2, §3).
 *
 * `s` is the sage's state. A sage "listens" while it waits to hear of a list that may exist already. Messages call the
 * member list `roster`. An admission is a sage's signed record that a node has registered.
 */
import {
  BALLOTS_MAX,
  codec,
  decodeMemberList,
  distinctName,
  encodeMemberList,
  hashOf,
  HEARD_MAX,
  heardMarks,
  type Instant,
  type ListedGuest,
  type ListedMember,
  markOf,
  MEMBER_LIST_BYTES_MAX,
  MEMBER_LIST_VOTE_KIND,
  type MemberList,
  type MemberListCertificate,
  memberListCertificate,
  memberListPrepare,
  memberListPromise,
  memberListProposal,
  memberListVote,
  type NodeId,
  type Reveal,
  signingDigest,
  STORED,
} from "../protocol/model/index.ts";
import { BURST_BYTES } from "./list-allowance.ts";
import { sendAdmissions } from "./registration.ts";
import {
  type AcceptedMemberList,
  isListening,
  isNode,
  isSage,
  jitter,
  othersOf,
  presentOf,
  type Proposing,
  type Sage,
  send,
  setTimer,
  signed,
  store,
} from "./state.ts";
import { isPostponed, plannedStartOf } from "./schedule.ts";
import { absentAtStart } from "./stopped.ts";

export const BALLOT_TIMER = "sage/ballot";
const BALLOTS_KEY = STORED.sageBallots;
export const MEMBER_LIST_KEY = STORED.sageRoster;
const CLOSED_KEY = STORED.sageClosed;
/** At most this many nodes are asked whether they have the list of a sage that has failed. */
const ASKED_MAX = 256;

const storedBallots = codec.struct({
  epoch: codec.integer(0, 1_000_000),
  promised: codec.integer(-1, BALLOTS_MAX),
  accepted: codec.nullable(
    codec.struct({ ballot: codec.integer(0, BALLOTS_MAX), roster: codec.bytes(MEMBER_LIST_BYTES_MAX) }),
  ),
});

/** Begins to open the contest. Without a planned start, it starts in `inMs`, or after the configured lead if null. */
export function openContest(s: Sage, inMs: number | null): void {
  s.openInMs = inMs;
  propose(s);
}

/** Starts a ballot. Each sage has its own ballot numbers, so two never propose in the same one. */
export function propose(s: Sage): void {
  if (s.certificate !== null || isListening(s)) return;
  const owners = ballotOwners(s);
  const ownIndex = owners.indexOf(s.self);
  if (ownIndex < 0) return;
  const count = owners.length;

  // A machine that does not answer may have opened the contest before it failed.
  if (s.proposingSince !== null) for (const node of heardLately(s).slice(0, ASKED_MAX)) askForMemberList(s, node);
  s.proposingSince ??= s.now;

  // The ballot is this sage's first one above all that it has seen.
  const lowest = Math.max(s.ballots.promised, s.ballots.proposing?.ballot ?? -1) + 1;
  const ballot = lowest + ((ownIndex - (lowest % count) + count) % count);
  s.ballots.proposing = { ballot, promises: new Map(), proposal: null, votes: new Map() };
  for (const sage of s.seats.holders()) send(s, sage, "roster-prepare", { epoch: s.ballots.epoch, ballot });
  setTimer(s, BALLOT_TIMER, s.timing.ballotMs + jitter(s, s.timing.ballotMs));
}

/** Ballot `n` belongs to the machine at index `n` modulo their number. */
function ballotOwners({ seats }: Sage): readonly (NodeId | undefined)[] {
  return [...seats.seats.map((seat) => seats.holderOf(seat)), ...seats.standbys()];
}

export function askForMemberList(s: Sage, node: NodeId): void {
  if (node !== s.self) send(s, node, "contest-request", { nonce: new Uint8Array(16) });
}

/**
 * Only a majority of the machines rules out a second member list. Where fewer may act, they first wait for the others
 * for `listenMs`. If there are two lists after all, sessions/joining/rival-list.ts repairs that.
 */
function mayGoAhead(s: Sage, machines: ReadonlyMap<NodeId, unknown>): boolean {
  if (machines.size * 2 > s.seats.holders().length) return true;
  return s.now - (s.proposingSince ?? s.now) >= s.timing.listenMs;
}

/** Promises to accept no lower ballot, and tells the proposer what this sage has accepted and whom it has heard. */
export function onPrepare(s: Sage, body: codec.ShapeOf<typeof memberListPrepare>, proposer: NodeId): void {
  if (!isSage(s) || isListening(s) || body.epoch !== s.ballots.epoch) return;
  if (s.certificate !== null && certificateHolds(s, s.certificate)) {
    send(s, proposer, "roster", s.certificate);
    return;
  }
  if (body.ballot <= s.ballots.promised) return;
  // The proposer has missed the postponement, and learns of it from this node.
  if (isPostponed(s) && s.ballots.accepted === null) return;

  s.ballots.promised = body.ballot;
  storeBallots(s);
  closeRegistration(s);
  if (proposer !== s.self) sendAdmissions(s, proposer);
  send(s, proposer, "roster-promise", {
    epoch: body.epoch,
    ballot: body.ballot,
    accepted: acceptedOf(s),
    reveal: ownReveal(s),
    ...encodeHeard(heardLately(s)),
  });
  // If this proposer dies, another one takes its turn.
  if (proposer !== s.self) setTimer(s, BALLOT_TIMER, 2 * s.timing.ballotMs + jitter(s, 2 * s.timing.ballotMs));
}

/** A certificate whose votes a reclaim invalidated still shows what was decided. */
function acceptedOf({ ballots, certificate }: Sage): AcceptedMemberList | null {
  return certificate === null ? ballots.accepted : { ballot: certificate.ballot, roster: certificate.roster };
}

function closeRegistration(s: Sage): void {
  if (s.closed) return;
  s.closed = true;
  store(s, { key: CLOSED_KEY, value: new Uint8Array([1]) });
  s.effects.push({ type: "notify", notice: { type: "registration-closed", registered: presentOf(s) } });
}

/**
 * A sage that was offline during a postponement closes registration at the old time, and then hears of the new one. Its
 * promises stay binding. It can go back only if it has not accepted a member list, which others may already follow.
 */
export function reopenRegistration(s: Sage): void {
  if (!s.closed || s.certificate !== null || s.ballots.accepted !== null) return;
  s.closed = false;
  s.ballots.proposing = null;
  s.proposingSince = null;
  store(s, { key: CLOSED_KEY, value: undefined });
}

/**
 * The first link of this sage's hash chain after its tip. Null if it has no chain, or does not hold the chain's seat.
 */
function ownReveal(s: Sage): Reveal | null {
  const preimage = s.config.chain[1];
  const seat = s.config.seat ?? s.self;
  return preimage === undefined || !s.seats.heldBy(s.self).includes(seat) ? null : { sage: seat, session: 0, preimage };
}

/**
 * Names the nodes that were heard lately. Tens of thousands of ids would leave no room for a member list in the same
 * message, so a crowd is sent as marks, which are shortened ids.
 */
function encodeHeard(nodes: readonly NodeId[]): { readonly heard: readonly NodeId[]; readonly marks?: Uint8Array } {
  return nodes.length <= HEARD_MAX ? { heard: nodes } : { heard: [], marks: heardMarks.encode(nodes) };
}

function heardLately(s: Sage): readonly NodeId[] {
  return [...s.heardAt]
    .filter(([node, at]) => s.now - at <= s.timing.absentMs && isNode(s, node))
    .map(([node]) => node)
    .sort();
}

/** Counts a promise, and proposes a list once there are enough. */
export function onPromise(s: Sage, body: codec.ShapeOf<typeof memberListPromise>, sage: NodeId): void {
  const { proposing } = s.ballots;
  if (proposing === null || body.ballot !== proposing.ballot || proposing.proposal !== null) return;
  proposing.promises.set(sage, { accepted: body.accepted, reveal: body.reveal, heard: body.heard, marks: body.marks });
  if (!s.seats.areMajority(proposing.promises.keys()) || !mayGoAhead(s, proposing.promises)) return;
  proposing.proposal = proposalOf(s, proposing);
  for (const holder of s.seats.holders())
    send(s, holder, "roster-propose", { ballot: body.ballot, roster: proposing.proposal });
}

/** What was accepted in the highest ballot must be proposed again; otherwise the proposer's own member list. */
function proposalOf(s: Sage, proposing: Proposing): Uint8Array {
  const accepted = [...proposing.promises.values()]
    .map((promise) => promise.accepted)
    .filter((value) => value !== null)
    .sort((a, b) => b.ballot - a.ballot)[0];
  return accepted?.roster ?? encodeMemberList(ownMemberList(s, proposing), s.manifest.protocol);
}

/** The list that this sage proposes if none has been accepted: all who are admitted and not removed. */
function ownMemberList(s: Sage, proposing: Proposing): MemberList {
  const names = new Set<string>();
  const members: ListedMember[] = [];
  const guests: ListedGuest[] = [];
  const present = [...s.admitted.values()]
    .filter(({ admission }) => !s.removed.has(admission.node))
    // Two sages may have given out the same name at once. The earlier admission keeps it.
    .sort((a, b) => a.admission.at - b.admission.at || (a.admission.node < b.admission.node ? -1 : 1));
  for (const { admission } of present) {
    const { node: id, role, capabilities, region } = admission;
    if (admission.team !== undefined) continue;
    const displayName = distinctName(names, admission.displayName);
    if (role === "guest") guests.push({ id, displayName });
    else members.push({ id, displayName, role, capabilities, region });
  }

  // Only one node votes and judges for a team: it has the mandate. If two sages each admitted one, the earlier gets it.
  const withoutMandate = new Map(guests.map(({ id, displayName }) => [id, displayName]));
  for (const { admission } of present) {
    const { node: id, capabilities, region, team } = admission;
    const displayName = team && withoutMandate.get(team);
    if (team === undefined || displayName === undefined) continue;
    withoutMandate.delete(team);
    members.push({ id, displayName, role: "participant", capabilities, region, team });
  }
  members.sort((a, b) => (a.id < b.id ? -1 : 1));
  guests.sort((a, b) => (a.id < b.id ? -1 : 1));

  // A member starts as absent unless it registered lately, or one of the sages has heard from it.
  const heard = new Set([...proposing.promises.values()].flatMap((promise) => promise.heard));
  for (const { admission } of s.admitted.values()) {
    if (s.now - admission.at <= s.timing.absentMs) heard.add(admission.node);
  }
  const marks = [...proposing.promises.values()].flatMap((promise) =>
    promise.marks === undefined ? [] : [heardMarks.decode(promise.marks)],
  );
  const isHeard = (id: NodeId): boolean => heard.has(id) || marks.some((markSet) => markSet.has(markOf(id)));
  const ids = members.map(({ id }) => id);

  const reveals = [...proposing.promises.values()]
    .map((promise) => promise.reveal)
    .filter((reveal) => reveal !== null)
    // A standby shows the same reveal as the seat's holder.
    .filter(({ sage }, index, all) => all.findIndex((reveal) => reveal.sage === sage) === index)
    .sort((a, b) => (a.sage < b.sage ? -1 : 1));

  return {
    epoch: s.ballots.epoch,
    startsAt: startOf(s),
    members,
    ...(guests.length === 0 ? {} : { guests }),
    absent: absentAtStart(s, ids, isHeard),
    reveals,
  };
}

function startOf(s: Sage): Instant {
  const soonest = s.now + (s.openInMs ?? s.config.leadMs);
  return (plannedStartOf(s) ?? soonest) as Instant;
}

/** Accepts unless it has promised a higher ballot. The acceptance is its signature on the member list. */
export function onProposal(s: Sage, body: codec.ShapeOf<typeof memberListProposal>, proposer: NodeId): void {
  const { ballot } = body;
  const memberList = decodeMemberList(body.roster);
  if (memberList === undefined || memberList.epoch !== s.ballots.epoch || ballot < s.ballots.promised) return;
  const owners = ballotOwners(s);
  if (!isSage(s) || isListening(s) || owners[ballot % owners.length] !== proposer) return;
  s.ballots.promised = ballot;
  s.ballots.accepted = { ballot, roster: body.roster };
  storeBallots(s);
  send(s, proposer, MEMBER_LIST_VOTE_KIND, { epoch: memberList.epoch, ballot, roster: hashOf(body.roster) });
}

/** Counts a vote, and publishes the list once there are enough. The caller has checked the signature. */
export function onVote(s: Sage, body: codec.ShapeOf<typeof memberListVote>, sage: NodeId, signature: Uint8Array): void {
  const { proposing } = s.ballots;
  if (proposing === null || proposing.proposal === null || body.ballot !== proposing.ballot) return;
  if (body.roster !== hashOf(proposing.proposal) || s.certificate !== null) return;
  proposing.votes.set(sage, signature);
  if (!s.seats.maySign(body.roster, [...proposing.votes.keys()]) || !mayGoAhead(s, proposing.votes)) return;

  const votes = [...proposing.votes].map(([voter, vote]) => ({ sage: voter, signature: vote }));
  const certificate = {
    roster: proposing.proposal,
    ballot: proposing.ballot,
    votes: votes.sort((a, b) => (a.sage < b.sage ? -1 : 1)),
  };
  adoptMemberList(s, certificate);

  const message = signed(s, "roster", certificate);
  s.effects.push({ type: "publish", message });
  // A few nodes that have only just met may lose their first gossip, so they also get the list directly. A crowd has
  // enough paths.
  const waiting = [...s.admitted.keys()].filter((node) => isNode(s, node));
  const isCheap = waiting.length * certificate.roster.length <= BURST_BYTES;
  for (const node of [...othersOf(s), ...(isCheap ? waiting : [])]) {
    if (node !== s.self) s.effects.push({ type: "send", to: node, message });
  }
}

/**
 * Handles another node's member list. If only holders before a reclaim signed it, this sage must propose it again, so
 * that the nodes that have it continue with the same contest. Returns whether this sage has adopted the certificate.
 */
export function learnMemberList(s: Sage, certificate: MemberListCertificate): boolean {
  if (s.certificate !== null) return renew(s, certificate);
  if (certificateHolds(s, certificate)) {
    adoptMemberList(s, certificate);
    return true;
  }

  // A former holder's signature counts only while this sage listens, or if it continues that holder's backup.
  const isExpected = isListening(s) || s.config.authorities !== undefined;
  if (!isExpected || !isSage(s) || !isGenuine(s, certificate, (voters) => s.seats.areMajority(voters))) return false;

  const { ballot } = certificate;
  s.ballots.accepted = { ballot, roster: certificate.roster };
  s.ballots.promised = Math.max(s.ballots.promised, ballot);
  storeBallots(s);
  s.listenUntil = s.now;
  closeRegistration(s);
  propose(s);
  return false;
}

/** Replaces the certificate with one signed by the holders since a reclaim, the only one that newcomers accept. */
function renew(s: Sage, certificate: MemberListCertificate): boolean {
  const { certificate: current } = s;
  if (s.seats.lastReclaimed === null || current === null) return false;
  if (certificateHolds(s, current) || !certificateHolds(s, certificate)) return false;
  // The new holders have signed another list than this sage's.
  if (hashOf(current.roster) !== hashOf(certificate.roster)) {
    s.effects.push({ type: "notify", notice: { type: "roster-superseded" } });
    return false;
  }
  s.certificate = certificate;
  store(s, { key: MEMBER_LIST_KEY, value: codec.encode(memberListCertificate, certificate) });
  return true;
}

/** Adopts the member list that was decided in this sage's ballot or another's. */
export function adoptMemberList(s: Sage, certificate: codec.ShapeOf<typeof memberListCertificate>): void {
  const memberList = decodeMemberList(certificate.roster);
  if (memberList === undefined || s.certificate !== null) return;
  s.certificate = certificate;
  s.roster = memberList;
  s.closed = true;
  store(s, { key: MEMBER_LIST_KEY, value: codec.encode(memberListCertificate, certificate) });
  const { epoch, members, startsAt } = memberList;
  s.effects.push({
    type: "notify",
    notice: { type: "roster-signed", epoch, members: members.length, startsAt: startsAt as Instant },
  });
}

/** Gives up this sage's member list for the one that its node now follows. */
export function followMemberList(s: Sage, certificate: MemberListCertificate): void {
  if (s.certificate !== null && hashOf(s.certificate.roster) === hashOf(certificate.roster)) return;
  s.certificate = null;
  adoptMemberList(s, certificate);
}

function storeBallots(s: Sage): void {
  const { epoch, promised, accepted } = s.ballots;
  store(s, { key: BALLOTS_KEY, value: codec.encode(storedBallots, { epoch, promised, accepted }) });
}

/** Restores one stored record, if it belongs to the agreement. */
export function restoreAgreement(s: Sage, key: string, value: Uint8Array): void {
  if (key === CLOSED_KEY) s.closed = true;
  if (key === BALLOTS_KEY) {
    const stored = codec.decode(storedBallots, value, MEMBER_LIST_BYTES_MAX + 1024);
    if (stored !== undefined) s.ballots = { ...stored, proposing: null };
  }
  if (key === MEMBER_LIST_KEY) {
    const certificate = codec.decode(memberListCertificate, value, MEMBER_LIST_BYTES_MAX + 1024);
    if (certificate !== undefined) adoptMemberList(s, certificate);
  }
}

/** Whether the holders of a majority of the seats signed it in one ballot. */
function certificateHolds(s: Sage, certificate: MemberListCertificate): boolean {
  return isGenuine(s, certificate, (voters) => s.seats.maySign(hashOf(certificate.roster), voters));
}

/** Whether distinct sages, present or former, have signed the list in its ballot, and satisfy `areEnough`. */
function isGenuine(
  s: Sage,
  certificate: MemberListCertificate,
  areEnough: (voters: readonly NodeId[]) => boolean,
): boolean {
  const memberList = decodeMemberList(certificate.roster);
  const voters = new Set(certificate.votes.map((vote) => vote.sage));
  if (memberList === undefined || voters.size !== certificate.votes.length || !areEnough([...voters])) return false;
  const { epoch } = memberList;
  const { ballot } = certificate;
  const body = codec.encode(memberListVote, { epoch, ballot, roster: hashOf(certificate.roster) });
  const digest = signingDigest(MEMBER_LIST_VOTE_KIND, s.contest, body);
  return certificate.votes.every(
    (vote) => s.seats.wasSage(vote.sage) && s.config.verifier.verify(digest, vote.signature, vote.sage),
  );
}
