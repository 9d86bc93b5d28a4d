/**
 * A running node has already checked its log against the rules. Folding it again for an archive would take as much
 * memory as the node has, so it is enough to see that the disk still holds that very log.
 *
 * To fold a log is to compute the contest's state, the ledger, from it. The head is its last block. The log is stored
 * in groups of blocks, each with `acks`: the members' signatures that have committed its last block.
 */
import { ackDigestOf, parseBlocks } from "../../protocol/ledger/linked-block.ts";
import type { Ledger } from "../../protocol/ledger/state.ts";
import { type Committed, type ContestId, type LogHead, verifyMessage } from "../../protocol/model/index.ts";
import { fastVerifier } from "../node/identity/index.ts";

/** What a running node has folded, with readable verdicts. The ledger keeps changing. */
export interface KnownLog {
  readonly ledger: Ledger;
  readonly head: LogHead;
}

/** Passes the groups on while each block names the one before it. Returns whether they have led to the head. */
export async function* groupsUpTo(head: LogHead, groups: AsyncIterable<Committed>): AsyncGenerator<Committed, boolean> {
  let previous: { readonly index: number; readonly hash: string | undefined } = { index: -1, hash: undefined };
  for await (const group of groups) {
    const blocks = parseBlocks(group.blocks);
    if (blocks === undefined) return false;
    for (const { block, hash } of blocks) {
      // The first block has no predecessor to compare with.
      const follows = block.index === previous.index + 1 && block.previous === (previous.hash ?? block.previous);
      if (!follows) return false;
      previous = { index: block.index, hash };
    }
    yield group;
    if (previous.index >= head.index) break;
  }
  return previous.hash === head.hash;
}

/** The head's hash vouches for every block's content, but not for the signatures. */
export async function isIntact(contest: ContestId, head: LogHead, groups: AsyncIterable<Committed>): Promise<boolean> {
  const linked = groupsUpTo(head, groups);
  for (;;) {
    const step = await linked.next();
    if (step.done === true) return step.value;
    if (!isSigned(contest, step.value)) return false;
  }
}

function isSigned(contest: ContestId, { blocks, acks }: Committed): boolean {
  const last = parseBlocks(blocks)?.at(-1);
  if (last === undefined || acks.length === 0) return false;
  const digest = ackDigestOf(contest, last);
  return (
    blocks.every((message) => verifyMessage(fastVerifier, contest, message)) &&
    acks.every(({ member, signature }) => fastVerifier.verify(digest, signature, member))
  );
}
