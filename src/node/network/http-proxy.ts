/** Tunnels through the HTTP proxy that the environment names, as curl and npm do. */
import { request as httpRequest } from "node:http";
import { request as httpsRequest } from "node:https";
import type { Socket } from "node:net";
import process from "node:process";
import { scopeOf } from "./addresses.ts";

type Environment = Readonly<Record<string, string | undefined>>;

/** Returns undefined if no proxy is set, or if `NO_PROXY` exempts the host. This machine is always exempt. */
export function proxyFor(host: string, environment: Environment = process.env): URL | undefined {
  const read = (name: string): string => (environment[name.toLowerCase()] || environment[name] || "").trim();
  const text = read("HTTPS_PROXY") || read("HTTP_PROXY");
  const isExempt = read("NO_PROXY")
    .toLowerCase()
    .split(/[\s,]+/)
    .map((entry) => entry.replace(/^\*?\./, ""))
    .some((entry) => entry === "*" || (entry !== "" && `.${host.toLowerCase()}`.endsWith(`.${entry}`)));
  if (text === "" || isExempt || scopeOf(host) === "local") return undefined;
  const url = URL.parse(text.includes("://") ? text : `http://${text}`);
  return url !== null && /^https?:$/.test(url.protocol) ? url : undefined;
}

/** The proxy answered, but did not open the tunnel. */
export class ProxyError extends Error {
  override readonly name = "ProxyError";
}

/** Opens a tunnel with CONNECT (RFC 9110 §9.3.6). `target` is `host:port`. */
export async function tunnel(proxy: URL, target: string, signal: AbortSignal): Promise<Socket> {
  const credentials = `${decodeURIComponent(proxy.username)}:${decodeURIComponent(proxy.password)}`;
  const authorization = `Basic ${Buffer.from(credentials).toString("base64")}`;
  const { promise, resolve, reject } = Promise.withResolvers<Socket>();
  (proxy.protocol === "https:" ? httpsRequest : httpRequest)(proxy.origin, {
    method: "CONNECT",
    path: target,
    headers: { host: target, ...(proxy.username === "" ? {} : { "proxy-authorization": authorization }) },
    agent: false,
    signal,
  })
    .on("connect", ({ statusCode }, socket) => {
      if (statusCode === 200) return resolve(socket);
      socket.destroy();
      reject(new ProxyError(`the proxy ${proxy.host} answered ${statusCode} to a connection to ${target}`));
    })
    .on("error", (error) => reject(new ProxyError(`cannot use the proxy ${proxy.host}: ${error.message}`)))
    .end();
  return await promise;
}
