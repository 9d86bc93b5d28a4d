/**
 * `POST /guest/poll`: a page's events in ordinary replies, for proxies that hold back event streams. Each request says
 * how many events the page has, so a reply that a proxy loses is simply sent again.
 */
import type { ServerResponse } from "node:http";
import * as v from "valibot";
import { setTimeout } from "../../../system/clock/index.ts";
import { jsonable } from "../../../system/platform/index.ts";
import { integer, parseRequest, text } from "../../api/operations/schemas.ts";
import { send } from "../http/responses.ts";
import type { GuestLimits } from "./limits.ts";
import type { Outlet, Streams, Subscriber } from "./streams.ts";

/** Well below any usual timeout of a proxy. A page asks for less if its requests are cut off all the same. */
const HOLD_MS_MAX = 5_000;
/** Events come in bursts, which should share a reply. */
const GATHER_MS = 100;
/** The pause for a page whose request cannot be held. */
const AGAIN_MS = 2_000;
/** A page that has not asked again by then is closed or asleep. */
const ABANDONED_MS = 15_000;
const UNREAD_CHARACTERS_MAX = 1024 * 1024;
const HEADERS = { "x-content-type-options": "nosniff" };

const pollRequest = v.object({
  /** The page's own name for the stream. */
  stream: text(40),
  /** How many of its events the page has. 0 opens it. */
  after: integer(0, Number.MAX_SAFE_INTEGER),
  holdMs: v.optional(integer(0, 60_000), HOLD_MS_MAX),
});

class PolledStream implements Outlet {
  readonly isImmediate = false;
  /** The encoded events that the page has not confirmed. */
  #unread: string[] = [];
  #confirmed = 0;
  #characters = 0;
  #isEnded = false;
  #held: ServerResponse | undefined;
  #timer: NodeJS.Timeout | undefined;
  #isGathering = false;
  readonly #onGone: () => void;

  constructor(onGone: () => void) {
    this.#onGone = onGone;
  }

  send(event: object): number {
    if (this.#isEnded) return 0;
    const encoded = JSON.stringify(event, jsonable);
    this.#unread.push(encoded);
    this.#characters += encoded.length;
    // Ending it unsubscribes, which must not happen in the middle of a delivery.
    if (this.#characters > UNREAD_CHARACTERS_MAX) queueMicrotask(() => this.end());
    else if (this.#held !== undefined && !this.#isGathering) {
      this.#isGathering = true;
      this.#after(GATHER_MS, () => this.#reply());
    }
    return encoded.length;
  }

  end(): void {
    if (this.#isEnded) return;
    this.#isEnded = true;
    this.#reply();
    clearTimeout(this.#timer);
    this.#onGone();
  }

  /** `holdMs` is undefined if the request must not wait. */
  answer(response: ServerResponse, after: number, holdMs: number | undefined): void {
    // The page has given up on the earlier request.
    this.#reply();
    const isInOrder = after >= this.#confirmed && after <= this.#confirmed + this.#unread.length;
    if (!isInOrder) return sendEvents(response, [], { isEnded: true });
    for (const each of this.#unread.splice(0, after - this.#confirmed)) this.#characters -= each.length;
    this.#confirmed = after;
    this.#held = response;
    if (holdMs === undefined) this.#reply(AGAIN_MS);
    else if (this.#unread.length > 0) this.#reply();
    else this.#after(holdMs, () => this.#reply());
  }

  #reply(againMs = 0): void {
    if (this.#held === undefined) return;
    sendEvents(this.#held, this.#unread, { againMs, isEnded: this.#isEnded });
    this.#held = undefined;
    this.#isGathering = false;
    this.#after(ABANDONED_MS, () => this.end());
  }

  #after(ms: number, work: () => void): void {
    clearTimeout(this.#timer);
    this.#timer = setTimeout(work, ms).unref();
  }
}

function sendEvents(response: ServerResponse, events: readonly string[], { againMs = 0, isEnded = false }): void {
  const body = `{"type":"events","againMs":${againMs},"isEnded":${isEnded},"events":[${events.join(",")}]}`;
  send(response, 200, "application/json", body, HEADERS);
}

export class Polls {
  readonly #streams: Streams;
  readonly #limits: Pick<GuestLimits, "heldPolls">;
  readonly #open = new Map<string, PolledStream>();
  #held = 0;

  constructor(streams: Streams, limits: Pick<GuestLimits, "heldPolls">) {
    this.#streams = streams;
    this.#limits = limits;
  }

  /** `body` is untrusted. @throws ApiError */
  answer(subscriber: Subscriber, body: unknown, response: ServerResponse): void {
    const { stream: name, after, holdMs } = parseRequest(pollRequest, body);
    const key = JSON.stringify([subscriber.session, name]);
    const stream = this.#open.get(key) ?? (after === 0 ? this.#start(key, subscriber) : undefined);
    if (stream === undefined) return sendEvents(response, [], { isEnded: true });
    if (this.#held >= this.#limits.heldPolls || response.closed) return stream.answer(response, after, undefined);
    this.#held += 1;
    response.on("close", () => (this.#held -= 1));
    stream.answer(response, after, Math.min(holdMs, HOLD_MS_MAX));
  }

  #start(key: string, subscriber: Subscriber): PolledStream {
    const stream = new PolledStream(() => {
      this.#open.delete(key);
      close();
    });
    const close = this.#streams.open(subscriber, stream);
    this.#open.set(key, stream);
    return stream;
  }
}
