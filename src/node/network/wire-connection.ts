/** Presents an ordered byte channel (a WebSocket, a data channel, a relayed stream) to libp2p as a raw connection. */
import type { Logger } from "@libp2p/interface";
import { AbstractMultiaddrConnection, type SendResult } from "@libp2p/utils";
import { multiaddr } from "@multiformats/multiaddr";

export interface Wire {
  /** Returns false when the buffer is full; the owner then calls `onMuxerDrain` once there is room again. */
  write(bytes: Uint8Array): boolean;
  close(): void;
  pause?(): void;
  resume?(): void;
}

export interface WireOptions {
  readonly remoteAddress: string;
  readonly direction: "inbound" | "outbound";
  readonly log: Logger;
}

/** The largest message that every WebRTC implementation accepts. */
export const WIRE_MESSAGE_BYTES_MAX = 64 * 1024;

/** The owner feeds it through `onData` and `onTransportClosed`. */
export class WireConnection extends AbstractMultiaddrConnection {
  readonly #wire: Wire;

  constructor(wire: Wire, { remoteAddress, direction, log }: WireOptions) {
    super({ remoteAddr: multiaddr(remoteAddress), direction, log, maxMessageSize: WIRE_MESSAGE_BYTES_MAX });
    this.#wire = wire;
    this.addEventListener("close", () => wire.close());
  }

  sendData(data: Parameters<AbstractMultiaddrConnection["sendData"]>[0]): SendResult {
    return { sentBytes: data.byteLength, canSendMore: this.#wire.write(data.subarray()) };
  }

  /** The listener for `close` ends the wire, whichever side closed it and however. */
  async sendClose(): Promise<void> {}

  sendReset(): void {}

  sendPause(): void {
    this.#wire.pause?.();
  }

  sendResume(): void {
    this.#wire.resume?.();
  }
}
