/**
 * The HTTP server for guests: contestants who open a link. It shares no cookie, token or session with the owner's page.
 * A guest is identified by what the browser signed, which `GuestService` checks.
 *
 * - `POST /guest/OPERATION` works as on the owner's page, with the session in the header `x-dikast`.
 * - `POST /guest/entry-code` trades the short entry code for the registration token, without a session.
 * - `GET /guest/events` needs the same header, so browsers read it with `fetch` and not with EventSource.
 * - `POST /guest/echo` confirms a probe from that stream. `POST /guest/poll` replaces it behind some proxies.
 * - `POST /guest/host-card` and a WebSocket at `/nodes-5f0c19a2e7b4` let a node join with the link.
 * - `/sealed/NAME` is an encrypted statement, which any cache may keep.
 * - `/files/…`, `/assets/…`, `/toolchains/…` and the page need no session. A restricted file's address is a secret.
 * - `POST /guest/contests` lists the contests at this address, for the page at `/home`.
 *
 * `src/api/operations/access.ts` says what each of these needs, and `reach.ts` which contests a request can reach.
 * A request names its contest with a path such as `/c/5f0c19a2e7b4`, or with `?contest=ID`.
 */
import { randomBytes } from "node:crypto";
import type { IncomingMessage, ServerResponse } from "node:http";
import type { Duplex } from "node:stream";
import { currentTime, setInterval } from "../../../system/clock/index.ts";
import { logFailure } from "../../../system/errors/index.ts";
import { toBase64 } from "../../../protocol/model/base64.ts";
import { encodeMessage } from "../../../protocol/model/index.ts";
import { ApiError } from "../../api/client/index.ts";
import { type GuestRoute, ROUTE_ACCESS } from "../../api/operations/access.ts";
import { listRequest } from "../../api/operations/contest-list.ts";
import { parseRequest } from "../../api/operations/schemas.ts";
import { isLargeOperation } from "../../api/service/index.ts";
import { proxyAddress } from "../../api/views/index.ts";
import { contestPath, HOME_PATH, nodesPath, splitPath, successorPath } from "../../../protocol/model/contest-path.ts";
import { scopeOf } from "../../node/network/index.ts";
import { checkRead, foreignOrigin, isKnownHost, isOwnHost, OWN_HEADER } from "../http/guard.ts";
import { fileHeaders, pageHeaders } from "../http/headers.ts";
import { answerOperation } from "../http/operation-requests.ts";
import { LOOPBACK, TrustedProxies } from "../http/proxies.ts";
import { clientOf } from "../http/rate-limiter.ts";
import { ANSWERS_REQUEST_BYTES_MAX, parseJson, readBody, REQUEST_BYTES_MAX } from "../http/request-body.ts";
import { acceptsGzip, httpError, methodNotAllowed, notFound, send, sendJson } from "../http/responses.ts";
import { HttpServer, type HttpServerOptions } from "../http/server.ts";
import { openStream, serverSentEvent, type Write } from "../http/stream.ts";
import { Assets } from "../page/assets.ts";
import type { Client } from "../page/client-build.ts";
import { sendErrorOrPage } from "../page/error-page.ts";
import { sendFile } from "../page/files.ts";
import { HTML_TYPE, pageHtml, typeOf } from "../page/page-html.ts";
import { Admission, type Caller } from "./admission.ts";
import {
  type ClosedContests,
  type Desk,
  notOnline,
  ReachedContests,
  replacedBy,
  type ServedContest,
} from "./contests.ts";
import { Downloads } from "./downloads.ts";
import { EntryCodes } from "./entry-code.ts";
import { GUEST_LIMITS, type GuestLimits } from "./limits.ts";
import { listContests, withOwnContest } from "./listing.ts";
import { Polls } from "./polls.ts";
import { PublicUrl } from "./public-url.ts";
import { Arrival } from "./reach.ts";
import { Streams, type Subscriber } from "./streams.ts";
import { Toolchains } from "./toolchains.ts";
import { Turns } from "./turns.ts";
import { SERVICE_WORKER, SERVICE_WORKER_PATH } from "./service-worker.ts";
import { laneOfOperation, laneOfPath, Lines } from "./lines.ts";
import { sendReply } from "./replies.ts";

