/**
 * The central leader's side of the log (protocol.md §5). It is elected for a term, as in Raft, and cuts blocks from its
 * queue of proposals. A block is committed once a majority of the council, a small group of nodes, has acknowledged it.
 * One block is in flight at a time, and whatever arrives meanwhile goes into the next. So an idle leader answers at
 * once, and a busy one batches.
 *
 * A term is `preparing` while the leader fetches missing bodies (the submissions themselves), `opening` until its first
 * block is committed, and then `active`. The tail is the uncommitted blocks, and the line is this node's uplink. `m` is
 * this node's whole state, and `live` is the part that exists once the member list is known.
 */
import {
  type Ack,
  type appendRefused,
  BLOCK_ENTRIES_MAX,
  BLOCK_KIND,
  codec,
  type Committed,
  encodeMessage,
  type Hash,
  hashOf,
  type Instant,
  invariant,
  type LeaderCertificate,
  type LogEntry,
  type NodeId,
  requestIdOf,
  roundOfTerm,
  sessionOfTerm,
  type SignedMessage,
  submissionIdOf,
  termOf,
  termOfCertificate,
} from "../../protocol/model/index.ts";
import { addLoad, blockCycleMs } from "../batching/load.ts";
import { buggify, clearTimer, emit, forward, notify, setTimer, signed } from "../effects.ts";
import { justificationFor } from "../evidence/justification.ts";
import { nextRound } from "../election/central-election.ts";
import { roundBound } from "../election/intervals.ts";
import { endOf, moveCommitted } from "../../protocol/ledger/chain.ts";
import { linked, upgradeAfter } from "../../protocol/ledger/linked-block.ts";
import { applyCommitted, keepTail } from "../log/following.ts";
import type { InFlight, Leading, Live, Machine, Proposal, Rival } from "../state.ts";
import { majorityOfEach } from "../../protocol/ledger/certificates/quorum.ts";
import { councilsInForce, pendingRecovery } from "../recovery/councils.ts";
import { ACCEPT, ignore, type Validity } from "../routing.ts";
import { overallBucket } from "../submissions/rate.ts";
import { announce, announceMs, announcePending } from "./announcing.ts";
import { buildBlock } from "./build-block.ts";
import { BODY_KEY_PREFIX, receiptsIn, requestBodies, sendBodies } from "./bodies.ts";
import { CLOCK_SKEW_MAX_MS } from "./validate-block.ts";
import { acknowledge } from "./member.ts";
import { hasRecovery } from "../../protocol/ledger/forks.ts";
import { dropExpiredSteps } from "../guard/expiry.ts";
import { nextBlockTime } from "./block-time.ts";
import { promiseAtLeast } from "../election/promise.ts";
import { advanceCentralRound } from "../election/changes.ts";
import { slackMs } from "../line.ts";
import { shortenBodies } from "./short-bodies.ts";
import { deferReceipts, SPREAD_AGAIN_MS } from "./spreading.ts";
import { votersOf } from "../../protocol/model/messages/election.ts";

export const APPEND_TIMER = "leading/append";
export const PREPARE_TIMER = "leading/prepare";
export const BATCH_TIMER = "leading/batch";
/** With this many entries, a block is cut without waiting. */
const BATCH_MAX = 512;

/** Called when this node is elected. It first fetches the bodies of pending submissions from its voters. */
export function startLeading(m: Machine, live: Live, certificate: LeaderCertificate): void {
  const missing = [...live.ledger.pending.keys()].filter((id) => !live.bodies.has(id) && !isBackground(live, id));

  live.leading = {
    certificate,
    term: termOfCertificate(certificate),
    status: "preparing",
    missingBodies: new Set(missing),
    queue: [],
    queued: new Set(),
    spreading: new Map(),
    abstained: new Map(),
    noVerdictReasons: new Map(),
    settling: new Set(),
    inFlight: null,
    cutAt: 0 as Instant,
    refusals: new Map(),
    watchesMachines: false,
    waited: new Set(),
    openedAt: m.now,
    buckets: new Map(),
    overall: overallBucket(m.now),
    mapProposed: -1,
    beaten: 0,
    pendingAnnouncements: { blocks: [], acks: [], bytes: 0, end: 0, since: 0, told: new Set() },
    leadersQueued: new Map(),
    evidenceQueued: new Set(),
    upkeep: { lookedAt: m.now, invitedAt: 0 as Instant },
    roll: { greeted: new Map(), reports: new Map() },
    departures: new Map(),
    offlineJudges: new Map(),
    stillJudged: new Set(),
    backgroundQueued: new Map(),
    bodiesAsked: new Map(),
  };

  if (missing.length === 0) {
    openTerm(m, live, live.leading);
    return;
  }

  const voters = votersOf(certificate).filter((voter) => voter !== m.self);
  requestBodies(m, voters, missing);
  // If no voter has a source, the council must not take the wait for censorship, or it would depose every leader.
  setTimer(m, PREPARE_TIMER, Math.min(m.timing.suspectMs + slackMs(m), m.timing.censorshipMs / 2));
}

