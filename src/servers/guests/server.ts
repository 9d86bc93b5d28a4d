/**
 * The HTTP server for guests. It shares no cookie, token or session with the owner's page. A guest is identified by
 * what the browser signed, which `GuestService` checks. This file admits a request and finds its contest.
 * `operations.ts` answers what goes to `/guest/`, and `reads.ts` the rest.
 *
 * - `POST /guest/handshake` takes a secret, with which the page encrypts its calls (`epochs.ts`).
 * - `POST /guest/OPERATION` is such a call. `problem-file` gets a picture, and `entry-code` the registration token.
 * - `GET /guest/events` is one too, so browsers read it with `fetch` and not with EventSource.
 * - `POST /guest/echo` confirms a probe from that stream. `POST /guest/poll` replaces it behind some proxies.
 * - `POST /guest/host-card` and a WebSocket at `/nodes-5f0c19a2e7b4` let a node join with the link.
 * - `/sealed/NAME` is an encrypted statement, which any cache may keep.
 * - `/assets/…`, `/toolchains/…` and the page need no session.
 * - `POST /guest/contests` lists the contests at this address, for the page at `/home`.
 *
 * `src/api/operations/access.ts` says what each of these needs, and `reach.ts` which contests a request can reach.
 * Behind a load balancer, `forwarding.ts` brings a request to the machine that has its session. Those machines are
 * partners, the one with the session is its home, and a pipe is the stream between two of them. A request names its
 * contest with a path such as `/c/5f0c19a2e7b4`, or with `?contest=ID`.
 *
 * `Admission` applies the rate limits, `Lines` queues responses by priority, and `Turns` spreads requests over turns of
 * the event loop. A contest's `link` lets nodes join here.
 */
import type { IncomingMessage, ServerResponse } from "node:http";
import type { Duplex } from "node:stream";
import { setInterval } from "../../../system/clock/index.ts";
import { logFailure } from "../../../system/errors/index.ts";
import { ApiError } from "../../api/client/index.ts";
import { proxyAddress } from "../../api/views/index.ts";
import { contestPath, nodesPath, splitPath, successorPath } from "../../../protocol/model/contest-path.ts";
import type { NodeId } from "../../../protocol/model/index.ts";
import { scopeOf } from "../../node/network/index.ts";
import { foreignOrigin, isKnownHost, isOwnHost, OWN_HEADER } from "../http/guard.ts";
import { LOOPBACK, TrustedProxies } from "../http/proxies.ts";
import { clientOf } from "../http/rate-limiter.ts";
import { HttpServer, type HttpServerOptions } from "../http/server.ts";
import type { Client } from "../page/client-build.ts";
import { sendErrorOrPage } from "../page/error-page.ts";
import { Admission, type Visitor } from "./admission.ts";
import {
  type ClosedContests,
  type ContestService,
  notOnline,
  ReachedContests,
  replacedBy,
  type ServedContest,
} from "./contests.ts";
import { EntryCodes } from "./entry-code.ts";
import { Epochs } from "./epochs.ts";
import { Forwarder, restoreArrival } from "./forwarding.ts";
import { GUEST_LIMITS, type GuestLimits } from "./limits.ts";
import { Lines } from "./lines.ts";
import { TEST_HEADER } from "./link-tests.ts";
import { Operations } from "./operations.ts";
import { PublicUrl } from "./public-url.ts";
import { Arrival, type ArrivingRequest, type ProxyTraits } from "./reach.ts";
import { Reads } from "./reads.ts";
import { Streams } from "./streams.ts";
import { Turns } from "./turns.ts";

export interface GuestServerOptions extends Pick<HttpServerOptions, "port" | "tls"> {
  /** An IP address. Undefined listens on all of them. */
  readonly address?: string | undefined;
  /** What guests open, if that is a DNS name or a reverse proxy. */
  readonly url?: string | undefined;
  /** Address ranges, or `none`. By default, a server with a `url` trusts its own machine. */
  readonly trustedProxies?: string | undefined;
  readonly client: Pick<Client, "files">;
  /** The first contest's service, under the option's released name. {@link GuestServer.add} adds more. */
  readonly desk?: ContestService;
  /** The finished contests that are stored, and can be opened on request. */
  readonly closed?: ClosedContests | undefined;
  /** The proxies that have been set up for a port, even for contests that have stopped. */
  readonly proxiesAt?: (port: number) => readonly ProxyTraits[];
  readonly limits?: Partial<GuestLimits>;
  /** The folder with the downloads that guests are offered. */
  readonly downloads?: string | undefined;
  /** The registration token that guests get for the entry code. */
  readonly token?: string | null;
}

