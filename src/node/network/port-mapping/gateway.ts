/** What NAT-PMP and UPnP have in common. */
import { createSocket, type RemoteInfo } from "node:dgram";
import { once } from "node:events";
import { setInterval } from "../../../../system/clock/index.ts";
import { handledElsewhere, PeerError } from "../../../../system/errors/index.ts";

export type Protocol = "TCP" | "UDP";

export interface Ports {
  readonly internal: number;
  readonly external: number;
}

/** A router. Every method throws if the router refuses or the signal fires. */
export interface Gateway {
  readonly name: "NAT-PMP" | "UPnP";
  /** Empty if the router has no address, or hides a private one. */
  externalAddress(signal: AbortSignal): Promise<string>;
  /** Returns the external port, which may be another than the one that was asked for. */
  map(protocol: Protocol, ports: Ports, seconds: number, signal: AbortSignal): Promise<number>;
  unmap(protocol: Protocol, ports: Ports, signal: AbortSignal): Promise<void>;
}

export interface Destination {
  readonly host: string;
  readonly port: number;
  /** The address of the interface that a multicast leaves on. */
  readonly from?: string;
}

const RESEND_MS = 500;

/** Sends the requests again and again, until `read` makes something of an answer or the signal fires. */
export async function askOverUdp<T>(
  to: Destination,
  requests: readonly Buffer[],
  read: (answer: Buffer, from: RemoteInfo) => T | undefined,
  signal: AbortSignal,
): Promise<T> {
  signal.throwIfAborted();
  const socket = createSocket("udp4");
  const { promise, resolve, reject } = Promise.withResolvers<T>();
  // It may be rejected while the socket is still being bound.
  promise.catch(handledElsewhere);
  const onAbort = (): void => reject(new PeerError("the router does not answer"));
  signal.addEventListener("abort", onAbort);
  socket.on("error", reject).on("message", (answer, from) => {
    const value = read(answer, from);
    if (value !== undefined) resolve(value);
  });
  const send = (): void => requests.forEach((request) => socket.send(request, to.port, to.host));
  let timer: NodeJS.Timeout | undefined;
  try {
    await once(socket.bind(0, to.from), "listening");
    if (to.from !== undefined) socket.setMulticastInterface(to.from);
    timer = setInterval(send, RESEND_MS);
    send();
    return await promise;
  } finally {
    clearInterval(timer);
    signal.removeEventListener("abort", onAbort);
    socket.close();
  }
}
