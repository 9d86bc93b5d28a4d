/** Counts what one node sends, from inside its libp2p host. */
import { isDeepStrictEqual } from "node:util";
import type { Stream } from "@libp2p/interface";
import { bytesOfFrame, decodePacket, type Frame, PADDING } from "../../sessions/sending/frames.ts";
import type { Libp2pHost } from "../../src/node/network/host.ts";
import { type Account, noteSent, workFor } from "./activity.ts";
import { PACKET_PROTOCOL } from "../../src/node/network/outgoing-streams.ts";

export type Tally = Record<string, number>;

export interface Counts {
  /** TCP's payload, so with Noise and Yamux but without the headers of TCP/IP. */
  sentBytes: number;
  receivedBytes: number;
  /** Each costs at least one more TCP/IP header. */
  writes: number;
  opened: number;
  /** Bytes by libp2p protocol. Those of a relayed connection also count under the relay's protocol. */
  readonly protocols: Tally;
  /** The bytes of `/dikast/message/8` by kind of message or frame, and how many of each were sent. */
  readonly kinds: Tally;
  readonly messages: Tally;
  readonly notices: Tally;
}

/** libp2p's metrics know neither writes nor kinds, so the meter wraps these private parts. */
interface RawConnection {
  sendData(data: unknown): { readonly sentBytes: number };
  onData(data: Uint8Array): void;
}
interface Muxer {
  readonly streams: readonly Stream[];
  onCreateStream(): Stream;
  onRemoteStream(stream: Stream): void;
}

export function add(tally: Tally, key: string, amount = 1): void {
  tally[key] = (tally[key] ?? 0) + amount;
}

function noCounts(): Counts {
  return { sentBytes: 0, receivedBytes: 0, writes: 0, opened: 0, protocols: {}, kinds: {}, messages: {}, notices: {} };
}

function kindOf(frame: Frame): string {
  if (frame.type === "lack" && isDeepStrictEqual(frame, PADDING)) return "(padding)";
  if (frame.type === "outline") return frame.outline.message.kind;
  return "message" in frame ? frame.message.kind : `(${frame.type})`;
}

function delayed(latencyMs: number, receive: RawConnection["onData"]): RawConnection["onData"] {
  if (latencyMs === 0) return receive;
  const arriving: Uint8Array[] = [];
  return (data) => {
    arriving.push(data);
    // Timers overtake each other, but a connection's bytes must not.
    setTimeout(() => receive(arriving.shift() as Uint8Array), latencyMs * (1 - Math.random() / 2));
  };
}

export class Meter implements Account {
  processorMicros = 0;
  counts = noCounts();
  readonly #latencyMs: number;

  constructor(latencyMs: number) {
    this.#latencyMs = latencyMs;
  }

  reset(): void {
    this.processorMicros = 0;
    this.counts = noCounts();
  }

  watch(host: Libp2pHost): void {
    const { upgrader } = host.services.components();
    for (const name of ["upgradeInbound", "upgradeOutbound"] as const) {
      const upgrade = upgrader[name].bind(upgrader) as (raw: unknown, options: unknown) => Promise<never>;
      upgrader[name] = async (raw: { readonly remoteAddr: { toString(): string } }, options: unknown) => {
        // A relayed connection's bytes are counted on the connection that carries it.
        if (!raw.remoteAddr.toString().includes("p2p-circuit")) this.#watchSocket(raw as unknown as RawConnection);
        return await workFor(this, () => upgrade(raw, options));
      };
    }
    host.addEventListener("connection:open", ({ detail }) => {
      const { muxer } = detail as unknown as { readonly muxer: Muxer };
      const [create, accept] = [muxer.onCreateStream.bind(muxer), muxer.onRemoteStream.bind(muxer)];
      this.counts.opened += 1;
      for (const stream of muxer.streams) this.#watchStream(stream);
      muxer.onCreateStream = () => this.#watchStream(create());
      muxer.onRemoteStream = (stream) => accept(this.#watchStream(stream));
    });
  }

  #watchSocket(raw: RawConnection): void {
    const [send, receive] = [raw.sendData.bind(raw), raw.onData.bind(raw)];
    raw.sendData = (data) => {
      const result = send(data);
      this.counts.sentBytes += result.sentBytes;
      this.counts.writes += 1;
      noteSent();
      return result;
    };
    raw.onData = delayed(this.#latencyMs, (data) => {
      this.counts.receivedBytes += data.byteLength;
      workFor(this, () => receive(data));
    });
  }

  #watchStream(stream: Stream): Stream {
    const send = stream.send.bind(stream);
    const pieces = { bytes: 0 };
    stream.send = (data) => {
      add(this.counts.protocols, stream.protocol || "negotiation", data.byteLength);
      if (stream.protocol === PACKET_PROTOCOL) this.#countPacket(data.subarray(), pieces);
      return send(data);
    };
    return stream;
  }

  /** Frames share their packet's length by their estimated sizes. Pieces count for the outline that follows them. */
  #countPacket(prefixed: Uint8Array, pieces: { bytes: number }): void {
    const frames = decodePacket(prefixed.subarray(prefixed.findIndex((byte) => byte < 0x80) + 1)) ?? [];
    const scale = prefixed.length / frames.reduce((sum, frame) => sum + bytesOfFrame(frame), 0);
    for (const frame of frames) {
      const bytes = scale * bytesOfFrame(frame);
      if (frame.type === "piece") {
        pieces.bytes += bytes;
        continue;
      }
      add(this.counts.messages, kindOf(frame));
      add(this.counts.kinds, kindOf(frame), frame.type === "outline" ? bytes + pieces.bytes : bytes);
      if (frame.type === "outline") pieces.bytes = 0;
    }
  }
}
