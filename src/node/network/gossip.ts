/** The contest's one gossip topic: messages are validated by the machine before they are forwarded (protocol.md §1). */
import { TopicValidatorResult } from "@libp2p/gossipsub";
import type { Connection, PeerId } from "@libp2p/interface";
import { decodeMessage, encodeMessage, type NodeId, type SignedMessage } from "../../../protocol/model/index.ts";
import { type Host, messageIdOf } from "./host.ts";
import type { GossipValidity } from "./network.ts";
import { nodeIdOf, peerIdOf } from "./peer-ids.ts";

/** Gossipsub penalizes validation that takes longer than 100 ms; by then a catch-up by range is the better way. */
const VALIDATION_MS_MAX = 5_000;

/** By then, other peers' copies of the same message have arrived. */
const FORGET_AFTER_MS = 250;

/** A large message is forwarded after a pause, in which the peers that have it already say so (IDONTWANT). */
const LARGE_BYTES = 16 * 1024;
const FORWARD_AFTER_MS = 30;

/** Private parts of gossipsub; the tests in `test/src/node/network/` fail if they move. */
interface Internals {
  readonly seenCache?: { readonly entries: Map<string, unknown> };
  readonly streamsOutbound: Map<string, { close(): Promise<void> }>;
  addPeer(peer: PeerId, direction: Connection["direction"], address: Connection["remoteAddr"]): void;
  removePeer(peer: PeerId): void;
  createOutboundStream(peer: PeerId, connection: Connection): Promise<void>;
  handlePeerReadStreamError(error: Error, peer: PeerId): void;
}

export interface GossipEvents {
  onGossip(from: NodeId, message: SignedMessage): GossipValidity | Promise<GossipValidity>;
  onFault(from: NodeId): void;
  onDropped(count: number): void;
}

export class Gossip {
  readonly #host: Host;
  readonly #topic: string;
  readonly #internals: Internals;

  constructor(host: Host, topic: string) {
    this.#host = host;
    this.#topic = topic;
    this.#internals = host.services.gossip as unknown as Internals;
    // Gossipsub forgets a peer when its newest stream breaks, even if another connection to that peer works.
    this.#internals.handlePeerReadStreamError = () => undefined;
  }

  start(events: GossipEvents): void {
    const gossip = this.#host.services.gossip;
    gossip.topicValidators.set(this.#topic, async (peer, message) => {
      const from = nodeIdOf(peer);
      if (from === undefined) return TopicValidatorResult.Reject;
      const decoded = decodeMessage(message.data);
      if (decoded === undefined) {
        events.onFault(from);
        return TopicValidatorResult.Reject;
      }
      const validity = await withDeadline(events.onGossip(from, decoded));
      // This has to wait until gossipsub has recorded the result of the validation.
      if (validity === "ignore") setTimeout(() => this.#forget(message.data), FORGET_AFTER_MS).unref();
      if (validity === "accept" && message.data.length >= LARGE_BYTES)
        await new Promise((resolve) => void setTimeout(resolve, FORWARD_AFTER_MS));
      return RESULTS[validity];
    });
    gossip.subscribe(this.#topic);
  }

  publish(message: SignedMessage, onDropped: (count: number) => void): void {
    const data = encodeMessage(message);
    // The protocol repeats a message because a peer has missed it.
    this.#forget(data);
    this.#host.services.gossip.publish(this.#topic, data).catch(() => onDropped(1));
  }

  /**
   * Gossipsub drops anything that it has seen in the last two minutes, even if a busy node ignored it, and has no API
   * to undo that. So this edits its cache; `test/src/node/network/long-running.long.test.ts` fails if that changes.
   */
  #forget(data: Uint8Array): void {
    this.#internals.seenCache?.entries.delete(Buffer.from(messageIdOf(data)).toString("base64").replace(/=+$/, ""));
  }

  hasStreamTo(peer: NodeId): boolean {
    return this.#internals.streamsOutbound.has(peer);
  }

  /** Sends over this connection from now on. Gossipsub itself stays with the first connection to a peer. */
  moveTo(connection: Connection): void {
    const { remotePeer, direction, remoteAddr } = connection;
    const earlier = this.#internals.streamsOutbound.get(remotePeer.toString());
    this.#internals.streamsOutbound.delete(remotePeer.toString());
    earlier?.close().catch(() => undefined);
    this.#internals.addPeer(remotePeer, direction, remoteAddr);
    void this.#internals.createOutboundStream(remotePeer, connection);
  }

  onDisconnected(peer: NodeId): void {
    this.#internals.removePeer(peerIdOf(peer));
  }

  subscribers(): number {
    return this.#host.services.gossip.getSubscribers(this.#topic).length;
  }
}

const RESULTS: Readonly<Record<GossipValidity, TopicValidatorResult>> = {
  accept: TopicValidatorResult.Accept,
  ignore: TopicValidatorResult.Ignore,
  reject: TopicValidatorResult.Reject,
};

async function withDeadline(answer: GossipValidity | Promise<GossipValidity>): Promise<GossipValidity> {
  if (typeof answer === "string") return answer;
  const { promise, resolve } = Promise.withResolvers<GossipValidity>();
  const timer = setTimeout(() => resolve("ignore"), VALIDATION_MS_MAX);
  answer.then(resolve, () => resolve("ignore"));
  return await promise.finally(() => clearTimeout(timer));
}