export interface GuestServerOptions extends Pick<HttpServerOptions, "port" | "tls"> {
  /** An IP address. Undefined listens on all of them. */
  readonly address?: string | undefined;
  /** What guests open, if that is a DNS name or a reverse proxy. */
  readonly url?: string | undefined;
  /** Address ranges, or `none`. By default, a server with a `url` trusts its own machine. */
  readonly trustedProxies?: string | undefined;
  readonly client: Pick<Client, "files">;
  /** The first contest. {@link GuestServer.add} adds more. */
  readonly desk?: Desk;
  readonly closed?: ClosedContests | undefined;
  readonly limits?: Partial<GuestLimits>;
  /** The folder with the downloads that guests are offered. */
  readonly downloads?: string | undefined;
  /** The registration token that guests get for the entry code. */
  readonly token?: string | null;
}

interface Target {
  /** The home page's or a contest's path as the request has it, and the rest. */
  readonly base: string;
  readonly pathname: string;
  /** The path of the contest that the request names in any way. */
  readonly path: string;
  readonly served: ServedContest | undefined;
  readonly contests: ReachedContests;
}

type ReadRoute = Exclude<GuestRoute, `/guest/${string}` | "nodes' WebSocket">;

const SESSION_LENGTH_MAX = 200;
const SMALL_BYTES_MAX = 64 * 1024;
/** For the requests that only keep a stream going. */
const TINY_BYTES_MAX = 200;
const REPLY_KEEPALIVE_MS = 4_000;
const SEALED_TYPE = "application/octet-stream";
const SEALED_HEADERS = { ...fileHeaders(SEALED_TYPE), "cache-control": "max-age=604800, immutable" };
const OUT_OF_REACH =
  "Someone came from another network or through a tunnel, and was turned away. To let such people in, choose Elsewhere under Invite, or run `dikast invite --internet`.";
const ORIGINS_MAX = 500;
const LEARN_ORIGINS_MS = 3_000;
/** A sleeping phone reads nothing, so it is disconnected early. The keepalive lets pages notice a failed host. */
const STREAM = { format: "sse", keepaliveMs: 5_000, unreadBytesMax: 1024 * 1024 } as const;
/** Scripts may connect to any host, because hosts come and go while a page is open. */
const CONNECT = "'self' http: https:";
const PREFLIGHT = {
  "access-control-allow-methods": "GET, POST",
  "access-control-allow-headers": `content-type, ${OWN_HEADER}`,
  "access-control-max-age": "600",
};

export class GuestServer {
  readonly #options: GuestServerOptions;
  readonly #limits: GuestLimits;
  readonly #http: HttpServer;
  readonly #assets: Assets;
  readonly #downloads: Downloads;
  readonly #toolchains: Toolchains;
  readonly #contests = new Set<ServedContest>();
  readonly #url: PublicUrl | undefined;
  readonly #proxies: TrustedProxies;
  readonly #lines: Lines;
  readonly #admission: Admission;
  readonly #streams: Streams;
  readonly #polls: Polls;
  readonly #learning = setInterval(() => this.#learnOrigins(), LEARN_ORIGINS_MS).unref();
  readonly #turns = new Turns();
  #bodyBytes = 0;

