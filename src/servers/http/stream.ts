/** The one writer of streaming responses: server-sent events and JSON Lines. */
import type { ServerResponse } from "node:http";
import { setInterval } from "../../../system/clock/index.ts";
import { toJson } from "../../../system/platform/index.ts";
import { type Headers, pageHeaders } from "./headers.ts";
import { sealOf } from "./responses.ts";

export interface StreamOptions {
  readonly format: keyof typeof FORMATS;
  readonly headers?: Headers;
  /** Without it, an idle stream stays silent. */
  readonly keepaliveMs?: number;
  /** A client is disconnected when this much output is waiting for it. */
  readonly unreadBytesMax?: number;
}

export type Write = (text: string) => void;

const FORMATS = {
  sse: { type: "text/event-stream; charset=utf-8", keepalive: ":\n\n", frame: (line: string) => `data: ${line}\n\n` },
  ndjson: { type: "application/x-ndjson", keepalive: "\n", frame: (line: string) => `${line}\n` },
} as const;
const UNREAD_BYTES_MAX = 16 * 1024 * 1024;

/** Starts a 200 response. Writing after the response has ended does nothing. A write returns its length. */
export function openStream(response: ServerResponse, options: StreamOptions): (text: string) => number {
  const { format, headers = pageHeaders(), keepaliveMs, unreadBytesMax = UNREAD_BYTES_MAX } = options;
  const { type, keepalive, frame } = FORMATS[format];
  // Without the last header, nginx holds events back until its buffer is full.
  response.writeHead(200, { ...headers, "content-type": type, "cache-control": "no-store", "x-accel-buffering": "no" });
  const write: Write = (text) => {
    if (response.writableLength > unreadBytesMax) response.destroy();
    else if (!response.destroyed && !response.writableEnded) response.write(text);
  };
  if (keepaliveMs !== undefined && !response.destroyed) {
    const timer = setInterval(() => write(keepalive), keepaliveMs).unref();
    response.on("close", () => clearInterval(timer));
  }
  const seal = sealOf(response);
  return (text) => {
    const sent = seal === undefined ? text : frame(seal(text).toString("base64"));
    write(sent);
    return sent.length;
  };
}

export function jsonLine(value: unknown): string {
  return `${toJson(value)}\n`;
}

const encoded = new WeakMap<object, string>();

/** An event that goes to hundreds of clients is encoded once. */
export function serverSentEvent(event: object): string {
  const text = encoded.get(event) ?? `data: ${jsonLine(event)}\n`;
  encoded.set(event, text);
  return text;
}
