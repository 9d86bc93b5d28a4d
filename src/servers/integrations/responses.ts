/** Responses of the integrations server. Errors have the Contest API's body: the status again, and a message. */
import type { ServerResponse } from "node:http";
import { splitPath } from "../../../protocol/model/contest-path.ts";
import { ApiError } from "../../api/client/index.ts";
import { DATA_HEADERS, type Headers } from "../http/headers.ts";
import { sendJson, tooManyRequests } from "../http/responses.ts";

export function sendData(response: ServerResponse, status: number, value: unknown, headers: Headers = {}): void {
  sendJson(response, status, value, { ...DATA_HEADERS, ...headers });
}

/** Any other code of an operation is a 400. */
const STATUSES: Readonly<Record<string, number>> = {
  DIKAST_DISQUALIFIED: 403,
  DIKAST_NOT_A_MEMBER: 403,
  DIKAST_NOT_A_PARTICIPANT: 403,
  DIKAST_NOT_AN_ORGANIZER: 403,
  DIKAST_NOT_YOURS: 403,
  DIKAST_TOO_MANY: 403,
  DIKAST_NO_SOURCE: 404,
  DIKAST_NOT_FOUND: 404,
  DIKAST_UNKNOWN_PROBLEM: 404,
  DIKAST_UNKNOWN_SUBMISSION: 404,
  DIKAST_UNKNOWN_TEAM: 404,
  DIKAST_ENDED: 409,
  DIKAST_NAME_TAKEN: 409,
  DIKAST_UNDECIDED: 409,
  DIKAST_ANSWER: 400,
  DIKAST_NOT_JOINED: 409,
  DIKAST_NOT_STARTED: 409,
  DIKAST_PAUSED: 409,
  DIKAST_START_PAUSED: 409,
  DIKAST_STARTED_ALREADY: 409,
  DIKAST_PROBLEM_SEALED: 409,
  DIKAST_SOURCE_TOO_LARGE: 413,
};

/** The codes of an overloaded node, each with the seconds to wait. */
const RETRY_SECONDS: Readonly<Record<string, number>> = { DIKAST_API_BUSY: 1, DIKAST_OUTBOX_FULL: 10 };

/** Gives an operation's refusal its HTTP status, and throws any other error unchanged. */
export function rethrowWithStatus(error: unknown): never {
  const { code, message = "", status } = (error ?? {}) as Partial<ApiError>;
  if (status !== undefined || typeof code !== "string" || !/^DIKAST_(?!FAILURE$)/.test(code)) throw error;
  const seconds = RETRY_SECONDS[code];
  if (seconds !== undefined) throw tooManyRequests(message, seconds, code);
  throw new ApiError(code, message, { status: STATUSES[code] ?? 400 });
}

/** An error without a status is this node's own failure. It is reported, and the client gets no details. */
export function sendFailure(response: ServerResponse, error: unknown, report: (error: unknown) => void): void {
  const known = error instanceof ApiError && error.status !== undefined ? error : undefined;
  if (known === undefined) report(error);
  if (response.headersSent) return void response.destroy();
  const { status = 500, message = "the node could not answer; its log has the cause", headers } = known ?? {};
  sendData(response, status, { code: status, message }, headers);
}

/** The contest's path with which the request began, if any. Links in the response begin with it too. */
export function baseOf({ req }: ServerResponse): string {
  return splitPath(req.url ?? "")[0];
}
