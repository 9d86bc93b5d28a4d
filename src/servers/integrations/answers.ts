/** How the server for tools answers. */
import type { ServerResponse } from "node:http";

/** What was asked for cannot be had: the answer says why. */
export class ToolsError extends Error {
  override readonly name = "ToolsError";
  readonly status: number;
  readonly headers: Readonly<Record<string, string>>;
  constructor(status: number, message: string, headers: Readonly<Record<string, string>> = {}) {
    super(message);
    this.status = status;
    this.headers = headers;
  }
}

export function notFound(what = "there is nothing at this address"): ToolsError {
  return new ToolsError(404, what);
}

/** Try again after so long. */
export function tooMuch(reason: string, seconds: number): ToolsError {
  return new ToolsError(429, reason, { "retry-after": String(Math.max(1, Math.ceil(seconds))) });
}

const COMMON = { "cache-control": "no-store", "x-content-type-options": "nosniff" } as const;
/** Nothing that is served here is a page. */
const NO_PAGE = { ...COMMON, "content-security-policy": "default-src 'none'; frame-ancestors 'none'" } as const;

export function headersOf(type: string, more: Readonly<Record<string, string>> = {}): Record<string, string> {
  return { ...NO_PAGE, "content-type": type, ...more };
}

export function sendBytes(
  response: ServerResponse,
  status: number,
  body: Uint8Array,
  headers: Readonly<Record<string, string>>,
): void {
  response.writeHead(status, { ...headers, "content-length": String(body.length) });
  // A HEAD request gets the headers alone.
  response.end(response.req.method === "HEAD" ? undefined : body);
}

export function sendJson(
  response: ServerResponse,
  status: number,
  value: unknown,
  headers: Readonly<Record<string, string>> = {},
): void {
  sendBytes(response, status, Buffer.from(JSON.stringify(value)), headersOf("application/json", headers));
}

/** As the Contest API wants it: the status again, and a sentence. */
export function sendFault(response: ServerResponse, error: unknown): void {
  if (response.headersSent) return void response.destroy();
  const known =
    error instanceof ToolsError ? error : new ToolsError(500, "this node could not answer; its log says why");
  sendJson(response, known.status, { code: known.status, message: known.message }, known.headers);
}
