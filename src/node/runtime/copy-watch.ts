/**
 * Notices that two copies of one data directory are running. They have the same key, so they cannot connect to each
 * other, and every message reaches only one of them. A node that is connected to both tells them.
 */
import { randomBytes } from "node:crypto";
import type { Connection } from "@libp2p/interface";
import { delay, monotonicTime } from "../../../system/clock/index.ts";
import { logFailure } from "../../../system/errors/index.ts";
import { codec, type NodeId, toHex } from "../../../protocol/model/index.ts";
import type { Libp2pHost } from "../network/host.ts";
import { sendRequest, serveRequests } from "../network/requests.ts";

const INSTANCE_BYTES = 16;
const PROTOCOL = {
  name: "/dikast/instance/1",
  request: codec.struct({ hasCopy: codec.boolean }),
  requestBytesMax: 64,
  timeoutMs: 5_000,
};
const REPLY = { shape: codec.bytes(INSTANCE_BYTES, INSTANCE_BYTES), bytesMax: 64 };
const INTERVAL_MS = 5_000;
/** The warning ends after this long without a report. */
const WARNING_MS = 4 * INTERVAL_MS;
/** The number of peers that one check asks. */
const PEERS_MAX = 16;

export class CopyWatch {
  readonly #host: Libp2pHost;
  readonly #instance = new Uint8Array(randomBytes(INSTANCE_BYTES));
  readonly #stopping = new AbortController();
  /** Two connections to one process are common, so they are compared only once. */
  readonly #compared = new WeakSet<Connection>();
  #report: { readonly by: NodeId; readonly atMs: number } | undefined;

  constructor(host: Libp2pHost) {
    this.#host = host;
  }

  async start(): Promise<void> {
    await serveRequests(this.#host, PROTOCOL, ({ hasCopy }, by) => {
      if (hasCopy) this.#report = { by: this.#reporter() ?? by, atMs: monotonicTime() };
      return codec.encode(REPLY.shape, this.#instance);
    });
    // It ends only when it is aborted.
    this.#run().catch(logFailure("watch for copies of this node"));
  }

  stop(): void {
    this.#stopping.abort();
  }

  /** A report cannot be verified, so the warning names its source, and nothing else depends on it. */
  warning(): string | undefined {
    const by = this.#reporter();
    if (by === undefined) return undefined;
    return `another copy of this data directory is running with the same key, as node ${by.slice(-6)} reports; each copy gets only some of the messages, so stop one of them`;
  }

  #reporter(): NodeId | undefined {
    const report = this.#report;
    return report !== undefined && monotonicTime() - report.atMs < WARNING_MS ? report.by : undefined;
  }

  async #run(): Promise<void> {
    for (;;) {
      await delay(INTERVAL_MS, undefined, { signal: this.#stopping.signal, ref: false });
      const byPeer = Map.groupBy(this.#host.getConnections(), ({ remotePeer }) => remotePeer.toString());
      const due = [...byPeer.values()].filter((all) => all.length > 1 && all.some((each) => !this.#compared.has(each)));
      await Promise.all(due.slice(0, PEERS_MAX).map(async (connections) => await this.#compare(connections))).catch(
        logFailure("compare a peer's connections"),
      );
    }
  }

  /** A restarted node's old connection may still look open, but it does not answer. */
  async #compare(connections: readonly Connection[]): Promise<void> {
    if ((await instancesAt(connections, false)).size > 1) await instancesAt(connections, true);
    else for (const each of connections) this.#compared.add(each);
  }
}

async function instancesAt(connections: readonly Connection[], hasCopy: boolean): Promise<ReadonlySet<string>> {
  const replies = await Promise.all(
    connections.map(async (each) => await sendRequest(each.newStream.bind(each), PROTOCOL, { hasCopy }, REPLY)),
  );
  return new Set(replies.flatMap((reply) => (reply === undefined ? [] : toHex(reply))));
}
