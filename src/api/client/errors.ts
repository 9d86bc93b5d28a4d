/** The one error class of the API: handlers throw it, servers send it, and the socket client throws it again. */
import { realCause } from "../../../protocol/model/errors.ts";
import type { ErrorDetails } from "../../../protocol/model/error-details.ts";

export interface ApiErrorOptions extends ErrorOptions {
  /** The HTTP status, if it does not follow from the code. */
  readonly status?: number;
  /** Extra HTTP headers, such as `retry-after`. */
  readonly headers?: Readonly<Record<string, string>>;
  readonly details?: ErrorDetails | undefined;
}

/** A request was refused or could not be carried out. `code` is stable; docs/reference/errors.md lists all codes. */
export class ApiError extends Error {
  override readonly name = "ApiError";
  readonly code: string;
  readonly status: number | undefined;
  readonly headers: Readonly<Record<string, string>>;
  readonly details: ErrorDetails | undefined;

  constructor(code: string, message: string, { status, headers = {}, details, ...options }: ApiErrorOptions = {}) {
    super(message, options);
    this.code = code;
    this.status = status;
    this.headers = headers;
    this.details = details;
  }
}

export function malformed(message: string): ApiError {
  return new ApiError("DIKAST_API_MALFORMED", message);
}

/** A command has met a running process of another release, which cannot do what it asks. */
export function otherRelease(running: string, stopWith = "dikast stop --all"): ApiError {
  const message = `dikast ${running} is running with this data directory and cannot do this for another version`;
  return new ApiError("DIKAST_LOCKED", `${message}; stop it with \`${stopWith}\`, and start it with this version`);
}

/** How a state machine refuses a command. Socket commands receive it as their reply. */
export interface Failed {
  readonly type: "failed";
  readonly code: string;
  readonly reason: string;
  readonly details?: ErrorDetails;
}

/** Turns a machine's refusal into an error: `not-joined` becomes `DIKAST_NOT_JOINED`. */
export function refused(failed: Failed): ApiError {
  const code = `DIKAST_${failed.code.toUpperCase().replaceAll("-", "_")}`;
  return new ApiError(code, failed.reason, { cause: failed, details: failed.details });
}

/** Whether the node does not know a request. Every release words that in one of these ways. */
export function isUnknownRequest(error: unknown): boolean {
  return /there is no (operation|command) "|not a valid admin command/.test(String(error));
}

/** The codes with which a node says that it has no such answer in its role, before the start, or while it is closed. */
const UNAVAILABLE: ReadonlySet<string> = new Set([
  "DIKAST_NOT_AN_ORGANIZER",
  "DIKAST_NOT_A_SAGE",
  "DIKAST_NOT_JOINED",
  "DIKAST_READ_ONLY",
]);

/** Whether the node has no answer to give, as opposed to having failed to give it. */
export function isUnavailable(error: unknown): boolean {
  return isUnknownRequest(error) || UNAVAILABLE.has(errorBody(error).code);
}

/** A rejection handler that returns `fallback` if the node has no such answer, and throws any other error again. */
export function ifUnavailable<T>(fallback: T): (error: unknown) => T {
  return (error) => {
    if (isUnavailable(error)) return fallback;
    throw error;
  };
}

/** What a client is told about any error. */
export function errorBody(thrown: unknown): {
  readonly code: string;
  readonly message: string;
  readonly details?: ErrorDetails;
} {
  const error = realCause(thrown);
  const code = (error as { readonly code?: unknown } | null)?.code;
  const message = error instanceof Error ? error.message : String(error);
  const details = error instanceof ApiError ? error.details : undefined;
  return { code: typeof code === "string" ? code : "DIKAST_FAILURE", message, ...(details && { details }) };
}
