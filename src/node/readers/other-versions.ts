/**
 * Finds the peers that run another version of the protocol. No message passes between those and this node, so each is
 * offline to the other. libp2p's identify lists a peer's protocols at the start of each connection.
 */
import type { Connection, IdentifyResult } from "@libp2p/interface";
import { monotonicTime, setTimeout } from "../../../system/clock/index.ts";
import { logRoutine, NETWORK_ERRORS } from "../../../system/errors/index.ts";
import { displayNameOf } from "../../../protocol/ledger/clusters/history.ts";
import { encodeBody, type NodeId, PROTOCOL, signMessage } from "../../../protocol/model/index.ts";
import type { NodeMachine } from "../../../sessions/core/index.ts";
import { encodePacket } from "../../../sessions/sending/index.ts";
import { framesOf } from "../network/frames.ts";
import type { Libp2pHost } from "../network/host.ts";
import { PACKET_PROTOCOL, PACKET_PROTOCOL_PREFIX } from "../network/outgoing-streams.ts";
import { nodeIdOf } from "../network/peer-ids.ts";

/** The time for the refusal to arrive before the connection closes. */
const CLOSE_AFTER_MS = 2_000;
/** A peer that still runs dials again much sooner. */
const REMEMBERED_MS = 120_000;
/** Anyone can connect under a new key. */
const PEERS_MAX = 1_000;
const NAMED_MAX = 3;

const REFUSAL = "the organizer runs a newer release of dikast; upgrade, and start again with the same data directory";

type Machine = Pick<NodeMachine, "participant" | "seats">;

export class OtherVersions {
  readonly #machine: Machine;
  /** The oldest first. */
  readonly #peers = new Map<NodeId, { readonly isOlder: boolean; readonly seenMs: number }>();

  constructor(host: Pick<Libp2pHost, "addEventListener">, machine: Machine) {
    this.#machine = machine;
    host.addEventListener("peer:identify", ({ detail }) => this.#onIdentified(detail));
  }

  /** Says who has to upgrade. Undefined if no one has to. */
  warning(): string | undefined {
    const recent = [...this.#peers].filter(([, { seenMs }]) => monotonicTime() - seenMs < REMEMBERED_MS);
    // Only the organizer's word can send someone to install a program.
    if (recent.some(([peer, { isOlder }]) => !isOlder && this.#isSage(peer)))
      return "The organizer's machine runs a newer release of dikast. Upgrade this machine, and start it again. Your waiting work is then sent.";
    const older = recent.flatMap(([peer, { isOlder }]) => (isOlder ? [peer] : []));
    const isOrganizer = this.#isSage(this.#machine.participant.self);
    if (!isOrganizer && older.some((peer) => this.#isSage(peer)))
      return "The organizer's machine runs an older release of dikast, which cannot work with this one. Ask the organizer to upgrade. Your work is kept, and is sent then.";

    const names = older.flatMap((peer) => this.#nameOf(peer) ?? (isOrganizer ? `…${peer.slice(-8)}` : [])).sort();
    if (names.length === 0) return undefined;
    const more = names.length > NAMED_MAX ? ` and ${names.length - NAMED_MAX} more` : "";
    return `An older release of dikast cannot work with this one. Ask these to upgrade: ${names.slice(0, NAMED_MAX).join(", ")}${more}. Their waiting work is then sent.`;
  }

  #isSage(node: NodeId): boolean {
    return this.#machine.seats()?.isHolder(node) ?? this.#machine.participant.config.sages.includes(node);
  }

  #nameOf(node: NodeId): string | undefined {
    if (this.#isSage(node)) return `the organizer's machine …${node.slice(-8)}`;
    const { live } = this.#machine.participant;
    return live === null ? undefined : displayNameOf(live.ledger.maps, node);
  }

  #onIdentified({ peerId, protocols, connection }: IdentifyResult): void {
    const peer = nodeIdOf(peerId);
    // A machine that only asks something, as `dikast recover` does, has no protocol for messages.
    const spoken = protocols.findLast((name) => name.startsWith(PACKET_PROTOCOL_PREFIX));
    if (peer === undefined || spoken === undefined) return;
    this.#peers.delete(peer);
    if (protocols.includes(PACKET_PROTOCOL)) return;

    const isOlder = Number(spoken.slice(PACKET_PROTOCOL_PREFIX.length)) < PROTOCOL;
    const [oldest] = this.#peers.keys();
    if (oldest !== undefined && this.#peers.size >= PEERS_MAX) this.#peers.delete(oldest);
    this.#peers.set(peer, { isOlder, seenMs: monotonicTime() });
    if (isOlder && this.#isSage(this.#machine.participant.self))
      this.#refuse(peer, connection).catch(logRoutine(NETWORK_ERRORS, "tell a peer to upgrade"));
    const close = (): void => void connection.close().catch(logRoutine(NETWORK_ERRORS, "close a connection"));
    setTimeout(close, CLOSE_AFTER_MS).unref();
  }

  /** A node of 0.11.0 or earlier that is not registered yet shows this reason. */
  async #refuse(node: NodeId, connection: Connection): Promise<void> {
    const { config, contest } = this.#machine.participant;
    const body = encodeBody("rejected", { node, code: "not-allowed", reason: REFUSAL });
    const packet = encodePacket([{ type: "direct", message: signMessage(config.signer, contest, "rejected", body) }]);
    const stream = await connection.newStream(`${PACKET_PROTOCOL_PREFIX}2`, { runOnLimitedConnection: true });
    await framesOf(stream, { maxDataLength: packet.length }).write(packet);
  }
}
