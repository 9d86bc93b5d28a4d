/** The channels of guests' browsers to this node, and the way of their offers from a host (`/dikast/channel/1`). */
import { NETWORK_ERRORS, logRoutine } from "../../../system/errors/index.ts";
import { codec, type NodeId } from "../../../protocol/model/index.ts";
import { CHANNEL_MESSAGE_BYTES_MAX } from "../../../protocol/model/messages/channels.ts";
import type { Channel, ChannelEnd, Description, OpenChannel } from "./data-channel.ts";
import type { HolePunching } from "./hole-punching.ts";
import type { Libp2pHost } from "./host.ts";
import { peerIdOf } from "./peer-ids.ts";
import { type RequestProtocol, sendRequest, serveRequests } from "./requests.ts";
import type { StunServers } from "./stun-servers.ts";

const signedBytes = codec.bytes(CHANNEL_MESSAGE_BYTES_MAX);
const FRAME = { shape: signedBytes, bytesMax: CHANNEL_MESSAGE_BYTES_MAX + 8 };
const PROTOCOL: RequestProtocol<Uint8Array> = {
  name: "/dikast/channel/1",
  request: signedBytes,
  requestBytesMax: FRAME.bytesMax,
  timeoutMs: 8_000,
  // A room full of guests learns of a new carrier within a few seconds.
  streamsMax: 32,
};
/** Each tab has its own. The oldest is closed first, because a tab that crashed leaves its channel open for a while. */
const CHANNELS_OF_GUEST_MAX = 8;

export class GuestChannels {
  readonly stun: StunServers;
  readonly #host: Libp2pHost;
  readonly #punching: HolePunching;
  /** Each channel and its guest, oldest first. */
  readonly #channels = new Map<Channel, NodeId>();
  #opening = 0;

  constructor(host: Libp2pHost, punching: HolePunching, stun: StunServers) {
    this.#host = host;
    this.#punching = punching;
    this.stun = stun;
  }

  /** Takes a guest's offer to another node. Returns its answer, if any. */
  async pass(node: NodeId, offer: Uint8Array): Promise<Uint8Array | undefined> {
    return await sendRequest(
      async (protocol, options) => await this.#host.dialProtocol(peerIdOf(node), protocol, options),
      PROTOCOL,
      offer,
      FRAME,
    );
  }

  async serve(answer: (offer: Uint8Array, host: NodeId) => Promise<Uint8Array | undefined>): Promise<void> {
    await serveRequests(this.#host, PROTOCOL, async (offer, host) => {
      const reply = await answer(offer, host);
      return reply && codec.encode(signedBytes, reply);
    });
  }

  /** Returns this node's description, or undefined if it has `channelsMax` already or cannot open any. */
  async open(
    guest: NodeId,
    offer: Description,
    channelsMax: number,
    attach: (open: OpenChannel) => ChannelEnd,
  ): Promise<Description | undefined> {
    const own = [...this.#channels].filter(([channel, owner]) => owner === guest && !channel.isClosed);
    if (own.length >= CHANNELS_OF_GUEST_MAX) own[0]?.[0].close();
    for (const channel of this.#channels.keys()) if (channel.isClosed) this.#channels.delete(channel);
    if (this.#channels.size + this.#opening >= channelsMax) return undefined;
    this.#opening += 1;
    const opened = await this.#punching
      .answerGuest(guest, offer, attach)
      .catch(logRoutine(NETWORK_ERRORS, "open a guest's channel"));
    this.#opening -= 1;
    if (opened === undefined) return undefined;
    const { channel, answer } = opened;
    this.#channels.set(channel, guest);
    void channel.opened().then((end) => end ?? channel.close());
    return answer;
  }

  stop(): void {
    for (const channel of this.#channels.keys()) channel.close();
  }
}
