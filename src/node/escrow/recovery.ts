/**
 * Reads a node's escrow with the recovery key (`secret`). The escrow's notes are the entries of the desk, and its head
 * is everything else.
 *
 * A node holds it as single records, which are read in groups called buckets, or whole, in one `box`, as releases up to
 * 0.10.0 stored it. It may have both forms.
 */
import type { Connection } from "@libp2p/interface";
import { contestIdOf } from "../../../protocol/model/index.ts";
import { recoveryKeyFor } from "../../../protocol/model/recovery-key.ts";
import { publicIdOf } from "../../../protocol/model/secrecy.ts";
import type { LwwEntry } from "../desk/index.ts";
import { type EscrowContents, type EscrowHead, openEscrow, RecordKey } from "./contents.ts";
import { type EscrowCopy, fetchEscrow } from "./exchange.ts";
import { readBuckets, requestSummary, type Summary } from "./record-exchange.ts";
import { bytesOf, COPY_BYTES_MAX } from "./records.ts";

export interface OpenedEscrow extends Omit<EscrowCopy, "box"> {
  /** Its notes may have several versions of a key, which merging them into a desk sorts out. */
  readonly contents: EscrowContents;
}

/** Undefined if the node does not answer, or holds nothing that this key opens. */
export async function readEscrow(peer: Connection, secret: Uint8Array): Promise<OpenedEscrow | undefined> {
  const summary = await requestSummary(peer);
  if (summary === undefined) return undefined;

  const copy = await fetchEscrow(peer, publicIdOf(recoveryKeyFor(secret, "sign")));
  if (copy === undefined) return undefined;
  const { box, ...signedContest } = copy;

  // Either form may have the newest notes.
  const whole = box === null ? undefined : openEscrow(secret, box);
  const key = new RecordKey(secret, contestIdOf(signedContest.manifest));
  if (summary.keyId !== key.id) return whole && { ...signedContest, contents: whole };

  const contents = await readRecords(peer, key, summary);
  const notes = [...(whole?.notes ?? []), ...(contents?.notes ?? [])];
  return contents && { ...signedContest, contents: { ...contents, notes } };
}

/** Undefined unless every bucket arrives and opens, and the head is among the records. */
async function readRecords(peer: Connection, key: RecordKey, summary: Summary): Promise<EscrowContents | undefined> {
  const pages: (readonly LwwEntry[])[] = [];
  let head: EscrowHead | undefined;
  let bytes = 0;
  const reading = { keyId: key.id, buckets: [...summary.digests.keys()], isBulk: false };
  const isComplete = await readBuckets(peer, reading, (records) => {
    const opened = key.open(records);
    if (opened === undefined) return false;
    head ??= opened.head;
    pages.push(opened.notes);
    bytes += bytesOf(records);
    return bytes <= COPY_BYTES_MAX;
  });
  return isComplete && head !== undefined ? { ...head, notes: pages.flat() } : undefined;
}
