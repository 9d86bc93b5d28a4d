/**
 * Turns a relayed connection into a direct one (`/dikast/punch/1`). The two nodes exchange their UDP addresses through
 * the relay and then send to each other at the same time, which opens both routers.
 */
import { createSocket } from "node:dgram";
import { once } from "node:events";
import type { Connection, Stream } from "@libp2p/interface";
import type { IceUdpMuxListener } from "node-datachannel";
import { monotonicTime, timeoutSignal } from "../../../system/clock/index.ts";
import { logRoutine, NETWORK_ERRORS, PeerError } from "../../../system/errors/index.ts";
import { codec, type NodeId } from "../../../protocol/model/index.ts";
import { hostAddress, hostAndPort, isOnOwnSubnet, ownInterfaces, scopeOf } from "./addresses.ts";
import {
  type Candidate,
  Channel,
  type ChannelEnd,
  type OpenChannel,
  type Description,
  description,
  loadRtc,
  type Rtc,
} from "./data-channel.ts";
import { type Frames, framesOf } from "./frames.ts";
import type { Libp2pHost } from "./host.ts";
import { PEERS_KNOWN_MAX } from "./limits.ts";
import { nodeIdOf, peerIdOf } from "./peer-ids.ts";
import { askStun, type StunServer } from "./stun.ts";
import { WireConnection } from "./wire-connection.ts";

const PUNCH_PROTOCOL = "/dikast/punch/1";
const DESCRIPTION_BYTES_MAX = 2_048;
const EXCHANGE_TIMEOUT_MS = 10_000;
/** Bounds the work and the packets that peers can make this node spend. */
const PUNCHES_MAX = 16;
const STUN_SERVERS_ASKED_MAX = 4;
/** How long the choice of a STUN server is kept. */
const STUN_VALID_MS = 10_000;

/** What stands in the way of hole punching at this node. */
export type PunchObstacle = "library" | "no-stun" | "symmetric-nat";

export class HolePunching {
  readonly #host: Libp2pHost;
  readonly #stunServers: () => readonly StunServer[];
  readonly #channels = new Map<NodeId, Channel<WireConnection>>();
  readonly #punching = new Set<NodeId>();
  readonly #isolated = new Set<NodeId>();
  #sharedPort: IceUdpMuxListener | undefined;
  #stun:
    | { readonly atMs: number; readonly asked: string; readonly server: Promise<StunServer | undefined> }
    | undefined;
  /** The router's mapping of the shared port. Open channels keep it alive, so it outlives the last STUN server. */
  #mapped: Candidate | undefined;
  #obstacle: PunchObstacle | null = null;
  #stopped = false;

  constructor(host: Libp2pHost, stunServers: () => readonly StunServer[]) {
    this.#host = host;
    this.#stunServers = stunServers;
  }

  get obstacle(): PunchObstacle | null {
    return this.#obstacle;
  }

  /** Whether the peer is on this subnet and behind the same router, and yet no packet got through. */
  isIsolatedFrom(peer: NodeId): boolean {
    return this.#isolated.has(peer);
  }

