/**
 * The HTTP server for other tools. It is off by default, and listens on loopback unless it is given an address.
 * Contests that share it are told apart by a path such as `/c/5f0c19a2e7b4`.
 */
import type { IncomingMessage, ServerResponse } from "node:http";
import { isIP } from "node:net";
import { currentTime } from "../../../system/clock/index.ts";
import { API_VERSIONS } from "../../clics/index.ts";
import { splitPath } from "../../../protocol/model/contest-path.ts";
import { checkHost } from "../http/guard.ts";
import { DATA_HEADERS } from "../http/headers.ts";
import { clientOf, type Rate, RateLimiter } from "../http/rate-limiter.ts";
import { decoded, httpError, methodNotAllowed, notFound, send, tooManyRequests } from "../http/responses.ts";
import { HttpServer } from "../http/server.ts";
import type { ToolsBackend } from "./backend.ts";
import { authenticate, type Client, requireScope } from "./client.ts";
import { ContestFeeds, type FeedsOptions } from "./contest-api/feeds.ts";
import { ContestApi } from "./contest-api/requests.ts";
import { sendHealth, sendReadiness } from "./health.ts";
import { Metrics } from "./metrics/index.ts";
import { sendData, sendFailure } from "./responses.ts";
import { Rest } from "./rest/index.ts";
import type { TokenBook } from "./tokens/index.ts";

export interface ToolsServerOptions {
  /** An IP address. */
  readonly address: string;
  /** 0 picks a free port. */
  readonly port: number;
  /** The contest of requests that name none. {@link ToolsServer.add} adds contests with a path. */
  readonly backend?: ToolsBackend;
  /** Without `backend`, the path of the contest that such requests mean. Undefined if several could be meant. */
  readonly frontPath?: () => string | undefined;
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

interface Served {
  readonly backend: ToolsBackend;
  readonly feeds: ContestFeeds;
  readonly contestApi: ContestApi;
  readonly rest: Rest;
  readonly metrics: Metrics;
}

export class ToolsServer {
  readonly #options: ToolsServerOptions;
  readonly #http: HttpServer;
  /** By the contest's path. */
  readonly #contests = new Map<string, Served>();
  readonly #limiter: RateLimiter;

  /** Use `serveTools`. */
  constructor(options: ToolsServerOptions) {
    const { backend, address, port, headersMs = 5_000 } = options;
    this.#options = options;
    if (backend !== undefined) this.add("", backend);
    this.#limiter = new RateLimiter(options.pace ?? RATE);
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

  add(path: string, backend: ToolsBackend): void {
    const feeds = new ContestFeeds({ backend, ...this.#options.feeds });
    const contestApi = new ContestApi(backend, feeds);
    this.#contests.set(path, { backend, feeds, contestApi, rest: new Rest(backend), metrics: new Metrics(backend) });
  }

  remove(path: string): void {
    this.#contests.get(path)?.feeds.close();
    this.#contests.get(path)?.metrics.close();
    this.#contests.delete(path);
  }

  async close(): Promise<void> {
    for (const path of this.#contests.keys()) this.remove(path);
    await this.#http.close();
  }

  async #route(url: URL, request: IncomingMessage, response: ServerResponse): Promise<void> {
    const { address } = this.#options;
    const isLoopback = address === "::1" || address.startsWith("127.");
    if (isLoopback) checkHost(request);
    const [base, pathname] = splitPath(url.pathname);
    const segments = pathname.split("/").filter((segment) => segment !== "");
    if (segments.length > SEGMENTS_MAX) throw notFound();
    const [first, ...rest] = segments.map(decoded);
    // Probes have no rate limit, or a busy client at the same address could get the node restarted.
    const isProbe = (first === "livez" || first === "readyz") && rest.length === 0;
    if (isProbe) return await this.#answerProbe(first, base, request, response);
    const client = await this.#authenticate(request);
    const { backend, contestApi, metrics, rest: restApi } = this.#contestAt(base);
    const call = { query: url.searchParams, client, request, response };
    if (first === "rest") return await restApi.answer({ ...call, path: rest });
    if (first === "api") {
      const named = API_VERSIONS.find((version) => version === rest[0]);
      return await contestApi.answer({
        ...call,
        version: named ?? API_VERSIONS[0],
        path: rest.slice(named ? 1 : 0),
      });
    }
    if (request.method !== "GET" && request.method !== "HEAD") throw methodNotAllowed("GET, HEAD");
    if (first === undefined) return sendData(response, 200, this.#contents(base));
    if (first === "team" && rest[0] === "submission") return contestApi.result(rest[1] ?? "", { ...call, path: rest });
    if (first === "health" && rest.length === 0) return sendHealth(response, await backend.readings());
    if (first !== "metrics" || rest.length > 0) throw notFound();
    if (!isLoopback) requireScope(client, "metrics");
    send(response, 200, metrics.contentType, await metrics.text(), DATA_HEADERS);
  }

  async #answerProbe(
    probe: string,
    base: string,
    { method }: IncomingMessage,
    response: ServerResponse,
  ): Promise<void> {
    if (method !== "GET" && method !== "HEAD") throw methodNotAllowed("GET, HEAD");
    const contests = base === "" ? [...this.#contests.values()] : [this.#contestAt(base)];
    // A fatal error ends the process, so a restart helps only a node that has stopped answering.
    if (probe === "livez") return sendData(response, 200, { status: "ok" });
    const backends = contests.map(({ backend }) => backend);
    await sendReadiness(response, backends);
  }

  /** @throws ApiError */
  #contestAt(base: string): Served {
    const served = this.#contests.get(base || (this.#options.frontPath?.() ?? ""));
    if (served !== undefined) return served;
    if (base !== "") throw notFound("this contest is not online");
    const paths = [...this.#contests.keys()].join(", ");
    throw httpError(400, `several contests are served here; begin the path with one of ${paths}`);
  }

  /** Each token has its own rate limit. Requests without a valid token count against their address. */
  async #authenticate(request: IncomingMessage): Promise<Client> {
    const address = `address ${clientOf(request.socket.remoteAddress)}`;
    const client = await authenticate(request, this.#options.tokens, currentTime()).catch((error: unknown) => {
      this.#limit(address);
      throw error;
    });
    this.#limit(client.name === null ? address : `token ${client.name}`);
    return client;
  }

  #limit(key: string): void {
    const seconds = this.#limiter.take(key, currentTime());
    const { perSecond } = this.#options.pace ?? RATE;
    if (seconds > 0) throw tooManyRequests(`the limit is ${perSecond} requests a second`, seconds);
  }

  #contents(base: string): Readonly<Record<string, string>> {
    const url = new URL(`${base}/`, this.url).href;
    return {
      contest_api: `${url}api/`,
      contest_api_2026: `${url}api/2026-01/`,
      rest: `${url}rest/openapi.json`,
      metrics: `${url}metrics`,
      health: `${url}health`,
      liveness: `${url}livez`,
      readiness: `${url}readyz`,
    };
  }
}

/** @throws the system's error if the port is taken */
export async function serveTools(options: ToolsServerOptions): Promise<ToolsServer> {
  const server = new ToolsServer(options);
  await server.listen();
  return server;
}
