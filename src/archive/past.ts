/** The contest at an earlier point: a node's own log, folded up to a block. */
import { codec, committed, type Hash, LOG_RANGE_BYTES_MAX, STORED, type Verifier } from "../../protocol/model/index.ts";
import { applyBlock, needsSignatures } from "../../protocol/ledger/fold.ts";
import { parseBlocks } from "../../protocol/ledger/linked-block.ts";
import type { Ledger } from "../../protocol/ledger/state.ts";
import { fastVerifier } from "../node/identity/index.ts";
import { KEY_END, type Store } from "../node/store/index.ts";
import { beginningIn, valuesFrom } from "./collect.ts";

export interface PastContest {
  readonly ledger: Ledger;
  /** The hash of its last block, or of the member list if there is none. */
  readonly head: Hash;
}

/** Signatures were checked before the blocks were stored. */
const TRUSTING: Verifier = { verify: () => true };

/** The state after `blocks` blocks; undefined if there are fewer. @throws ArchiveError if the log is damaged. */
export async function pastIn(store: Store, blocks: number): Promise<PastContest | undefined> {
  const { ledger, chain } = await beginningIn(store);
  let head = chain.committed.head.hash;
  if (blocks === 0) return { ledger, head };
  const from = STORED.void;
  const voids = new Set((await store.read({ from, to: from + KEY_END })).map(({ key }) => key.slice(from.length)));
  let next = 0;
  for await (const value of valuesFrom(store, STORED.log)) {
    const group = parseBlocks(codec.decode(committed, value, LOG_RANGE_BYTES_MAX)?.blocks ?? []) ?? [];
    // An entry that was void must stay void.
    const isDoubtful =
      voids.has(String(group.at(-1)?.block.index)) || group.some(({ block }) => needsSignatures(block));
    for (const { block, hash } of group) {
      if (block.index !== next) continue;
      applyBlock(ledger, block, isDoubtful ? fastVerifier : TRUSTING);
      [next, head] = [next + 1, hash];
      if (next === blocks) return { ledger, head };
    }
  }
  return undefined;
}
