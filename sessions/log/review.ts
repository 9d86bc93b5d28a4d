/**
 * Sages and council members fold a losing branch that they are shown, before they believe anything in it (protocol.md
 * §5, "Forks"). A block that a council acknowledged can still hold void entries, such as a receipt with a false time.
 */
import { commit, linkTail } from "../../src/ledger/chain.ts";
import { applyBlock } from "../../src/ledger/fold.ts";
import { isFresh, type LogHistory } from "../../src/ledger/forks.ts";
import { genesisOf } from "../../src/ledger/genesis.ts";
import { parseBlocks } from "../../src/ledger/linked-block.ts";
import type { Block, Hash, StoredRecord } from "../../src/model/index.ts";
import { mayAdministerSoon } from "../administration/transfers.ts";
import { accuseForkers } from "../evidence/forkers.ts";
import type { Live, Machine, Replay, Rival } from "../state.ts";
import { isAttestor } from "../submissions/attesting.ts";
import { forkAt } from "./forks.ts";
import { beginReplay, continueReplay } from "./replay.ts";
import { salvage } from "./salvage.ts";
import { mayOrder } from "../../src/ledger/administration/authority.ts";

/** Many nodes show the same branch, and each of them several times. */
const REVIEWED_MAX = 1000;
/** The branches that wait for their turn. Nodes that heard of fewer blocks show shorter versions of one branch. */
const WAITING_MAX = 4;

export function reviewBranch(m: Machine, live: Live, rival: Rival): void {
  const { forks } = live;
  const { hash } = rival.chain.committed.head;
  if (forks.reviewed.has(hash) || !(isAttestor(live, m.self) || mayAdministerSoon(m, live, m.self))) return;
  if (forks.review !== null) {
    const others = forks.toReview.filter(({ chain }) => chain.committed.head.hash !== hash);
    forks.toReview = [...others, rival].sort((a, b) => b.bytes - a.bytes).slice(0, WAITING_MAX);
    return;
  }
  markReviewed(live, rival.history, hash);
  const first = parseBlocks(rival.groups[0]?.blocks ?? [])?.[0]?.block.index ?? rival.index;
  forks.review = beginReplay(m, live, "review", rival, first);
}

/** Also covers the versions of the branch that lack its last blocks. */
export function markReviewed({ forks: { reviewed } }: Live, { previous }: LogHistory, head: Hash): void {
  if (reviewed.size >= REVIEWED_MAX) reviewed.clear();
  for (const hash of [...previous.slice(-REVIEWED_MAX / 10), head]) reviewed.add(hash);
}

/** Returns whether the read was one of this module. */
export function onReviewRead(m: Machine, live: Live, read: string, records: readonly StoredRecord[]): boolean {
  const { forks } = live;
  const { review } = forks;
  const progress = continueReplay(m, review, read, records);
  if (review === null || progress !== "done") return progress !== undefined;
  forks.review = null;
  finishReview(m, live, review);
  for (const rival of forks.toReview.splice(0)) reviewBranch(m, live, rival);
  return true;
}

/**
 * Decides whether the times on the losing branch are believed. A former council or sage could otherwise invent a branch
 * that gives new submissions early times. The first row that applies decides.
 *
 * | the branch           | this node                              | believed | why                                    |
 * |----------------------|----------------------------------------|----------|----------------------------------------|
 * | is recent, `isFresh` | any                                    | yes      | A false time could gain only a little. |
 * | has no takeover      | any                                    | no       | Only a former council vouches for it.  |
 * | has a takeover       | a sage that voted for the takeover     | yes      | It saw the branch being written.       |
 * | has a takeover       | an organizer there, after a hand-over  | yes      | It continues that sage's work.         |
 * | has a takeover       | a council member that is no organizer  | yes      | See below.                             |
 * | has a takeover       | any other sage                         | no       | Its merge would make the times final.  |
 *
 * A council member can only attest a time. That counts only if most of a recent council attests it too.
 */
function finishReview(m: Machine, live: Live, review: Replay): void {
  const { rival, own, fresh } = review;
  accuseForkers(m, live, [own, rival.groups], []);
  const blocks = foldRival(m, review);
  const isRecent = isFresh(forkAt(m, live, rival.index), live.ledger.history, live.chain.committed.head, m.now);
  const isHeir =
    mayOrder(fresh.ledger, m.self) && blocks.some(({ entries }) => entries.some(({ type }) => type === "authority"));
  const tookOver = blocks.some(({ entries }) =>
    entries.some((entry) => entry.type === "recovery" && entry.recovery.votes.some(({ sage }) => sage === m.self)),
  );
  const isVouched = rival.history.recoveries.length > 0 && (isHeir || tookOver || !mayAdministerSoon(m, live, m.self));
  salvage(m, live, {
    index: rival.index,
    ledger: fresh.ledger,
    blocks,
    isBelieved: isRecent || isVouched,
    isOwn: false,
  });
}

/** Applies every rule that a follower of the branch would. Returns its blocks, up to the first invalid one. */
function foldRival(m: Machine, { rival, fresh }: Replay): readonly Block[] {
  const { ledger, chain, basis } = fresh;
  const { rules } = genesisOf(basis, fresh.rules.verifier, () => m.joining.seats, ledger);
  const blocks: Block[] = [];
  for (const group of rival.groups) {
    const tail = linkTail(rules, chain, parseBlocks(group.blocks) ?? []);
    const done = typeof tail === "string" ? tail : commit(rules, chain, tail, group.acks);
    if (typeof done === "string") break;
    for (const { block } of done) {
      applyBlock(ledger, block, rules.verifier);
      if (block.index >= rival.index) blocks.push(block);
    }
  }
  return blocks;
}
