/** `POST /node/OPERATION`, and `/guest/OPERATION` at a host of guests: one request, its news as lines, its reply. */
import type { IncomingMessage, ServerResponse } from "node:http";
import { failureOf, HttpError, jsonable, sendJson, statusOf } from "../http/responses.ts";
import type { CallHooks } from "./backend.ts";
import { pageHeaders } from "../http/guard.ts";
import { bodyBytes } from "../http/request-body.ts";

/** A submission of 1 MiB in base64 and its envelope, as on the socket. */
export const REQUEST_BYTES_MAX = 2 * 1024 * 1024;
/** A reader that does not read is left when so much waits for it. */
const UNREAD_BYTES_MAX = 16 * 1024 * 1024;

/** `work` gets what the browser sent, of at most `bytesMax`. */
export async function answerOperation(
  work: (body: unknown, hooks: CallHooks) => Promise<unknown>,
  request: IncomingMessage,
  response: ServerResponse,
  bytesMax = REQUEST_BYTES_MAX,
): Promise<void> {
  const left = new AbortController();
  response.on("close", () => left.abort(new Error("the page has gone")));
  let isStream = false;
  const writeLine = (value: unknown): void => {
    if (response.destroyed) return;
    if (!isStream) {
      isStream = true;
      const headers = { "content-type": "application/x-ndjson; charset=utf-8", "cache-control": "no-store" };
      response.writeHead(200, { ...pageHeaders(), ...headers });
    }
    if (response.writableLength > UNREAD_BYTES_MAX) response.destroy();
    else response.write(`${JSON.stringify(value, jsonable)}\n`);
  };
  try {
    const body = await jsonOf(request, bytesMax);
    const reply = await work(body, { signal: left.signal, onNews: writeLine });
    if (!isStream) return sendJson(response, 200, reply);
    writeLine(reply);
  } catch (error) {
    if (!isStream) return sendJson(response, statusOf(error), failureOf(error));
    writeLine(failureOf(error));
  }
  response.end();
}

async function jsonOf(request: IncomingMessage, bytesMax: number): Promise<unknown> {
  const bytes = await bodyBytes(request, bytesMax);
  if (bytes === undefined) throw tooLarge(bytesMax);
  const text = bytes.toString("utf8");
  try {
    return text === "" ? {} : (JSON.parse(text) as unknown);
  } catch {
    throw new HttpError({ status: 400, code: "DIKAST_API_MALFORMED", reason: "the request is no JSON" });
  }
}

function tooLarge(bytesMax: number): HttpError {
  const reason = `the request is larger than ${bytesMax / 1024} KiB`;
  return new HttpError({ status: 413, code: "DIKAST_API_TOO_LARGE", reason });
}
