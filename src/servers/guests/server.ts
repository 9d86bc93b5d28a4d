/**
 * The HTTP server for guests: contestants who open a link. It shares nothing with the page of the node's owner: no cookie, no token, none of
 * its operations. Who asks is told by what the browser signed; the desk (`src/api/guests`) judges that.
 */
import { randomBytes } from "node:crypto";
import type { IncomingMessage, Server, ServerResponse } from "node:http";
import { createServer as createSecureServer } from "node:https";
import type { GuestDesk } from "../../api/service/index.ts";
import { failureOf, HttpError, notFound, sendJson, sendText, statusOf } from "../http/responses.ts";
import { Assets } from "../page/assets.ts";
import type { Client } from "../page/client-build.ts";
import { sendFile } from "../page/files.ts";
import { hostRefusal, OWN_HEADER, pageHeaders, readRefusal } from "../http/guard.ts";
import { createServer } from "../http/node-http.ts";
import { answerOperation, REQUEST_BYTES_MAX } from "../page/operation-requests.ts";
import { pageHtml } from "../page/page-html.ts";
import { askerAt, Counts, GUEST_LIMITS, type GuestLimits, Paces } from "./limits.ts";
import { TooMuch, tooMuch } from "./refusals.ts";
import { GuestStreams } from "./streams.ts";

export interface GuestServerOptions {
  /** An IP address; undefined: all of this machine. */
  readonly address?: string | undefined;
  /** 0: any free one. */
  readonly port: number;
  /** PEM. Absent: plain HTTP. */
  readonly tls?: { readonly cert: string; readonly key: string } | undefined;
  readonly client: Pick<Client, "files">;
  readonly desk: Pick<GuestDesk, "call" | "listen" | "file" | "others">;
  readonly limits?: Partial<GuestLimits>;
}

const HEADER_BYTES_MAX = 16 * 1024;
/** A session is shorter. */
const SESSION_CHARACTERS_MAX = 200;
const SMALL_BYTES_MAX = 64 * 1024;
/** What carries a source. Everything else that a guest says is short. */
const LARGE: ReadonlySet<string> = new Set(["present", "try", "sealed-try"]);
const LAST_WORDS_MS = 200;
/** Pages of hosts that died go on asking from there. */
const ORIGINS_MAX = 500;
const HOSTS_MS = 3_000;

/** Scripts are the page's own only; they may ask any host, because hosts come and go while a page is open. */
const CONNECT = "'self' http: https:";

export class GuestServer {
  readonly #options: GuestServerOptions;
  readonly #limits: GuestLimits;
  readonly #server: Server;
  readonly #assets: Assets;
  readonly #streams: GuestStreams;
  readonly #connections = new Counts();
  readonly #paces: Readonly<Record<keyof typeof TOLD, Paces>>;
  /** Where the pages of other hosts come from. */
  readonly #origins = new Set<string>();
  readonly #looking: ReturnType<typeof setInterval>;
  #bodyBytes = 0;

