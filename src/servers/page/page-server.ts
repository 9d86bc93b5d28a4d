/** The page's HTTP server: on this machine only, for the browser that holds the node's token; helpers have one of their own (`helpers/`). */
import { randomBytes } from "node:crypto";
import type { IncomingMessage, Server, ServerResponse } from "node:http";
import { type Access, cookieOf, hasCookie, isEqual, pageKeyOf } from "./access.ts";
import { decoded, failureOf, HttpError, notFound, sendJson, sendText, statusOf } from "../http/responses.ts";
import { Assets } from "./assets.ts";
import type { PageBackend } from "./backend.ts";
import type { Client } from "./client-build.ts";
import { EventStreams } from "./event-streams.ts";
import { sendDownload } from "./downloads.ts";
import { sendFile } from "./files.ts";
import { hostRefusal, OWN_HEADER, pageHeaders, type Place, readRefusal, writeRefusal } from "../http/guard.ts";
import { createServer } from "../http/node-http.ts";
import { answerOperation } from "./operation-requests.ts";
import { pageHtml } from "./page-html.ts";

export interface PageServerOptions {
  readonly access: Access;
  /** 0: any free one. */
  readonly port: number;
  readonly client: Pick<Client, "files">;
  readonly backend: PageBackend;
  readonly limits?: Partial<ServerLimits>;
  /** Others than the node's owner, each with what it may do (`helpers/`). */
  readonly others?: () => readonly Visitor[];
  /** `network`: other machines may ask, too; only for servers whose owner is let in elsewhere. */
  readonly place?: Place;
}

/** A browser with this token has this backend, and no other. */
export interface Visitor {
  readonly token: string;
  readonly backend: PageBackend;
}

export interface ServerLimits {
  /** Six of each browser, and some to spare. */
  readonly connections: number;
  readonly headerBytes: number;
  /** For the head of a request, and for all of it. */
  readonly headersMs: number;
  readonly requestMs: number;
}

const LIMITS: ServerLimits = { connections: 64, headerBytes: 16 * 1024, headersMs: 5_000, requestMs: 30_000 };
const LAST_WORDS_MS = 200;
const ADDRESS = "127.0.0.1";

export class PageServer {
  readonly #server: Server;
  readonly #options: PageServerOptions;
  readonly #streams = new EventStreams();
  readonly #assets: Assets;
  #backend: PageBackend;

