/**
 * Passes a request that the load balancer has brought to the wrong machine on to the guest's home. That machine treats
 * it as if the balancer had chosen it: it applies its own rights and limits, and sees the same client.
 *
 * *Partners* are the organizer's machines behind one balancer, and a guest's *home* is the one that has her session. A
 * *pipe* is a stream between two partners, which carries plain HTTP.
 */
import type { Agent, IncomingHttpHeaders, IncomingMessage, ServerResponse } from "node:http";
import process from "node:process";
import type { Duplex } from "node:stream";
import * as v from "valibot";
import { logRoutine, NETWORK_ERRORS } from "../../../system/errors/index.ts";
import type { NodeId } from "../../../protocol/model/index.ts";
import { ApiError } from "../../api/client/index.ts";
import { parseRequest } from "../../api/operations/schemas.ts";
import type { Partners } from "../../api/service/index.ts";
import { parseJson } from "../http/request-body.ts";
import { httpError } from "../http/responses.ts";

const http = process.getBuiltinModule("node:http");

/** This header has both ends of the connection on which the request first arrived. It counts only on a pipe. */
const ARRIVAL_HEADER = "x-dikast-arrival";
const arrival = v.object({
  remoteAddress: v.optional(v.string()),
  localAddress: v.optional(v.string()),
  localPort: v.optional(v.number()),
});
/** These describe one connection, and not the request or the response. */
const HOP_HEADERS = ["connection", "expect", "keep-alive", "te", "trailer", "transfer-encoding", "upgrade"];
/** Opening a pipe costs a round trip, so some wait for the next request. */
const IDLE_PIPES_MAX = 128;

export class Forwarder {
  readonly #partners: Partners;
  readonly #agent: Agent;

  constructor(partners: Partners) {
    this.#partners = partners;
    this.#agent = new http.Agent({ keepAlive: true, maxFreeSockets: IDLE_PIPES_MAX });
    // The agent pools pipes as it would sockets. A request's `host` is the partner's id.
    this.#agent.createConnection = ({ host }, done): undefined => {
      const finish = done as (error: unknown, pipe?: Duplex) => void;
      partners.open(host as NodeId).then((pipe) => finish(null, pipe), finish);
    };
  }

  /** `body` is given if it has been read already. @throws ApiError if the partner fails before it has answered */
  async forward(partner: NodeId, request: IncomingMessage, response: ServerResponse, body?: Buffer): Promise<void> {
    const answer = await this.#send(partner, request, response, body);
    if (answer === undefined) throw homeLost();
    relay(answer, response);
  }

  /**
   * Answers with a file that a partner has. It may be a moment ahead of this machine or, during an upgrade, have
   * other scripts. Returns false if none has it.
   */
  async forwardToAny(request: IncomingMessage, response: ServerResponse): Promise<boolean> {
    for (const partner of this.#partners.list()) {
      const answer = await this.#send(partner, request, response);
      if (answer !== undefined && (answer.statusCode ?? 500) < 400) {
        relay(answer, response);
        return true;
      }
      answer?.resume();
    }
    return false;
  }

  close(): void {
    this.#agent.destroy();
  }

  /** Returns the partner's response, or undefined if the partner fails or the client has left. */
  async #send(
    partner: NodeId,
    request: IncomingMessage,
    response: ServerResponse,
    body?: Buffer,
  ): Promise<IncomingMessage | undefined> {
    if (response.closed) return undefined;
    const { method, socket, url: path } = request;
    const { remoteAddress, localAddress, localPort } = socket;
    const headers = withoutHopHeaders(request.headers);
    headers[ARRIVAL_HEADER] = JSON.stringify({ remoteAddress, localAddress, localPort });
    // The home would read a body without a length or chunks as a request of its own.
    const hasBody = method === "POST";
    if (!hasBody) delete headers["content-length"];

    const { promise, resolve } = Promise.withResolvers<IncomingMessage | undefined>();
    const outgoing = http.request(
      { agent: this.#agent, host: partner, setHost: false, method, path, headers },
      resolve,
    );
    const cancel = (): void => void outgoing.destroy();
    response.on("close", cancel);
    outgoing.on("close", () => response.off("close", cancel));
    outgoing.on("error", (error) => {
      logRoutine([NETWORK_ERRORS, "Error"], "pass on a guest's request")(error);
      // The rest of the body must be read, or the client would not get the error.
      request.resume();
      resolve(undefined);
    });
    if (hasBody && body === undefined) request.pipe(outgoing);
    else outgoing.end(body);
    return await promise;
  }
}

/** Makes a pipe look like the connection on which its current request first arrived. @throws ApiError */
export function restoreArrival({ headers, socket }: IncomingMessage): void {
  const header = headers[ARRIVAL_HEADER];
  if (typeof header !== "string") throw httpError(400, "the request does not say where it came from");
  const { remoteAddress, localAddress, localPort } = parseRequest(arrival, parseJson(Buffer.from(header)));
  Object.assign(socket, { remoteAddress, localAddress, localPort });
}

function relay(answer: IncomingMessage, response: ServerResponse): void {
  response.writeHead(answer.statusCode ?? 502, withoutHopHeaders(answer.headers));
  // A stream that was cut off must not look complete.
  answer.on("error", () => response.destroy());
  answer.pipe(response);
}

function withoutHopHeaders(headers: IncomingHttpHeaders): IncomingHttpHeaders {
  return Object.fromEntries(Object.entries(headers).filter(([name]) => !HOP_HEADERS.includes(name)));
}

/** A page answers this code by entering again, and repeats the request. A balancer sees no fault of this machine. */
function homeLost(): ApiError {
  return new ApiError("DIKAST_GUEST_UNKNOWN", "the machine with this browser's session does not answer");
}
