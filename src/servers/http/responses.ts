/** How the page's server answers. */
import type { ServerResponse } from "node:http";
import { pageHeaders, type Refusal } from "./guard.ts";

/** A request that cannot be done: what the page is told. */
export class HttpError extends Error {
  override readonly name = "HttpError";
  readonly status: number;
  readonly code: string;
  constructor({ status, code, reason }: Refusal) {
    super(reason);
    this.status = status;
    this.code = code;
  }
}

export interface Failure {
  readonly error: { readonly code: string; readonly message: string };
}

export function failureOf(error: unknown): Failure {
  const code = (error as { readonly code?: unknown } | null)?.code;
  const message = error instanceof Error ? error.message : String(error);
  return { error: { code: typeof code === "string" ? code : "DIKAST_FAILURE", message } };
}

/** 400 for what the asker can mend; 500 is a fault of this node. */
export function statusOf(error: unknown): number {
  if (error instanceof HttpError) return error.status;
  const { code } = failureOf(error).error;
  if (code === "DIKAST_FAILURE") return 500;
  return code === "DIKAST_API_BUSY" ? 503 : 400;
}

export function notFound(): HttpError {
  return new HttpError({ status: 404, code: "DIKAST_NOT_FOUND", reason: "there is nothing at this address" });
}

/** A part of an address. @throws HttpError */
export function decoded(part: string): string {
  try {
    return decodeURIComponent(part);
  } catch {
    throw notFound();
  }
}

export function sendText(
  response: ServerResponse,
  status: number,
  text: string,
  type = "text/plain",
  headers = pageHeaders(),
): void {
  const body = Buffer.from(text);
  response.writeHead(status, {
    ...headers,
    "content-type": `${type}; charset=utf-8`,
    "content-length": body.length,
    "cache-control": "no-store",
  });
  response.end(body);
}

export function sendJson(response: ServerResponse, status: number, value: unknown): void {
  sendText(response, status, JSON.stringify(value, jsonable), "application/json");
}

export function jsonable(_key: string, value: unknown): unknown {
  if (typeof value === "bigint") return value.toString();
  return value instanceof Uint8Array ? Buffer.from(value).toString("base64") : value;
}
