/** Opens TCP and TLS connections. */
import { once } from "node:events";
import { isIP, type Socket } from "node:net";
import { connect as connectTls, createSecureContext, getCACertificates, type SecureContext } from "node:tls";
import { connectTcp } from "./tcp.ts";

const DEFAULT_PORTS: Readonly<Record<string, number>> = { "http:": 80, "ws:": 80, "https:": 443, "wss:": 443 };
const SOCKS_PORT = 1_080;
const UNKNOWN_AUTHORITY = /SELF_SIGNED|UNABLE_TO_(?:GET_ISSUER|VERIFY_LEAF)|CERT_UNTRUSTED/;

let trust: SecureContext | undefined;

export function hostOf({ hostname }: URL): string {
  return hostname.replaceAll(/^\[|\]$/g, "");
}

export function portOf({ port, protocol }: URL): number {
  return port === "" ? (DEFAULT_PORTS[protocol] ?? SOCKS_PORT) : Number(port);
}

/** Connects without a proxy, and with TLS if the URL asks for it. */
export async function connectDirectly(url: URL, signal: AbortSignal): Promise<Socket> {
  return await secured(await connectTcp(hostOf(url), portOf(url), signal), url, signal);
}

/** Returns the same socket if the URL needs no TLS. */
export async function secured(socket: Socket, url: URL, signal: AbortSignal): Promise<Socket> {
  if (url.protocol !== "https:" && url.protocol !== "wss:") return socket;
  // A school that inspects TLS installs its own authority on its machines, where Node does not look by default.
  trust ??= createSecureContext({
    ca: [...new Set([...getCACertificates("default"), ...getCACertificates("system")])],
  });
  const host = hostOf(url);
  const options = { socket, host, secureContext: trust, ...(isIP(host) === 0 ? { servername: host } : {}) };
  try {
    return await opened(connectTls(options), signal);
  } catch (error) {
    socket.destroy();
    if (!UNKNOWN_AUTHORITY.test(String((error as NodeJS.ErrnoException).code))) throw error;
    const advice = "install its certificate on this system, or set NODE_EXTRA_CA_CERTS to that PEM file";
    throw new Error(`its certificate is not trusted; if this network inspects TLS, ${advice}`, { cause: error });
  }
}

async function opened(socket: Socket, signal: AbortSignal): Promise<Socket> {
  // The caller adds its own listener later, and an error until then must not end the process.
  socket.on("error", () => undefined);
  try {
    await once(socket, "secureConnect", { signal });
    return socket;
  } catch (error) {
    socket.destroy();
    throw error;
  }
}
