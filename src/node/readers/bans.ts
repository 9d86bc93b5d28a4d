/**
 * `/dikast/bans/1`: a sage tells the readers that it is connected to whom it has banned.
 *
 * A ban before the start leaves no trace in the log, and the banned node still has its admission and the invite's
 * token. The list has only ids, because a ban's reason is meant for that person alone.
 */
import type { Connection } from "@libp2p/interface";
import { poll } from "../../../system/clock/index.ts";
import { codec, type NodeId } from "../../../protocol/model/index.ts";
import type { NodeMachine } from "../../../sessions/core/index.ts";
import type { Libp2pHost } from "../network/host.ts";
import { nodeIdOf } from "../network/peer-ids.ts";
import { sendRequest, serveRequests } from "../network/requests.ts";

/** More than the nodes that one sage keeps connected. Beyond it, the oldest bans are left out. */
const BANS_MAX = 4_096;
const PROTOCOL = {
  name: "/dikast/bans/1",
  request: codec.list(codec.nodeId, BANS_MAX),
  requestBytesMax: BANS_MAX * 80,
  timeoutMs: 20_000,
};
const RECEIPT = { shape: codec.boolean, bytesMax: 8 };
const ATTEMPTS = 3;
/** Many bans in a row go out as one list. */
const SEND_EVERY_MS = 1_000;

type Machine = Pick<NodeMachine, "bannedNodes" | "hasBanned" | "participant" | "seats">;

export class Bans {
  readonly #host: Libp2pHost;
  readonly #machine: Machine;
  /** The latest list of each sage. */
  readonly #heard = new Map<NodeId, ReadonlySet<NodeId>>();
  /** The length of the list that was last sent on each connection. */
  readonly #sent = new WeakMap<Connection, number>();

  constructor(host: Libp2pHost, machine: Machine) {
    this.#host = host;
    this.#machine = machine;
  }

  async serve(isReader: (peer: NodeId) => boolean): Promise<void> {
    await serveRequests(this.#host, PROTOCOL, (nodes, peer) => {
      // A newcomer knows only its invite's sages until it has the manifest.
      const isSage = this.#isHolder(peer) || this.#machine.participant.config.sages.includes(peer);
      if (isSage) this.#heard.set(peer, new Set(nodes));
      return codec.encode(codec.boolean, isSage);
    });
    this.#host.addEventListener(
      "stop",
      poll(() => this.#inform(isReader), SEND_EVERY_MS),
    );
  }

  /** The word of a sage that has been removed since does not count. */
  has(node: NodeId): boolean {
    if (this.#machine.hasBanned(node)) return true;
    for (const [sage, nodes] of this.#heard) if (nodes.has(node) && this.#isHolder(sage)) return true;
    return false;
  }

  #inform(isReader: (peer: NodeId) => boolean): void {
    const nodes = this.#machine.bannedNodes();
    if (nodes.length === 0) return;
    for (const connection of this.#host.getConnections()) {
      const peer = this.#sent.get(connection) === nodes.length ? undefined : nodeIdOf(connection.remotePeer);
      if (peer === undefined || !isReader(peer)) continue;
      this.#sent.set(connection, nodes.length);
      void send(connection, nodes.slice(-BANS_MAX));
    }
  }

  #isHolder(node: NodeId): boolean {
    return this.#machine.seats()?.isHolder(node) === true;
  }
}

async function send(connection: Connection, nodes: readonly NodeId[]): Promise<void> {
  for (let attempt = 0; attempt < ATTEMPTS && connection.status === "open"; attempt += 1)
    if (await sendRequest(connection.newStream.bind(connection), PROTOCOL, nodes, RECEIPT)) return;
}
