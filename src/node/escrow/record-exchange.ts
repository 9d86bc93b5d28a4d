/**
 * `/dikast/escrow/2`, which moves the escrow between nodes. The escrow is the contest's keys and logins, encrypted with
 * the organizer's recovery key and stored on every node.
 *
 * It consists of records, and `keyId` names the key that opens them. The records are spread over buckets. A summary has
 * each bucket's digest, so it shows where two copies differ. The organizer's machine pushes a few changed records, or
 * asks a node to pull the buckets that differ. A whole copy is the escrow in one `box`, as releases up to 0.10.0 have
 * it.
 *
 * Requests name no contest, because a machine that has only the recovery key knows none.
 */
import type { Connection } from "@libp2p/interface";
import { codec, type Hash, type NodeId } from "../../../protocol/model/index.ts";
import { BUCKETS, bucketShape, type Digests, digestsIn, summaryShape } from "../desk/buckets.ts";
import type { Libp2pHost } from "../network/host.ts";
import { sendRequest, serveRequests } from "../network/requests.ts";
import { bytesOf, type EscrowRecord, RECORD_BYTES_MAX, type Records, recordsShape } from "./records.ts";

/** No larger message arrives unasked. */
export const PUSH_BYTES_MAX = 48 * 1024;
/** A page ends with the bucket that reaches this size. */
const PAGE_BYTES = 256 * 1024;
const PAGE_BYTES_MAX = 2 * RECORD_BYTES_MAX;

const request = codec.union(
  codec.struct({ type: codec.literal("key") }),
  codec.struct({ type: codec.literal("summary") }),
  codec.struct({
    type: codec.literal("read"),
    keyId: codec.hash,
    buckets: codec.list(bucketShape, BUCKETS, 1),
    isBulk: codec.boolean,
  }),
  codec.struct({ type: codec.literal("push"), keyId: codec.hash, records: recordsShape }),
  /**
   * Asks a node to fetch the buckets that differ; with `isShared`, from its neighbours first. The client has merged the
   * whole copy with the digest `mergedBox`.
   */
  codec.struct({ type: codec.literal("pull"), isShared: codec.boolean, mergedBox: codec.nullable(codec.hash) }),
);
type Request = codec.ShapeOf<typeof request>;
export type Pull = Omit<Extract<Request, { readonly type: "pull" }>, "type">;

const PROTOCOL = {
  name: "/dikast/escrow/2",
  request,
  requestBytesMax: PUSH_BYTES_MAX + 256,
  timeoutMs: 30_000,
  isBulk: (asked: Request): boolean => asked.type === "read" && asked.isBulk,
};

const keyId = codec.nullable(codec.hash);
const summary = codec.struct({ keyId, buckets: summaryShape, box: codec.nullable(codec.hash) });
/** `buckets` says how many of the requested buckets the page covers, counted from the first. */
const page = codec.struct({ buckets: codec.integer(1, BUCKETS), records: recordsShape });

export interface Summary {
  /** Null if the node has no records. */
  readonly keyId: Hash | null;
  readonly digests: Digests;
  /** The digest of a whole copy that a machine of an earlier release has left there. */
  readonly box: Hash | null;
}

/** The node's side of the requests that it serves. */
export interface RecordSource {
  records(): Promise<Records | undefined>;
  storedBoxDigest(): Hash | null;
  /** Both return whether the client's records are durable here. */
  takePush(client: NodeId, keyId: Hash, records: readonly EscrowRecord[]): Promise<boolean>;
  pullRecords(client: NodeId, pull: Pull): Promise<boolean>;
}

export async function serveRecords(host: Libp2pHost, source: RecordSource): Promise<void> {
  await serveRequests(host, PROTOCOL, async (asked, client) => {
    if (asked.type === "push")
      return codec.encode(codec.boolean, await source.takePush(client, asked.keyId, asked.records));
    if (asked.type === "pull") return codec.encode(codec.boolean, await source.pullRecords(client, asked));

    const copy = await source.records();
    if (asked.type === "key") return codec.encode(keyId, copy?.keyId ?? null);
    if (asked.type === "read")
      return copy?.keyId === asked.keyId ? codec.encode(page, pageOf(copy, asked.buckets)) : undefined;
    const buckets = copy?.buckets.summary() ?? new Uint8Array();
    return codec.encode(summary, { keyId: copy?.keyId ?? null, buckets, box: source.storedBoxDigest() });
  });
}

function pageOf(copy: Records, requestedBuckets: readonly number[]): codec.ShapeOf<typeof page> {
  const buckets: (readonly EscrowRecord[])[] = [];
  let bytes = 0;
  for (const bucket of requestedBuckets) {
    const records = copy.in(bucket);
    buckets.push(records);
    bytes += bytesOf(records);
    if (bytes >= PAGE_BYTES) break;
  }
  return { buckets: buckets.length, records: buckets.flat() };
}

async function ask<T>(peer: Connection, asked: Request, shape: codec.Shape<T>, bytesMax = 128): Promise<T | undefined> {
  return await sendRequest(peer.newStream.bind(peer), PROTOCOL, asked, { shape, bytesMax });
}

/** Like the other requests, it returns undefined if the peer does not answer. */
export async function requestSummary(peer: Connection): Promise<Summary | undefined> {
  const reply = await ask(peer, { type: "summary" }, summary, 8 * 1024);
  return reply && { keyId: reply.keyId, digests: digestsIn(reply.buckets), box: reply.box };
}

export async function requestKeyId(peer: Connection): Promise<Hash | null | undefined> {
  return await ask(peer, { type: "key" }, keyId);
}

export async function pushRecords(peer: Connection, key: Hash, records: readonly EscrowRecord[]): Promise<boolean> {
  return (await ask(peer, { type: "push", keyId: key, records }, codec.boolean)) === true;
}

export async function requestPull(peer: Connection, pull: Pull): Promise<boolean> {
  return (await ask(peer, { type: "pull", ...pull }, codec.boolean)) === true;
}

export interface Reading {
  readonly keyId: Hash;
  readonly buckets: readonly number[];
  /** Gives way to the contest's messages. The reader must then be a running node. */
  readonly isBulk: boolean;
}

/** `take` gets each page, and stops the reading by returning false. Returns whether all pages were taken. */
export async function readBuckets(
  peer: Connection,
  reading: Reading,
  take: (records: readonly EscrowRecord[]) => Promise<boolean> | boolean,
): Promise<boolean> {
  for (let buckets = reading.buckets; buckets.length > 0; ) {
    const reply = await ask(peer, { type: "read", ...reading, buckets }, page, PAGE_BYTES_MAX);
    if (reply === undefined || !(await take(reply.records))) return false;
    buckets = buckets.slice(reply.buckets);
  }
  return true;
}
