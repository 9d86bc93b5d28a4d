/**
 * A council member's side of committing a block (protocol.md §5). A block is committed once a majority of the council
 * has acknowledged it. As in Raft, the leader of a term sends blocks in an `append`, and a member that has promised a
 * term takes nothing from a lower one.
 *
 * The tail is the blocks that are stored but not committed yet. A receipt's body is the submission itself. `m` is this
 * node's whole state, and `live` is the part that exists once the member list is known.
 *
 * A head is the last block of a log, and a branch is one side of a forked log. A block's `view` is the state after it:
 * its term, leader, head and councils. To `ignore` a message is harmless to its sender, and to `reject` it says that it
 * is invalid.
 */
import {
  ACK_KIND,
  type append,
  type codec,
  type NodeId,
  PROTOCOL,
  type SignedMessage,
  termOfCertificate,
} from "../../protocol/model/index.ts";
import { emit, send, signed } from "../effects.ts";
import { accuse } from "../evidence/accusation.ts";
import { noteHead } from "../log/catch-up.ts";
import { endOf, forksTerm, linkTail, supersedes } from "../../protocol/ledger/chain.ts";
import { ackOf, type LinkedBlock, type ParsedBlock, parseBlocks } from "../../protocol/ledger/linked-block.ts";
import { keepTail } from "../log/following.ts";
import { checkHead } from "../log/forks.ts";
import { keepBodies, requestBodies, withoutBody } from "./bodies.ts";
import { completeBodies } from "./short-bodies.ts";
import type { Live, Machine } from "../state.ts";
import { ACCEPT, ignore, reject, type Validity } from "../routing.ts";
import { CLOCK_SKEW_MAX_MS, contradictsAcknowledged, objectionTo } from "./validate-block.ts";
import { followTerm, noteAcknowledged } from "../election/promise.ts";

/**
 * A member acknowledges a block only if it keeps its promise, the block is valid, and it has stored both the block and
 * the sources of its receipts. A receipt tells the team that its submission is safe, and the leader may die right
 * afterwards.
 */
export function onAppend(m: Machine, live: Live, body: codec.ShapeOf<typeof append>, signer: NodeId): Validity {
  // The leader of the promised term is accepted on its certificate, even if this node voted for another candidate.
  if (body.term < live.promised) {
    const head = endOf(live.chain).head;
    send(m, signer, "append-refused", { term: body.term, promised: live.promised, head });
    return ignore("old-term");
  }
  if (live.forks.replay !== null) return ignore("switching-branches");
  if (refusesLeader(live, signer)) return ignore("excluded");

  const blocks = parseBlocks(body.blocks);
  if (blocks === undefined) return reject("malformed-block");
  // Two different blocks for the same place are signed proof that their leader lied.
  const fork = forkIn(live, blocks);
  if (fork !== undefined) accuse(m, live, "fork", fork[0].signer, fork);

  // Link the blocks to this node's log. If some are missing in between, `noteHead` fetches them.
  const tail = linkTail(live.rules, live.chain, blocks);
  if (tail === "gap" || tail === "parent-uncommitted") {
    noteHead(m, live, signer, (blocks[0]?.block.index ?? 0) - 1);
    return ignore("gap");
  }
  if (tail === "wrong-previous") return onOtherBranch(m, live, signer, blocks[0] as ParsedBlock);
  if (tail === "stale") return ignore("stale");
  if (typeof tail === "string") return reject(tail);
  const end = tail.at(-1);
  if (end?.view.leader !== signer || end.view.term !== body.term) return reject("not-the-leader");
  // Otherwise a leader could keep the contest under rules that it prefers, and that no node follows any more.
  if (end.view.protocol < PROTOCOL) return reject("old-rules");
  // Suppose that a lying leader sends one block 12 to Ann and Bob, and then another block 12, with a block 13 on top,
  // to Bob and Cid. If Bob took the longer tail, both logs would have a majority in one term. So he keeps what he has.
  if (supersedes(live.chain, tail) && forksTerm(live.chain, tail)) return ignore("forked");

  // The sources of all receipts must be here before the block is acknowledged.
  const bodies = [...body.bodies, ...completeBodies(blocks, body.shortBodies)];
  const missing = withoutBody(live, tail, bodies);
  if (missing.length > 0) {
    requestBodies(m, [signer], missing);
    return ignore("without-bodies");
  }

  // A block that this node acknowledged binds it even if it has since left that branch of the log.
  if (contradictsAcknowledged(live, end.view.head)) return ignore("forked");

  // Store the tail if it is newer. A repeat of the stored one is acknowledged again, and anything older is not.
  if (supersedes(live.chain, tail)) {
    const objection = objectionToAppend(m, live, tail, bodies);
    if (objection !== undefined) return ignore(objection);
    keepTail(m, live, tail, keepBodies(m, live, bodies));
    followTerm(live, body.term);
    learnLeader(m, live, end);
  } else if (endOf(live.chain).head.hash !== end.hash) return ignore("stale");

  // Only a member acknowledges. There are two councils while one replaces the other.
  if (!end.view.councils.some((council) => council.includes(m.self))) return ACCEPT;
  noteAcknowledged(live, end.view.head);
  send(m, signer, ACK_KIND, ackOf(end));
  return ACCEPT;
}

