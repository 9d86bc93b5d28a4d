/**
 * Submission bodies, which blocks refer to only by hash. A node that acknowledges a block, or builds on it, holds the
 * bodies of its receipts (protocol.md §5).
 */
import {
  STORED,
  encodeMessage,
  type Hash,
  type NodeId,
  type SignedMessage,
  type StoreWrite,
  SUBMISSION_KIND,
  SUBMISSIONS_ASKED_MAX,
  SUBMISSIONS_BYTES_MAX,
  submissionIdOf,
} from "../../protocol/model/index.ts";
import { emit, send, sendAll, store } from "../effects.ts";
import { mayOrder } from "../../protocol/ledger/administration/authority.ts";
import { endOf } from "../../protocol/ledger/chain.ts";
import type { LinkedBlock } from "../../protocol/ledger/linked-block.ts";
import type { Live, Machine } from "../state.ts";
import { ACCEPT, type Validity } from "../routing.ts";

export const BODY_KEY_PREFIX = STORED.body;
/** The maximum number of unlogged submissions in memory: as many as may be pending, plus a tail of full blocks. */
const UNLOGGED_MAX = 40_000;

/** The receipts in uncommitted blocks that need a body, and are not already in a committed one. */
export function receiptsIn(live: Live, tail: readonly LinkedBlock[]): readonly Hash[] {
  const entries = tail.flatMap(({ block }) => block.entries);
  return entries.flatMap((entry) =>
    entry.type === "receipt" && entry.dropped === undefined && !live.ledger.submissions.has(entry.submission)
      ? [entry.submission]
      : [],
  );
}

/** The receipts whose body this node lacks. `coming` has the bodies that arrived with the blocks. */
export function withoutBody(
  live: Live,
  tail: readonly LinkedBlock[],
  coming: readonly SignedMessage[] = [],
): readonly Hash[] {
  const missing = receiptsIn(live, tail).filter((id) => !live.bodies.has(id));
  if (missing.length === 0) return missing;
  const come = new Set(coming.map(submissionIdOf));
  return missing.filter((id) => !come.has(id));
}

export function requestBodies(m: Machine, from: readonly NodeId[], ids: readonly Hash[]): void {
  for (let first = 0; first < ids.length; first += SUBMISSIONS_ASKED_MAX) {
    const submissions = ids.slice(first, first + SUBMISSIONS_ASKED_MAX);
    sendAll(m, from, "submission-request", { submissions });
  }
}

/**
 * Stores missing bodies in the same write as the block that needs them. The hash in the receipt authenticates a body.
 */
export function keepBodies(m: Machine, live: Live, messages: readonly SignedMessage[]): readonly StoreWrite[] {
  const writes: StoreWrite[] = [];
  for (const message of messages) {
    if (message.kind !== SUBMISSION_KIND) continue;
    const id = submissionIdOf(message);
    if (live.bodies.has(id) || (live.ledger.submissions.get(id)?.phase === "settled" && !isDisputed(live, id)))
      continue;
    live.bodies.set(id, message);
    writes.push({ key: BODY_KEY_PREFIX + id, value: encodeMessage(message) });
    emit(m, { type: "body-kept", submission: id });
  }
  return writes;
}

export function onBodies(m: Machine, live: Live, messages: readonly SignedMessage[]): Validity {
  const wanted = messages.filter((message) => isWanted(live, submissionIdOf(message)));
  const writes = keepBodies(m, live, wanted);
  if (writes.length > 0) store(m, ...writes);
  return ACCEPT;
}

/** True if it is pending or soon will be. A new council member gets bodies before the block that appoints it. */
function isWanted(live: Live, id: Hash): boolean {
  return (
    live.ledger.pending.has(id) ||
    isDisputed(live, id) ||
    (!live.ledger.submissions.has(id) && live.bodies.size < UNLOGGED_MAX)
  );
}

/** True if its verdict is disputed, so that a panel will rerun it. */
function isDisputed(live: Live, id: Hash): boolean {
  return live.ledger.disputes.open.has(id);
}

export function sendBodies(m: Machine, live: Live, to: NodeId, ids: Iterable<Hash>): void {
  const found: SignedMessage[] = [];
  for (const id of ids) {
    // A submitter keeps its own submission until the verdict.
    const message = live.bodies.get(id) ?? m.outbox.get(id)?.message;
    if (message !== undefined) found.push(message);
  }
  sendMessages(m, to, found);
}

/** Only leaders, council members and candidates that this node votes for may read others' sources. */
export function mayRead(live: Live, node: NodeId): boolean {
  return (
    live.leader?.leader === node ||
    live.castVote?.candidate === node ||
    endOf(live.chain).councils.some((council) => council.includes(node)) ||
    mayOrder(live.ledger, node)
  );
}

/** Packs them into as few messages as the size limit allows. */
export function sendMessages(m: Machine, to: NodeId, messages: readonly SignedMessage[]): void {
  let batch: SignedMessage[] = [];
  let bytes = 0;
  const flush = (): void => {
    if (batch.length > 0) send(m, to, "submissions", { messages: batch });
    batch = [];
    bytes = 0;
  };
  for (const message of messages) {
    if (bytes + message.body.length > SUBMISSIONS_BYTES_MAX / 2 || batch.length >= 1000) flush();
    batch.push(message);
    bytes += message.body.length;
  }
  flush();
}

/** The body is in this node's store already. */
export function restoreBody(live: Live, id: Hash, message: SignedMessage): void {
  live.bodies.set(id, message);
}

/** The body stays in the store, for disputes and the archive. */
export function releaseBody(live: Live, id: Hash): void {
  live.bodies.delete(id);
}
