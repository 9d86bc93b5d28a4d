/**
 * Every node follows the committed log (protocol.md §5). Blocks arrive in groups, each with the council's signatures
 * that commit it, by gossip or in a range that this node asked a peer for. They are verified, stored, and folded:
 * applied to the ledger. An entry that the fold ignores is void.
 *
 * The head is the last committed block, and the tail is the stored blocks after it. `m` is this node's whole state, and
 * `live` is the part that exists once the member list is known.
 *
 * A recovery replaces a lost council. A handler returns a validity: accept, ignore, or reject as the sender's fault.
 */
import { noticeOwnAck } from "../repair/noticing.ts";
import {
  STORED,
  type Committed,
  codec,
  committed,
  equalBytes,
  type logRange,
  LOG_RANGE_BYTES_MAX,
  type LogEntry,
  memo,
  type NodeId,
  type SignedMessage,
  type StoreWrite,
  type Verifier,
} from "../../protocol/model/index.ts";
import { emit, store } from "../effects.ts";
import { takeRunWrites } from "../evaluation/memory.ts";
import { accuseForkers } from "../evidence/forkers.ts";
import { requestBodies, withoutBody } from "../council/bodies.ts";
import type { InternalEvent, Live, Machine, ParticipantEffect } from "../state.ts";
import { ACCEPT, ignore, reject, type Validity } from "../routing.ts";
import { awaitBlocks, encodingOf, logKey, noteHead, onProgress, remember } from "./catch-up.ts";
import { commit, linkCommitted, linkTail, moveCommitted, supersedes } from "../../protocol/ledger/chain.ts";
import type { LedgerChange } from "../../protocol/ledger/state.ts";
import { type LinkedBlock, type LogView, parseBlocks, recoveryIn } from "../../protocol/ledger/linked-block.ts";
import { isBehindAcknowledged, objectionTo } from "../council/validate-block.ts";
import { checkHead, onProbeAnswer, suspectFork } from "./forks.ts";
import { storeAcknowledged } from "../election/promise.ts";
import { forgetStray } from "../repair/state.ts";
import { isOverruling } from "../recovery/councils.ts";
import { isFutureAttempt, isFutureTerm } from "./future.ts";
import { measureWait } from "../submissions/retries.ts";

/** A key with this prefix marks a group of blocks that has void entries. */
export const VOID_KEY_PREFIX = STORED.void;
export const TAIL_KEY_PREFIX = STORED.tail;
/** The limit on messages that are kept because they arrived before the blocks that they follow. */
const EARLY_MAX = 32;

export function tailKey(index: number): string {
  return TAIL_KEY_PREFIX + String(index).padStart(10, "0");
}

/** Committed blocks, and the message that brought them: it is stored as it came. */
interface Group {
  readonly blocks: readonly LinkedBlock[];
  readonly encoded: Uint8Array;
}

/** Handles a committed message from gossip or from this node as leader. Its content authenticates it. */
export function onCommitted(
  m: Machine,
  live: Live,
  body: Committed,
  from: NodeId,
  message: SignedMessage | null,
): Validity {
  const groups: Group[] = [];
  const validity = follow(m, live, groups, body, from, message);
  foldGroups(m, live, groups);
  return validity;
}

/**
 * Verifies one group of blocks and moves the head past it. It is added to `groups`, which the caller folds, so that a
 * node that was offline folds a peer's whole reply at once.
 */