/** Whether the submission is in the background queue (practice and rejudging), which fetches its own sources. */
function isBackground({ ledger: { administration } }: Live, id: Hash): boolean {
  return administration.waiting.has(id) || administration.inWork.has(id);
}

export function onBodyKept(m: Machine, live: Live, submission: Hash): void {
  const { leading } = live;
  if (leading === null) return;
  leading.missingBodies.delete(submission);
  if (leading.status === "preparing" && leading.missingBodies.size === 0) openTerm(m, live, leading);
}

/** Opens the term without the bodies that are still missing. Their submitters resend them (§5 "re-present"). */
export function onPrepareTimer(m: Machine, live: Live): void {
  if (live.leading?.status === "preparing") openTerm(m, live, live.leading);
}

/** Proposes the term's first block: the election certificate, the council from now on, and the clusters' leaders. */
function openTerm(m: Machine, live: Live, leading: Leading): void {
  clearTimer(m, PREPARE_TIMER);
  const view = live.sessions[0];
  if (view === undefined) return;
  leading.status = "opening";
  const { certificate } = leading;

  // Members need the bodies of the blocks that this leader has inherited. A new member needs all pending ones too.
  const formerCouncil = new Set(endOf(live.chain).councils.flat());
  const council = councilOfNewTerm(live);
  const adopted = receiptsIn(live, live.chain.tail);
  for (const member of new Set([...formerCouncil, ...council])) {
    if (member === m.self) continue;
    sendBodies(m, live, member, formerCouncil.has(member) ? adopted : [...live.ledger.pending.keys(), ...adopted]);
  }

  // A recovery replaces a council that has lost its majority.
  const recovery = pendingRecovery(live);
  const recovered: readonly LogEntry[] = recovery === null ? [] : [{ type: "recovery", recovery }];

  const isNewSession = live.ledger.term < 0 || sessionOfTerm(live.ledger.term) !== sessionOfTerm(leading.term);
  const unloggedLeaders = [...view.leaders.values()].filter(
    ({ cluster, round }) => isNewSession || (live.ledger.leaders.get(cluster as number)?.round ?? -1) < round,
  );
  // A certificate has one vote for each member of its cluster's majority.
  const votes = Math.max(1, ...unloggedLeaders.map((leader) => leader.votes.length));
  const leaders = unloggedLeaders
    .slice(0, leadersInFirstBlock(recovery !== null, votes))
    .map((leader): LogEntry => ({ type: "cluster-leader", certificate: leader }));
  propose(
    m,
    live,
    leading,
    [
      { type: "term", certificate, council, ...upgradeAfter(endOf(live.chain)) },
      ...recovered,
      ...justificationFor(live, certificate),
      ...leaders,
    ],
    [],
  );
}

/** Limits the cluster leaders' certificates in a term's first block. The rest follow in later blocks. */
const VOTES_PER_BLOCK_MAX = 3000;

/** A recovery draws the clusters again, so their present leaders are not logged. */
function leadersInFirstBlock(isRecovery: boolean, votesEach: number): number {
  return isRecovery ? 0 : Math.floor(VOTES_PER_BLOCK_MAX / votesEach);
}

/** A new term keeps the council. `upkeep.ts` later changes it to the one that is drawn by lot. */
function councilOfNewTerm(live: Live): readonly NodeId[] {
  return councilsInForce(live).at(-1) ?? [];
}

