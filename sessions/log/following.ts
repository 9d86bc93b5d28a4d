/** Following the committed log: everybody does, by gossip and by range (protocol.md §5). */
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

/** Names the groups of blocks that hold void entries. */
export const VOID_KEY_PREFIX = STORED.void;
export const TAIL_KEY_PREFIX = STORED.tail;
/** Committed messages that arrived before the ones they follow. */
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
  apply(m, live, groups);
  return validity;
}

/**
 * `groups` collects committed blocks that are not folded yet, so that a node that was offline folds a peer's reply at
 * once.
 */
function follow(
  m: Machine,
  live: Live,
  groups: Group[],
  body: Committed,
  from: NodeId,
  message: SignedMessage | null,
): Validity {
  if (live.forks.replay !== null) return ignore("switching-branches");
  const messages = body.blocks.map((each) => heldCopyOf(live, each));
  noticeOwnAck(m, live, { ...body, blocks: messages });
  const followed = followings.get(body)?.find((each) => isSamePlace(each, live));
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
  const { head } = live.chain.committed;
  if (last.block.index <= head.index) {
    if (groups.length === 0) checkHead(m, live, from, { index: last.block.index, hash: last.hash });
    return ignore("known");
  }
  if (first.block.index > head.index + 1) {
    apply(m, live, groups);
    if (message !== null && live.catchUp.early.size < EARLY_MAX) live.catchUp.early.set(first.block.index, message);
    // The missing message may be on its way: ask only after a moment.
    if (live.catchUp.early.size < EARLY_MAX) awaitBlocks(m, live, first.block.index - 1);
    else noteHead(m, live, from, first.block.index - 1);
    return ignore("early");
  }
  // Who may sign these blocks depends on the blocks before them.
  if (blocks.some(({ block }) => block.entries.some(setsCouncil))) apply(m, live, groups);
  const tail = linkCommitted(live.rules, live.chain, blocks);
  if (tail === "wrong-previous" && suspectFork(m, live, from, head.index)) return ignore("other-branch");
  if (typeof tail === "string") return reject(tail);
  const objection = objectionToCommitted(m, live, tail, from);
  if (objection !== undefined) return ignore(objection);
  const behind = live.chain.tail.length === 0 ? live.chain.committed : undefined;
  const held = live.chain.tail;
  const done = commit(live.rules, live.chain, tail, body.acks);
  if (typeof done === "string") return reject(done);
  // Without a lie, an acknowledged block is only ever replaced by one of a later term.
  if (held.length > 0 && isBehindAcknowledged(live)) accuseForkers(m, live, [[body]], held);
  if (behind !== undefined) noteFollowing(body, { behind, verifier: live.rules.verifier, blocks: done });
  followOn(m, live, groups, done, body, from, message);
  return ACCEPT;
}

/** Why this node stays where it is, although a council has committed these blocks. */
function objectionToCommitted(
  m: Machine,
  live: Live,
  blocks: readonly LinkedBlock[],
  from: NodeId,
): string | undefined {
  if (isFutureTerm(m, live, blocks.at(-1)?.block.term ?? 0)) return "from-the-future";
  for (const { block } of blocks) {
    const recovery = recoveryIn(block);
    if (recovery !== undefined && isFutureAttempt(m, live, recovery)) return "from-the-future";
  }
  // A node hands the blocks to itself when it has chosen their branch.
  return from !== m.self && isOverruling(m, live) ? "overruled" : undefined;
}

/** A council member has parsed and verified the block already, when it was proposed. */
function heldCopyOf({ chain }: Live, message: SignedMessage): SignedMessage {
  const { kind, signer, signature, body } = message;
  const held = chain.tail.find((each) => equalBytes(each.message.signature, signature))?.message;
  return held?.kind === kind && held.signer === signer && equalBytes(held.body, body) ? held : message;
}

function setsCouncil({ type }: LogEntry): boolean {
  return type === "term" || type === "council";
}