function follow(
  m: Machine,
  live: Live,
  groups: Group[],
  body: Committed,
  from: NodeId,
  message: SignedMessage | null,
): Validity {
  // After a fork, the log does not grow while this node rebuilds its state along the winning branch.
  if (live.forks.replay !== null) return ignore("switching-branches");
  const messages = body.blocks.map((block) => heldCopyOf(live, block));
  // If they bear an acknowledgement that this node does not remember giving, it has lost data.
  noticeOwnAck(m, live, { ...body, blocks: messages });

  // In a simulation, another node at the same head may have verified this message already.
  const followed = followings.get(body)?.find((following) => isSamePlace(following, live));
  if (followed !== undefined && objectionToCommitted(m, live, followed.blocks, from) === undefined) {
    moveCommitted(live.chain, followed.blocks);
    followOn(m, live, groups, followed.blocks, body, from, message);
    return ACCEPT;
  }

  const blocks = parseBlocks(messages);
  const [first] = blocks ?? [];
  const last = blocks?.at(-1);
  if (blocks === undefined || first === undefined || last === undefined) return reject("malformed-block");
  // The group is stored unchanged, because a gap would break restoring after a restart.
  if (blocks.some(({ block }, position) => block.index !== first.block.index + position)) return reject("gap");

  // The group may be old, or may leave a gap after the head.
  const { head } = live.chain.committed;
  if (last.block.index <= head.index) {
    // Another block at an index that this node has committed would reveal a fork.
    if (groups.length === 0) checkHead(m, live, from, { index: last.block.index, hash: last.hash });
    return ignore("known");
  }
  if (first.block.index > head.index + 1) {
    foldGroups(m, live, groups);
    if (message !== null && live.catchUp.early.size < EARLY_MAX) live.catchUp.early.set(first.block.index, message);
    // The missing message may be on its way: ask only after a moment.
    if (live.catchUp.early.size < EARLY_MAX) awaitBlocks(m, live, first.block.index - 1);
    else noteHead(m, live, from, first.block.index - 1);
    return ignore("early");
  }

  // Who may sign these blocks depends on the blocks before them.
  if (blocks.some(({ block }) => block.entries.some(setsCouncil))) foldGroups(m, live, groups);
  const tail = linkCommitted(live.rules, live.chain, blocks);
  if (tail === "wrong-previous" && suspectFork(m, live, from, head.index)) return ignore("other-branch");
  if (typeof tail === "string") return reject(tail);
  const objection = objectionToCommitted(m, live, tail, from);
  if (objection !== undefined) return ignore(objection);

  // Check the council's signatures, and move the head. The result is cached only if there was no tail.
  const behind = live.chain.tail.length === 0 ? live.chain.committed : undefined;
  const formerTail = live.chain.tail;
  const committedBlocks = commit(live.rules, live.chain, tail, body.acks);
  if (typeof committedBlocks === "string") return reject(committedBlocks);
  // Without a lie, an acknowledged block is only ever replaced by one of a later term.
  if (formerTail.length > 0 && isBehindAcknowledged(live)) accuseForkers(m, live, [[body]], formerTail);
  if (behind !== undefined) noteFollowing(body, { behind, verifier: live.rules.verifier, blocks: committedBlocks });
  followOn(m, live, groups, committedBlocks, body, from, message);
  return ACCEPT;
}

/** Why this node stays where it is, although a council has committed these blocks. */
function objectionToCommitted(
  m: Machine,
  live: Live,
  blocks: readonly LinkedBlock[],
  from: NodeId,
): string | undefined {
  // A machine whose clock is far ahead can sign for a term, or a recovery, that cannot have begun yet.
  if (isFutureTerm(m, live, blocks.at(-1)?.block.term ?? 0)) return "from-the-future";
  for (const { block } of blocks) {
    const recovery = recoveryIn(block);
    if (recovery !== undefined && isFutureAttempt(m, live, recovery)) return "from-the-future";
  }

  // An organizer's machine that is replacing a failing council takes no more blocks from it. Blocks from this node
  // itself are exempt, because it passes them in only when it has chosen their branch.
  return from !== m.self && isOverruling(m, live) ? "overruled" : undefined;
}

/** Returns this node's own copy of a block, if it has one. A council member has verified that copy already. */
function heldCopyOf({ chain }: Live, message: SignedMessage): SignedMessage {
  const { kind, signer, signature, body } = message;
  const copy = chain.tail.find((link) => equalBytes(link.message.signature, signature))?.message;
  return copy?.kind === kind && copy.signer === signer && equalBytes(copy.body, body) ? copy : message;
}

function setsCouncil({ type }: LogEntry): boolean {
  return type === "term" || type === "council";
}

/** The result of applying a message at one log head. In a simulation, thousands of nodes share the same head. */
interface Following {
  /** The committed end of the log before the message. */
  readonly behind: LogView;
  readonly verifier: Verifier;
  readonly blocks: readonly LinkedBlock[];
}

const followings = memo<Committed, readonly Following[]>();
/** Nodes that received some blocks early are at other heads than the rest. */
const FOLLOWINGS_MAX = 32;

