/**
 * The contest's one gossip topic: messages are validated by the machine before they are forwarded (protocol.md §1).
 * Gossipsub keeps the mesh and chooses the receivers. The messages themselves take their turns on the uplink.
 */
import { TopicValidatorResult } from "@libp2p/gossipsub";
import type { Connection, PeerId } from "@libp2p/interface";
import { setTimeout } from "../../../system/clock/index.ts";
import { logFailure, logRoutine, NETWORK_ERRORS } from "../../../system/errors/index.ts";
import { decodeMessage, encodeMessage, type NodeId, type SignedMessage } from "../../../protocol/model/index.ts";
import { receiversWanted } from "../../../sessions/peering/index.ts";
import { type Libp2pHost, messageIdOf } from "./host.ts";
import type { GossipValidity } from "./network.ts";
import { nodeIdOf, peerIdOf } from "./peer-ids.ts";
import { shuffled } from "./shuffled.ts";

/** Gossipsub penalizes validation that takes longer than 100 ms; by then a catch-up by range is the better way. */
const VALIDATION_MS_MAX = 5_000;

/** By then, other peers' copies of the same message have arrived. */
const FORGET_AFTER_MS = 250;

interface Rpc {
  readonly subscriptions: readonly unknown[];
  readonly messages: readonly { readonly topic: string; readonly data: Uint8Array }[];
  readonly control?: Readonly<Record<string, readonly unknown[]>> | undefined;
}

/** Private parts of gossipsub; the tests in `test/src/node/network/` fail if they move. */
interface Internals {
  readonly seenCache?: { readonly entries: Map<string, unknown> };
  readonly streamsOutbound: Map<string, { close(): Promise<void> }>;
  addPeer(peer: PeerId, direction: Connection["direction"], address: Connection["remoteAddr"]): void;
  readonly mesh: Map<string, ReadonlySet<NodeId>>;
  readonly topics: Map<string, ReadonlySet<NodeId>>;
  addToMesh(peer: NodeId, topic: string, reason: unknown): unknown;
  selectPeersToForward(topic: string, source?: NodeId, excluded?: ReadonlySet<NodeId>): Set<NodeId>;
  sendRpc(peer: string, rpc: Rpc): boolean;
  handleReceivedRpc(from: PeerId, rpc: Rpc): Promise<void>;
  removePeer(peer: PeerId): void;
  createOutboundStream(peer: PeerId, connection: Connection): Promise<void>;
  handlePeerReadStreamError(error: Error, peer: PeerId): void;
}

export interface GossipEvents {
  onGossip(from: NodeId, message: SignedMessage): GossipValidity | Promise<GossipValidity>;
  onFault(from: NodeId): void;
  onDropped(count: number): void;
}

export interface GossipUplink {
  send(peer: NodeId, message: SignedMessage): void;
  publish(peer: NodeId, message: SignedMessage): void;
  offer(peer: NodeId, message: SignedMessage, isLastResort: boolean): void;
  prepare(peer: NodeId): void;
}

export interface GossipPaths {
  isCrowd(): boolean;
  /** The relay between this node and the peer, if there is one and it passes gossip on. */
  relayTo(peer: NodeId): NodeId | undefined;
  /** The peers that this node relays for. */
  clients(): Iterable<NodeId>;
  /** False for a peer that has not shown its right to read. It gets no gossip, and so passes none on. */
  mayRead(peer: NodeId): boolean;
}

export class Gossip {
  readonly #host: Libp2pHost;
  readonly #topic: string;
  readonly #internals: Internals;
  readonly #sendRpc: Internals["sendRpc"];
  /** The messages behind the bytes that gossipsub holds. */
  readonly #decoded = new WeakMap<Uint8Array, SignedMessage>();
  /** The peers that each of this node's own messages has been handed to. */
  readonly #published = new WeakMap<Uint8Array, Set<NodeId>>();
  readonly #uplink: GossipUplink;
  readonly #paths: GossipPaths;

