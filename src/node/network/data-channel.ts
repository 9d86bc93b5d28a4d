/**
 * One WebRTC data channel to one peer, through libdatachannel: ICE punches the hole, DTLS encrypts, SCTP orders. It is
 * used directly because `@libp2p/webrtc` installs React Native, and opens a channel for each stream.
 */
import { isIP } from "node:net";
import type { DataChannel, PeerConnection } from "node-datachannel";
import { setTimeout } from "../../../system/clock/index.ts";
import { PeerError } from "../../../system/errors/index.ts";
import { NativeCodeError } from "../../../system/platform/index.ts";
import type { NodeId } from "../../../protocol/model/index.ts";
import {
  type Candidate,
  candidateIn,
  type Description,
  descriptionIn,
  sdpOf,
} from "../../../protocol/model/messages/channels.ts";
import type { StunServer } from "./stun.ts";
import { WIRE_MESSAGE_BYTES_MAX } from "./wire-connection.ts";

export type Rtc = typeof import("node-datachannel");

const BUFFERED_BYTES_MAX = 256 * 1024;
const GATHER_TIMEOUT_MS = 2_000;
const CONNECT_TIMEOUT_MS = 8_000;

export { type Candidate, type Description, description } from "../../../protocol/model/messages/channels.ts";

let loaded: Promise<Rtc | NativeCodeError> | undefined;

/** Loads the native library once. Returns the error where it cannot load. */
export async function loadRtc(): Promise<Rtc | NativeCodeError> {
  loaded ??= import("node-datachannel").catch(
    (error: unknown) => new NativeCodeError("the hole punching library", error),
  );
  return await loaded;
}

/** An open channel. `host` and `port` are the other side's. */
export interface OpenChannel {
  /** Returns false if the sender should wait for `onMuxerDrain`. @throws if the channel has just closed */
  readonly write: (bytes: Uint8Array) => boolean;
  readonly close: () => void;
  readonly host: string;
  readonly port: number;
}

/** What reads from a channel: a peer's libp2p connection, or a guest's requests. */
export interface ChannelEnd {
  onData(bytes: Buffer): void;
  onMuxerDrain(): void;
  onTransportClosed(): void;
}

export interface ChannelOptions<End extends ChannelEnd> {
  readonly peer: NodeId;
  readonly direction: "inbound" | "outbound";
  /** All channels of a node share this UDP port, and with it one mapping in the router. */
  readonly port: number;
  readonly stun: StunServer | undefined;
  readonly attach: (open: OpenChannel) => End;
}

export class Channel<End extends ChannelEnd = ChannelEnd> {
  readonly #options: ChannelOptions<End>;
  readonly #peer: PeerConnection;
  readonly #channel: DataChannel;
  readonly #candidates: Candidate[] = [];
  readonly #gathered = Promise.withResolvers<void>();
  readonly #opened = Promise.withResolvers<End | undefined>();
  #connection: End | undefined;
  #isClosed = false;

  constructor(rtc: Rtc, options: ChannelOptions<End>) {
    const { port, stun } = options;
    this.#options = options;
    this.#peer = new rtc.PeerConnection(options.peer, {
      iceServers: stun === undefined ? [] : [{ hostname: stun.host, port: stun.port }],
      enableIceUdpMux: true,
      portRangeBegin: port,
      portRangeEnd: port,
      disableAutoNegotiation: true,
      maxMessageSize: WIRE_MESSAGE_BYTES_MAX,
    });
    this.#peer.onLocalCandidate((line) => this.#onCandidate(line));
    this.#peer.onGatheringStateChange((state) => state === "complete" && this.#gathered.resolve());
    this.#peer.onStateChange((state) => ["disconnected", "failed", "closed"].includes(state) && this.close());
    this.#channel = this.#peer.createDataChannel("dikast", { negotiated: true, id: 0 });
    this.#channel.setBufferedAmountLowThreshold(BUFFERED_BYTES_MAX / 2);
    this.#channel.onOpen(() => this.#connect());
    // The first message may be delivered before the event that the channel is open.
    this.#channel.onMessage((data) => typeof data !== "string" && this.#connect()?.onData(Buffer.from(data as Buffer)));
    this.#channel.onBufferedAmountLow(() => this.#connection?.onMuxerDrain());
    this.#channel.onClosed(() => this.close());
    this.#channel.onError(() => this.close());
  }

  get isClosed(): boolean {
    return this.#isClosed;
  }

  /** Makes the offer, or the answer after `accept`. */
  async describe(): Promise<Description> {
    this.#peer.setLocalDescription(this.#options.direction === "outbound" ? "offer" : "answer");
    await within(GATHER_TIMEOUT_MS, this.#gathered.promise);
    if (this.#isClosed) throw new PeerError("the channel is closed");
    return descriptionIn(this.#peer.localDescription()?.sdp ?? "", this.#candidates);
  }

  /** Takes the peer's offer or answer. */
  accept(described: Description): void {
    const type = this.#options.direction === "inbound" ? "offer" : "answer";
    const candidates = described.candidates.filter(({ host }) => isIP(host) !== 0);
    this.#peer.setRemoteDescription(sdpOf({ ...described, candidates }, type, WIRE_MESSAGE_BYTES_MAX), type);
  }

  /** Returns undefined if no hole could be punched. */
  async opened(): Promise<End | undefined> {
    return await within(CONNECT_TIMEOUT_MS, this.#opened.promise);
  }

  close(): void {
    if (this.#isClosed) return;
    this.#isClosed = true;
    this.#gathered.resolve();
    this.#opened.resolve(undefined);
    this.#connection?.onTransportClosed();
    this.#channel.close();
    this.#peer.close();
  }

  #onCandidate(line: string): void {
    const candidate = candidateIn(line);
    if (candidate !== undefined) this.#candidates.push(candidate);
    if (candidate?.mapped === true) this.#gathered.resolve();
  }

  #connect(): End | undefined {
    if (this.#connection !== undefined || this.#isClosed) return this.#connection;
    const { address = "0.0.0.0", port = 0 } = this.#peer.getSelectedCandidatePair()?.remote ?? {};
    const write = (bytes: Uint8Array): boolean => {
      this.#channel.sendMessageBinary(Buffer.from(bytes.buffer, bytes.byteOffset, bytes.length));
      return this.#channel.bufferedAmount() < BUFFERED_BYTES_MAX;
    };
    const host = address.replace(/^::ffff:|%.*$/g, "");
    this.#connection = this.#options.attach({ write, close: () => this.close(), host, port });
    this.#opened.resolve(this.#connection);
    return this.#connection;
  }
}

async function within<T>(ms: number, work: Promise<T>): Promise<T | undefined> {
  const { promise, resolve } = Promise.withResolvers<undefined>();
  const timer = setTimeout(() => resolve(undefined), ms);
  return await Promise.race([work, promise]).finally(() => clearTimeout(timer));
}
