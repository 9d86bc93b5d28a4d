/** `GET /guest/events`: what happens, for hundreds of guests at once. What all of them hear is encoded once. */
import type { ServerResponse } from "node:http";
import type { PageEvent } from "../../api/operations/index.ts";
import { jsonable } from "../http/responses.ts";
import { pageHeaders } from "../http/guard.ts";
import { Counts, type GuestLimits } from "./limits.ts";
import { tooMuch } from "./refusals.ts";

/** A phone that sleeps reads nothing: it is left, and reads anew when it wakes. */
const UNREAD_BYTES_MAX = 1024 * 1024;
/** So that a page notices soon that its host has gone. */
const SIGN_OF_LIFE_MS = 5_000;

export interface Listener {
  readonly session: string;
  readonly address: string;
  /** @throws what the session may not */
  readonly listen: (hear: (event: PageEvent) => void) => () => void;
}

export class GuestStreams {
  readonly #limits: GuestLimits;
  /** In the order in which they came. */
  readonly #open = new Map<ServerResponse, string>();
  readonly #ofAddress = new Counts();
  /** Sent to all: only the newest ones are asked for again. */
  readonly #encoded = new WeakMap<PageEvent, string>();
  readonly #alive: ReturnType<typeof setInterval>;

  constructor(limits: GuestLimits) {
    this.#limits = limits;
    this.#alive = setInterval(() => {
      for (const response of this.#open.keys()) response.write(":\n\n");
    }, SIGN_OF_LIFE_MS);
    this.#alive.unref();
  }

  add(response: ServerResponse, { session, address, listen }: Listener): void {
    const { streams, streamsOfAddress, streamsOfGuest } = this.#limits;
    if (this.#open.size >= streams || this.#ofAddress.of(address) >= streamsOfAddress)
      throw tooMuch("this host has as many guests as it can serve", 5);
    // Heard before there is an answer to write them to: the session may be none.
    const early: PageEvent[] = [];
    let hear = (event: PageEvent): void => void early.push(event);
    const leave = listen((event) => hear(event));
    const headers = { "content-type": "text/event-stream; charset=utf-8", "cache-control": "no-store" };
    response.writeHead(200, { ...pageHeaders(), ...headers });
    hear = (event) => this.#send(response, event);
    for (const event of early) hear(event);
    this.#open.set(response, session);
    this.#ofAddress.change(address, 1);
    response.on("close", () => {
      leave();
      this.#open.delete(response);
      this.#ofAddress.change(address, -1);
    });
    const own = [...this.#open].filter(([, of]) => of === session);
    for (const [old] of own.slice(0, Math.max(0, own.length - streamsOfGuest))) old.end();
  }

  close(): void {
    clearInterval(this.#alive);
    for (const response of this.#open.keys()) response.end();
  }

  #send(response: ServerResponse, event: PageEvent): void {
    if (response.writableLength > UNREAD_BYTES_MAX) return void response.destroy();
    let text = this.#encoded.get(event);
    if (text === undefined) this.#encoded.set(event, (text = `data: ${JSON.stringify(event, jsonable)}\n\n`));
    if (!response.destroyed) response.write(text);
  }
}