  /** Use `serveGuests`. */
  constructor(options: GuestServerOptions) {
    this.#options = options;
    const limits = { ...GUEST_LIMITS, ...options.limits };
    this.#limits = limits;
    this.#assets = new Assets(options.client);
    this.#streams = new GuestStreams(limits);
    this.#paces = {
      address: new Paces(limits.ofAddress),
      guest: new Paces(limits.ofGuest),
      addressMessages: new Paces(limits.messagesOfAddress),
      guestMessages: new Paces(limits.messagesOfGuest),
      entries: new Paces(limits.entriesOfAddress),
      registrations: new Paces(limits.registrationsOfAddress),
    };
    const bounds = {
      maxHeaderSize: HEADER_BYTES_MAX,
      headersTimeout: limits.headersMs,
      requestTimeout: limits.requestMs,
      connectionsCheckingInterval: Math.min(1_000, limits.headersMs),
    };
    const answer = (request: IncomingMessage, response: ServerResponse): void => void this.#answer(request, response);
    const { tls } = options;
    this.#server = tls === undefined ? createServer(bounds, answer) : createSecureServer({ ...bounds, ...tls }, answer);
    // A host that has died is no host any more when its pages come.
    this.#looking = setInterval(() => this.#learnOrigins(), HOSTS_MS);
    this.#looking.unref();
    this.#server.maxConnections = limits.connections;
    this.#server.on("connection", (socket) => {
      const asker = askerAt(socket.remoteAddress);
      if (this.#connections.of(asker) >= limits.connectionsOfAddress) return void socket.destroy();
      this.#connections.change(asker, 1);
      socket.on("close", () => this.#connections.change(asker, -1));
    });
  }

  get port(): number {
    const address = this.#server.address();
    return typeof address === "object" && address !== null ? address.port : 0;
  }

  /** @throws the system's error when the port is taken. */
  async listen(): Promise<void> {
    const { promise, resolve, reject } = Promise.withResolvers<void>();
    this.#server.once("error", reject);
    this.#server.listen(this.#options.port, this.#options.address, resolve);
    await promise;
    this.#server.removeListener("error", reject);
    // Sixty guests must not wait for the build.
    await this.#assets.files().catch(() => undefined);
  }

  async close(): Promise<void> {
    const { promise, resolve } = Promise.withResolvers<void>();
    clearInterval(this.#looking);
    this.#server.close(() => resolve());
    this.#streams.close();
    this.#server.closeIdleConnections();
    setTimeout(() => this.#server.closeAllConnections(), LAST_WORDS_MS).unref();
    await promise;
  }

  async #answer(request: IncomingMessage, response: ServerResponse): Promise<void> {
    response.on("error", () => response.destroy());
    try {
      this.#pace("address", addressOf(request));
      // A browser that speaks TLS has compared the name with the certificate.
      const refusal = this.#options.tls === undefined ? hostRefusal(request, "network") : null;
      if (refusal !== null) throw new HttpError(refusal);
      const url = URL.parse(request.url ?? "/", "http://host");
      if (url === null) throw notFound();
      const [, operation] = /^\/guest\/([a-z-]{1,40})$/.exec(url.pathname) ?? [];
      if (operation === undefined) await this.#read(url.pathname, request, response);
      else await this.#guest(operation, request, response);
    } catch (error) {
      if (error instanceof TooMuch && !response.headersSent) response.setHeader("retry-after", error.seconds);
      if (response.headersSent) response.destroy();
      else sendJson(response, statusOf(error), failureOf(error));
    }
  }

  async #guest(operation: string, request: IncomingMessage, response: ServerResponse): Promise<void> {
    const { method } = request;
    this.#allowOrigin(request, response);
    if (method === "OPTIONS") return void response.writeHead(204, { ...pageHeaders(), ...PREFLIGHT }).end();
    const session = sessionOf(request);
    const { desk } = this.#options;
    const address = addressOf(request);
    if (session !== null) this.#pace("guest", session);
    if (method === "GET" && operation === "events") {
      const listen = (hear: Parameters<typeof desk.listen>[1]): (() => void) => desk.listen(session, hear);
      return this.#streams.add(response, { session: session ?? "", address, listen });
    }
    if (method !== "POST") throw notAllowed();
    if (operation === "enter") this.#pace("entries", address);
    if (operation === "register") this.#pace("registrations", address);
    if (operation === "present") {
      this.#pace("addressMessages", address);
      this.#pace("guestMessages", session ?? address);
    }
    const bytesMax = LARGE.has(operation) ? REQUEST_BYTES_MAX : SMALL_BYTES_MAX;
    this.#reserve(Math.min(Number(request.headers["content-length"] ?? bytesMax) || 0, bytesMax), response);
    const work = async (body: unknown, hooks: Omit<Parameters<typeof desk.call>[2], "session">): Promise<unknown> =>
      await desk.call(operation, body, { session, ...hooks });
    await answerOperation(work, request, response, bytesMax);
  }

  async #read(pathname: string, request: IncomingMessage, response: ServerResponse): Promise<void> {
    if (request.method !== "GET" && request.method !== "HEAD") throw notAllowed();
    const isAsset = pathname.startsWith("/assets/");
    if (isAsset || pathname.startsWith("/files/")) {
      const refusal = readRefusal(request);
      if (refusal !== null) throw new HttpError(refusal);
      if (!isAsset) return await sendFile(this.#options.desk, pathname.slice(7), response);
      const isPacked =
        /\bgzip\b/.test(String(request.headers["accept-encoding"])) && !/\.(woff2|webp|png)$/.test(pathname);
      return await this.#assets.send(pathname.slice(8), response, isPacked);
    }
    if (/\.\w+$/.test(pathname) || /^\/(guest|node|downloads)\//.test(pathname)) throw notFound();
    const nonce = randomBytes(16).toString("base64url");
    const html = pageHtml(await this.#assets.files(), nonce, pathname, true);
    const { "cross-origin-opener-policy": opener = "", ...headers } = pageHeaders(nonce, CONNECT);
    // Browsers complain of it over plain HTTP.
    const secure = this.#options.tls === undefined ? {} : { "cross-origin-opener-policy": opener };
    sendText(response, 200, html, "text/html", { ...headers, ...secure });
  }

  /** A page of another host goes on here when that one has died; no other site's page may ask. Programs that are no browser name no origin. */
  #allowOrigin({ headers }: IncomingMessage, response: ServerResponse): void {
    const { origin, host } = headers;
    response.setHeader("vary", "origin");
    if (origin === undefined) return;
    const isOwn = origin === `${this.#options.tls === undefined ? "http" : "https"}://${host}`;
    if (isOwn) return;
    this.#learnOrigins();
    if (!this.#origins.has(origin)) {
      const reason = "only pages of this contest's hosts may ask";
      throw new HttpError({ status: 403, code: "DIKAST_FOREIGN_ORIGIN", reason });
    }
    response.setHeader("access-control-allow-origin", origin);
  }

  #learnOrigins(): void {
    for (const { addresses } of this.#options.desk.others())
      for (const each of addresses) if (this.#origins.size < ORIGINS_MAX) this.#origins.add(originOf(each));
  }

  #pace(kind: keyof typeof TOLD, who: string): void {
    const seconds = this.#paces[kind].take(who, Date.now());
    if (seconds > 0) throw tooMuch(TOLD[kind], seconds);
  }

  #reserve(bytes: number, response: ServerResponse): void {
    if (this.#bodyBytes + bytes > this.#limits.bodyBytes)
      throw tooMuch("this host is busy with what others hand in", 2);
    this.#bodyBytes += bytes;
    response.on("close", () => (this.#bodyBytes -= bytes));
  }
}

const TOLD = {
  address: "too many requests come from your network at once",
  guest: "this browser asks too often",
  addressMessages: "too much is handed in from your network at once",
  guestMessages: "you hand in too often",
  entries: "too many guests come in from your network at once",
  registrations: "too many names are registered from your network at once",
} as const;

const PREFLIGHT = {
  "access-control-allow-methods": "GET, POST",
  "access-control-allow-headers": `content-type, ${OWN_HEADER}`,
  "access-control-max-age": "600",
};

function addressOf({ socket }: IncomingMessage): string {
  return askerAt(socket.remoteAddress);
}

function sessionOf({ headers }: IncomingMessage): string | null {
  const session = headers[OWN_HEADER];
  if (typeof session !== "string" || session === "") return null;
  if (session.length <= SESSION_CHARACTERS_MAX) return session;
  throw new HttpError({ status: 400, code: "DIKAST_API_MALFORMED", reason: "this is no session" });
}

function originOf(address: string): string {
  return URL.parse(address)?.origin ?? "";
}

function notAllowed(): HttpError {
  return new HttpError({ status: 405, code: "DIKAST_METHOD", reason: "GET and POST are all there is" });
}

/** @throws the system's error when the port is taken. */
export async function serveGuests(options: GuestServerOptions): Promise<GuestServer> {
  const server = new GuestServer(options);
  await server.listen();
  return server;
}
