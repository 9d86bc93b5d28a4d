/** Sends one HTTP request, and follows its redirects. */
import { once } from "node:events";
import { request as httpRequest, type IncomingMessage } from "node:http";
import { connectTo, proxyOf } from "./connect.ts";
import { loginHeader } from "./proxy-settings.ts";
import { connectDirectly } from "./sockets.ts";
import { connectToProxy, isSocks, loginRefusal } from "./tunnel.ts";

const REDIRECTS_MAX = 5;

export interface RequestOptions {
  /** Also ends the reading of the response. */
  readonly signal: AbortSignal;
  readonly headers?: Readonly<Record<string, string>>;
  /** A request with a body is a POST, and follows no redirect. */
  readonly body?: string | undefined;
  /** For a device on the local network: no proxy and no redirects, and its HTTP may be sloppy. */
  readonly isDevice?: boolean;
  readonly onRedirect?: (address: string) => void;
}

/** The caller must read the response to its end, or destroy it. */
export async function request(address: string | URL, options: RequestOptions): Promise<IncomingMessage> {
  let url = URL.parse(String(address));
  for (let redirects = 0; redirects <= REDIRECTS_MAX; redirects += 1) {
    if (url?.protocol !== "https:" && url?.protocol !== "http:")
      throw new Error("it does not lead to an http:// or https:// address");
    const response = await send(url, options);
    const { statusCode = 0, headers } = response;
    const follows = options.body === undefined && options.isDevice !== true;
    if (!follows || statusCode < 300 || statusCode >= 400 || headers.location === undefined) return response;
    response.destroy();
    url = URL.parse(headers.location, url.href);
    if (url !== null) options.onRedirect?.(url.href);
  }
  throw new Error("too many redirects");
}

async function send(url: URL, { signal, headers, body, isDevice = false }: RequestOptions): Promise<IncomingMessage> {
  const proxy = isDevice ? undefined : proxyOf(url);
  // Proxies usually allow tunnels only to port 443, so plain HTTP goes to them with the whole address.
  const relay = url.protocol === "http:" && proxy !== undefined && !isSocks(proxy) ? proxy : undefined;
  const connect = isDevice ? connectDirectly : connectTo;
  const socket = await (relay === undefined ? connect(url, signal) : connectToProxy(relay, signal));
  try {
    const sent = httpRequest({
      method: body === undefined ? "GET" : "POST",
      path: `${relay === undefined ? "" : url.origin}${url.pathname}${url.search}`,
      headers: {
        Host: url.host,
        "User-Agent": "dikast",
        ...loginHeader("Authorization", url),
        ...(relay === undefined ? {} : loginHeader("Proxy-Authorization", relay)),
        ...headers,
      },
      createConnection: () => socket,
      insecureHTTPParser: isDevice,
      signal,
    });
    // A later error also ends the response.
    sent.on("error", () => undefined);
    const [response] = (await once(sent.end(body), "response")) as [IncomingMessage];
    if (relay !== undefined && response.statusCode === 407)
      throw loginRefusal(relay, response.headers["proxy-authenticate"]);
    return response;
  } catch (error) {
    socket.destroy();
    throw error;
  }
}

/** Why a request failed, in words. */
export function reasonOf(error: unknown): string {
  if (!(error instanceof Error)) return String(error);
  if (error.name === "AbortError" && error.cause !== undefined) return reasonOf(error.cause);
  if (error.name === "TimeoutError") return "timed out";
  if (error.message === "aborted") return "the connection was cut off";
  // If a host has several addresses, only the code says how they failed.
  return error.message || String((error as NodeJS.ErrnoException).code);
}
