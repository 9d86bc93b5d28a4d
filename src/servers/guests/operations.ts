/** Answers what a page sends to `/guest/`: operations, its event stream, and the requests that keep that going. */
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
/** For the requests that only keep a stream going. */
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

  /** A node verifies its link against the old manifest, and then asks that contest's sage for the successor. */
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
    const subscriber = { ...caller, service, request };
    if (method === "GET" && operation === "events") return this.#stream(subscriber, response);
    if (method !== "POST") throw methodNotAllowed("POST");
    if (operation === "echo") return await this.#echo(served, caller, request, response);
    if (operation === "poll")
      return this.#polls.answer(subscriber, parseJson(await readBody(request, TINY_BYTES_MAX)), response);
    if (operation === "host-card" && link !== undefined)
      return sendJson(response, 200, link.card(lastForwardedFor(request)));
    if (operation === "invitation") link?.noteVisitor(this.#proxies.clientOf(request), request.headers.host);
    const lane = laneOfOperation(operation);
    this.#lines.assign(response, service, lane);
    if (operation === "register") this.#admission.limitAddress("registrationsOfAddress", address);
    if (operation === "login" || operation === "account") this.#admission.limitAddress("loginsOfAddress", address);
    const isMessage = operation === "present" || operation === "deliver";
    // No guest may be late because of the others.
    const isUrgent = isMessage && service.isLastMinute?.(session) === true;
    if (isMessage) {
      if (!isUrgent) this.#admission.admitMessage(caller);
      this.#admission.limitOwn("messagesOfGuest", session ?? address);
    }
    const largeMax = isMessage && service.takesAnswers === true ? ANSWERS_REQUEST_BYTES_MAX : REQUEST_BYTES_MAX;
    const bytesMax = isLargeOperation(operation) ? largeMax : SMALL_BYTES_MAX;
    this.#reserve(Math.min(Number(request.headers["content-length"] ?? bytesMax) || 0, bytesMax), address, response);

    const entry = operation === "enter" ? await readBody(request, bytesMax) : undefined;
    const home = entry && !caller.isForwarded ? homeOfEntry(service, entry) : undefined;
    if (home !== undefined) return await served.forwarder?.forward(home, request, response, entry);
    if (operation === "enter") this.#admission.limitAddress("entriesOfAddress", address);

    // The other lanes have large replies, which must wait for the line.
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

  #onEntered(service: ContestService, address: string, reply: unknown): void {
    const team = service.teamOf?.((reply as { readonly session: string }).session);
    if (team !== undefined) this.#admission.refundEntry(address, team);
  }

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

function lastForwardedFor({ headers }: IncomingMessage): string | null {
  return headers["x-forwarded-for"]?.toString().split(",").at(-1)?.trim() ?? null;
}
