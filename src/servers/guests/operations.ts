/**
 * Answers what a guest's page sends to `/guest/`: operations, its event stream, and the requests that keep that going.
 *
 * `admission` applies the rate limits. A *line* is the uplink or the local network, on which replies wait in *lanes* by
 * priority. `turns` lets only a few requests run in each turn of the event loop. *Partners* are the machines behind one
 * load balancer, and a session's *home* is the one that issued it. Calls are encrypted with the secret of an *epoch*. A
 * contest's `link` lets nodes join here.
 */
import type { IncomingMessage, ServerResponse } from "node:http";
import * as v from "valibot";
import { currentTime } from "../../../system/clock/index.ts";
import { toBase64 } from "../../../protocol/model/base64.ts";
import { encodeMessage } from "../../../protocol/model/index.ts";
import { CALL_SECRET_BYTES } from "../../../protocol/model/sealed-call.ts";
import { ApiError, malformed } from "../../api/client/index.ts";
import { listRequest } from "../../api/operations/contest-list.ts";
import { base64, parseRequest, text } from "../../api/operations/schemas.ts";
import { isLargeOperation } from "../../api/service/index.ts";
import { OWN_HEADER } from "../http/guard.ts";
import { pageHeaders } from "../http/headers.ts";
import { answerOperation } from "../http/operation-requests.ts";
import type { TrustedProxies } from "../http/proxies.ts";
import { ANSWERS_REQUEST_BYTES_MAX, parseJson, readBody, REQUEST_BYTES_MAX } from "../http/request-body.ts";
import { decoded, httpError, methodNotAllowed, notFound, sealResponse, sendJson } from "../http/responses.ts";
import { openStream, serverSentEvent } from "../http/stream.ts";
import type { Admission, Caller, Visitor } from "./admission.ts";
import { type ContestService, notOnline, type ReachedContests, type ServedContest, type Target } from "./contests.ts";
import type { Epochs, ProvenCall } from "./epochs.ts";
import type { GuestLimits } from "./limits.ts";
import { laneOfFile, laneOfOperation, type Lines } from "./lines.ts";
import { listContests } from "./listing.ts";
import { Polls } from "./polls.ts";
import { sendReply, sendSharedFile } from "./replies.ts";
import type { Streams, Subscriber } from "./streams.ts";
import type { Turns } from "./turns.ts";

const SMALL_BYTES_MAX = 64 * 1024;
/** The limit for the requests that only keep a stream going. */
const TINY_BYTES_MAX = 200;
const HANDSHAKE_BYTES_MAX = 400;
const FILE_REQUEST_BYTES_MAX = 8 * 1024;
const REPLY_KEEPALIVE_MS = 4_000;
/** A sleeping phone reads nothing, so it is disconnected early. The keepalive lets pages notice a failed host. */
const STREAM = { format: "sse", keepaliveMs: 5_000, unreadBytesMax: 1024 * 1024 } as const;
const PREFLIGHT = {
  "access-control-allow-methods": "GET, POST",
  "access-control-allow-headers": `content-type, ${OWN_HEADER}`,
  "access-control-max-age": "600",
};

const handshakeRequest = v.object({ sealed: base64 });
/** `address` is `/files/FOLDER/PATH`, as a statement has it. */
const downloadRequest = v.object({ address: v.pipe(text(4096), v.startsWith("/files/")) });

export interface OperationParts {
  readonly epochs: Epochs;
  readonly limits: GuestLimits;
  readonly admission: Admission;
  readonly proxies: TrustedProxies;
  readonly lines: Lines;
  readonly streams: Streams;
  readonly turns: Turns;
}

export class Operations {
  readonly #epochs: Epochs;
  readonly #limits: GuestLimits;
  readonly #admission: Admission;
  readonly #proxies: TrustedProxies;
  readonly #lines: Lines;
  readonly #streams: Streams;
  readonly #turns: Turns;
  readonly #polls: Polls;
  /** The bytes that are reserved for the bodies of all requests under way. */
  #bodyBytes = 0;