/** The log excludes a node that was caught lying, and its blocks are no longer taken. */
function refusesLeader({ ledger }: Live, leader: NodeId): boolean {
  return ledger.excluded.has(leader);
}

/** The leader's block follows one that this node does not have, so the log may have forked. */
function onOtherBranch(m: Machine, live: Live, leader: NodeId, { block }: ParsedBlock): Validity {
  noteHead(m, live, leader, block.index - 1);
  checkHead(m, live, leader, { index: block.index - 1, hash: block.previous });
  return ignore("other-branch");
}

/** Why this node will not store these blocks, or undefined if it will. */
export function objectionToAppend(
  m: Machine,
  live: Live,
  tail: readonly LinkedBlock[],
  bodies: readonly SignedMessage[],
): string | undefined {
  // A leader that kept a block for a minute could give its friends' late submissions an early time, and could hide
  // that block below a fresh one. So every new block of this term must be recent. Blocks of earlier terms may be old,
  // and the organizer's machine checks their times.
  const { term } = (tail.at(-1) as LinkedBlock).block;
  const storedHashes = new Set(live.chain.tail.map(({ hash }) => hash));
  const newBlocks = tail.filter(({ block, hash }) => block.term === term && !storedHashes.has(hash));
  const isBackdated = newBlocks.some(({ block }) => block.at < m.now - CLOCK_SKEW_MAX_MS);
  return isBackdated ? "backdated" : objectionTo(m, live, tail, bodies);
}

/** Finds a block that conflicts with a stored one of the same term and index. */
function forkIn(live: Live, blocks: readonly ParsedBlock[]): readonly [SignedMessage, SignedMessage] | undefined {
  for (const { block, hash, message } of blocks) {
    const stored = live.chain.tail.find((link) => link.block.index === block.index);
    const isRival = stored !== undefined && stored.block.term === block.term && stored.hash !== hash;
    if (isRival) return [stored.message, message];
  }
  return undefined;
}

/** A term's first block carries the leader's election certificate, for members that missed the announcement. */
function learnLeader(m: Machine, live: Live, end: LinkedBlock): void {
  const [entry] = end.block.entries;
  if (entry?.type !== "term") return;
  if (live.leader !== null && termOfCertificate(entry.certificate) <= termOfCertificate(live.leader)) return;
  emit(m, { type: "central-led", certificate: entry.certificate, won: false });
}

/** Returns the signature with which a leader that is on the council acknowledges its own block. */
export function acknowledge(m: Machine, live: Live, end: LinkedBlock): Uint8Array {
  noteAcknowledged(live, end.view.head);
  return signed(m, ACK_KIND, ackOf(end)).signature;
}