  /** Use `servePage`. */
  constructor(options: PageServerOptions) {
    this.#options = options;
    this.#backend = options.backend;
    this.#assets = new Assets(options.client);
    const limits = { ...LIMITS, ...options.limits };
    this.#server = createServer(
      {
        maxHeaderSize: limits.headerBytes,
        headersTimeout: limits.headersMs,
        requestTimeout: limits.requestMs,
        connectionsCheckingInterval: Math.min(1_000, limits.headersMs),
      },
      (request, response) => void this.#answer(request, response),
    );
    this.#server.maxConnections = limits.connections;
  }

  get port(): number {
    const address = this.#server.address();
    return typeof address === "object" && address !== null ? address.port : 0;
  }

  /** For the next start. */
  get access(): Access {
    return { token: this.#options.access.token, port: this.port };
  }

  /** Clean: works in a browser that has been here before. */
  get address(): string {
    return `http://${ADDRESS}:${this.port}/`;
  }

  /** Opens the page in a browser that has not. */
  get addressWithToken(): string {
    return `${this.address}?token=${this.#options.access.token}`;
  }

  /** A visitor's backend has changed, or is gone: its pages are closed, and come again if they may. */
  forget(token: string): void {
    this.#streams.closeOf(token);
  }

  /** Somebody will look soon: what has to be built is built now. */
  async prepare(): Promise<void> {
    // The page itself says what is wrong.
    await this.#options.client.files().catch(() => undefined);
  }

  /** A node that was started, or that took the place of another: open pages read everything anew. */
  setBackend(backend: PageBackend): void {
    this.#backend = backend;
    this.#streams.setBackend(this.#options.access.token, backend);
  }

  /** @throws the system's error when the port is taken. */
  async listen(): Promise<void> {
    const { promise, resolve, reject } = Promise.withResolvers<void>();
    this.#server.once("error", reject);
    this.#server.listen(this.#options.port, this.#options.place === "network" ? undefined : ADDRESS, resolve);
    await promise;
    this.#server.removeListener("error", reject);
  }

  /** `failure`: why the node ends; open pages are told. */
  async close(failure?: unknown): Promise<void> {
    if (failure !== undefined) this.#streams.tell({ type: "ended", ...failureOf(failure).error });
    const { promise, resolve } = Promise.withResolvers<void>();
    this.#server.close(() => resolve());
    this.#streams.close();
    this.#server.closeIdleConnections();
    // What was said last is still on its way.
    setTimeout(() => this.#server.closeAllConnections(), LAST_WORDS_MS).unref();
    await promise;
  }

  async #answer(request: IncomingMessage, response: ServerResponse): Promise<void> {
    response.on("error", () => response.destroy());
    try {
      const refusal = hostRefusal(request, this.#options.place);
      if (refusal !== null) throw new HttpError(refusal);
      const url = URL.parse(request.url ?? "/", `http://${ADDRESS}`);
      if (url === null) throw notFound();
      if (request.method === "POST") await this.#write(url, request, response);
      else if (request.method === "GET" || request.method === "HEAD") await this.#read(url, request, response);
      else throw new HttpError({ status: 405, code: "DIKAST_METHOD", reason: "GET and POST are all there is" });
    } catch (error) {
      if (response.headersSent) response.destroy();
      else sendJson(response, statusOf(error), failureOf(error));
    }
  }

  async #write(url: URL, request: IncomingMessage, response: ServerResponse): Promise<void> {
    const refusal = writeRefusal(request, this.#options.place);
    if (refusal !== null) throw new HttpError(refusal);
    const key = String(request.headers[OWN_HEADER]);
    const visitor = this.#visitorOf(request);
    if (visitor === undefined || !isEqual(key, pageKeyOf(visitor.token))) throw unknownBrowser();
    const [, operation] = /^\/node\/([a-z-]{1,40})$/.exec(url.pathname) ?? [];
    if (operation === undefined) throw notFound();
    const { backend } = visitor;
    await answerOperation(async (body, hooks) => await backend.call(operation, body, hooks), request, response);
  }

  async #read(url: URL, request: IncomingMessage, response: ServerResponse): Promise<void> {
    const { pathname } = url;
    // A link from anywhere may lead to the page itself: what it shows stays there.
    if (pathname === "/") return await this.#page(url, request, response);
    const refusal = readRefusal(request);
    if (refusal !== null) throw new HttpError(refusal);
    if (pathname.startsWith("/assets/")) return await this.#assets.send(pathname.slice(8), response);
    const visitor = this.#visitorOf(request);
    if (visitor === undefined) throw unknownBrowser();
    if (pathname === "/node/events") return this.#streams.add(response, visitor);
    if (pathname.startsWith("/files/")) return await sendFile(visitor.backend, pathname.slice(7), response);
    if (pathname.startsWith("/downloads/"))
      return await sendDownload(await visitor.backend.download?.(decoded(pathname.slice(11))), request, response);
    if (/\.\w+$/.test(pathname) || pathname.startsWith("/node/")) throw notFound();
    // The client's own places: /problems/A, /board, …
    await this.#page(url, request, response);
  }

  async #page(url: URL, request: IncomingMessage, response: ServerResponse): Promise<void> {
    const shown = url.searchParams.get("token");
    const known = shown === null ? undefined : this.#visitors().find(({ token }) => isEqual(shown, token));
    if (known !== undefined) {
      const headers = { ...pageHeaders(), "cache-control": "no-store", location: `/#key=${pageKeyOf(known.token)}` };
      response.writeHead(303, { ...headers, "set-cookie": cookieOf(this.port, known.token) }).end();
      return;
    }
    if (this.#visitorOf(request) === undefined) return sendText(response, 403, UNKNOWN_BROWSER);
    const nonce = randomBytes(16).toString("base64url");
    const files = await this.#assets.files();
    const body = Buffer.from(pageHtml(files, nonce, url.pathname));
    response.writeHead(200, {
      ...pageHeaders(nonce),
      "content-type": "text/html; charset=utf-8",
      "content-length": body.length,
      "cache-control": "no-store",
    });
    response.end(request.method === "HEAD" ? undefined : body);
  }

  #visitors(): readonly Visitor[] {
    const { access, others } = this.#options;
    return [{ token: access.token, backend: this.#backend }, ...(others?.() ?? [])];
  }

  #visitorOf({ headers }: IncomingMessage): Visitor | undefined {
    return this.#visitors().find(({ token }) => hasCookie(headers.cookie, this.port, token));
  }
}

/** On the address's port, or on any free one where that is taken and not insisted on. */
export async function servePage(options: PageServerOptions): Promise<PageServer> {
  const { access, port } = options;
  const remembered = new PageServer({ ...options, port: port === 0 ? access.port : port });
  try {
    await remembered.listen();
    return remembered;
  } catch (error) {
    if (port !== 0 || access.port === 0) throw error;
  }
  const server = new PageServer(options);
  await server.listen();
  return server;
}

const UNKNOWN_BROWSER = `This is a page of a dikast node. This browser has not been let in yet.

Run "dikast web" on this machine: it opens the page here. Or use the whole address that "dikast join" has printed.
`;

function unknownBrowser(): HttpError {
  const reason = "this browser has not been let in: run `dikast web`";
  return new HttpError({ status: 401, code: "DIKAST_UNKNOWN_BROWSER", reason });
}
