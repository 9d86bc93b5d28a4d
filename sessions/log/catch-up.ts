/**
 * Fills gaps in this node's log by asking peers for ranges of blocks, and answers such requests from memory or from the
 * store (protocol.md §5). New blocks usually arrive by gossip, so a small gap is first only waited for.
 *
 * The head is the last committed block, and the tail is the uncommitted ones after it. A group is the blocks that one
 * message commits. In `live.catchUp`, `target` is the highest index that a peer has reported, `claimant` is a peer that
 * reported one, and `awaited` is the index for which the timer runs. A crowd is a very large contest. `m` is this
 * node's whole state, and `live` is the part that exists once the member list is known.
 *
 * `asked` is the peer whose reply is outstanding, and `attempts` counts the timeouts since the last progress. A line is
 * a node's uplink. A transfer is a signed change in which machines act for the organizer.
 */
import {
  AUTHORITIES_KIND,
  codec,
  committed,
  type Committed,
  encodeBody,
  LOG_RANGE_BYTES_MAX,
  type LogHead,
  type logRange,
  type logRequest,
  memo,
  nextInteger,
  type NodeId,
  signMessage,
  STORED,
  type StoredRecord,
} from "../../protocol/model/index.ts";
import { forward, notify, send, setTimer } from "../effects.ts";
import { receiptsIn, sendBodies } from "../council/bodies.ts";
import { expectedDelayMs } from "../council/announcing.ts";
import type { Live, Machine, RecentLog } from "../state.ts";
import { ACCEPT, ignore, type Validity } from "../routing.ts";
import { arrivingAt, slackMs, UNLIMITED_LINE } from "../line.ts";
import { connectedMembers, isCrowd } from "../liveness/neighbours.ts";

export const CATCH_UP_TIMER = "catch-up";
/** Log records: committed messages by the index of their last block, ten digits. */
export const LOG_KEY_PREFIX = STORED.log;
export const LOG_READ_PREFIX = "log/";
/** The most records in one reply. The requester asks again for more. */
const RANGE_RECORDS_MAX = 512;
const RANGE_BYTES_MAX = 1024 * 1024;
/** The number of committed messages kept in memory for nodes that have just missed them. */
const RECENT_COUNT_MAX = 64;
const RECENT_BYTES_MAX = 1024 * 1024;

export function logKey(index: number): string {
  return LOG_KEY_PREFIX + String(index).padStart(10, "0");
}

/**
 * A peer reports that blocks up to `index` are committed. Gossip is delivering the last of them, so only missing ones
 * are requested.
 */
export function expectHead(m: Machine, live: Live, from: NodeId, index: number): void {
  const missing = index - live.chain.committed.head.index;
  if (missing <= 0 || from === m.self) return;
  live.catchUp.claimant = from;

  // A small gap is only waited for, unless an earlier request has gone unanswered.
  const { asked, askedAt } = live.catchUp;
  const isUnanswered = asked !== null && m.now - askedAt > TIMEOUT_PERIODS * periodMs(m);
  // In a crowd, a node may hear only from its cluster's leader, which could otherwise stay the only one that is asked.
  if (isUnanswered && asked === from && isCrowd(live)) {
    awaitBlocks(m, live, index);
    onCatchUpTimer(m, live);
  } else if (missing > IN_FLIGHT_BLOCKS_MAX || isUnanswered) noteHead(m, live, from, index);
  else awaitBlocks(m, live, index);
}

/**
 * If a request or its reply is lost for this many periods, the next peer that reports a newer block is asked at once.
 */
const TIMEOUT_PERIODS = 4;

/** A gap larger than this cannot be blocks in flight, so this node must have been offline. */
const IN_FLIGHT_BLOCKS_MAX = 64;

/** Starts a timer for the current gap. A gap that is found later gets its own timer afterwards. */
export function awaitBlocks(m: Machine, live: Live, index: number): void {
  const { catchUp, chain } = live;
  const headIndex = chain.committed.head.index;
  catchUp.target = Math.max(catchUp.target, index);
  // The timer is running already, for a request or for an earlier gap.
  if (catchUp.asked !== null || catchUp.awaited > headIndex) return;
  catchUp.awaited = catchUp.target;
  catchUp.startedFrom = headIndex;
  // A batch takes about as long to reach a crowd as the leader took to gather it.
  setTimer(m, CATCH_UP_TIMER, periodMs(m) + (isCrowd(live) ? 2 : 1) * expectedDelayMs(m, live));
}

