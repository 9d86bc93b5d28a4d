/** The HTTP server for other tools. It is off by default, and listens on loopback unless it is given an address. */
import type { IncomingMessage, ServerResponse } from "node:http";
import { isIP } from "node:net";
import { API_VERSIONS } from "../../clics/index.ts";
import { checkHost } from "../http/guard.ts";
import { DATA_HEADERS } from "../http/headers.ts";
import { clientOf, type Rate, RateLimiter } from "../http/rate-limiter.ts";
import { decoded, methodNotAllowed, notFound, send, tooManyRequests } from "../http/responses.ts";
import { HttpServer } from "../http/server.ts";
import type { ToolsBackend } from "./backend.ts";
import { authenticate, type Client, requireScope } from "./client.ts";
import { ContestFeeds, type FeedsOptions } from "./contest-api/feeds.ts";
import { ContestApi } from "./contest-api/requests.ts";
import { sendHealth } from "./health.ts";
import { Metrics } from "./metrics/index.ts";
import { sendData, sendFailure } from "./responses.ts";
import { Rest } from "./rest/index.ts";
import type { TokenBook } from "./tokens/index.ts";

export interface ToolsServerOptions {
  /** An IP address. */
  readonly address: string;
  /** 0 picks a free port. */
  readonly port: number;
  readonly backend: ToolsBackend;
  readonly tokens: TokenBook;
  readonly feeds?: Pick<FeedsOptions, "aliveMs" | "catchUpMs">;
  /** The rate limit of each token, and of each address without one. */
  readonly pace?: Rate;
  /** How long a client may take to send a request's headers. */
  readonly headersMs?: number;
  /** Reports an error that the client did not cause. */
  readonly onFailure: (error: unknown) => void;
}

/** A tool that reads all endpoints one object at a time stays below this; a tight loop does not. */
const RATE: Rate = { burst: 300, perSecond: 50 };
const SEGMENTS_MAX = 12;

export class ToolsServer {
  readonly #options: ToolsServerOptions;
  readonly #http: HttpServer;
  readonly #feeds: ContestFeeds;
  readonly #contestApi: ContestApi;
  readonly #rest: Rest;
  readonly #limiter: RateLimiter;
  readonly #metrics: Metrics;

  /** Use `serveTools`. */
  constructor(options: ToolsServerOptions) {
    const { backend, address, port, headersMs = 5_000 } = options;
    this.#options = options;
    this.#feeds = new ContestFeeds({ backend, ...options.feeds });
    this.#contestApi = new ContestApi(backend, this.#feeds);
    this.#rest = new Rest(backend);
    this.#limiter = new RateLimiter(options.pace ?? RATE);
    this.#metrics = new Metrics(backend);
    this.#http = new HttpServer({
      address,
      port,
      limits: { connections: 256, headersMs, requestMs: 30_000 },
      handle: async (url, request, response) => await this.#route(url, request, response),
      sendError: (response, error) => sendFailure(response, error, options.onFailure),
    });
  }

  /** Ends with a slash. */
  get url(): string {
    const { address } = this.#options;
    return `http://${isIP(address) === 6 ? `[${address}]` : address}:${this.#http.port}/`;
  }

  /** @throws the system's error if the port is taken */
  async listen(): Promise<void> {
    await this.#http.listen();
  }

  async close(): Promise<void> {
    this.#feeds.close();
    this.#metrics.close();
    await this.#http.close();
  }

  async #route(url: URL, request: IncomingMessage, response: ServerResponse): Promise<void> {
    const { address, backend } = this.#options;
    const isLoopback = address === "::1" || address.startsWith("127.");
    if (isLoopback) checkHost(request);
    const segments = url.pathname.split("/").filter((segment) => segment !== "");
    if (segments.length > SEGMENTS_MAX) throw notFound();
    const [first, ...rest] = segments.map(decoded);
    const client = await this.#authenticate(request);
    const call = { query: url.searchParams, client, request, response };
    if (first === "rest") return await this.#rest.answer({ ...call, path: rest });
    if (first === "api") {
      const named = API_VERSIONS.find((version) => version === rest[0]);
      return await this.#contestApi.answer({
        ...call,
        version: named ?? API_VERSIONS[0],
        path: rest.slice(named ? 1 : 0),
      });
    }
    if (request.method !== "GET" && request.method !== "HEAD") throw methodNotAllowed("GET, HEAD");
    if (first === undefined) return sendData(response, 200, this.#contents());
    if (first === "team" && rest[0] === "submission")
      return this.#contestApi.result(rest[1] ?? "", { ...call, path: rest });
    if (first === "health" && rest.length === 0) return sendHealth(response, await backend.readings());
    if (first !== "metrics" || rest.length > 0) throw notFound();
    if (!isLoopback) requireScope(client, "metrics");
    send(response, 200, this.#metrics.contentType, await this.#metrics.text(), DATA_HEADERS);
  }

  /** Each token has its own rate limit. Requests without a valid token count against their address. */
  async #authenticate(request: IncomingMessage): Promise<Client> {
    const address = `address ${clientOf(request.socket.remoteAddress)}`;
    const client = await authenticate(request, this.#options.tokens, Date.now()).catch((error: unknown) => {
      this.#limit(address);
      throw error;
    });
    this.#limit(client.name === null ? address : `token ${client.name}`);
    return client;
  }

  #limit(key: string): void {
    const seconds = this.#limiter.take(key, Date.now());
    const { perSecond } = this.#options.pace ?? RATE;
    if (seconds > 0) throw tooManyRequests(`the limit is ${perSecond} requests a second`, seconds);
  }

  #contents(): Readonly<Record<string, string>> {
    const { url } = this;
    return {
      contest_api: `${url}api/`,
      contest_api_2026: `${url}api/2026-01/`,
      rest: `${url}rest/openapi.json`,
      metrics: `${url}metrics`,
      health: `${url}health`,
    };
  }
}

/** @throws the system's error if the port is taken */
export async function serveTools(options: ToolsServerOptions): Promise<ToolsServer> {
  const server = new ToolsServer(options);
  await server.listen();
  return server;
}