export function enqueue(m: Machine, live: Live, proposal: Proposal): void {
  if (live.leading === null) return;
  live.leading.queue.push(proposal);
  if (proposal.type === "receipt" || proposal.type === "verdict") addLoad(m);
  pump(m, live);
}

/** For a request that its author repeats until it is logged. The caller has checked that it is not queued yet. */
export function enqueueOnce(m: Machine, live: Live, id: Hash, proposal: Proposal): void {
  const { leading } = live;
  invariant(leading !== null, "only the central leader queues requests");
  invariant(!leading.queued.has(id), "a request is queued once");
  leading.queued.add(id);
  enqueue(m, live, proposal);
}

/** Cuts the next block if none is in flight. */
export function pump(m: Machine, live: Live): void {
  const { leading } = live;
  if (leading?.status !== "active" || leading.inFlight !== null || leading.queue.length === 0) return;
  // A leader that the log bars from leading stands down before this step ends.
  if (live.ledger.attendance.barred.has(m.self)) return;
  // An idle leader builds a block at once. A busy one batches briefly, because each block costs signatures.
  const waitMs = leading.cutAt + batchMs(m, live) - m.now;
  if (waitMs > 0 && leading.queue.length < BATCH_MAX) {
    setTimer(m, BATCH_TIMER, waitMs);
    return;
  }

  leading.cutAt = m.now;
  dropExpiredSteps(m, leading);
  const deferred = deferReceipts(m, live, leading);
  const block = buildBlock(m, live, leading, buggify(m, "block-of-one") ? 1 : BLOCK_ENTRIES_MAX, deferred);
  if (block.entries.length > 0) propose(m, live, leading, block.entries, block.bodies);
  else if (deferred.size > 0) setTimer(m, BATCH_TIMER, SPREAD_AGAIN_MS);
}

/**
 * The shortest time between two blocks. If commits are announced in batches anyway, or wait for the uplink, many small
 * blocks only add work.
 */
function batchMs(m: Machine, live: Live): number {
  const delayMs = m.line.isFull ? Math.min(m.timing.suspectMs, m.line.delayMs) : 0;
  return Math.max(m.timing.blockBatchMs, delayMs, blockCycleMs(m), announceMs(m, live) / BLOCKS_REPORTED_TOGETHER);
}

const BLOCKS_REPORTED_TOGETHER = 8;

/** Signs a block, stores it, and sends it to the council. */
function propose(
  m: Machine,
  live: Live,
  leading: Leading,
  entries: readonly LogEntry[],
  bodies: readonly SignedMessage[],
): void {
  const end = endOf(live.chain);
  const content = {
    index: end.head.index + 1,
    term: leading.term,
    previous: end.head.hash,
    at: nextBlockTime(m, live),
    entries,
    packed: true,
  } as const;
  const message = signed(m, BLOCK_KIND, content);
  const next = linked(end, { message, block: content, hash: hashOf(message.body) });
  const tail = [...live.chain.tail, next];

  const writes = bodies.map((body) => ({ key: BODY_KEY_PREFIX + keepBody(live, body), value: encodeMessage(body) }));
  // The block is stored before it is sent. A leader that forgot it in a crash could sign another with the same index.
  keepTail(m, live, tail, writes);

  const members = [...new Set(next.view.councils.flat())];
  const appendMessage = signed(m, "append", {
    term: leading.term,
    blocks: tail.map((link) => link.message),
    // Bodies that were sent ahead of their block are not sent again.
    ...shortenBodies(
      tail,
      bodies.filter((body) => !leading.spreading.delete(submissionIdOf(body))),
    ),
  });
  leading.inFlight = { since: m.now, end: next, acks: new Map(), message: appendMessage };
  for (const member of members) if (member !== m.self) forward(m, member, appendMessage);
  if (members.includes(m.self)) leading.inFlight.acks.set(m.self, acknowledge(m, live, next));
  setTimer(m, APPEND_TIMER, appendRetryMs(m, leading.inFlight));
  commitIfAcknowledged(m, live, leading);
}

