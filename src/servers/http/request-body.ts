/** Reads a request's body, up to a limit. */
import type { IncomingMessage } from "node:http";
import { finished } from "node:stream/promises";
import { timeoutSignal } from "../../../system/clock/index.ts";
import { logRoutine, NETWORK_ERRORS } from "../../../system/errors/index.ts";
import { httpError } from "./responses.ts";

/** Fits a 1 MiB submission in base64 with its envelope. */
export const REQUEST_BYTES_MAX = 2 * 1024 * 1024;
/** The same for 4 MiB of answers to an output-only problem, as on the socket. */
export const ANSWERS_REQUEST_BYTES_MAX = 6 * 1024 * 1024;
const DISCARD_MS_MAX = 2000;

/**
 * Returns undefined if the body is too large. The rest is then read and discarded until the request times out, because
 * closing the connection while the client is still sending would also lose the response.
 * @throws if the client disconnects
 */
export async function bodyBytes(request: IncomingMessage, bytesMax: number): Promise<Buffer | undefined> {
  const isTooLarge = Number(request.headers["content-length"] ?? 0) > bytesMax;
  const parts: Buffer[] = [];
  let bytes = 0;
  // Breaking out of a plain loop over the request would close its connection.
  if (!isTooLarge)
    for await (const part of request.iterator({ destroyOnReturn: false })) {
      bytes += (part as Buffer).length;
      if (bytes > bytesMax) break;
      parts.push(part as Buffer);
    }
  if (!isTooLarge && bytes <= bytesMax) return Buffer.concat(parts);
  request.resume();
  // For such a client, the server closes the connection as soon as it has responded.
  if (request.headers.connection?.toLowerCase() === "close")
    await finished(request, { signal: timeoutSignal(DISCARD_MS_MAX) }).catch(
      logRoutine(NETWORK_ERRORS, "discard a request's body"),
    );
  return undefined;
}

/** @throws ApiError */
export async function readBody(request: IncomingMessage, bytesMax = REQUEST_BYTES_MAX): Promise<Buffer> {
  const bytes = await bodyBytes(request, bytesMax).catch(() => {
    throw httpError(400, "the connection closed in the middle of the request");
  });
  if (bytes === undefined) throw httpError(413, `the request is larger than ${bytesMax / 1024} KiB`);
  return bytes;
}

/** An empty body counts as an empty object. @throws ApiError */
export function parseJson(bytes: Buffer): unknown {
  try {
    // The decoder drops a byte order mark, which PowerShell writes.
    return bytes.length === 0 ? {} : JSON.parse(new TextDecoder().decode(bytes));
  } catch {
    throw httpError(400, "the request is not valid JSON");
  }
}
