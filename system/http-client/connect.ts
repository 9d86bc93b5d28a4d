/** Connects to the host of a URL, through the proxy if the environment names one. */
import type { Socket } from "node:net";
import process from "node:process";
import { proxyFor } from "./proxy-settings.ts";
import { connectDirectly, hostOf, portOf, secured } from "./sockets.ts";
import { tunnel } from "./tunnel.ts";

/** @throws ProxyError */
export function proxyOf(url: URL): URL | undefined {
  return proxyFor(hostOf(url), process.env, { port: portOf(url), isPlainHttp: url.protocol === "http:" });
}

/** The socket has TLS if the URL asks for it. The signal ends only the attempt to connect. */
export async function connectTo(url: URL, signal: AbortSignal): Promise<Socket> {
  const proxy = proxyOf(url);
  if (proxy === undefined) return await connectDirectly(url, signal);
  return await secured(await tunnel(proxy, `${url.hostname}:${portOf(url)}`, signal), url, signal);
}