/** The delay before a block is resent. A copy costs little bandwidth, but a busy member has to read it again. */
function appendRetryMs(m: Machine, { since }: InFlight): number {
  return (
    Math.max(m.timing.appendRetryMs, Math.min(m.timing.suspectMs, (m.now - since) / 2 + m.line.delayMs)) + slackMs(m)
  );
}

function keepBody(live: Live, message: SignedMessage): Hash {
  const id = submissionIdOf(message);
  live.bodies.set(id, message);
  return id;
}

/**
 * Counts a member's acknowledgement. Its signature is already verified, and becomes part of the proof of the commit.
 */
export function onAck(m: Machine, live: Live, body: Ack, signer: NodeId, signature: Uint8Array): Validity {
  const { leading } = live;
  const flight = leading?.inFlight;
  if (leading === null || flight === null || flight === undefined) return ignore("nothing-in-flight");
  if (body.hash !== flight.end.hash || body.term !== leading.term) return ignore("other-block");
  if (!flight.end.view.councils.some((council) => council.includes(signer))) return ignore("not-a-member");
  flight.acks.set(signer, signature);
  commitIfAcknowledged(m, live, leading);
  return ACCEPT;
}

function commitIfAcknowledged(m: Machine, live: Live, leading: Leading): void {
  const flight = leading.inFlight;
  if (flight === null) return;
  // The previous leader may have committed an adopted block meanwhile, so only the remaining tail is committed here.
  const blocks = live.chain.tail;
  const end = blocks.at(-1);
  if (end?.hash !== flight.end.hash || !majorityOfEach(end.view.councils, new Set(flight.acks.keys()))) return;

  leading.inFlight = null;
  clearTimer(m, APPEND_TIMER);
  const body: Committed = {
    blocks: blocks.map((link) => link.message),
    acks: [...flight.acks].map(([member, signature]) => ({ member, signature })),
  };
  moveCommitted(live.chain, blocks);
  for (const { block } of blocks) forgetQueued(leading, block.entries);
  const commitMessage = signed(m, "committed", body);
  applyCommitted(m, live, blocks, commitMessage.body);

  // A node that misses the announcement asks for it. In simulations, `buggify` sometimes drops it to test that.
  if (!buggify(m, "committed-unsaid")) announce(m, live, blocks, commitMessage, body);

  if (leading.status === "opening") {
    leading.status = "active";
    leading.openedAt = m.now;
    notify(m, { type: "leading", term: leading.term, council: live.chain.committed.councils.at(-1) ?? [] });
    emit(m, { type: "term-opened" });
  }
  // Entries may have arrived while the block was in flight.
  pump(m, live);
}

/** An entry can be void, for example after a pause in the same block. Its sender's next try must not be ignored. */
function forgetQueued({ queued }: Leading, entries: readonly LogEntry[]): void {
  for (const entry of entries) {
    if (entry.type === "receipt") queued.delete(entry.submission);
    else if (entry.type === "order" || entry.type === "fact" || entry.type === "question" || entry.type === "admission")
      queued.delete(requestIdOf(entry.message));
  }
}

/** A block without a majority is sent again to members that have not acknowledged it. */
export function onAppendTimer(m: Machine, live: Live): void {
  const flight = live.leading?.inFlight;
  if (flight === null || flight === undefined) return;
  if (m.now - flight.since >= m.timing.suspectMs / 2 && yieldToPromises(m, live)) return;
  if (isTooOldToCommit(m, flight)) {
    // Only a new term can commit it, by putting a fresh block on top.
    standDown(m, live);
    nextRound(m, live, "timeout");
    return;
  }
  for (const member of new Set(flight.end.view.councils.flat())) {
    if (member !== m.self && !flight.acks.has(member)) forward(m, member, flight.message);
  }
  setTimer(m, APPEND_TIMER, appendRetryMs(m, flight));
}

/** The council would refuse the block as backdated now. */
function isTooOldToCommit({ now }: Machine, { since }: InFlight): boolean {
  return now - since > CLOCK_SKEW_MAX_MS;
}

/**
 * A member has promised a higher term. The others may still be a majority: one suspicious or lying member does not stop
 * the leader, and its place on the council goes to another node.
 */
