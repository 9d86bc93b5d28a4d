/** One node's copy of the log's end: what is committed, and the uncommitted tail that a council member holds. */
import type { Committed } from "../model/index.ts";
import {
  type CommitError,
  recoveryIn,
  validateCommit,
  committedView,
  compareHeads,
  type LinkedBlock,
  type LinkError,
  linkBlock,
  type LogRules,
  type LogView,
  type ParsedBlock,
} from "./linked-block.ts";

export interface Chain {
  committed: LogView;
  tail: readonly LinkedBlock[];
}

/** One block for each leader that died in the middle of one, and one being committed. */
export const TAIL_MAX = 64;

export function newChain(committed: LogView): Chain {
  return { committed, tail: [] };
}

export function endOf(chain: Chain): LogView {
  return chain.tail.at(-1)?.view ?? chain.committed;
}

export type ChainError = LinkError | CommitError | "gap" | "stale" | "tail-too-long";

/**
 * Merges `blocks` into the tail, replacing those that differ. Returns `gap` if blocks are missing before them, and
 * `stale` if all of them are already committed.
 */
export function linkTail(
  rules: LogRules,
  chain: Chain,
  blocks: readonly ParsedBlock[],
): readonly LinkedBlock[] | ChainError {
  const fresh = blocks.filter((each) => each.block.index > chain.committed.head.index);
  const [first] = fresh;
  if (first === undefined) return "stale";
  const kept = chain.tail.filter((each) => each.block.index < first.block.index);
  if (first.block.index !== chain.committed.head.index + kept.length + 1) return "gap";
  if (kept.length + fresh.length > TAIL_MAX) return "tail-too-long";
  const tail = [...kept];
  let reuse = true;
  for (const each of fresh) {
    const known = chain.tail[tail.length];
    reuse &&= known?.hash === each.hash;
    const next = reuse && known !== undefined ? known : linkBlock(rules, tail.at(-1)?.view ?? chain.committed, each);
    if (typeof next === "string") return next;
    tail.push(next);
  }
  return tail;
}

/**
 * As {@link linkTail}, for blocks that the caller commits next. Sages that were cut off may have taken over from an
 * earlier head and then adopted the very blocks that this node has committed since. Their log continues this one.
 */
export function linkCommitted(
  rules: LogRules,
  chain: Chain,
  blocks: readonly ParsedBlock[],
): readonly LinkedBlock[] | ChainError {
  const fresh = blocks.filter(({ block }) => block.index > chain.committed.head.index);
  const base = fresh.map(({ block }) => recoveryIn(block)).find((each) => each !== undefined)?.statement.base;
  if (base === undefined || rules.isEarlierBlock?.(base) !== true) return linkTail(rules, chain, blocks);
  return linkTail(rules, { committed: { ...chain.committed, base: base.hash }, tail: [] }, blocks);
}

/** Whether a tail should replace the chain's own: it differs, and is not an older version of it. */
export function supersedes(chain: Chain, tail: readonly LinkedBlock[]): boolean {
  const end = tail.at(-1);
  return end !== undefined && compareHeads(end.view.head, endOf(chain).head) > 0;
}

/** Whether a tail conflicts with the chain's own in the same term, which proves that the leader forked the log (§9). */
export function forksTerm(chain: Chain, tail: readonly LinkedBlock[]): boolean {
  const own = chain.tail.at(-1);
  const end = tail.at(-1);
  if (own === undefined || end === undefined || own.view.term !== end.view.term) return false;
  return !tail.some(({ hash }) => hash === own.hash);
}

/**
 * Advances the committed head. Returns the newly committed blocks in order, or an error.
 *
 * Only the last block needs acknowledgements, and it commits those before it. A block of an earlier term is never
 * committed on its own (Raft, section 5.4.2). Suppose that the leader of term 6 copies block 12 of term 4 to a
 * majority, and dies. A node with another block 12, from term 5, has the higher head, and the next leader would
 * continue from that.
 */
export function commit(
  rules: LogRules,
  chain: Chain,
  tail: readonly LinkedBlock[],
  acks: Committed["acks"],
): readonly LinkedBlock[] | ChainError {
  const end = tail.at(-1);
  if (end === undefined) return "stale";
  const fault = validateCommit(rules, end, acks);
  if (fault !== undefined) return fault;
  moveCommitted(chain, tail);
  return tail;
}

/** For blocks that are known to be committed, because they were checked before or come from this node's store. */
export function moveCommitted(chain: Chain, blocks: readonly LinkedBlock[]): void {
  const end = blocks.at(-1);
  if (end === undefined) return;
  if (chain.tail.length === 0) {
    chain.committed = committedView(end.view);
    return;
  }
  const after = chain.tail[blocks.length - 1]?.hash === end.hash ? chain.tail.slice(blocks.length) : [];
  // A recovery is void if its head turns out to be older than the committed one.
  const beyond = after.some((each) => each.view.recovered > end.view.recovered) ? [] : after;
  chain.committed = committedView(end.view);
  // The rest of the tail was linked while older councils were also in force. Those are no longer needed.
  chain.tail = beyond.map((each) => ({
    ...each,
    view: {
      ...each.view,
      councils: each.view.councils.slice(end.view.councils.length - 1),
      base: end.view.head.hash,
      recovered: 0,
    },
  }));
}
