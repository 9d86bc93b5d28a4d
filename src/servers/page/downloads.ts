/** `GET /downloads/FILE`: streams a file to be saved, which may be larger than memory. */
import { createReadStream } from "node:fs";
import type { IncomingMessage, ServerResponse } from "node:http";
import path from "node:path";
import { pipeline } from "node:stream/promises";
import { statOf } from "../../../system/files/index.ts";
import { notFound } from "../http/responses.ts";
import { fileHeaders } from "../http/headers.ts";

/** Downloads are never displayed, because they contain text from contestants. */
const TYPE = "application/octet-stream";

export async function sendDownload(
  file: string | undefined,
  { method }: IncomingMessage,
  response: ServerResponse,
): Promise<void> {
  const found = file === undefined ? undefined : await statOf(file);
  if (file === undefined || found === undefined) throw notFound("this file has not been written yet");
  response.writeHead(200, {
    ...fileHeaders(TYPE),
    "content-type": TYPE,
    "content-length": found.size,
    // The node chooses the names, and they need no escaping.
    "content-disposition": dispositionOf(path.basename(file)),
    "cache-control": "no-store",
  });
  if (method === "HEAD") return void response.end();
  await pipeline(createReadStream(file, { end: Math.max(0, found.size - 1) }), response);
}

/** A header holds only ASCII, so any other name is percent-encoded (RFC 6266). */
function dispositionOf(name: string): string {
  const encoded = encodeURIComponent(name);
  return encoded === name ? `attachment; filename="${name}"` : `attachment; filename*=UTF-8''${encoded}`;
}
