/** The HTTP server for tools. Off unless its owner asks for it, on this machine only unless an address says otherwise. */
import type { IncomingMessage, Server, ServerResponse } from "node:http";
import { isIP } from "node:net";
import { API_VERSIONS, type ApiVersion } from "../../clics/index.ts";
import { createServer, isOwnHost } from "../http/index.ts";
import { headersOf, notFound, sendBytes, sendFault, sendJson, ToolsError } from "./answers.ts";
import { type Asker, askerOf, mustHave } from "./asker.ts";
import type { ToolsBackend } from "./backend.ts";
import { ContestFeeds, type FeedsOptions } from "./contest-api/feeds.ts";
import { ContestApi } from "./contest-api/requests.ts";
import { sendHealth } from "./health.ts";
import { Metrics } from "./metrics/index.ts";
import { Pace, type PaceOptions } from "./pace.ts";
import { Rest } from "./rest/index.ts";
import type { TokenBook } from "./tokens/index.ts";

export interface ToolsServerOptions {
  /** An IP address, and a port; 0: any free one. */
  readonly address: string;
  readonly port: number;
  readonly backend: ToolsBackend;
  readonly tokens: TokenBook;
  readonly feeds?: Pick<FeedsOptions, "aliveMs" | "catchUpMs">;
  readonly pace?: PaceOptions;
  /** For the head of a request. */
  readonly headersMs?: number;
  /** A failure that is no answer to anything the asker did. */
  readonly onFailure: (error: unknown) => void;
}

const CONNECTIONS_MAX = 256;
const HEADER_BYTES_MAX = 16 * 1024;
const HEADERS_MS = 5_000;
const REQUEST_MS = 30_000;
const LAST_WORDS_MS = 200;
const PATH_PARTS_MAX = 12;

export class ToolsServer {
  readonly #options: ToolsServerOptions;
  readonly #server: Server;
  readonly #feeds: ContestFeeds;
  readonly #contestApi: ContestApi;
  readonly #rest: Rest;
  readonly #pace: Pace;
  readonly #metrics: Metrics;
  readonly #isLoopback: boolean;

  /** Use `serveTools`. */
  constructor(options: ToolsServerOptions) {
    const { backend, address } = options;
    this.#options = options;
    this.#isLoopback = address === "::1" || address.startsWith("127.");
    this.#feeds = new ContestFeeds({ backend, ...options.feeds });
    this.#contestApi = new ContestApi(backend, this.#feeds);
    this.#rest = new Rest(backend);
    this.#pace = new Pace(options.pace);
    this.#metrics = new Metrics(backend);
    const { headersMs = HEADERS_MS } = options;
    this.#server = createServer(
      {
        maxHeaderSize: HEADER_BYTES_MAX,
        headersTimeout: headersMs,
        requestTimeout: REQUEST_MS,
        // Node looks every 30 seconds otherwise, and the limits above are as long.
        connectionsCheckingInterval: Math.min(1_000, headersMs),
      },
      (request, response) => void this.#answer(request, response),
    );
    this.#server.maxConnections = CONNECTIONS_MAX;
  }

  /** With a slash at the end. */
  get url(): string {
    const found = this.#server.address();
    const port = typeof found === "object" && found !== null ? found.port : 0;
    const { address } = this.#options;
    return `http://${isIP(address) === 6 ? `[${address}]` : address}:${port}/`;
  }

  /** @throws the system's error when the port is taken. */
  async listen(): Promise<void> {
    const { promise, resolve, reject } = Promise.withResolvers<void>();
    this.#server.once("error", reject);
    this.#server.listen(this.#options.port, this.#options.address, resolve);
    await promise;
    this.#server.removeListener("error", reject);
  }

  async close(): Promise<void> {
    const { promise, resolve } = Promise.withResolvers<void>();
    this.#server.close(() => resolve());
    this.#feeds.close();
    this.#metrics.close();
    this.#server.closeIdleConnections();
    setTimeout(() => this.#server.closeAllConnections(), LAST_WORDS_MS).unref();
    await promise;
  }

  async #answer(request: IncomingMessage, response: ServerResponse): Promise<void> {
    response.on("error", () => response.destroy());
    try {
      // A name that a site pointed to this machine arrives in `Host`, and nowhere else.
      if (this.#isLoopback && !isOwnHost(request.headers.host))
        throw new ToolsError(403, "this server answers to 127.0.0.1 and localhost only");
      await this.#route(request, response);
    } catch (error) {
      if (!(error instanceof ToolsError)) this.#options.onFailure(error);
      sendFault(response, error);
    }
  }

  async #route(request: IncomingMessage, response: ServerResponse): Promise<void> {
    const url = URL.parse(request.url ?? "/", "http://localhost");
    if (url === null) throw notFound();
    const [first, ...rest] = partsOf(url.pathname);
    const query = url.searchParams;
    const asker = await this.#askerOf(request);
    if (first === "rest") return await this.#rest.answer({ path: rest, query, asker, request, response });
    if (request.method !== "GET" && request.method !== "HEAD")
      throw new ToolsError(405, "this can only be read", { allow: "GET, HEAD" });
    if (first === undefined) return sendJson(response, 200, this.#contents());
    if (first === "health" && rest.length === 0) return sendHealth(response, await this.#options.backend.readings());
    if (first === "metrics" && rest.length === 0) {
      // On this machine alone no one else can reach it.
      if (!this.#isLoopback) mustHave(asker, "metrics");
      return sendBytes(response, 200, Buffer.from(await this.#metrics.text()), headersOf(this.#metrics.contentType));
    }
    if (first !== "api") throw notFound();
    const later = API_VERSIONS.find((version) => version === rest[0]);
    const version: ApiVersion = later ?? API_VERSIONS[0];
    const path = later === undefined ? rest : rest.slice(1);
    await this.#contestApi.answer({ version, path, query, asker, response });
  }

  /** Each token has its own pace; everybody else, and who guesses tokens, the one of the address. @throws ToolsError */
  async #askerOf(request: IncomingMessage): Promise<Asker> {
    const nowMs = Date.now();
    const address = `at ${request.socket.remoteAddress}`;
    const asker = await askerOf(request, this.#options.tokens, nowMs).catch((error: unknown) => {
      this.#pace.take(address, nowMs);
      throw error;
    });
    this.#pace.take(asker.name === null ? address : `token ${asker.name}`, nowMs);
    return asker;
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

function partsOf(pathname: string): readonly string[] {
  const parts = pathname.split("/").filter((part) => part !== "");
  if (parts.length > PATH_PARTS_MAX) throw notFound();
  try {
    return parts.map(decodeURIComponent);
  } catch {
    throw notFound();
  }
}

/** @throws the system's error when the port is taken. */
export async function serveTools(options: ToolsServerOptions): Promise<ToolsServer> {
  const server = new ToolsServer(options);
  await server.listen();
  return server;
}