/** Blocks up to `index` are committed and this node needs them now, so it asks the peer that reported them. */
export function noteHead(m: Machine, live: Live, from: NodeId, index: number): void {
  const { catchUp, chain } = live;
  if (index <= chain.committed.head.index || from === m.self) return;
  if (index > catchUp.target) catchUp.target = index;

  // A request that is still under way gets its time.
  if (catchUp.asked !== null && m.now - catchUp.askedAt < periodMs(m)) return;
  if (isAnswerArriving(m, live)) return;
  ask(m, live, from);
}

/** How long a request may take before another peer is asked. */
function periodMs(m: Machine): number {
  return m.timing.catchUpMs + slackMs(m);
}

/** A peer that trickles bytes delays catching up by this much at most. */
const ANSWER_MS_MAX = 10_000;

/** Asking another peer now would only have two of them send the same blocks. */
function isAnswerArriving(m: Machine, { catchUp: { asked, askedAt } }: Live): boolean {
  return asked !== null && m.now - askedAt < ANSWER_MS_MAX && m.now - arrivingAt(m, asked) < periodMs(m);
}

/** Requests the blocks after the head. The timeout doubles with each attempt. */
function ask(m: Machine, live: Live, peer: NodeId): void {
  const { catchUp, chain } = live;
  if (catchUp.asked === null) catchUp.startedFrom = chain.committed.head.index;
  catchUp.asked = peer;
  catchUp.askedAt = m.now;
  catchUp.awaited = catchUp.target;
  send(m, peer, "log-request", { from: chain.committed.head.index + 1, tail: false });
  setTimer(m, CATCH_UP_TIMER, periodMs(m) * 2 ** Math.min(catchUp.attempts, 6));
}

/** A candidate for leader asks a voter whose log is longer for its blocks, including the uncommitted ones. */
export function requestTail(m: Machine, live: Live, voter: NodeId): void {
  send(m, voter, "log-request", { from: live.chain.committed.head.index + 1, tail: true });
}

/** The missing blocks arrived neither by gossip nor from the peer that was asked, so another peer is asked. */
export function onCatchUpTimer(m: Machine, live: Live): void {
  const { catchUp, chain } = live;
  // This gap has closed, but a later one may have been reported meanwhile.
  if (chain.committed.head.index >= catchUp.awaited) {
    catchUp.asked = null;
    catchUp.attempts = 0;
    if (chain.committed.head.index < catchUp.target) awaitBlocks(m, live, catchUp.target);
    return;
  }
  if (isAnswerArriving(m, live)) return setTimer(m, CATCH_UP_TIMER, periodMs(m));

  catchUp.attempts += 1;
  const peer = peerToAsk(m, live);
  // A head that no peer can supply is forgotten, because the node that claimed it may have lied. The next claim starts
  // over.
  if (peer === undefined || catchUp.attempts > CLAIM_ATTEMPTS_MAX) {
    catchUp.target = catchUp.awaited = chain.committed.head.index;
    catchUp.asked = null;
    catchUp.attempts = 0;
    return;
  }
  ask(m, live, peer);
}

/** The number of requests after which a reported head is given up. */
const CLAIM_ATTEMPTS_MAX = 8;
/** In a crowd, this many requests go to neighbours before any goes to the leader or the council. */
const NEIGHBOUR_ATTEMPTS = 2;

/**
 * Every second request goes to the peer that spoke of the blocks. After a fork, or if their announcement was lost,
 * hardly anyone else has them.
 */
function peerToAsk(m: Machine, live: Live): NodeId | undefined {
  const { attempts, claimant } = live.catchUp;
  const busyNodes = [live.leader?.leader, ...live.chain.committed.councils.flat()];
  // Suppose that a long block is still on its way through a thousand nodes. If all that have heard of it asked the
  // leader or the council, their lines would be too full for heartbeats. A voter cannot wait, so it asks them anyway.
  const isBystander = isCrowd(live) && !busyNodes.includes(m.self);
  const sparesBusy = isBystander && attempts <= NEIGHBOUR_ATTEMPTS;
  const neighbours = sparesBusy ? connectedMembers(m, live).filter((member) => !busyNodes.includes(member)) : [];
  const peers = neighbours.length > 0 ? neighbours : sourcesOf(m, live);

  const mayAskClaimant = claimant !== null && (neighbours.length === 0 || !busyNodes.includes(claimant));
  // A bystander begins with the claimant, because its neighbours depend on the same gossip as it does.
  const isClaimantsTurn = peers.length === 0 || attempts % 2 === (isBystander ? 1 : 0);
  if (mayAskClaimant && isClaimantsTurn) return claimant;
  return peers[nextInteger(m.random, Math.max(1, peers.length))];
}

