/** The forum's HTTP server. */
import type { IncomingMessage, ServerResponse } from "node:http";
import { currentTime } from "../../../system/clock/index.ts";
import { FORUM_POSTS } from "../../node/directory/index.ts";
import { TrustedProxies } from "../http/proxies.ts";
import { clientOf, RateLimiter } from "../http/rate-limiter.ts";
import { parseJson, readBody } from "../http/request-body.ts";
import { methodNotAllowed, notFound, send, sendJson, tooManyRequests } from "../http/responses.ts";
import { HttpServer, type HttpServerOptions } from "../http/server.ts";
import { POLICY } from "./page.ts";
import { ForumSite } from "./site.ts";
import { type ForumStore, summaryOf } from "./store.ts";

/** An entry with a dozen problems, a long description and its results takes about 20 KiB. */
const POST_BYTES_MAX = 128 * 1024;
/** Counted before a post is read, because checking its signatures takes time. */
const POSTS_OF_ADDRESS = { burst: 60, perSecond: 2 };
const LIMITS = { connections: 2_000, connectionsOfAddress: 200, headersMs: 10_000, requestMs: 20_000 };
const HEADERS = {
  "cache-control": "no-cache",
  "content-security-policy": `${POLICY}; frame-ancestors 'none'`,
  "referrer-policy": "no-referrer",
  "x-content-type-options": "nosniff",
};

export interface ForumOptions extends Pick<HttpServerOptions, "address" | "port" | "tls"> {
  readonly store: ForumStore;
  /** As in `--trusted-proxies`. */
  readonly trustedProxies?: string;
  readonly onPosted?: (entry: Readonly<Record<"contest" | "name" | "creator", string>>) => void;
}

export type Forum = Pick<HttpServer, "port" | "close">;

/** @throws the system's error if the port is taken */
export async function serveForum({ store, trustedProxies = "", onPosted, ...place }: ForumOptions): Promise<Forum> {
  const proxies = new TrustedProxies(trustedProxies);
  const posts = new RateLimiter(POSTS_OF_ADDRESS);
  let current: { readonly version: string; readonly site: ForumSite } | undefined;
  const siteNow = (): ForumSite => {
    const [{ version }, nowMs] = [store, currentTime()];
    if (current?.version !== version || nowMs >= current.site.validUntilMs)
      current = { version, site: new ForumSite(store.rules.title, store.listed(), nowMs, store.announced(nowMs)) };
    return current.site;
  };
  const take = async (request: IncomingMessage, response: ServerResponse): Promise<void> => {
    if (request.method !== "POST") throw methodNotAllowed("POST");
    const client = clientOf(proxies.clientOf(request).address);
    const waitSeconds = posts.take(client, currentTime());
    if (waitSeconds > 0) throw tooManyRequests("there were too many posts from this address", waitSeconds);
    const posted = await store.post(parseJson(await readBody(request, POST_BYTES_MAX)), client, currentTime());
    const { id: contest, name } = summaryOf(posted);
    onPosted?.({ contest, name, creator: posted.creator });
    sendJson(response, 200, { type: "posted", contest });
  };
  const server = new HttpServer({
    ...place,
    limits: LIMITS,
    isProxy: (address) => proxies.has(address),
    handle: async ({ pathname }, request, response) => {
      if (pathname === `/${FORUM_POSTS}`) return await take(request, response);
      if (request.method !== "GET" && request.method !== "HEAD") throw methodNotAllowed("GET, HEAD");
      const file = siteNow().file(pathname.slice(1) || "index.html");
      if (file === undefined) throw notFound();
      send(response, 200, file.type, file.body, HEADERS);
    },
  });
  await server.listen();
  return server;
}