export function onAppendRefused(
  m: Machine,
  live: Live,
  body: codec.ShapeOf<typeof appendRefused>,
  signer: NodeId,
): Validity {
  const { leading } = live;
  if (leading === null || body.term !== leading.term || body.promised <= leading.term) return ignore("old-term");
  if (!endOf(live.chain).councils.some((council) => council.includes(signer))) return ignore("not-a-member");
  if (sessionOfTerm(body.promised) !== sessionOfTerm(leading.term)) return ignore("next-session");
  const bound = roundBound(m, live, sessionOfTerm(leading.term));
  if (roundOfTerm(body.promised) > bound) return ignore("unheard-of-round");
  leading.refusals.set(signer, body.promised);
  return ACCEPT;
}

/**
 * If members have promised a higher term, this leader steps down and asks for an even higher one, as in Raft. The
 * caller has waited for a majority without success. Returns whether it stepped down.
 */
function yieldToPromises(m: Machine, live: Live): boolean {
  const { leading } = live;
  if (leading === null || leading.refusals.size === 0) return false;
  promiseAtLeast(live, Math.max(...leading.refusals.values()));
  standDown(m, live);
  nextRound(m, live, "timeout");
  return true;
}

/**
 * After a recovery or a lie, blocks that were committed elsewhere can take the place of the block in flight. It can
 * never commit then. A higher term is not handled here, because its certificate ends this one anyway.
 */
export function yieldIfDisplaced(m: Machine, live: Live): void {
  const { leading, chain } = live;
  if (leading?.inFlight == null || chain.committed.term > leading.term) return;
  if (leading.inFlight.end.hash === chain.tail.at(-1)?.hash) return;
  standDown(m, live);
  nextRound(m, live, "timeout");
}

/**
 * Called after a fork that this branch has won. Suppose that Ann acknowledged a block of term 7 on the losing branch,
 * and this one is in term 5. She cannot serve on the council until the log has passed term 7, so the leader starts a
 * higher term. `openTerm` is the term that the rival claims to have begun without committing a block.
 */
export function passRivalTerm(m: Machine, live: Live, { chain, history, index }: Rival, openTerm: number = 0): void {
  const { ledger } = live;
  const { term } = chain.committed.head;
  const isOutage = hasRecovery(history) || hasRecovery(ledger.history, index);
  const nextSession = termOf(sessionOfTerm(term) + 1, 0);
  const isPlausible = [term, nextSession].some((from) => from <= openTerm && openTerm <= from + OPEN_ROUNDS_MAX);
  if (isOutage) passTerm(m, live, isPlausible ? openTerm : term);
}

/** Nothing proves a term without a committed block, so this bounds the elections that a liar gets from a fork. */
export const OPEN_ROUNDS_MAX = 8;

/** Steps down and calls an election for a term above this one. */
export function passTerm(m: Machine, live: Live, term: number): void {
  const { leading, centralElection } = live;
  if (leading === null || term < leading.term || sessionOfTerm(term) !== centralElection.session) return;
  if (roundOfTerm(term) > roundBound(m, live, centralElection.session)) return;
  advanceCentralRound(live, roundOfTerm(term));
  standDown(m, live);
  nextRound(m, live, "timeout");
}

/** Called when another term begins. The queue is forwarded to the new leader. */
export function standDown(m: Machine, live: Live): void {
  const { leading } = live;
  if (leading === null) return;
  announcePending(m, live);
  live.leading = null;
  clearTimer(m, APPEND_TIMER);
  clearTimer(m, PREPARE_TIMER);
  notify(m, { type: "stood-down", term: leading.term });
  for (const proposal of leading.queue) {
    if (proposal.type === "receipt" && live.forNextLeader.length < FOR_NEXT_LEADER_MAX)
      live.forNextLeader.push(proposal.message);
  }
  forwardToNextLeader(m, live);
}

/** The maximum number of submissions kept for the next leader. Their submitters also have them. */
const FOR_NEXT_LEADER_MAX = 10_000;

export function forwardToNextLeader(m: Machine, live: Live): void {
  const leader = live.leader?.leader;
  if (leader === undefined || leader === m.self || live.leading !== null) return;
  for (const message of live.forNextLeader.splice(0)) forward(m, leader, message);
}