function noteFollowing(body: Committed, following: Following): void {
  followings.set(body, [following, ...(followings.get(body) ?? [])].slice(0, FOLLOWINGS_MAX));
}

function isSamePlace({ behind, verifier }: Following, { chain, rules }: Live): boolean {
  return chain.committed === behind && chain.tail.length === 0 && rules.verifier === verifier;
}

/** Adds these blocks to `groups`, and then follows any that arrived early and come next. */
function followOn(
  m: Machine,
  live: Live,
  groups: Group[],
  blocks: readonly LinkedBlock[],
  body: Committed,
  from: NodeId,
  message: SignedMessage | null,
): void {
  // A batch repeats the blocks that this node was sent ahead of it, and those are stored already.
  const fresh = blocks.length < body.blocks.length ? { ...body, blocks: body.blocks.slice(-blocks.length) } : undefined;
  groups.push({ blocks, encoded: fresh === undefined ? (message?.body ?? encodingOf(body)) : encodingOf(fresh) });
  const { early } = live.catchUp;
  const nextIndex = live.chain.committed.head.index + 1;
  const waiting = early.size === 0 ? undefined : early.get(nextIndex);
  if (waiting === undefined) return;
  early.delete(nextIndex);
  const next = codec.decode(committed, waiting.body, LOG_RANGE_BYTES_MAX);
  if (next !== undefined) follow(m, live, groups, next, from, null);
}

/** What a node announces about a committed block. */
interface BlockReport {
  /** A group that ends with this block is stored under it. */
  readonly key: string;
  readonly isPartlyVoid: boolean;
  /** The notice for the node's user, and the event for its other modules. */
  readonly effect: ParticipantEffect;
  readonly event: Extract<InternalEvent, { readonly type: "block-committed" }>;
}

/** All nodes of a simulation share this cache. */
const blockReports = memo<LinkedBlock, BlockReport>();

function reportOf(block: LinkedBlock, changes: readonly LedgerChange[]): BlockReport {
  const cached = blockReports.get(block);
  if (cached?.event.changes === changes) return cached;
  const { index, term, entries } = block.block;
  const notice = { type: "block-committed", index, hash: block.hash, term, entries: entries.length } as const;
  const report: BlockReport = {
    key: logKey(index),
    isPartlyVoid: changes.some((change) => change.type === "void"),
    effect: { type: "notify", notice },
    event: { type: "block-committed", block, changes },
  };
  blockReports.set(block, report);
  return report;
}

/** Stores and folds blocks that this node committed. */
export function applyCommitted(m: Machine, live: Live, blocks: readonly LinkedBlock[], encoded: Uint8Array): void {
  foldGroups(m, live, [{ blocks, encoded }]);
}

/** Folds the blocks together, and reports them as if they had arrived one after the other. */
function foldGroups(m: Machine, live: Live, groups: Group[]): void {
  if (groups.length === 0) return;
  const allBlocks = groups.length === 1 ? (groups[0] as Group).blocks : groups.flatMap(({ blocks }) => blocks);
  const { ledger, changes } = live.folding.fold(live.ledger, allBlocks, live.rules.verifier);
  live.ledger = ledger;
  let from = 0;
  for (const group of groups) {
    storeAndReport(m, live, group, changes, from);
    from += group.blocks.length;
  }
  groups.length = 0;
}

/**
 * Stores a folded group and announces its blocks. `changes` covers all folded blocks, and this group's begin at `from`.
 */
function storeAndReport(
  m: Machine,
  live: Live,
  { blocks, encoded }: Group,
  changes: readonly (readonly LedgerChange[])[],
  from: number,
): void {
  const end = blocks.at(-1);
  const [first] = blocks;
  if (end === undefined || first === undefined) return;
  const reports = blocks.map((block, position) => reportOf(block, changes[from + position] ?? []));

  // Store the group, and delete the stored tail blocks that it supersedes.
  const writes: StoreWrite[] = [{ key: (reports.at(-1) as BlockReport).key, value: encoded }];
  // This overwrites any damaged or unlinked record under the same key.
  forgetStray(m.repair, logKey(end.block.index));
  for (const index of live.storedTail) {
    if (index <= end.block.index) {
      writes.push({ key: tailKey(index), value: undefined });
      live.storedTail.delete(index);
    }
  }
  if (reports.some(({ isPartlyVoid }) => isPartlyVoid)) {
    writes.push({ key: VOID_KEY_PREFIX + String(end.block.index), value: new Uint8Array(0) });
  }
  // The stored log no longer shows the highest block that this node has acknowledged, so that needs its own record.
  if (isBehindAcknowledged(live)) storeAcknowledged(m, live);
  m.effects.push({ type: "store", writes: writes.concat(takeRunWrites(m.memory)) });

  // Keep the group for peers, and announce each block.
  remember(live, first.block.index, end.block.index, encoded);
  for (const { block } of blocks) measureWait(m, block);
  for (const { effect, event } of reports) {
    if (m.config.isUnattended !== true) m.effects.push(effect);
    emit(m, event);
  }
  onProgress(m, live, end.block.index);
}

