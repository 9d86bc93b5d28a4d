/**
 * Before the start, the sages regularly repair what was lost between them. `s` is the sage's state. An admission is a
 * sage's signed record that a node has registered, and a removal takes it back.
 *
 * A short list of these records is sent whole. A long one is divided into buckets by the hash of each node's id. A sage
 * then sends a summary, with one checksum for each bucket, and gets back the records of the buckets that differ.
 */
import {
  ADMISSIONS_GOSSIPED_MAX,
  hashOf,
  hashOfText,
  type NodeId,
  type SignedMessage,
  signMessage,
} from "../protocol/model/index.ts";
import { sendAdmissions, sendInParts } from "./registration.ts";
import { othersOf, type Sage, send } from "./state.ts";

/** A summary travels among the admissions. */
const SUMMARY_KIND = "admissions-summary";
const BUCKETS = 256;
const CHECKSUM_BYTES = 4;
/** An admission that is younger may still be on its way, so its bucket says nothing yet. */
const TRAVEL_MS = 2_000;
/** The checksum of a bucket with such a young record. That bucket is left out of the comparison. */
const UNSETTLED = 0xffffffff;

/** An admission or a removal, with its place in a summary. */
interface Item {
  readonly message: SignedMessage;
  readonly at: number;
  readonly bucket: number;
  readonly checksum: number;
}

const itemCache = new WeakMap<SignedMessage, Item>();

/** `contentHash` returns the hash from which the checksum is taken. It is called only if the item is not cached. */
function itemOf(message: SignedMessage, node: NodeId, at: number, contentHash: () => string): Item {
  const item = itemCache.get(message) ?? {
    message,
    at,
    bucket: Number.parseInt(hashOfText(node).slice(0, 2), 16),
    checksum: Number.parseInt(contentHash().slice(0, 2 * CHECKSUM_BYTES), 16),
  };
  itemCache.set(message, item);
  return item;
}

function itemsOf({ admitted, removed }: Sage): readonly Item[] {
  return [
    ...Array.from(admitted, ([node, { admission, message }]) =>
      itemOf(message, node, admission.at, () => hashOf(message.body)),
    ),
    // Each sage keeps the first removal that it hears of, so theirs may differ for good.
    ...Array.from(removed, ([node, { removal, message }]) =>
      itemOf(message, node, removal.at, () => hashOfText(`removed ${node}`)),
    ),
  ];
}

/** A bucket's checksum is the XOR of its items' checksums, so their order does not matter. */
function checksumsOf(s: Sage, items: readonly Item[]): DataView {
  const checksums = new DataView(new ArrayBuffer(BUCKETS * CHECKSUM_BYTES));
  for (const { bucket, checksum } of items)
    checksums.setUint32(bucket * CHECKSUM_BYTES, checksums.getUint32(bucket * CHECKSUM_BYTES) ^ checksum);
  for (const { bucket, at } of items)
    if (Math.abs(s.now - at) < TRAVEL_MS) checksums.setUint32(bucket * CHECKSUM_BYTES, UNSETTLED);
  return checksums;
}

/** A sage with a short list sends summaries too once another does, because that is how it gets what it lacks. */
export function compareAdmissions(s: Sage): void {
  const others = othersOf(s);
  if (others.length === 0) return;
  // A sage without admissions asks for all of them, and a summary would bring them a second time.
  const isLong = s.admitted.size > (s.hasSeenSummary ? 0 : ADMISSIONS_GOSSIPED_MAX);
  if (!isLong) {
    for (const sage of others) sendAdmissions(s, sage);
    return;
  }

  const body = new Uint8Array(checksumsOf(s, itemsOf(s)).buffer);
  const summary = signMessage(s.config.signer, s.contest, SUMMARY_KIND, body);
  for (const sage of others) send(s, sage, "admissions", { messages: [summary] });
}

/** Sends a sage what its summary lacks, if the message is one. The enclosing message has been verified. */
export function answerSummary(s: Sage, { kind, body }: SignedMessage, sage: NodeId): void {
  if (kind !== SUMMARY_KIND || body.length !== BUCKETS * CHECKSUM_BYTES) return;
  s.hasSeenSummary = true;
  const items = itemsOf(s);
  const summaries = [checksumsOf(s, items), new DataView(body.buffer, body.byteOffset, body.length)];
  const differs = ({ bucket }: Item): boolean => {
    const [ours, theirs] = summaries.map((checksums) => checksums.getUint32(bucket * CHECKSUM_BYTES));
    return ours !== theirs && ours !== UNSETTLED && theirs !== UNSETTLED;
  };
  const missing = items.filter(differs).map(({ message }) => message);
  sendInParts(s, sage, missing);
}
