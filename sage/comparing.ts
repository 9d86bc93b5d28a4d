/**
 * Before the start, the sages regularly repair what was lost between them. A long list of admissions is compared by
 * buckets, and only those that differ are sent.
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

/** It travels among the admissions, where releases up to 0.10.0 skip a kind that they do not know. */
const SUMMARY_KIND = "admissions-summary";
const BUCKETS = 256;
const CHECKSUM_BYTES = 4;
/** An admission that is younger may still be on its way, so its bucket says nothing yet. */
const TRAVEL_MS = 2_000;
const UNSETTLED = 0xffffffff;

interface Item {
  readonly message: SignedMessage;
  readonly at: number;
  readonly bucket: number;
  readonly checksum: number;
}

const items = new WeakMap<SignedMessage, Item>();

function itemOf(message: SignedMessage, node: NodeId, at: number, content: () => string): Item {
  const item = items.get(message) ?? {
    message,
    at,
    bucket: Number.parseInt(hashOfText(node).slice(0, 2), 16),
    checksum: Number.parseInt(content().slice(0, 2 * CHECKSUM_BYTES), 16),
  };
  items.set(message, item);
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

function checksumsOf(s: Sage, all: readonly Item[]): DataView {
  const checksums = new DataView(new ArrayBuffer(BUCKETS * CHECKSUM_BYTES));
  for (const { bucket, checksum } of all)
    checksums.setUint32(bucket * CHECKSUM_BYTES, checksums.getUint32(bucket * CHECKSUM_BYTES) ^ checksum);
  for (const { bucket, at } of all)
    if (Math.abs(s.now - at) < TRAVEL_MS) checksums.setUint32(bucket * CHECKSUM_BYTES, UNSETTLED);
  return checksums;
}

/** A sage that has never sent a summary has few admissions, or runs an earlier release, and gets all of them. */
export function compareAdmissions(s: Sage): void {
  const others = othersOf(s);
  for (const sage of others) if (!s.comparing.has(sage)) sendAdmissions(s, sage);
  const isLong = s.admitted.size > ADMISSIONS_GOSSIPED_MAX || s.comparing.size > 0;
  if (!isLong || others.length === 0) return;

  const body = new Uint8Array(checksumsOf(s, itemsOf(s)).buffer);
  const summary = signMessage(s.config.signer, s.contest, SUMMARY_KIND, body);
  for (const sage of others) send(s, sage, "admissions", { messages: [summary] });
}

/** Sends a sage what its summary lacks, if the message is one. The enclosing message has been verified. */
export function answerSummary(s: Sage, { kind, body }: SignedMessage, sage: NodeId): void {
  if (kind !== SUMMARY_KIND || body.length !== BUCKETS * CHECKSUM_BYTES) return;
  s.comparing.add(sage);
  const all = itemsOf(s);
  const both = [checksumsOf(s, all), new DataView(body.buffer, body.byteOffset, body.length)];
  const differs = ({ bucket }: Item): boolean => {
    const [own, theirs] = both.map((checksums) => checksums.getUint32(bucket * CHECKSUM_BYTES));
    return own !== theirs && own !== UNSETTLED && theirs !== UNSETTLED;
  };
  const missing = all.filter(differs).map(({ message }) => message);
  sendInParts(s, sage, missing);
}