/** Handles a peer's reply to this node's request for blocks. */
export function onLogRange(m: Machine, live: Live, body: codec.ShapeOf<typeof logRange>, signer: NodeId): Validity {
  // It may answer a probe, which searches for the block at which a peer's log forks from this one.
  if (onProbeAnswer(m, live, body, signer)) return ACCEPT;
  const { catchUp, chain } = live;
  const formerIndex = chain.committed.head.index;
  const groups: Group[] = [];
  for (const group of body.committed) {
    const validity = follow(m, live, groups, group, signer, null);
    if (validity.outcome !== "reject") continue;
    foldGroups(m, live, groups);
    return validity;
  }
  foldGroups(m, live, groups);

  const askedPeer = catchUp.asked;
  // A reply that makes no progress does not trigger the next request at once, because that could repeat forever.
  const isFurther = chain.committed.head.index > formerIndex;
  if (isFurther) catchUp.attempts = 0;
  if (body.head.index > chain.committed.head.index && isFurther) {
    catchUp.asked = null;
    noteHead(m, live, signer, body.head.index);
  } else if (askedPeer === signer && chain.committed.head.index >= catchUp.target) catchUp.asked = null;

  if (body.tail.length === 0) return ACCEPT;
  return adoptTail(m, live, body.tail, signer) ? ACCEPT : ignore("tail");
}

/** A candidate takes over the uncommitted blocks that its voters hold. */
function adoptTail(m: Machine, live: Live, messages: readonly SignedMessage[], voter: NodeId): boolean {
  const blocks = parseBlocks(messages);
  const tail = blocks === undefined ? "stale" : linkTail(live.rules, live.chain, blocks);
  if (typeof tail === "string" || !supersedes(live.chain, tail)) return false;
  if (live.centralElection.role.type !== "candidate") return false;

  // The candidate needs every submission that the blocks name, or as leader it could not have them judged.
  const missing = withoutBody(live, tail);
  if (missing.length > 0) {
    requestBodies(m, [voter], missing);
    return false;
  }
  if (objectionTo(m, live, tail) !== undefined) return false;
  keepTail(m, live, tail);
  emit(m, { type: "tail-adopted" });
  return true;
}

/** Replaces the uncommitted tail, durably. */
export function keepTail(
  m: Machine,
  live: Live,
  tail: readonly LinkedBlock[],
  otherWrites: readonly StoreWrite[] = [],
): void {
  const writes: StoreWrite[] = [...otherWrites];
  const formerHashes = new Set(live.chain.tail.map((link) => link.hash));
  const indexes = new Set(tail.map((link) => link.block.index));
  for (const index of live.storedTail) {
    if (!indexes.has(index)) {
      writes.push({ key: tailKey(index), value: undefined });
      live.storedTail.delete(index);
    }
  }
  for (const link of tail) {
    if (formerHashes.has(link.hash) && live.storedTail.has(link.block.index)) continue;
    writes.push({ key: tailKey(link.block.index), value: encodeStored(link.message) });
    live.storedTail.add(link.block.index);
  }
  live.chain.tail = tail;
  if (writes.length > 0) store(m, ...writes);
}

/** A block of the tail as it is stored. */
export const storedMessage = codec.struct({
  kind: codec.text(40),
  signer: codec.nodeId,
  body: codec.bytes(LOG_RANGE_BYTES_MAX),
  signature: codec.bytes(64, 64),
}) as codec.Shape<SignedMessage>;

function encodeStored(message: SignedMessage): Uint8Array {
  return codec.encode(storedMessage, message);
}