  /** Call `listen` next, or use `serveGuests`. */
  constructor(options: GuestServerOptions) {
    const { address, port, tls } = options;
    this.#options = options;
    this.#limits = { ...GUEST_LIMITS, ...options.limits };
    this.#assets = new Assets(options.client);
    this.#downloads = new Downloads(options.downloads);
    this.#toolchains = new Toolchains(this.#limits);
    if (options.desk !== undefined) this.add(options.desk, options.token ?? null);
    this.#url = options.url === undefined ? undefined : new PublicUrl(options.url);
    this.#proxies = new TrustedProxies(options.trustedProxies || (options.url === undefined ? "" : LOOPBACK), () =>
      [...this.#contests].some(({ link }) => link?.trustsOwnProxy === true),
    );
    this.#lines = new Lines(this.#proxies);
    this.#admission = new Admission(this.#limits, (warning) => {
      for (const { desk } of this.#contests) desk.noteTurnedAway?.(warning);
    });
    this.#streams = new Streams(this.#limits, this.#admission, this.#lines);
    this.#polls = new Polls(this.#streams, this.#limits);
    this.#http = new HttpServer({
      address,
      port,
      tls,
      limits: this.#limits,
      isProxy: (remote) => this.#proxies.has(remote),
      onConnection: () => this.#turns.noteConnection(),
      holderOf: (request) => this.#teamOf(request),
      onCrowded: (remote) => {
        const limit = `${this.#limits.connectionsOfAddress} connections`;
        return this.#admission.turnAway(clientOf(remote), "too many connections are open from your network", limit, 2);
      },
      upgrades: {
        wants: (request) => this.#joinedBy(request) !== undefined,
        take: (request, socket, head) => this.#takeNode(request, socket, head),
      },
      sendError: sendErrorOrPage,
      handle: async (url, request, response) => {
        const caller = { address: this.#clientOf(request), session: sessionOf(request), team: this.#teamOf(request) };
        this.#admission.admitRequest(caller, this.#streams.countAt(caller.address));
        // With TLS, the browser has already checked the name against the certificate.
        if (tls === undefined) this.#checkHost(request);
        await this.#route(url, caller, request, response);
      },
    });
  }

  get port(): number {
    return this.#http.port;
  }

  get isUnused(): boolean {
    return this.#contests.size === 0;
  }

  /** Serves a contest until the returned function is called. */
  add(
    desk: Desk,
    token: string | null,
    publicOrigin: ServedContest["publicOrigin"] = () => undefined,
    link?: ServedContest["link"],
    reach?: ServedContest["reach"],
  ): () => void {
    const codes = new EntryCodes(token, this.#limits);
    const served = {
      desk,
      codes,
      publicOrigin,
      reach,
      link,
      replaced: replacedBy(desk),
      nodes: new Set<Duplex>(),
      origins: new Set<string>(),
    };
    this.#contests.add(served);
    return () => {
      this.#contests.delete(served);
      this.#disconnect(served);
    };
  }

  #disconnect({ desk, nodes }: ServedContest): void {
    this.#streams.end(desk);
    for (const socket of nodes) socket.destroy();
  }

  /** @throws the system's error if the port is taken */
  async listen(): Promise<void> {
    await this.#http.listen();
    // Sixty guests should not have to wait for the build.
    await this.#assets.files().catch(logFailure("build the guests' page"));
  }

  /** Serves a request that came over a channel. */
  accept(connection: Parameters<HttpServer["accept"]>[0]): void {
    this.#http.accept(connection);
  }

  async close(): Promise<void> {
    clearInterval(this.#learning);
    for (const served of this.#contests) this.#disconnect(served);
    await this.#http.close();
  }

  async #route(url: URL, caller: Caller, request: IncomingMessage, response: ServerResponse): Promise<void> {
    const [base, pathname] = splitPath(this.#url?.withoutBase(url.pathname) ?? url.pathname);
    const named = url.searchParams.get("contest");
    const path = pathOf(base, named);
    const contests = this.#reachedBy(request);
    const served = path === "" ? contests.front() : await contests.at(path);
    if (served === undefined && contests.isFromOutside) this.#noteOutOfReach(contests, path);
    const target = { base, pathname, path, served, contests };
    const [, operation] = /^\/guest\/([a-z-]{1,40})$/.exec(pathname) ?? [];
    if (operation === undefined) return await this.#read(target, request, response);

    this.#allowOrigin(served, named, request, response);
    if (operation === "contests") return await this.#list(contests, caller, request, response);
    if (served === undefined && base.length > path.length)
      return this.#answerOldLink(target, operation, request, response);
    if (served === undefined) throw notOnline();
    await this.#operation(served, operation, caller, request, response);
  }

  #reachedBy(request: IncomingMessage): ReachedContests {
    const { url, closed, trustedProxies } = this.#options;
    const given = [url ?? [], this.#publicOrigins()].flat();
    return new ReachedContests(this.#contests, closed, new Arrival(request, given, trustedProxies === "none"));
  }

  /** The visitor is told nothing, but the organizer may have forgotten to open her contest. */
  #noteOutOfReach({ open }: ReachedContests, path: string): void {
    for (const served of this.#contests) {
      const isWanted = path === "" ? open.length === 0 : path === contestPath(served.desk.contest);
      if (isWanted && !open.includes(served)) served.desk.noteTurnedAway?.(OUT_OF_REACH);
    }
  }

  async #list(
    contests: ReachedContests,
    { address }: Caller,
    request: IncomingMessage,
    response: ServerResponse,
  ): Promise<void> {
    if (request.method !== "POST") throw methodNotAllowed("POST");
    const body = parseRequest(listRequest, parseJson(await readBody(request, SMALL_BYTES_MAX)));
    if (body.login !== undefined) this.#admission.limitAddress("loginsOfAddress", address);
    const list = await listContests(contests, withOwnContest(body, request.headers.referer), address);
    const isRightLogin = body.login !== undefined && body.code === undefined && list.found?.length !== 0;
    if (isRightLogin) this.#admission.refundLogin(address);
    sendJson(response, 200, list);
  }

  /** A node verifies its link against the old manifest, and then asks that contest's sage for the successor. */
  #answerOldLink(
    { contests, path }: Target,
    operation: string,
    request: IncomingMessage,
    response: ServerResponse,
  ): void {
    const { served, manifest } = contests.successorOf(path) ?? {};
    if (manifest !== undefined && operation === "invitation")
      return sendJson(response, 200, { manifest: toBase64(encodeMessage(manifest)), authorities: [] });
    if (served?.link === undefined || operation !== "host-card") throw notOnline();
    sendJson(response, 200, served.link.card(lastForwardedFor(request)));
  }

  async #operation(
    { desk, codes, link }: ServedContest,
    operation: string,
    caller: Caller,
    request: IncomingMessage,
    response: ServerResponse,
  ): Promise<void> {
    const { method } = request;
    if (method === "OPTIONS") return void response.writeHead(204, { ...pageHeaders(), ...PREFLIGHT }).end();
    const { address, session } = caller;
    if (session !== null) this.#admission.limitOwn("ofGuest", session);
    const subscriber = { ...caller, desk, request, from: this.#addressOf(request) };
    if (method === "GET" && operation === "events") return this.#stream(subscriber, response);
    if (method !== "POST") throw methodNotAllowed("POST");
    if (operation === "echo") return await this.#echo(desk, request, response);
    if (operation === "poll")
      return this.#polls.answer(subscriber, parseJson(await readBody(request, TINY_BYTES_MAX)), response);
    if (operation === "host-card" && link !== undefined)
      return sendJson(response, 200, link.card(lastForwardedFor(request)));
    if (operation === "invitation") link?.noteVisitor(this.#proxies.clientOf(request), request.headers.host);
    const lane = laneOfOperation(operation);
    this.#lines.assign(response, desk, lane);
    if (operation === "enter") this.#admission.limitAddress("entriesOfAddress", address);
    if (operation === "register") this.#admission.limitAddress("registrationsOfAddress", address);
    if (operation === "login") this.#admission.limitAddress("loginsOfAddress", address);
    const isMessage = operation === "present" || operation === "deliver";
    // No guest may be late because of the others.
    const isUrgent = isMessage && desk.isLastMinute?.(session) === true;
    if (isMessage) {
      if (!isUrgent) this.#admission.admitMessage(caller);
      this.#admission.limitOwn("messagesOfGuest", session ?? address);
    }
    const largeMax = isMessage && desk.takesAnswers === true ? ANSWERS_REQUEST_BYTES_MAX : REQUEST_BYTES_MAX;
    const bytesMax = isLargeOperation(operation) ? largeMax : SMALL_BYTES_MAX;
    this.#reserve(Math.min(Number(request.headers["content-length"] ?? bytesMax) || 0, bytesMax), address, response);
    // The other lanes have large replies, which must wait for the line.
    const isKeptAlive = lane === "urgent" && request.url?.endsWith("&keepalive") === true;
    await answerOperation(
      async (body, hooks) => {
        if (!isUrgent) await this.#turns.wait(isMessage);
        if (operation === "entry-code") return codes.redeem(body, address, currentTime());
        const reply = await desk.call(operation, body, { session, address: subscriber.from, ...hooks });
        if (operation === "enter") this.#onEntered(desk, address, reply);
        if (operation === "login") this.#admission.refundLogin(address);
        return reply;
      },
      request,
      response,
      bytesMax,
      async (reply) => await sendReply(response, operation, reply),
      isKeptAlive ? REPLY_KEEPALIVE_MS : undefined,
    );
  }

  #onEntered(desk: Desk, address: string, reply: unknown): void {
    const team = desk.teamOf?.((reply as { readonly session: string }).session);
    if (team !== undefined) this.#admission.refundEntry(address, team);
  }

  async #echo(desk: Desk, request: IncomingMessage, response: ServerResponse): Promise<void> {
    const { id, at } = (parseJson(await readBody(request, TINY_BYTES_MAX)) ?? {}) as { id?: unknown; at?: unknown };
    if (typeof id !== "string" || !Number.isSafeInteger(at)) throw httpError(400, "the confirmation is invalid");
    this.#lines.of(request, desk)?.probes.confirm(id, at as number);
    response.writeHead(204).end();
  }

  #stream(subscriber: Subscriber, response: ServerResponse): void {
    // The stream opens with the first event, so that an unknown session still gets an error response.
    let write: Write | undefined;
    const sendEvent = (event: object): number => {
      const text = serverSentEvent(event);
      (write ??= openStream(response, STREAM))(text);
      return text.length;
    };
    const outlet = { send: sendEvent, end: (): void => void response.end(), isImmediate: true };
    response.on("close", this.#streams.open(subscriber, outlet));
  }

  /** The contest that a node's WebSocket is for. Pages of other sites can open one too, but they send an Origin. */
  #joinedBy(request: IncomingMessage): ServedContest | undefined {
    const { url = "", headers } = request;
    if (headers.origin !== undefined) return undefined;
    return this.#reachedBy(request).open.find(
      ({ desk, link, replaced }) =>
        link !== undefined &&
        [nodesPath(desk.contest), ...Array.from(replaced.keys(), successorPath)].some((end) => url.endsWith(end)),
    );
  }

  #takeNode(request: IncomingMessage, socket: Duplex, head: Buffer): void {
    const served = this.#joinedBy(request);
    socket.on("error", () => socket.destroy());
    if (served?.link === undefined) return void socket.destroy();
    served.nodes.add(socket);
    socket.on("close", () => served.nodes.delete(socket));
    const { address, isProxy } = this.#proxies.clientOf(request);
    // A node behind a tunnel would otherwise pass for one on this machine, and get its short timeouts.
    const isHidden = isProxy || (scopeOf(address) === "local" && !isOwnHost(request.headers.host));
    served.link
      .accept({ request, socket, head, from: isHidden ? undefined : address })
      .catch(logFailure("accept a node through the link"));
  }

  async #read(target: Target, request: IncomingMessage, response: ServerResponse): Promise<void> {
    if (request.method !== "GET" && request.method !== "HEAD") throw methodNotAllowed("GET, HEAD");
    const { base, pathname, served, contests } = target;
    // A page that was opened at the bare address belongs to the contest that is current, or was there first.
    const owner = served ?? (base === "" ? (contests.current() ?? contests.open[0]) : undefined);
    const desk = owner?.desk;
    this.#lines.assign(response, desk, laneOfPath(pathname));

    const route = readRouteOf(pathname);
    const name = pathname.slice(route?.length);
    switch (route) {
      case "page":
        return await this.#sendPage(target, response);
      case "service worker":
        return send(response, 200, typeOf(pathname), SERVICE_WORKER, pageHeaders());
      case "/assets/":
        checkRead(request);
        return await this.#assets.send(name, response, acceptsGzip(response) && !/\.(woff2|webp|png)$/.test(name));
      case "/install/":
        return await this.#downloads.answer(name, this.#clientOf(request), response);
      case "/toolchains/":
        checkRead(request);
        return await this.#toolchains.answer(served?.desk, name, response);
      case "/sealed/": {
        const sealed = desk?.sealedFile?.(name);
        if (sealed === undefined) throw notFound();
        return send(response, 200, SEALED_TYPE, sealed, SEALED_HEADERS);
      }
      case "/files/": {
        checkRead(request);
        const file: Desk["file"] = async (folder, path) => await desk?.file(folder, path, this.#addressOf(request));
        return await sendFile({ file }, name, response);
      }
      case undefined:
        throw notFound();
    }
  }

  async #sendPage({ base, pathname, path, served, contests }: Target, response: ServerResponse): Promise<void> {
    const prefix = this.#url?.base ?? "";
    const successor = served === undefined ? contests.successorOf(path)?.served : undefined;
    const isLink = base.length > path.length && served !== undefined;
    if (isLink || successor !== undefined || (base === "" && (served === undefined || served !== contests.front()))) {
      // Browsers carry the fragment, with its token or login, over to the new address.
      const place = successor ? contestPath(successor.desk.contest) : served === undefined ? HOME_PATH : path;
      const location = prefix + place + pathname;
      return void response.writeHead(302, { ...pageHeaders(), "cache-control": "no-store", location }).end();
    }
    if (served === undefined && base !== HOME_PATH) throw notOnline();
    const nonce = randomBytes(16).toString("base64url");
    const html = pageHtml(await this.#assets.recentFiles(), nonce, pathname, true, prefix + base, served?.desk.contest);
    const headers = { ...pageHeaders(nonce, CONNECT) };
    // Browsers warn about this header over plain HTTP.
    if (this.#options.tls === undefined && this.#url?.origin.startsWith("https:") !== true)
      delete headers["cross-origin-opener-policy"];
    send(response, 200, HTML_TYPE, html, headers);
  }

  #teamOf({ headers }: IncomingMessage): string | undefined {
    const session = headers[OWN_HEADER];
    if (typeof session !== "string") return undefined;
    return [...this.#contests].map(({ desk }) => desk.teamOf?.(session)).find((team) => team !== undefined);
  }

  #clientOf(request: IncomingMessage): string {
    return clientOf(this.#proxies.clientOf(request).address);
  }

  /** The whole address, where `#clientOf` has only the network of an IPv6 address. */
  #addressOf(request: IncomingMessage): string {
    const { address, isProxy } = this.#proxies.clientOf(request, this.#wasDecrypted(request));
    return isProxy ? proxyAddress(address) : address;
  }

  /** A request for an HTTPS address that arrives as plain HTTP has passed a proxy, even if no header says so. */
  #wasDecrypted({ headers: { host, origin } }: IncomingMessage): boolean {
    if (this.#options.tls !== undefined) return false;
    const secure = [this.#url?.origin ?? "", ...this.#publicOrigins()].filter((each) => each.startsWith("https:"));
    return secure.some((each) => each === origin || new PublicUrl(each).isHost(host));
  }

  /** Stops DNS rebinding. */
  #checkHost({ headers: { host } }: IncomingMessage): void {
    if (isKnownHost(host, "network") || this.#url?.isHost(host) === true) return;
    if (this.#publicOrigins().some((origin) => new PublicUrl(origin).isHost(host))) return;
    const message =
      "open the exact link that the organizers gave you. Organizers: to use this name, enter it on the Invite page, or give it with `--guests-url`";
    throw new ApiError("DIKAST_FOREIGN_HOST", message, { status: 403 });
  }

  /**
   * Admits pages of the contest's hosts, and programs that send no Origin. A page may have been opened by a name that
   * its host never announced, so it can also identify itself by the contest's id, which unrelated sites do not know.
   */
  #allowOrigin(
    served: ServedContest | undefined,
    named: string | null,
    request: IncomingMessage,
    response: ServerResponse,
  ): void {
    const { origin, host } = request.headers;
    response.setHeader("vary", "origin");
    if (origin === undefined || origin === `${this.#options.tls === undefined ? "http" : "https"}://${host}`) return;
    if (origin === this.#url?.origin || this.#publicOrigins().includes(origin)) return;
    this.#learnOrigins();
    if (served === undefined || (!served.origins.has(origin) && named !== served.desk.contest))
      throw foreignOrigin("only pages of this contest's hosts may send requests; behind a proxy, use --guests-url");
    response.setHeader("access-control-allow-origin", origin);
  }

  #publicOrigins(): readonly string[] {
    return [...this.#contests].flatMap(({ publicOrigin }) => publicOrigin() ?? []);
  }

  #learnOrigins(): void {
    for (const { desk, origins } of this.#contests)
      for (const address of desk.others().flatMap(({ addresses }) => addresses))
        if (origins.size < ORIGINS_MAX) origins.add(URL.parse(address)?.origin ?? "");
  }

  #reserve(bytes: number, address: string, response: ServerResponse): void {
    if (this.#bodyBytes + bytes > this.#limits.bodyBytes) {
      const limit = `${this.#limits.bodyBytes / 2 ** 20} MiB of uploads at a time`;
      throw this.#admission.turnAway(address, "this host is busy with other submissions", limit, 2);
    }
    this.#bodyBytes += bytes;
    response.on("close", () => (this.#bodyBytes -= bytes));
  }
}

/** The row of the access table for a path that browsers read. Undefined if it has none. */
function readRouteOf(pathname: string): ReadRoute | undefined {
  const folder = /^\/[a-z]+\//.exec(pathname)?.[0] ?? "";
  if (Object.hasOwn(ROUTE_ACCESS, folder)) return folder as ReadRoute;
  if (pathname === SERVICE_WORKER_PATH) return "service worker";
  const isView = !/\.\w+$/.test(pathname) && !["/guest/", "/node/", "/downloads/"].includes(folder);
  return isView ? "page" : undefined;
}

/** The path of the contest that a request names. A link's own path has more of the id's digits. */
function pathOf(base: string, named: string | null): string {
  if (named !== null) return contestPath(named);
  return base.startsWith("/c/") ? contestPath(base.slice(3)) : base;
}

function lastForwardedFor({ headers }: IncomingMessage): string | null {
  return headers["x-forwarded-for"]?.toString().split(",").at(-1)?.trim() ?? null;
}

function sessionOf({ headers }: IncomingMessage): string | null {
  const session = headers[OWN_HEADER];
  if (typeof session !== "string" || session === "") return null;
  if (session.length > SESSION_LENGTH_MAX) throw httpError(400, "the session is invalid");
  return session;
}

/** @throws the system's error if the port is taken */
export async function serveGuests(options: GuestServerOptions): Promise<GuestServer> {
  const server = new GuestServer(options);
  await server.listen();
  return server;
}
