/**
 * `/dikast/desk/1`: one of the organizer's machines asks another for the changes of a map.
 *
 * - There are two such maps, in which the last writer wins (LWW): `desk`, and `online`, which says which guests are
 *   online at a machine.
 * - A map's revision counts its changes. It begins again at each start of the process, and the `run` is a random id
 *   that tells these starts apart.
 * - The keys are spread over buckets. A summary has a digest of each, and so shows where two maps differ.
 * - A reply is a page of changed entries, oldest first.
 */
import { codec, type ContestId, type NodeId } from "../../../protocol/model/index.ts";
import type { Libp2pHost } from "../network/host.ts";
import { bestConnection } from "../network/paths.ts";
import { sendRequest, serveRequests } from "../network/requests.ts";
import { bucketOf, differingBuckets, digestsIn, summaryShape } from "./buckets.ts";
import { ENTRY_BYTES_MAX, type LwwEntry, lwwEntriesShape } from "./entry.ts";
import type { LwwMap } from "./lww-map.ts";

/** A page arrives within the timeout on a link of 0.25 Mbit/s. */
const PAGE_BYTES = 256 * 1024;
const revision = codec.integer(0, Number.MAX_SAFE_INTEGER);
const run = codec.text(16);

const request = codec.struct({
  contest: codec.hash,
  map: codec.oneOf(["desk", "online"]),
  /** The run of the map that `after` refers to. Any other run answers from its beginning. */
  run,
  /** The revision up to which the client has the changes. */
  after: revision,
  /** The client's buckets, until it has caught up with this run. Entries in equal buckets are left out. */
  summary: codec.nullable(summaryShape),
});
type Request = codec.ShapeOf<typeof request>;
export type MapName = Request["map"];

/** `until` is the `after` of the next request. `isCut` says that more changes follow. */
const page = codec.struct({ run, until: revision, entries: lwwEntriesShape, isCut: codec.boolean });
export type Page = codec.ShapeOf<typeof page>;

const PROTOCOL = { name: "/dikast/desk/1", request, requestBytesMax: 8 * 1024, timeoutMs: 10_000 };

/**
 * `mapFor` returns undefined unless the client is one of the organizer's machines. `onAsked` hears the revision up to
 * which the client has the map.
 */
export async function serveChanges(
  host: Libp2pHost,
  contest: ContestId,
  mapFor: (client: NodeId, name: MapName) => LwwMap | undefined,
  onAsked?: (client: NodeId, map: LwwMap, revision: number) => void,
): Promise<void> {
  await serveRequests(host, PROTOCOL, (asked, client) => {
    const map = asked.contest === contest ? mapFor(client, asked.map) : undefined;
    if (map !== undefined) onAsked?.(client, map, asked.run === map.run ? asked.after : 0);
    return map && codec.encode(page, pageOf(map, asked, client));
  });
}

function pageOf(map: LwwMap, asked: Request, client: NodeId): Page {
  const isSameRun = asked.run === map.run;
  // The client does not know that this machine has restarted, and asks again with its summary.
  if (!isSameRun && asked.summary === null) return { run: map.run, until: 0, entries: [], isCut: true };
  const differing = asked.summary && new Set(differingBuckets(map.buckets.digests(), digestsIn(asked.summary)));

  const entries: LwwEntry[] = [];
  let bytes = 0;
  for (const { key, revision: until, source } of map.changesSince(isSameRun ? asked.after : 0)) {
    // With a summary, the client has what is in equal buckets. Without one, it has what it has sent here itself.
    const clientHasEntry = differing === null ? source === client : !differing.has(bucketOf(key));
    if (clientHasEntry) continue;
    entries.push(map.get(key) as LwwEntry);
    bytes += map.bytesOf(key).length;
    if (bytes >= PAGE_BYTES) return { run: map.run, until, entries, isCut: true };
  }
  return { run: map.run, until: map.revision, entries, isCut: false };
}

/** Undefined if the machine does not answer. */
export async function requestChanges(host: Libp2pHost, peer: NodeId, asked: Request): Promise<Page | undefined> {
  const connection = bestConnection(host, peer);
  const reply = { shape: page, bytesMax: PAGE_BYTES + 2 * ENTRY_BYTES_MAX };
  return connection && (await sendRequest(connection.newStream.bind(connection), PROTOCOL, asked, reply));
}