  constructor(host: Libp2pHost, topic: string, uplink: GossipUplink, paths: GossipPaths) {
    this.#uplink = uplink;
    this.#paths = paths;
    this.#host = host;
    this.#topic = topic;
    this.#internals = host.services.gossip as unknown as Internals;
    // Gossipsub forgets a peer when its newest stream breaks, even if another connection to that peer works.
    this.#internals.handlePeerReadStreamError = () => undefined;
    this.#sendRpc = this.#internals.sendRpc.bind(this.#internals);
    this.#internals.sendRpc = (peer, rpc) => this.#divert(peer as NodeId, rpc);
    const select = this.#internals.selectPeersToForward.bind(this.#internals);
    this.#internals.selectPeersToForward = (_topic, source, excluded) => {
      // A relay would carry a copy for each pair of its clients. It gets one, and offers that to them all.
      const receivers = [...select(topic, source, excluded), ...this.#substitutes(source, excluded)];
      const meshed = receivers.map((peer) => paths.relayTo(peer) ?? peer);
      return new Set([...meshed, ...this.#clients()].filter((peer) => peer !== source));
    };
    const addToMesh = this.#internals.addToMesh.bind(this.#internals);
    this.#internals.addToMesh = (peer, ...rest) => {
      uplink.prepare(peer);
      return addToMesh(peer, ...rest);
    };
  }

  /**
   * One reader from outside the mesh for each peer in it that may not read. Pruning that peer instead would keep a
   * newcomer out of the mesh for a minute, whenever its pass arrives after its subscription.
   */
  #substitutes(source?: NodeId, excluded?: ReadonlySet<NodeId>): readonly NodeId[] {
    const mesh = this.mesh();
    const refused = [...mesh].filter((peer) => !this.#paths.mayRead(peer));
    if (refused.length === 0) return [];

    const hasIt = (peer: NodeId): boolean => peer === source || excluded?.has(peer) === true;
    const others = [...(this.#internals.topics.get(this.#topic) ?? [])].filter(
      (peer) => !mesh.has(peer) && !hasIt(peer),
    );
    return shuffled(others.filter((peer) => this.#paths.mayRead(peer))).slice(0, refused.length);
  }

  #clients(): readonly NodeId[] {
    const subscribed = this.#internals.topics.get(this.#topic);
    return [...this.#paths.clients()].filter((peer) => subscribed?.has(peer) === true);
  }

  mesh(): ReadonlySet<NodeId> {
    return this.#internals.mesh.get(this.#topic) ?? new Set();
  }

  #divert(peer: NodeId, rpc: Rpc): boolean {
    if (rpc.messages.length === 0) return this.#sendRpc(peer, rpc);
    // Only the answer to a request has both messages and a control part.
    const isRequested = rpc.control !== undefined;
    for (const { data } of rpc.messages) {
      const message = this.#decode(data);
      const served = this.#published.get(data);
      if (message === undefined) this.#sendRpc(peer, this.#rpcOf(data));
      else if (isRequested) this.#uplink.send(peer, message);
      else if (served !== undefined) this.#publishTo(peer, message, served);
      else this.#uplink.offer(peer, message, false);
    }
    return !isRequested || this.#sendRpc(peer, { ...rpc, messages: [] });
  }

  #decode(data: Uint8Array): SignedMessage | undefined {
    const message = this.#decoded.get(data) ?? decodeMessage(data);
    if (message !== undefined) this.#decoded.set(data, message);
    return message;
  }

  #encode(message: SignedMessage): Uint8Array {
    const data = encodeMessage(message);
    this.#decoded.set(data, message);
    return data;
  }

  #rpcOf(data: Uint8Array): Rpc {
    return { subscriptions: [], messages: [{ topic: this.#topic, data }] };
  }

  /** Gossipsub validates, scores and forwards this like a message from its own stream. */
  receive(from: NodeId, message: SignedMessage): void {
    // Before the start there is no validator, and everything would be forwarded.
    if (!this.#host.services.gossip.topicValidators.has(this.#topic)) return;
    void this.#internals.handleReceivedRpc(peerIdOf(from), this.#rpcOf(this.#encode(message)));
  }

  start(events: GossipEvents): void {
    const gossip = this.#host.services.gossip;
    gossip.topicValidators.set(this.#topic, async (peer, message) => {
      const from = nodeIdOf(peer);
      if (from === undefined) return TopicValidatorResult.Reject;
      const decoded = this.#decode(message.data);
      if (decoded === undefined) {
        events.onFault(from);
        return TopicValidatorResult.Reject;
      }
      const validity = await withDeadline(events.onGossip(from, decoded));
      // This has to wait until gossipsub has recorded the result of the validation.
      if (validity === "ignore") setTimeout(() => this.#forget(message.data), FORGET_AFTER_MS).unref();
      return RESULTS[validity];
    });
    gossip.subscribe(this.#topic);
  }

  publish(message: SignedMessage, onDropped: (count: number) => void): void {
    const data = this.#encode(message);
    const served = new Set<NodeId>();
    this.#published.set(data, served);
    // The protocol repeats a message because a peer has missed it.
    this.#forget(data);
    this.#host.services.gossip.publish(this.#topic, data).then(
      () => this.#publishBeyondMesh(message, served),
      (error: unknown) => {
        logRoutine(NETWORK_ERRORS, "publish a message")(error);
        onDropped(1);
      },
    );
  }

  #publishBeyondMesh(message: SignedMessage, served: Set<NodeId>): void {
    const wanted = receiversWanted(message, this.#paths.isCrowd());
    const others = wanted === 0 ? [] : shuffled([...(this.#internals.topics.get(this.#topic) ?? [])]);
    for (const peer of this.#substitutes(undefined, served)) this.#publishTo(peer, message, served);
    // Some messages are for anyone, so a peer that may not read is served too. It only does not count.
    let refused = [...served].filter((peer) => !this.#paths.mayRead(peer)).length;
    for (const peer of others) {
      if (served.size - refused >= wanted) break;
      if (!served.has(peer) && !this.#paths.mayRead(peer)) refused += 1;
      this.#publishTo(peer, message, served);
    }
    for (const peer of this.#clients()) if (!served.has(peer)) this.#uplink.offer(peer, message, false);
  }

  #publishTo(peer: NodeId, message: SignedMessage, served: Set<NodeId>): void {
    if (served.has(peer)) return;
    served.add(peer);
    const relay = this.#paths.relayTo(peer);
    if (relay === undefined) return this.#uplink.publish(peer, message);
    this.#publishTo(relay, message, served);
    // A relay that is behind in the log passes nothing on.
    this.#uplink.offer(peer, message, true);
  }

  /**
   * Gossipsub drops anything that it has seen in the last two minutes, even if a busy node ignored it, and has no API
   * to undo that. So this edits its cache; `test/src/node/network/long-running.test.ts` fails if that changes.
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
    earlier?.close().catch(logRoutine(NETWORK_ERRORS, "close a gossip stream"));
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
  answer.then(resolve, (error: unknown) => {
    logFailure("validate a message")(error);
    resolve("ignore");
  });
  return await promise.finally(() => clearTimeout(timer));
}
