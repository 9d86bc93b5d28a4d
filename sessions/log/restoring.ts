/** Restores the log from the store at start-up. */
import { codec, committed, LOG_RANGE_BYTES_MAX, type StoredRecord, type Verifier } from "../../protocol/model/index.ts";
import { moveCommitted } from "../../protocol/ledger/chain.ts";
import { needsSignatures } from "../../protocol/ledger/fold.ts";
import { linked, parseBlocks } from "../../protocol/ledger/linked-block.ts";
import type { Live, Machine } from "../state.ts";
import { remember } from "./catch-up.ts";

import { storedMessage } from "./following.ts";
import { promiseAtLeast } from "../election/promise.ts";

/** Stored blocks were verified when they were first received. */
const TRUSTING: Verifier = { verify: () => true };

/** If the driver still has the ledger, nothing is folded again. */
export function resumeCommitted({ config }: Machine, live: Live, records: readonly StoredRecord[]): boolean {
  const resumed = config.folding?.resume?.(records);
  if (resumed === undefined) return false;
  live.ledger = resumed.ledger;
  moveCommitted(live.chain, [resumed.end]);
  for (const { first, last, body } of resumed.recent) remember(live, first, last, body);
  return true;
}

/**
 * Restores the committed blocks in order, without notices. Signatures were checked before and are not checked again,
 * except in the few blocks with void entries: an entry that was invalid then must still be invalid.
 */
export function restoreCommitted(
  live: Live,
  value: Uint8Array,
  hasVoids: (index: number) => boolean,
  until = Number.POSITIVE_INFINITY,
): void {
  const body = codec.decodeOnce(committed, value, LOG_RANGE_BYTES_MAX);
  const known = live.chain.committed.head;
  // A group is stored as it arrived, so its first blocks may also be in an earlier group.
  const group = body && parseBlocks(body.blocks);
  const blocks = group?.filter(({ block }) => block.index > known.index && block.index < until);
  const [first] = blocks ?? [];
  if (blocks === undefined || first === undefined) return;
  if (first.block.index !== known.index + 1 || first.block.previous !== known.hash) return;
  let view = live.chain.committed;
  const done = blocks.map((parsed) => {
    const next = linked(view, parsed);
    view = next.view;
    return next;
  });
  moveCommitted(live.chain, done);
  const verifier = hasVoids(group?.at(-1)?.block.index ?? -1) ? live.rules.verifier : TRUSTING;
  const { fold } = live.folding;
  for (const each of done)
    live.ledger = fold(live.ledger, [each], needsSignatures(each.block) ? live.rules.verifier : verifier).ledger;
  remember(live, first.block.index, view.head.index, value);
}

/** Call this after restoring the committed blocks. */
export function restoreTail(live: Live, index: number, value: Uint8Array): void {
  const message = codec.decode(storedMessage, value, LOG_RANGE_BYTES_MAX + 1024);
  const [parsed] = (message && parseBlocks([message])) ?? [];
  live.storedTail.add(index);
  if (parsed === undefined) return;
  const end = live.chain.tail.at(-1)?.view ?? live.chain.committed;
  if (parsed.block.index !== end.head.index + 1 || parsed.block.previous !== end.head.hash) return;
  live.chain.tail = [...live.chain.tail, linked(end, parsed)];
  promiseAtLeast(live, parsed.block.term);
}
