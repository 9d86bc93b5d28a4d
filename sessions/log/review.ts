/**
 * Sages and council members fold a losing branch that they are shown, before they believe anything in it (protocol.md
 * §5, "Forks"). A block that a council acknowledged can still hold void entries, such as a receipt with a false time.
 */
import { commit, linkTail } from "../../protocol/ledger/chain.ts";
import { applyBlock } from "../../protocol/ledger/fold.ts";
import { forkWindowMs, hasCouncilOf, isFresh, type LogHistory } from "../../protocol/ledger/forks.ts";
import { genesisOf } from "../../protocol/ledger/genesis.ts";
import { parseBlocks } from "../../protocol/ledger/linked-block.ts";
import type { Block, BodyOf, Committed, Hash, NodeId, StoredRecord } from "../../protocol/model/index.ts";
import { mayAdministerSoon, mayMerge } from "../administration/transfers.ts";
import { accuseForkers } from "../evidence/forkers.ts";
import { ACCEPT, ignore, type Validity } from "../routing.ts";
import type { BranchRest, FoldedBranch, Live, Machine, Replay, Rival } from "../state.ts";
import { acceptOffer, beginFetch, requestPart, reviewsBranches } from "./branch-parts.ts";
import { bytesOfGroups, DROPPED_BYTES_MAX, endOfGroups } from "./dropped.ts";
import { forkAt } from "./forks.ts";
import { beginReplay, continueReplay } from "./replay.ts";
import { salvage } from "./salvage.ts";
import { mayOrder } from "../../protocol/ledger/administration/authority.ts";

/** Many nodes show the same branch, and each of them several times. */
const REVIEWED_MAX = 1000;
/** The branches that wait for their turn. Nodes that heard of fewer blocks show shorter versions of one branch. */
const WAITING_MAX = 4;

export function reviewBranch(m: Machine, live: Live, rival: Rival): void {
  const { forks } = live;
  const hash = endOf(rival);
  if (forks.reviewed.has(hash) || !reviewsBranches(m, live, m.self)) return;
  if (forks.review !== null) {
    const others = forks.toReview.filter((other) => endOf(other) !== hash);
    forks.toReview = [...others, rival].sort((a, b) => b.bytes - a.bytes).slice(0, WAITING_MAX);
    return;
  }
  // A long branch counts as reviewed only when its last part has come.
  if (rival.rest === undefined) markReviewed(live, rival.history, hash);
  else if (!acceptOffer(m, live, rival.rest)) return;
  forks.review = beginReview(m, live, rival);
}

function beginReview(m: Machine, live: Live, rival: Rival): Replay {
  const first = parseBlocks(rival.groups[0]?.blocks ?? [])?.[0]?.block.index ?? rival.index;
  return beginReplay(m, live, "review", rival, first);
}

/** The last block that a review will see. A probe keeps only the beginning of a very long branch. */
function endOf({ rest, groups, chain }: Rival): Hash {
  return rest?.end ?? endOfGroups(groups) ?? chain.committed.head.hash;
}

/** Also covers the versions of the branch that lack its last blocks. */
export function markReviewed({ forks: { reviewed } }: Live, { previous }: LogHistory, head: Hash): void {
  if (reviewed.size >= REVIEWED_MAX) reviewed.clear();
  const earlier = previous.includes(head) ? previous.slice(0, previous.indexOf(head)) : previous;
  for (const hash of [...earlier.slice(-REVIEWED_MAX / 10), head]) reviewed.add(hash);
}

export function onReviewRead(m: Machine, live: Live, read: string, records: readonly StoredRecord[]): void {
  const { forks } = live;
  const { review } = forks;
  const progress = continueReplay(m, review, read, records);
  if (review === null || progress !== "done") return;
  forks.review = null;
  finishReview(m, live, review);
  for (const rival of forks.toReview.splice(0)) reviewBranch(m, live, rival);
}

export function finishReview(m: Machine, live: Live, review: Replay): void {
  const { rival, own, fresh } = review;
  accuseForkers(m, live, [own, rival.groups], []);
  const branch = { index: rival.index, fresh, blocks: foldRival(m, fresh, rival) };
  if (rival.rest === undefined) salvageFolded(m, live, branch);
  else beginFetch(m, live, branch, rival.rest);
}

export function onDroppedPart(
  m: Machine,
  live: Live,
  { part, committed }: BodyOf<"dropped-part">,
  signer: NodeId,
): Validity {
  const { fetches, reviewed } = live.forks;
  const fetch = fetches.get(signer);
  if (fetch?.part !== part) return ignore("not-mine");
  const { fresh, index } = fetch;
  const blocks = foldRival(m, fresh, { index, groups: committed });
  for (const block of blocks) fetch.blocks.push(block);
  fetch.part += 1;
  fetch.bytes += bytesOfGroups(committed);
  fetch.advancedAt = m.now;
  const { hash } = fresh.chain.committed.head;
  const isValid = blocks.length > 0 && hash === endOfGroups(committed) && fetch.bytes <= DROPPED_BYTES_MAX;
  if (isValid && hash !== fetch.end) {
    requestPart(m, fetch);
    return ACCEPT;
  }
  fetches.delete(signer);
  if (reviewed.has(hash)) return ACCEPT;
  markReviewed(live, fresh.ledger.history, hash);
  for (const [peer, { end }] of fetches) if (reviewed.has(end)) fetches.delete(peer);
  salvageFolded(m, live, fetch);
  return ACCEPT;
}

function salvageFolded(m: Machine, live: Live, branch: FoldedBranch): void {
  const { index, fresh, blocks } = branch;
  salvage(m, live, { index, ledger: fresh.ledger, blocks, isBelieved: believesTimes(m, live, branch), isOwn: false });
}

/** A former council or sage could invent a branch that gives new submissions early times. */
function believesTimes(m: Machine, live: Live, { index, fresh, blocks }: FoldedBranch): boolean {
  // Only the other member list's council vouches for the times, and the fork is as old as the contest.
  if (fresh.basis.rosterHash !== live.basis.rosterHash)
    return m.now - live.basis.startsAt <= forkWindowMs(live.basis.manifest);
  // The fork is so recent that a false time gains little.
  if (isFresh(forkAt(m, live, index), live.ledger.history, live.chain.committed.head, m.now)) return true;
  // The members stopped cleanly, and a sage ran the room without any takeover.
  if (hasCouncilOf(fresh.ledger.history, index, (node) => mayMerge(m, live, node))) return true;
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
export function reviewOtherLog(
  m: Machine,
  live: Live,
  other: Live,
  groups: readonly Committed[],
  rest?: BranchRest,
): void {
  const end = rest?.end ?? endOfGroups(groups);
  if (end === undefined) return salvageFolded(m, live, { index: 0, fresh: other, blocks: [] });
  if (live.forks.reviewed.has(end)) return;
  if (rest !== undefined && !acceptOffer(m, live, rest)) return;
  const branch = { index: 0, fresh: other, blocks: foldRival(m, other, { index: 0, groups }) };
  if (branch.blocks.length === 0) return;
  if (rest !== undefined) return beginFetch(m, live, branch, rest);
  const { hash } = other.chain.committed.head;
  if (live.forks.reviewed.has(hash)) return;
  markReviewed(live, other.ledger.history, hash);
  salvageFolded(m, live, branch);
}

/** Applies every rule that a follower of the branch would. Returns its blocks, up to the first invalid one. */
export function foldRival(
  m: Machine,
  fresh: Live,
  rival: { readonly index: number; readonly groups: readonly Committed[] },
): Block[] {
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
