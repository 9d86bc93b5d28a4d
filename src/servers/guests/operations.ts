/**
 * Answers what a page sends to `/guest/`: operations, its event stream, and the requests that keep that going.
 *
 * The pages are those of *guests*, the contestants in a browser. `admission` applies the rate limits. A *line* is the
 * uplink or the local network, on which replies wait in *lanes* by priority. `turns` lets only a few requests run in
 * each turn of the event loop. *Partners* are the machines behind one load balancer, and a session's *home* is the one
 * that issued it. A contest's `link` lets nodes join here.
 */
import type { IncomingMessage, ServerResponse } from "node:http";
import { currentTime } from "../../../system/clock/index.ts";
import { toBase64 } from "../../../protocol/model/base64.ts";
import { jsonIn } from "../../../protocol/model/decoding.ts";
import { encodeMessage, type NodeId } from "../../../protocol/model/index.ts";
import { listRequest } from "../../api/operations/contest-list.ts";
import { parseRequest } from "../../api/operations/schemas.ts";
import { hostOfEntry, isLargeOperation } from "../../api/service/index.ts";
import { OWN_HEADER } from "../http/guard.ts";
import { pageHeaders } from "../http/headers.ts";
import { answerOperation } from "../http/operation-requests.ts";
import type { TrustedProxies } from "../http/proxies.ts";
import { ANSWERS_REQUEST_BYTES_MAX, parseJson, readBody, REQUEST_BYTES_MAX } from "../http/request-body.ts";
import { httpError, methodNotAllowed, sendJson } from "../http/responses.ts";
import { openStream, serverSentEvent, type Write } from "../http/stream.ts";
import type { Admission, Caller, Visitor } from "./admission.ts";
import { type ContestService, notOnline, type ReachedContests, type ServedContest, type Target } from "./contests.ts";
import type { GuestLimits } from "./limits.ts";
import { laneOfOperation, type Lines } from "./lines.ts";
import { listContests, withOwnContest } from "./listing.ts";
import { Polls } from "./polls.ts";
import { sendReply } from "./replies.ts";
import type { Streams, Subscriber } from "./streams.ts";
import type { Turns } from "./turns.ts";

const SMALL_BYTES_MAX = 64 * 1024;
/** The limit for the requests that only keep a stream going. */
const TINY_BYTES_MAX = 200;
const REPLY_KEEPALIVE_MS = 4_000;
/** A sleeping phone reads nothing, so it is disconnected early. The keepalive lets pages notice a failed host. */
const STREAM = { format: "sse", keepaliveMs: 5_000, unreadBytesMax: 1024 * 1024 } as const;
const PREFLIGHT = {
  "access-control-allow-methods": "GET, POST",
  "access-control-allow-headers": `content-type, ${OWN_HEADER}`,
  "access-control-max-age": "600",
};

export interface OperationParts {
  readonly limits: GuestLimits;
  readonly admission: Admission;
  readonly proxies: TrustedProxies;
  readonly lines: Lines;
  readonly streams: Streams;
  readonly turns: Turns;
}

export class Operations {
  readonly #limits: GuestLimits;
  readonly #admission: Admission;
  readonly #proxies: TrustedProxies;
  readonly #lines: Lines;
  readonly #streams: Streams;
  readonly #turns: Turns;
  readonly #polls: Polls;
  /** The bytes that are reserved for the bodies of all requests under way. */
  #bodyBytes = 0;

  constructor({ limits, admission, proxies, lines, streams, turns }: OperationParts) {
    this.#limits = limits;
    this.#admission = admission;
    this.#proxies = proxies;
    this.#lines = lines;
    this.#streams = streams;
    this.#turns = turns;
    this.#polls = new Polls(streams, limits);
  }