  async start(): Promise<void> {
    await this.#host.handle(PUNCH_PROTOCOL, (stream, connection) => this.#answer(stream, connection), {
      maxInboundStreams: 2,
      maxOutboundStreams: 2,
      runOnLimitedConnection: true,
    });
  }

  /** Resolves when the attempt is over. After a success the host has a direct connection to the peer. */
  async punch(peer: NodeId, relayed: Connection): Promise<void> {
    let stream: Stream | undefined;
    await this.#attempt(peer, "outbound", async (channel, signal) => {
      const offer = await this.#describe(channel);
      stream = await relayed.newStream(PUNCH_PROTOCOL, { signal, runOnLimitedConnection: true });
      const frames = framesOf(stream, { maxDataLength: DESCRIPTION_BYTES_MAX });
      await frames.write(codec.encode(description, offer), { signal });
      const answer = await readDescription(frames, signal);
      channel.accept(answer);
      return answer;
    });
    stream?.abort(new Error("done"));
  }

  /** Answers a browser's offer, on the same port. The caller closes the channel. */
  async answerGuest(
    guest: NodeId,
    offer: Description,
    attach: (open: OpenChannel) => ChannelEnd,
  ): Promise<{ readonly channel: Channel; readonly answer: Description }> {
    const channel = await this.#create(guest, "inbound", await this.#stunServer(), attach);
    try {
      channel.accept(offer);
      const answer = await this.#describe(channel);
      // The library leaves out loopback, which is all that a machine without a network has.
      const loopback = { host: "127.0.0.1", port: this.#sharedPort?.port() ?? 0, mapped: false };
      return { channel, answer: answer.candidates.length > 0 ? answer : { ...answer, candidates: [loopback] } };
    } catch (error) {
      channel.close();
      throw error;
    }
  }

  stop(): void {
    this.#stopped = true;
    for (const channel of this.#channels.values()) channel.close();
    this.#sharedPort?.stop();
  }

  async #answer(stream: Stream, connection: Connection): Promise<void> {
    const peer = nodeIdOf(connection.remotePeer);
    const frames = framesOf(stream, { maxDataLength: DESCRIPTION_BYTES_MAX });
    if (peer !== undefined && connection.limits !== undefined) {
      await this.#attempt(peer, "inbound", async (channel, signal) => {
        const offer = await readDescription(frames, signal);
        channel.accept(offer);
        await frames.write(codec.encode(description, await this.#describe(channel)), { signal });
        return offer;
      });
    }
    stream.abort(new Error("done"));
  }

  async #attempt(
    peer: NodeId,
    direction: "inbound" | "outbound",
    exchange: (channel: Channel<WireConnection>, signal: AbortSignal) => Promise<Description>,
  ): Promise<void> {
    if (this.#punching.has(peer) || this.#punching.size >= PUNCHES_MAX) return;
    this.#punching.add(peer);
    let channel: Channel<WireConnection> | undefined;
    try {
      channel = await this.#newChannel(peer, direction);
      const { candidates } = await exchange(channel, timeoutSignal(EXCHANGE_TIMEOUT_MS));
      const raw = await channel.opened();
      const isNextDoor =
        candidates.some(({ host }) => isOnOwnSubnet(host)) &&
        candidates.find(({ mapped }) => mapped)?.host === this.#mapped?.host;
      if (raw !== undefined) this.#isolated.delete(peer);
      else if (isNextDoor && this.#isolated.size < PEERS_KNOWN_MAX) this.#isolated.add(peer);
      if (raw === undefined) throw new PeerError("no hole");
      const { upgrader } = this.#host.services.components();
      const signal = timeoutSignal(EXCHANGE_TIMEOUT_MS);
      const options = { signal, skipEncryption: true, remotePeer: peerIdOf(peer) } as const;
      await (direction === "inbound" ? upgrader.upgradeInbound(raw, options) : upgrader.upgradeOutbound(raw, options));
    } catch (error) {
      logRoutine(NETWORK_ERRORS, "open a direct channel")(error);
      channel?.close();
    } finally {
      this.#punching.delete(peer);
    }
  }

  async #newChannel(peer: NodeId, direction: "inbound" | "outbound"): Promise<Channel<WireConnection>> {
    // The shared port delivers by sender, so an old channel would swallow the packets of the new one.
    this.#channels.get(peer)?.close();
    for (const [id, channel] of this.#channels) if (channel.isClosed) this.#channels.delete(id);
    const stun = await this.#stunServer();
    const hasIpv6 = ownInterfaces().some(({ address }) => address.includes(":") && scopeOf(address) === "public");
    if (stun === undefined && this.#mapped === undefined && !hasIpv6) throw new PeerError("no public address is known");
    const log = this.#host.logger.forComponent("dikast:rtc");
    const channel = await this.#create(peer, direction, stun, (open) => {
      const remoteAddress = `${hostAddress(open.host)}/udp/${open.port}/webrtc/p2p/${peer}`;
      return new WireConnection(open, { remoteAddress, direction, log });
    });
    this.#channels.set(peer, channel);
    return channel;
  }

  async #create<End extends ChannelEnd>(
    peer: NodeId,
    direction: "inbound" | "outbound",
    stun: StunServer | undefined,
    attach: (open: OpenChannel) => End,
  ): Promise<Channel<End>> {
    const rtc = await loadRtc();
    if (rtc instanceof Error) {
      this.#obstacle = "library";
      throw rtc;
    }
    const port = await this.#port(rtc);
    if (this.#stopped) throw new PeerError("the node has stopped");
    return new Channel(rtc, { peer, direction, port, stun, attach });
  }

  /**
   * The port stays bound until the node stops. Otherwise the library would release it with its last channel, and abort
   * the whole process if it cannot bind it again, as when a child process has inherited the socket.
   */
  async #port(rtc: Rtc): Promise<number> {
    const port = this.#sharedPort?.port() ?? (await freeUdpPort());
    if (this.#stopped) throw new PeerError("the node has stopped");
    this.#sharedPort ??= new rtc.IceUdpMuxListener(port);
    return this.#sharedPort.port();
  }

  async #describe<End extends ChannelEnd>(channel: Channel<End>): Promise<Description> {
    const own = await channel.describe();
    const fresh = own.candidates.find(({ mapped }) => mapped);
    this.#mapped = fresh ?? this.#mapped;
    if (fresh !== undefined || this.#mapped === undefined) return own;
    return { ...own, candidates: [this.#mapped, ...own.candidates] };
  }

  /** libdatachannel asks only one server, so one that answers is found first. */
  async #stunServer(): Promise<StunServer | undefined> {
    const servers = this.#stunServers().slice(0, STUN_SERVERS_ASKED_MAX);
    const asked = servers.map(hostAndPort).join();
    if (this.#stun?.asked !== asked || monotonicTime() - this.#stun.atMs > STUN_VALID_MS)
      this.#stun = { atMs: monotonicTime(), asked, server: this.#findStunServer(servers) };
    return await this.#stun.server;
  }

  async #findStunServer(servers: readonly StunServer[]): Promise<StunServer | undefined> {
    const answers = await askStun(servers);
    // A server inside the local network does not see the router's address.
    const outside = answers.filter(({ mapped }) => scopeOf(mapped.host) === "public");
    const ports = new Set(outside.map(({ mapped }) => mapped.port));
    if (answers.length === 0) this.#obstacle = this.#mapped === undefined ? "no-stun" : this.#obstacle;
    else this.#obstacle = ports.size > 1 ? "symmetric-nat" : null;
    return (outside[0] ?? answers[0])?.server;
  }
}

async function readDescription(frames: Frames, signal: AbortSignal): Promise<Description> {
  const read = codec.decode(description, (await frames.read({ signal })).subarray(), DESCRIPTION_BYTES_MAX);
  if (read === undefined) throw new PeerError("malformed description");
  return read;
}

async function freeUdpPort(): Promise<number> {
  const socket = createSocket("udp4");
  await once(socket.bind(0), "listening");
  const { port } = socket.address();
  await once(socket.close(), "close");
  return port;
}