/** The peers that surely have the log: leaders, the council and this node's cluster. */
export function sourcesOf(m: Machine, live: Live): readonly NodeId[] {
  const session = live.sessions[0];
  const sources = new Set<NodeId>([
    ...live.chain.committed.councils.flat(),
    ...(session?.members ?? []),
    ...(live.leader === null ? [] : [live.leader.leader]),
  ]);
  sources.delete(m.self);
  return [...sources];
}

/** Called when the head has moved to `index`. The request is over once the target is reached. */
export function onProgress(m: Machine, { catchUp }: Live, index: number): void {
  if (catchUp.asked === null || index < catchUp.target) return;
  if (index - catchUp.startedFrom > 1) notify(m, { type: "caught-up", from: catchUp.startedFrom + 1, to: index });
  catchUp.asked = null;
  catchUp.attempts = 0;
}

/** A committed message's bytes, with the indexes of its first and last block. */
type Group = RecentLog["groups"][number];
/** The nodes of a simulation share these objects, to save memory. */
const groups = memo<Uint8Array, Group>();

function groupOf(first: number, last: number, body: Uint8Array): Group {
  const cached = groups.get(body);
  if (cached?.first === first && cached.last === last) return cached;
  const group = { first, last, body };
  groups.set(body, group);
  return group;
}

/** Keeps a committed group in memory for peers that have just missed it, and drops outdated cached replies. */
export function remember(live: Live, first: number, last: number, body: Uint8Array): void {
  const { recent } = live;
  while (cachedReplies[0] !== undefined && cachedReplies[0].range.head.index + RECENT_COUNT_MAX < last)
    cachedReplies.shift();
  recent.groups.push(groupOf(first, last, body));
  recent.bytes += body.length;
  while (recent.groups.length > RECENT_COUNT_MAX || (recent.bytes > RECENT_BYTES_MAX && recent.groups.length > 1)) {
    recent.bytes -= recent.groups.shift()?.body.length ?? 0;
  }
}

export function forgetRecent({ recent }: Live): void {
  recent.groups.length = 0;
  recent.bytes = 0;
}

/**
 * Every verdict crosses the leader's line, so it ignores a member's first request for a long part of the log. That
 * member asks another peer a moment later, and is served here if it comes back.
 */
function leavesToOthers(m: Machine, { leading, ledger, chain, catchUp }: Live, peer: NodeId, from: number): boolean {
  if (leading === null || m.line === UNLIMITED_LINE) return false;
  // The next block may have to wait for a voter.
  if (!ledger.maps.members.has(peer) || ledger.council.includes(peer)) return false;
  return chain.committed.head.index - from > IN_FLIGHT_BLOCKS_MAX && !catchUp.referred.has(peer);
}

/** Handles a peer's request for the blocks from `body.from` on. With `body.tail` it wants the uncommitted ones too. */
export function onLogRequest(m: Machine, live: Live, body: codec.ShapeOf<typeof logRequest>, signer: NodeId): Validity {
  const { head } = live.chain.committed;
  const [oldest] = live.recent.groups;
  if (body.from > head.index) {
    if (body.tail) answer(m, live, signer, body.from, [], true);
    return ACCEPT;
  }
  if (!body.tail && leavesToOthers(m, live, signer, body.from)) {
    live.catchUp.referred.add(signer);
    return ignore("busy");
  }

  // Recent blocks are in memory, and older ones must be read from the store.
  if (oldest !== undefined && oldest.first <= body.from) {
    const bodies = live.recent.groups.filter((group) => group.last >= body.from).map((group) => group.body);
    answer(m, live, signer, body.from, bodies, body.tail);
    return ACCEPT;
  }
  m.effects.push({
    type: "read",
    // The read's name carries the request to `onLogRead`.
    read: `${LOG_READ_PREFIX}${signer}/${body.from}/${body.tail ? "tail" : "committed"}`,
    from: logKey(body.from),
    to: `${LOG_KEY_PREFIX}~`,
    countMax: RANGE_RECORDS_MAX,
    bytesMax: RANGE_BYTES_MAX,
  });
  return ACCEPT;
}