const OUT_OF_REACH =
  "Someone came from another network or through a tunnel, and was turned away. To let such people in, choose Elsewhere under Invite, or run `dikast invite --internet`.";
const ORIGINS_MAX = 500;
const LEARN_ORIGINS_MS = 3_000;

export class GuestServer {
  readonly epochs = new Epochs();
  readonly #options: GuestServerOptions;
  readonly #limits: GuestLimits;
  readonly #http: HttpServer;
  readonly #reads: Reads;
  readonly #operations: Operations;
  readonly #contests = new Set<ServedContest>();
  /** The contest and the partner of each incoming pipe. */
  readonly #pipes = new WeakMap<Duplex, { readonly service: ContestService; readonly peer: NodeId }>();
  readonly #url: PublicUrl | undefined;
  readonly #proxies: TrustedProxies;
  readonly #admission: Admission;
  readonly #streams: Streams;
  readonly #originTimer = setInterval(() => this.#learnOrigins(), LEARN_ORIGINS_MS).unref();

  /** Call `listen` next, or use `serveGuests`. */
  constructor(options: GuestServerOptions) {
    const { address, client, downloads, port, tls } = options;
    this.#options = options;
    this.#limits = { ...GUEST_LIMITS, ...options.limits };
    if (options.desk !== undefined) this.add(options.desk, options.token ?? null);
    this.#url = options.url === undefined ? undefined : new PublicUrl(options.url);
    this.#proxies = new TrustedProxies(options.trustedProxies || (options.url === undefined ? "" : LOOPBACK), () =>
      [...this.#contests].some(({ link }) => link?.trustsOwnProxy === true),
    );
    this.#admission = new Admission(this.#limits, (warning) => {
      for (const { service } of this.#contests) service.noteTurnedAway?.(warning);
    });

