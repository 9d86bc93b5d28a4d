/** Sends a large file, or the range of it that resumes a download (RFC 9110, section 14). */
import { open } from "node:fs/promises";
import type { IncomingHttpHeaders, ServerResponse } from "node:http";
import { monotonicTime } from "../../../system/clock/index.ts";
import { fileHeaders, type Headers } from "../http/headers.ts";
import { writeBody } from "../http/responses.ts";

const TYPE = "application/octet-stream";
/** A client that reads nothing for this long is disconnected. */
const STALLED_MS = 60_000;
/** The downloads of a lane take turns by chunks, so on a full line small ones keep each of them alive. */
const CHUNK_BYTES = 16 * 1024;

export interface LargeFileOptions {
  readonly headers?: Headers;
  /** Called after each chunk, with the time that the client took to accept it. */
  readonly afterChunk?: (blockedMs: number) => void;
}

/** Undefined for the whole file, which is also a valid answer to any other kind of range. */
function rangeOf(headers: IncomingHttpHeaders, size: number, etag: string): { start: number; end: number } | undefined {
  const [, first, last] = /^bytes=(\d{1,15})-(\d{1,15})?$/.exec(headers.range ?? "") ?? [];
  if (first === undefined || (headers["if-range"] ?? etag) !== etag) return undefined;
  return { start: Number(first), end: Math.min(size - 1, Number(last ?? size)) };
}

export async function sendLargeFile(response: ServerResponse, path: string, options: LargeFileOptions): Promise<void> {
  await using file = await open(path);
  const { size, mtimeMs } = await file.stat();
  const etag = `"${size}-${Math.floor(mtimeMs)}"`;
  const range = rangeOf(response.req.headers, size, etag);
  if (range !== undefined && range.start > range.end)
    return void response.writeHead(416, { ...fileHeaders(TYPE), "content-range": `bytes */${size}` }).end();
  // The file may still be growing, and must not exceed the length that was announced.
  const { start, end } = range ?? { start: 0, end: size - 1 };
  response.writeHead(range === undefined ? 200 : 206, {
    ...fileHeaders(TYPE),
    ...options.headers,
    ...(range && { "content-range": `bytes ${start}-${end}/${size}` }),
    "content-type": TYPE,
    "content-length": end + 1 - start,
    "cache-control": "no-store",
    "accept-ranges": "bytes",
    etag,
  });
  if (response.req.method === "HEAD" || size === 0) return void response.end();
  // If nothing is left to send, the download is waiting for its turn on this host's line, and not for its client.
  response.setTimeout(STALLED_MS, () => void (response.writableLength > 0 && response.destroy()));
  const chunks = file.createReadStream({ autoClose: false, start, end, highWaterMark: CHUNK_BYTES });
  for await (const chunk of chunks as AsyncIterable<Buffer>) {
    await writeBody(response, chunk);
    const writtenMs = monotonicTime();
    await drained(response);
    if (response.destroyed) return;
    options.afterChunk?.(monotonicTime() - writtenMs);
  }
  response.end();
}

async function drained(response: ServerResponse): Promise<void> {
  if (response.destroyed || !response.writableNeedDrain) return;
  const { promise, resolve } = Promise.withResolvers<void>();
  response.on("drain", resolve).on("close", resolve);
  await promise;
  response.off("drain", resolve).off("close", resolve);
}