/** Continues `onLogRequest` once the store has returned the records. */
export function onLogRead(m: Machine, live: Live, read: string, records: readonly StoredRecord[]): void {
  const [peer, from, tail] = read.slice(LOG_READ_PREFIX.length).split("/");
  const bodies = records.map((record) => record.value);
  answer(m, live, peer as NodeId, Number(from), bodies, tail === "tail");
}

/** Sends as many of the encoded groups as fit in one reply, and always the first. */
function answer(m: Machine, live: Live, to: NodeId, from: number, bodies: readonly Uint8Array[], tail: boolean): void {
  const rangeGroups: Committed[] = [];
  let bytes = 0;
  for (const body of bodies) {
    bytes += body.length;
    if (rangeGroups.length > 0 && bytes > RANGE_BYTES_MAX) break;
    const group = groupIn(body);
    if (group !== undefined) rangeGroups.push(group);
  }

  const head: LogHead = live.chain.committed.head;
  const blocks = tail ? live.chain.tail.map((link) => link.message) : [];
  // A candidate may continue from these blocks only if it has the sources that their receipts name.
  if (tail && live.castVote?.candidate === to) sendBodies(m, live, to, receiptsIn(live, live.chain.tail));
  // An organizer's new machine may have signed a recovery, which replaces a lost council. To verify that, the peer
  // needs the machine's authority, and the log has its transfer only after the recovery.
  const hasRecovery = live.ledger.history.recoveries.some(({ index }) => index >= from);
  if (hasRecovery || knowsRemoval(m)) sendTransfers(m, to);

  const range = { from, committed: rangeGroups, tail: blocks, head };
  forward(m, to, signMessage(m.config.signer, m.contest, "log-range", encodedRange(range)));
}

/**
 * Whether this node knows of a machine that no longer acts for the organizer. Both sides of a fork must know who was
 * removed, or they would choose different branches.
 */
function knowsRemoval({ joining }: Machine): boolean {
  return (joining.seats?.formerHolders().length ?? 0) > 0;
}

/** Sends every transfer that this node knows of. */
export function sendTransfers(m: Machine, to: NodeId): void {
  const messages = m.joining.seats?.chain ?? [];
  if (messages.length > 0) send(m, to, AUTHORITIES_KIND, { messages });
}

/** After a network failure thousands of nodes request the same blocks, which are then read and encoded once. */
const readGroups = memo<Uint8Array, Committed>();
const encodedGroups = memo<Committed, Uint8Array>();
/** Caches recent replies, of at most a megabyte each, until the log advances. */
const cachedReplies: { readonly range: Range; readonly encoded: Uint8Array }[] = [];
const CACHED_REPLIES_MAX = 4;

type Range = codec.ShapeOf<typeof logRange>;

function groupIn(body: Uint8Array): Committed | undefined {
  const cached = readGroups.get(body);
  if (cached !== undefined) return cached;
  const group = codec.decode(committed, body, LOG_RANGE_BYTES_MAX);
  if (group === undefined) return undefined;
  readGroups.set(body, group);
  encodedGroups.set(group, body);
  return group;
}

/** Reuses the stored encoding if there is one. */
export function encodingOf(group: Committed): Uint8Array {
  const encoded = encodedGroups.get(group) ?? codec.encode(committed, group);
  encodedGroups.set(group, encoded);
  return encoded;
}

function encodedRange(range: Range): Uint8Array {
  // A hit moves to the end, so the least recently used reply is dropped first.
  const index = cachedReplies.findIndex((entry) => isSameRange(entry.range, range));
  const [cached] = index < 0 ? [] : cachedReplies.splice(index, 1);
  const reply = cached ?? { range, encoded: encodeBody("log-range", range) };
  if (cachedReplies.length >= CACHED_REPLIES_MAX) cachedReplies.shift();
  cachedReplies.push(reply);
  return reply.encoded;
}

function isSameRange(a: Range, b: Range): boolean {
  return (
    a.from === b.from &&
    a.head.hash === b.head.hash &&
    a.tail.length + b.tail.length === 0 &&
    a.committed.length === b.committed.length &&
    a.committed.every((group, index) => group === b.committed[index])
  );
}