    const [limits, admission, proxies] = [this.#limits, this.#admission, this.#proxies];
    const lines = new Lines(proxies);
    const turns = new Turns();
    this.#streams = new Streams(limits, admission, lines);
    this.#operations = new Operations({
      epochs: this.epochs,
      limits,
      admission,
      proxies,
      lines,
      streams: this.#streams,
      turns,
    });
    this.#reads = new Reads({ client, downloads, limits, lines, url: this.#url, hasTls: tls !== undefined });

    this.#http = new HttpServer({
      address,
      port,
      tls,
      limits: this.#limits,
      isProxy: (remote) => this.#proxies.has(remote),
      onConnection: () => turns.noteConnection(),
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
      handle: async (url, request, response) => await this.#route(url, request, response),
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
    service: ContestService,
    token: string | null,
    publicOrigin: ServedContest["publicOrigin"] = () => undefined,
    link?: ServedContest["link"],
    reach?: ServedContest["reach"],
  ): () => void {
    const codes = new EntryCodes(token, this.#limits);
    const served = {
      service,
      codes,
      forwarder: service.partners && new Forwarder(service.partners),
      publicOrigin,
      reach,
      link,
      replaced: replacedBy(service),
      nodes: new Set<Duplex>(),
      origins: new Set<string>(),
    };
    this.#contests.add(served);
    return () => {
      this.#contests.delete(served);
      this.#disconnect(served);
    };
  }

  #disconnect({ service, forwarder, nodes }: ServedContest): void {
    forwarder?.close();
    this.#streams.end(service);
    for (const socket of nodes) socket.destroy();
  }

  /** @throws the system's error if the port is taken */
  async listen(): Promise<void> {
    await this.#http.listen();
    await this.#reads.buildPage();
  }

  /** Serves a connection that did not come in through this server's port. */
  accept(connection: Parameters<HttpServer["accept"]>[0]): void {
    this.#http.accept(connection);
  }

  /** Serves the requests for this contest that one of its machines passes on. */
  acceptForwarded(pipe: Duplex, service: ContestService, peer: NodeId): void {
    this.#pipes.set(pipe, { service, peer });
    this.#http.acceptForwarded(pipe);
  }

  /** The open contests that such a request would reach. */
  reachedBy(request: ArrivingRequest): readonly ContestService[] {
    return new ReachedContests(this.#contests, undefined, this.#arrivalOf(request)).open.map(({ service }) => service);
  }

  async close(): Promise<void> {
    clearInterval(this.#originTimer);
    for (const served of this.#contests) this.#disconnect(served);
    await this.#http.close();
  }

  async #route(url: URL, request: IncomingMessage, response: ServerResponse): Promise<void> {
    if (this.#pipes.has(request.socket)) this.#admitForwarded(request);
    const visitor = this.#visitorOf(request);
    const [base, pathname] = splitPath(this.#url?.withoutBase(url.pathname) ?? url.pathname);
    const contestId = url.searchParams.get("contest");
    const path = pathOf(base, contestId);
    const contests = this.#reachedBy(request);
    // Only the home knows whether the session is a team's, and so which limits apply.
    if (await this.#forwardToHome(contests, path, visitor, request, response)) return;

    this.#admission.admitRequest(visitor, this.#streams.countAt(visitor.address));
    // With TLS, the browser has already checked the name against the certificate.
    if (this.#options.tls === undefined) this.#checkHost(request);

    // Find the contest. Everything outside `/guest/` is a read.
    const served = await contests.at(path);
    if (served === undefined && contests.isFromOutside) this.#noteOutOfReach(contests, path);
    if (TEST_HEADER in request.headers) served?.link?.noteTest(request);
    const target = { base, pathname, path, served, contests };
    const [, operation] = /^\/guest\/([a-z-]{1,40})$/.exec(pathname) ?? [];
    if (operation === undefined) return await this.#reads.answer(target, visitor, request, response);

    this.#allowOrigin(served, contestId, request, response);
    if (operation === "contests") return await this.#operations.list(contests, visitor, request, response);
    // A link's long path that leads to no open contest may be that of a replaced one.
    if (served === undefined && base.length > path.length)
      return this.#operations.answerOldLink(target, operation, request, response);
    if (served === undefined) throw notOnline();
    await this.#operations.answer(served, operation, visitor, request, response);
  }

  /** Returns false unless a partner has the request's session. @throws ApiError */
  async #forwardToHome(
    contests: ReachedContests,
    path: string,
    { isForwarded }: Visitor,
    request: IncomingMessage,
    response: ServerResponse,
  ): Promise<boolean> {
    // The header begins with the tag of the machine that it is for.
    const header = request.headers[OWN_HEADER];
    if (isForwarded || typeof header !== "string") return false;
    const served = contests.openAt(path);
    const home = served?.service.partners?.issuerOf(header);
    if (home !== undefined) await served?.forwarder?.forward(home, request, response);
    return home !== undefined;
  }

  /** Checks each request on a pipe, because the partner may have lost its trust since it opened. @throws ApiError */
  #admitForwarded(request: IncomingMessage): void {
    const pipe = this.#pipes.get(request.socket);
    if (pipe?.service.partners?.isTrusted(pipe.peer) !== true) throw notOnline();
    restoreArrival(request);
  }

  /** The contests that a request may see, given the way by which it came. */
  #reachedBy(request: IncomingMessage): ReachedContests {
    const arrival = this.#arrivalOf(request);
    const pipe = this.#pipes.get(request.socket);
    if (pipe === undefined) return new ReachedContests(this.#contests, this.#options.closed, arrival);
    // One contest's standby has no say in the others on this server.
    return new ReachedContests(
      new Set([...this.#contests].filter(({ service }) => service === pipe.service)),
      undefined,
      arrival,
    );
  }

  #arrivalOf(request: ArrivingRequest): Arrival {
    const { proxiesAt, url, trustedProxies } = this.#options;
    return new Arrival(request, {
      enteredAddresses: [url ?? [], this.#publicOrigins()].flat(),
      proxies: [...this.#contests].flatMap(({ link }) => link?.proxy ?? []),
      rememberedProxies: proxiesAt?.(this.port) ?? [],
      hasNoProxy: trustedProxies === "none",
    });
  }

  /** Warns the organizer that an outsider asked for her contest, which she may have forgotten to open. */
  #noteOutOfReach({ open }: ReachedContests, path: string): void {
    for (const served of this.#contests) {
      const isAddressed = path === "" ? open.length === 0 : path === contestPath(served.service.contest);
      if (isAddressed && !open.includes(served)) served.service.noteTurnedAway?.(OUT_OF_REACH);
    }
  }

  /** The contest that a node's WebSocket is for. Pages of other sites can open one too, but they send an Origin. */
  #joinedBy(request: IncomingMessage): ServedContest | undefined {
    const { url = "", headers } = request;
    if (headers.origin !== undefined) return undefined;
    return this.#reachedBy(request).open.find(({ service, link, replaced }) => {
      if (link === undefined) return false;
      // Nodes of a contest that this one has replaced ask for its successor.
      const formerIds = [...replaced.keys(), ...(service.roundAliases ?? [])];
      return [nodesPath(service.contest), ...formerIds.map(successorPath)].some((path) => url.endsWith(path));
    });
  }

  /** Passes a node's WebSocket to its contest. */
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

  /** The team whose session the request has, in any contest. */
  #teamOf(request: IncomingMessage): string | undefined {
    const session = this.epochs.callOf(request)?.session ?? null;
    if (session === null) return undefined;
    return [...this.#contests].map(({ service }) => service.teamOf?.(session)).find((team) => team !== undefined);
  }

  #visitorOf(request: IncomingMessage): Visitor {
    const { address, isProxy } = this.#proxies.clientOf(request, this.#wasDecrypted(request));
    return {
      address: clientOf(this.#proxies.clientOf(request).address),
      from: isProxy ? proxyAddress(address) : address,
      session: this.epochs.callOf(request)?.session ?? null,
      team: this.#teamOf(request),
      isForwarded: this.#pipes.has(request.socket),
    };
  }

  /** A request for an HTTPS address that arrives as plain HTTP has passed a proxy, even if no header says so. */
  #wasDecrypted({ headers: { host, origin } }: IncomingMessage): boolean {
    if (this.#options.tls !== undefined) return false;
    const httpsOrigins = [this.#url?.origin ?? "", ...this.#publicOrigins()].filter((address) =>
      address.startsWith("https:"),
    );
    return httpsOrigins.some((address) => address === origin || new PublicUrl(address).isHost(host));
  }

  /** Refuses unknown host names, so that another site cannot point its own name here (DNS rebinding). */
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
    contestId: string | null,
    request: IncomingMessage,
    response: ServerResponse,
  ): void {
    const { origin, host } = request.headers;
    response.setHeader("vary", "origin");
    if (origin === undefined || origin === `${this.#options.tls === undefined ? "http" : "https"}://${host}`) return;
    if (origin === this.#url?.origin || this.#publicOrigins().includes(origin)) return;
    this.#learnOrigins();
    if (served === undefined || (!served.origins.has(origin) && contestId !== served.service.contest))
      throw foreignOrigin("only pages of this contest's hosts may send requests; behind a proxy, use --guests-url");
    response.setHeader("access-control-allow-origin", origin);
  }

  #publicOrigins(): readonly string[] {
    return [...this.#contests].flatMap(({ publicOrigin }) => publicOrigin() ?? []);
  }

  /** Remembers the other hosts' origins, because their pages come here once those hosts are gone. */
  #learnOrigins(): void {
    for (const { service, origins } of this.#contests)
      for (const address of service.others().flatMap(({ addresses }) => addresses))
        if (origins.size < ORIGINS_MAX) origins.add(URL.parse(address)?.origin ?? "");
  }
}

/** The path of the contest that a request names. A link's own path has more of the id's digits. */
function pathOf(base: string, contestId: string | null): string {
  if (contestId !== null) return contestPath(contestId);
  return base.startsWith("/c/") ? contestPath(base.slice(3)) : base;
}

/** @throws the system's error if the port is taken */
export async function serveGuests(options: GuestServerOptions): Promise<GuestServer> {
  const server = new GuestServer(options);
  await server.listen();
  return server;
}
