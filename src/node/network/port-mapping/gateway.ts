/** What NAT-PMP and UPnP have in common. */
import { createSocket, type RemoteInfo } from "node:dgram";

export interface Ports {
  readonly internal: number;
  readonly external: number;
}

/** A router. Every method throws if the router refuses or the signal fires. */
export interface Gateway {
  readonly name: "NAT-PMP" | "UPnP";
  externalAddress(signal: AbortSignal): Promise<string>;
  /** Returns the external port, which the router may have chosen differently. */
  map(protocol: "TCP" | "UDP", ports: Ports, seconds: number, signal: AbortSignal): Promise<number>;
  unmap(protocol: "TCP" | "UDP", ports: Ports, signal: AbortSignal): Promise<void>;
}

const RESEND_MS = 500;

/** Sends the requests again and again, until `read` makes something of an answer or the signal fires. */
export async function askOverUdp<T>(
  to: { readonly host: string; readonly port: number },
  requests: readonly Buffer[],
  read: (answer: Buffer, from: RemoteInfo) => T | undefined,
  signal: AbortSignal,
): Promise<T> {
  signal.throwIfAborted();
  const socket = createSocket("udp4");
  const { promise, resolve, reject } = Promise.withResolvers<T>();
  const onAbort = (): void => reject(new Error("the router does not answer"));
  signal.addEventListener("abort", onAbort);
  socket.on("error", reject).on("message", (answer, from) => {
    const value = read(answer, from);
    if (value !== undefined) resolve(value);
  });
  const send = (): void => requests.forEach((request) => socket.send(request, to.port, to.host));
  const timer = setInterval(send, RESEND_MS);
  try {
    send();
    return await promise;
  } finally {
    clearInterval(timer);
    signal.removeEventListener("abort", onAbort);
    socket.close();
  }
}