  constructor({ epochs, limits, admission, proxies, lines, streams, turns }: OperationParts) {
    this.#epochs = epochs;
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
    const list = await listContests(contests, body, address);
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
    const { service, link } = served;
    const { method } = request;
    if (method === "OPTIONS") return void response.writeHead(204, { ...pageHeaders(), ...PREFLIGHT }).end();
    if (method !== "POST" && !(method === "GET" && operation === "events")) throw methodNotAllowed("POST");

    // These need no encryption, because their replies are the same for anyone who has the address.
    if (operation === "handshake") return await this.#shakeHands(service, request, response);
    if (operation === "echo") return await this.#echo(served, caller, request, response);
    if (operation === "host-card" && link !== undefined)
      return sendJson(response, 200, link.card(lastForwardedFor(request)));
    if (operation === "invitation") link?.noteVisitor(this.#proxies.clientOf(request), request.headers.host);
    const call = this.#epochs.callOf(request);
    if (call === undefined) {
      if (operation === "enter" && request.headers[OWN_HEADER] === undefined) throw outdatedPage();
      if (operation !== "invitation" || request.headers[OWN_HEADER] !== undefined) throw unknownEpoch();
      return await this.#operate(served, operation, caller, undefined, request, response);
    }

    sealResponse(response, call.sealed.seal);
    const subscriber = { ...caller, service, request };
    // A problem may have hundreds of input files, so only the larger allowance of a team or an address applies to them.
    if (operation === "problem-file") return await this.#download(subscriber, call, response);
    if (caller.session !== null) this.#admission.limitOwn("ofGuest", caller.session);
    if (method === "GET") return this.#stream(subscriber, response);
    if (operation === "poll")
      return this.#polls.answer(subscriber, parseJson(await readCall(call, request, TINY_BYTES_MAX)), response);
    await this.#operate(served, operation, caller, call, request, response);
  }

  /** Takes a page's secret, which is encrypted for this host's key. */
  async #shakeHands(service: ContestService, request: IncomingMessage, response: ServerResponse): Promise<void> {
    this.#lines.assign(response, service, "urgent");
    const { sealed } = parseRequest(handshakeRequest, parseJson(await readBody(request, HANDSHAKE_BYTES_MAX)));
    await this.#turns.wait(false);
    const secret = service.unseal(sealed);
    if (secret.length !== CALL_SECRET_BYTES) throw malformed(`the secret must have ${CALL_SECRET_BYTES} bytes`);
    await sendReply(response, "handshake", { type: "epoch", epoch: this.#epochs.open(secret, service.partners?.tag) });
  }

  /** Sends a picture, a PDF or an attachment. */
  async #download({ service, from, request }: Subscriber, call: ProvenCall, response: ServerResponse): Promise<void> {
    if (call.session === null) throw unknownEpoch();
    const { address } = parseRequest(downloadRequest, parseJson(await readCall(call, request, FILE_REQUEST_BYTES_MAX)));
    const [folder = "", ...rest] = address.slice("/files/".length).split("/").map(decoded);
    const file = await service.file(folder, rest.join("/"), from);
    if (file === undefined) throw notFound();
    this.#lines.assign(response, service, laneOfFile(file.path));
    await sendSharedFile(response, call.sealed, file.bytes);
  }

  /** Passes an operation to the contest's service. */
  async #operate(
    { service, codes }: ServedContest,
    operation: string,
    caller: Visitor,
    call: ProvenCall | undefined,
    request: IncomingMessage,
    response: ServerResponse,
  ): Promise<void> {
    const { address, from, session } = caller;

    // The rate limits. `present` and `deliver` carry a guest's signed messages, such as submissions.
    const lane = laneOfOperation(operation);
    this.#lines.assign(response, service, lane);
    if (operation === "enter") this.#admission.limitAddress("entriesOfAddress", address);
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
    const plain = await (call === undefined ? readBody(request, bytesMax) : readCall(call, request, bytesMax));

    // Only an urgent reply is kept alive while it is computed. The other lanes' replies must wait for the line.
    const isKeptAlive = lane === "urgent" && request.url?.endsWith("&keepalive") === true;
    await answerOperation(
      async (body, hooks) => {
        if (!isUrgent) await this.#turns.wait(isMessage);
        if (operation === "entry-code") return codes.redeem(body, address, currentTime());
        const reply = await service.call(operation, body, { session, address: from, ...hooks });
        if (operation === "enter" && call !== undefined) return this.#onEntered(service, call, address, reply);
        if (operation === "login") this.#admission.refundLogin(address);
        return reply;
      },
      plain,
      response,
      bytesMax,
      async (reply) => await sendReply(response, operation, reply),
      isKeptAlive ? REPLY_KEEPALIVE_MS : undefined,
    );
  }

  /** Ties the call's epoch to the new session, and returns the reply without it. */
  #onEntered(service: ContestService, { epoch }: ProvenCall, address: string, entered: unknown): object {
    const { session, ...reply } = entered as { readonly session: string };
    this.#epochs.enter(epoch, session);
    // A session that turns out to be a team's counts against the team, and not against its address.
    const team = service.teamOf?.(session);
    if (team !== undefined) this.#admission.refundEntry(address, team);
    return reply;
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
    let write: ReturnType<typeof openStream> | undefined;
    const sendEvent = (event: object): number => (write ??= openStream(response, STREAM))(serverSentEvent(event));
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

/** @throws ApiError */
async function readCall({ sealed }: ProvenCall, request: IncomingMessage, bytesMax: number): Promise<Buffer> {
  return sealed.open(await readBody(request, bytesMax));
}

/** A page of 0.11.0 enters unencrypted. It cannot reload itself, and shows the host's words only for this code. */
function outdatedPage(): ApiError {
  const message = "dikast has been upgraded, so reload this page now, despite the advice here; your drafts are kept";
  return new ApiError("DIKAST_GUEST_PACE", message);
}

/** A page answers this code by entering again. */
function unknownEpoch(): ApiError {
  return new ApiError("DIKAST_GUEST_UNKNOWN", "this browser has no session with this host; reload the page");
}

/** The client's address according to the nearest proxy, or null. */
function lastForwardedFor({ headers }: IncomingMessage): string | null {
  return headers["x-forwarded-for"]?.toString().split(",").at(-1)?.trim() ?? null;
}
