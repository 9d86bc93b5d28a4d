/**
 * Sages and council members fold a losing branch that they are shown, before they believe anything in it (protocol.md
 * §5, "Forks"). A block that a council acknowledged can still hold void entries, such as a receipt with a false time.
 */
import { commit, linkTail } from "../../src/ledger/chain.ts";
import { applyBlock } from "../../src/ledger/fold.ts";
import { forkWindowMs, isFresh, type LogHistory } from "../../src/ledger/forks.ts";
import { genesisOf } from "../../src/ledger/genesis.ts";
import { parseBlocks } from "../../src/ledger/linked-block.ts";
import type { Block, Committed, Hash, StoredRecord } from "../../src/model/index.ts";
import { mayAdministerSoon, mayMerge } from "../administration/transfers.ts";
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

function finishReview(m: Machine, live: Live, review: Replay): void {
  const { rival, own, fresh } = review;
  accuseForkers(m, live, [own, rival.groups], []);
  const blocks = foldRival(m, fresh, rival);
  const isBelieved = believesTimes(m, live, review, blocks);
  salvage(m, live, { index: rival.index, ledger: fresh.ledger, blocks, isBelieved, isOwn: false });
}

/** A former council or sage could invent a branch that gives new submissions early times. */
function believesTimes(m: Machine, live: Live, { rival, fresh }: Replay, blocks: readonly Block[]): boolean {
  // The fork is so recent that a false time gains little.
  if (isFresh(forkAt(m, live, rival.index), live.ledger.history, live.chain.committed.head, m.now)) return true;
  const entries = blocks.flatMap((block) => block.entries);
  const recoveries = entries.flatMap((entry) => (entry.type === "recovery" ? [entry.recovery] : []));
  // Only a former council vouches for it.
  if (recoveries.length === 0) return false;
  // The hall lost its link to the organizer for an hour, and a majority of all members signed for a new council.
  if (recoveries[0]?.statement.byMembers === true) return true;
  // A council member can only attest a time, which counts only if most of a recent council attests it too.
  if (!mayAdministerSoon(m, live, m.self)) return true;
  // The sage that took over is this one, or one whose word on times still counts, such as a laptop that has died since.
  const sages = recoveries.flatMap(({ votes }) => votes.map(({ sage }) => sage));
  if (sages.some((sage) => mayMerge(m, live, sage))) return true;
  // That sage handed its seat to this one on the branch, so this one continues its work.
  return mayOrder(fresh.ledger, m.self) && entries.some(({ type }) => type === "authority");
}

/** Reviews a log that began with another member list. `other` is the state before its first block. */
export function reviewOtherLog(m: Machine, live: Live, other: Live, groups: readonly Committed[]): void {
  const last = parseBlocks(groups.at(-1)?.blocks ?? [])?.at(-1);
  if (last === undefined || live.forks.reviewed.has(last.hash)) return;
  const blocks = foldRival(m, other, { index: 0, groups });
  const { hash } = other.chain.committed.head;
  if (blocks.length === 0 || live.forks.reviewed.has(hash)) return;
  markReviewed(live, other.ledger.history, hash);
  // Only that list's council vouches for the times, and the fork is as old as the contest.
  const isBelieved = m.now - live.basis.startsAt <= forkWindowMs(live.basis.manifest);
  salvage(m, live, { index: 0, ledger: other.ledger, blocks, isBelieved, isOwn: false });
}

/** Applies every rule that a follower of the branch would. Returns its blocks, up to the first invalid one. */
function foldRival(
  m: Machine,
  fresh: Live,
  rival: { readonly index: number; readonly groups: readonly Committed[] },
): readonly Block[] {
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