  /** Answers `POST /guest/contests`. Only wrong logins count against the limit of the client's address. */
  async list(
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

  /**
   * Answers a node whose link is for a contest that has been replaced. The node verifies its link against the old
   * contest's signed rules (the manifest), and then asks the organizer's node for the successor.
   */
  answerOldLink(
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

  /** Answers one operation of an open contest. @throws ApiError */
  async answer(
    served: ServedContest,
    operation: string,
    caller: Visitor,
    request: IncomingMessage,
    response: ServerResponse,
  ): Promise<void> {
    const { service, codes, link } = served;
    const { method } = request;
    if (method === "OPTIONS") return void response.writeHead(204, { ...pageHeaders(), ...PREFLIGHT }).end();
    const { address, session } = caller;
    if (session !== null) this.#admission.limitOwn("ofGuest", session);

    // The event stream, and the requests that the contest's service does not answer.
    const subscriber = { ...caller, service, request };
    if (method === "GET" && operation === "events") return this.#stream(subscriber, response);
    if (method !== "POST") throw methodNotAllowed("POST");
    if (operation === "echo") return await this.#echo(served, caller, request, response);
    if (operation === "poll")
      return this.#polls.answer(subscriber, parseJson(await readBody(request, TINY_BYTES_MAX)), response);
    if (operation === "host-card" && link !== undefined)
      return sendJson(response, 200, link.card(lastForwardedFor(request)));

    if (operation === "invitation") link?.noteVisitor(this.#proxies.clientOf(request), request.headers.host);

    // The rate limits. `present` and `deliver` carry a guest's signed messages, such as submissions.
    const lane = laneOfOperation(operation);
    this.#lines.assign(response, service, lane);
    if (operation === "register") this.#admission.limitAddress("registrationsOfAddress", address);
    if (operation === "login" || operation === "account") this.#admission.limitAddress("loginsOfAddress", address);
    const isMessage = operation === "present" || operation === "deliver";
    // In a guest's last minute, her messages skip the shared limits and the queue, so others cannot make her late.
    const isUrgent = isMessage && service.isLastMinute?.(session) === true;
    if (isMessage) {
      if (!isUrgent) this.#admission.admitMessage(caller);
      this.#admission.limitOwn("messagesOfGuest", session ?? address);
    }

    // The size limit. A submission of answer files may be larger than a program.
    const largeMax = isMessage && service.takesAnswers === true ? ANSWERS_REQUEST_BYTES_MAX : REQUEST_BYTES_MAX;
    const bytesMax = isLargeOperation(operation) ? largeMax : SMALL_BYTES_MAX;
    this.#reserve(Math.min(Number(request.headers["content-length"] ?? bytesMax) || 0, bytesMax), address, response);

    // A request to enter has no session yet, so its body says which partner it is meant for.
    const entry = operation === "enter" ? await readBody(request, bytesMax) : undefined;
    const home = entry && !caller.isForwarded ? homeOfEntry(service, entry) : undefined;
    if (home !== undefined) return await served.forwarder?.forward(home, request, response, entry);
    if (operation === "enter") this.#admission.limitAddress("entriesOfAddress", address);

    // Only an urgent reply is kept alive while it is computed. The other lanes' replies must wait for the line.
    const isKeptAlive = lane === "urgent" && request.url?.endsWith("&keepalive") === true;
    await answerOperation(
      async (body, hooks) => {
        if (!isUrgent) await this.#turns.wait(isMessage);
        if (operation === "entry-code") return codes.redeem(body, address, currentTime());
        const reply = await service.call(operation, body, { session, address: subscriber.from, ...hooks });
        if (operation === "enter") this.#onEntered(service, address, reply);
        if (operation === "login") this.#admission.refundLogin(address);
        return reply;
      },
      entry ?? request,
      response,
      bytesMax,
      async (reply) => await sendReply(response, operation, reply),
      isKeptAlive ? REPLY_KEEPALIVE_MS : undefined,
    );
  }

  /** A session that turns out to be a team's counts against the team, and not against its address. */
  #onEntered(service: ContestService, address: string, reply: unknown): void {
    const team = service.teamOf?.((reply as { readonly session: string }).session);
    if (team !== undefined) this.#admission.refundEntry(address, team);
  }

  /** A page confirms a probe from its stream, which measures the line. A partner's probe is passed on to it. */
  async #echo(
    { service, forwarder }: ServedContest,
    { isForwarded }: Visitor,
    request: IncomingMessage,
    response: ServerResponse,
  ): Promise<void> {
    const body = await readBody(request, TINY_BYTES_MAX);
    const { id, at } = (parseJson(body) ?? {}) as { id?: unknown; at?: unknown };
    if (typeof id !== "string" || !Number.isSafeInteger(at)) throw httpError(400, "the confirmation is invalid");
    const issuer = isForwarded ? undefined : service.partners?.issuerOf(id);
    if (issuer !== undefined) return await forwarder?.forward(issuer, request, response, body);
    this.#lines.of(request, service)?.probes.confirm(id.slice(service.partners?.tag.length), at as number);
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

  /** Reserves memory for a request's body until its response closes. @throws ApiError if too little is left */
  #reserve(bytes: number, address: string, response: ServerResponse): void {
    if (this.#bodyBytes + bytes > this.#limits.bodyBytes) {
      const limit = `${this.#limits.bodyBytes / 2 ** 20} MiB of uploads at a time`;
      throw this.#admission.turnAway(address, "this host is busy with other submissions", limit, 2);
    }
    this.#bodyBytes += bytes;
    response.on("close", () => (this.#bodyBytes -= bytes));
  }
}

/** The partner that a request to enter is meant for. */
function homeOfEntry({ partners }: ContestService, body: Buffer): NodeId | undefined {
  // A malformed request is refused later, once it has counted against its address.
  const { entry } = (jsonIn(new TextDecoder().decode(body)) ?? {}) as { readonly entry?: unknown };
  const host = typeof entry === "string" ? hostOfEntry(Buffer.from(entry, "base64")) : undefined;
  return partners?.list().find((partner) => partner === host);
}

/** The client's address according to the nearest proxy, or null. */
function lastForwardedFor({ headers }: IncomingMessage): string | null {
  return headers["x-forwarded-for"]?.toString().split(",").at(-1)?.trim() ?? null;
}
