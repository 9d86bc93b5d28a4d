/** `GET /downloads/FILE`: a file of the node's, to be saved; it may be larger than memory. */
import { createReadStream } from "node:fs";
import { stat } from "node:fs/promises";
import type { IncomingMessage, ServerResponse } from "node:http";
import path from "node:path";
import { pipeline } from "node:stream/promises";
import { HttpError } from "../http/responses.ts";
import { fileHeaders } from "../http/guard.ts";

/** Never shown: what contestants wrote is in it. */
const TYPE = "application/octet-stream";

/** `place`: undefined where there is none. */
export async function sendDownload(
  place: string | undefined,
  { method }: IncomingMessage,
  response: ServerResponse,
): Promise<void> {
  const found = place === undefined ? undefined : await stat(place).catch(() => undefined);
  if (place === undefined || found === undefined)
    throw new HttpError({ status: 404, code: "DIKAST_NOT_FOUND", reason: "this file has not been written yet" });
  response.writeHead(200, {
    ...fileHeaders(TYPE),
    "content-type": TYPE,
    "content-length": found.size,
    // Names are ours: letters, digits, `-`, `_` and dots.
    "content-disposition": `attachment; filename="${path.basename(place)}"`,
    "cache-control": "no-store",
  });
  if (method === "HEAD") return void response.end();
  await pipeline(createReadStream(place, { end: Math.max(0, found.size - 1) }), response);
}