/** The result of applying a message at one log head. In a simulation, thousands of nodes share the same head. */
interface Following {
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

/** Applies these blocks, and then any that arrived early and follow them. */
function followOn(
  m: Machine,
  live: Live,
  groups: Group[],
  blocks: readonly LinkedBlock[],
  body: Committed,
  from: NodeId,
  message: SignedMessage | null,
): void {
  groups.push({ blocks, encoded: message?.body ?? encodingOf(body) });
  const { early } = live.catchUp;
  const after = live.chain.committed.head.index + 1;
  const known = early.size === 0 ? undefined : early.get(after);
  if (known === undefined) return;
  early.delete(after);
  const next = codec.decode(committed, known.body, LOG_RANGE_BYTES_MAX);
  if (next !== undefined) follow(m, live, groups, next, from, null);
}

interface BlockReport {
  /** A group that ends with this block is stored under it. */
  readonly key: string;
  readonly isPartlyVoid: boolean;
  readonly effect: ParticipantEffect;
  readonly event: Extract<InternalEvent, { readonly type: "block-committed" }>;
}

/** Shared by all nodes of a simulation. */
const blockReports = memo<LinkedBlock, BlockReport>();

function reportOf(block: LinkedBlock, changes: readonly LedgerChange[]): BlockReport {
  const known = blockReports.get(block);
  if (known?.event.changes === changes) return known;
  const { index, term, entries } = block.block;
  const notice = { type: "block-committed", index, hash: block.hash, term, entries: entries.length } as const;
  const made: BlockReport = {
    key: logKey(index),
    isPartlyVoid: changes.some((change) => change.type === "void"),
    effect: { type: "notify", notice },
    event: { type: "block-committed", block, changes },
  };
  blockReports.set(block, made);
  return made;
}

/** Stores and folds blocks that this node committed. */
export function applyCommitted(m: Machine, live: Live, blocks: readonly LinkedBlock[], encoded: Uint8Array): void {
  apply(m, live, [{ blocks, encoded }]);
}

/** Folds the blocks together, and reports them as if they had arrived one after the other. */
function apply(m: Machine, live: Live, groups: Group[]): void {
  if (groups.length === 0) return;
  const all = groups.length === 1 ? (groups[0] as Group).blocks : groups.flatMap(({ blocks }) => blocks);
  const { ledger, changes } = live.folding.fold(live.ledger, all, live.rules.verifier);
  live.ledger = ledger;
  let from = 0;
  for (const group of groups) {
    settle(m, live, group, changes, from);
    from += group.blocks.length;
  }
  groups.length = 0;
}

/** `changes` covers all folded blocks. This group's begin at `from`. */
function settle(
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
  const writes: StoreWrite[] = [{ key: (reports.at(-1) as BlockReport).key, value: encoded }];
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
  if (isBehindAcknowledged(live)) storeAcknowledged(m, live);
  m.effects.push({ type: "store", writes });
  remember(live, first.block.index, end.block.index, encoded);
  for (const { block } of blocks) measureWait(m, block);
  for (const { effect, event } of reports) {
    if (m.config.isUnattended !== true) m.effects.push(effect);
    emit(m, event);
  }
  onProgress(m, live, end.block.index);
}

export function onLogRange(m: Machine, live: Live, body: codec.ShapeOf<typeof logRange>, signer: NodeId): Validity {
  if (onProbeAnswer(m, live, body, signer)) return ACCEPT;
  const { catchUp, chain } = live;
  const from = chain.committed.head.index;
  const groups: Group[] = [];
  for (const group of body.committed) {
    const validity = follow(m, live, groups, group, signer, null);
    if (validity.outcome !== "reject") continue;
    apply(m, live, groups);
    return validity;
  }
  apply(m, live, groups);
  const before = catchUp.asked;
  // A reply that makes no progress does not trigger the next request at once, because that could repeat forever.
  const isFurther = chain.committed.head.index > from;
  if (isFurther) catchUp.attempts = 0;
  if (body.head.index > chain.committed.head.index && isFurther) {
    catchUp.asked = null;
    noteHead(m, live, signer, body.head.index);
  } else if (before === signer && chain.committed.head.index >= catchUp.target) catchUp.asked = null;
  if (body.tail.length === 0) return ACCEPT;
  return adoptTail(m, live, body.tail, signer) ? ACCEPT : ignore("tail");
}

/** A candidate takes over the uncommitted blocks that its voters hold. */
function adoptTail(m: Machine, live: Live, messages: readonly SignedMessage[], voter: NodeId): boolean {
  const blocks = parseBlocks(messages);
  const tail = blocks === undefined ? "stale" : linkTail(live.rules, live.chain, blocks);
  if (typeof tail === "string" || !supersedes(live.chain, tail)) return false;
  if (live.centralElection.role.type !== "candidate") return false;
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
export function keepTail(m: Machine, live: Live, tail: readonly LinkedBlock[], more: readonly StoreWrite[] = []): void {
  const writes: StoreWrite[] = [...more];
  const kept = new Set(live.chain.tail.map((each) => each.hash));
  const indexes = new Set(tail.map((each) => each.block.index));
  for (const index of live.storedTail) {
    if (!indexes.has(index)) {
      writes.push({ key: tailKey(index), value: undefined });
      live.storedTail.delete(index);
    }
  }
  for (const each of tail) {
    if (kept.has(each.hash) && live.storedTail.has(each.block.index)) continue;
    writes.push({ key: tailKey(each.block.index), value: encodeStored(each.message) });
    live.storedTail.add(each.block.index);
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
