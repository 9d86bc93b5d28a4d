/** `GET /node/events`: what happens, as server-sent events. */
import type { ServerResponse } from "node:http";
import type { PageEvent } from "../../api/operations/index.ts";
import { HttpError, jsonable } from "../http/responses.ts";
import type { PageBackend } from "./backend.ts";
import { pageHeaders } from "../http/guard.ts";

/** A browser needs one, whatever the number of its tabs. */
export const STREAMS_MAX = 16;
const UNREAD_BYTES_MAX = 16 * 1024 * 1024;
/** So that a page notices soon that its node has gone. */
const SIGN_OF_LIFE_MS = 10_000;
const RECONNECT_MS = 1_000;

interface Stream {
  /** Whose it is. */
  readonly token: string;
  leave: () => void;
}

export class EventStreams {
  readonly #open = new Map<ServerResponse, Stream>();

  /** Every open page of the token hears `hello` of the new one. */
  setBackend(token: string, backend: PageBackend): void {
    for (const [response, stream] of this.#open) {
      if (stream.token !== token) continue;
      stream.leave();
      stream.leave = listen(backend, response);
    }
  }

  add(response: ServerResponse, { token, backend }: { readonly token: string; readonly backend: PageBackend }): void {
    if (this.#open.size >= STREAMS_MAX) {
      const reason = `${STREAMS_MAX} pages listen to this node already; close some`;
      throw new HttpError({ status: 503, code: "DIKAST_API_BUSY", reason });
    }
    const headers = { "content-type": "text/event-stream; charset=utf-8", "cache-control": "no-store" };
    response.writeHead(200, { ...pageHeaders(), ...headers });
    response.write(`retry: ${RECONNECT_MS}\n\n`);
    const alive = setInterval(() => response.write(":\n\n"), SIGN_OF_LIFE_MS);
    this.#open.set(response, { token, leave: listen(backend, response) });
    response.on("close", () => {
      clearInterval(alive);
      this.#open.get(response)?.leave();
      this.#open.delete(response);
    });
  }

  /** Beside what the backend tells. */
  tell(event: PageEvent): void {
    for (const response of this.#open.keys()) send(response, event);
  }

  /** Pages that still may connect come again. */
  closeOf(token: string): void {
    for (const [response, stream] of this.#open) if (stream.token === token) response.end();
  }

  close(): void {
    for (const response of this.#open.keys()) response.end();
  }
}

function listen(backend: PageBackend, response: ServerResponse): () => void {
  return backend.listen((event) => send(response, event));
}

function send(response: ServerResponse, event: PageEvent): void {
  if (response.writableLength > UNREAD_BYTES_MAX) response.destroy();
  else if (!response.destroyed) response.write(`data: ${JSON.stringify(event, jsonable)}\n\n`);
}
