/** Computes the feed's changes once for all clients of one role and one version. */
import { createHash } from "node:crypto";
import { monotonicTime, setInterval, setTimeout } from "../../../../system/clock/index.ts";
import {
  type ApiVersion,
  changesSince,
  type FeedEvent,
  feedOf,
  type Knowledge,
  type Known,
  type Role,
  viewOf,
} from "../../../clics/index.ts";
import type { ContestNow, ToolsBackend } from "../backend.ts";

export interface ChannelOptions {
  readonly backend: ToolsBackend;
  /** The prefix of its tokens. */
  readonly kind: string;
  readonly role: Role;
  readonly version: ApiVersion;
}

interface Seen {
  readonly events: readonly FeedEvent[];
  readonly token: string;
}

/** The start, the freeze, the end and evaluators' details all come without a notice. */
const POLL_INTERVAL_MS = 1_000;
/** Changes that happen together are sent together. */
const GATHER_MS = 20;
/** A refresh costs more in a larger contest. Refreshing takes at most this share of the time. */
const SHARE = 1 / 20;

export function tokenOf(kind: string, { blocks, head }: Pick<ContestNow, "blocks" | "head">): string {
  return blocks === 0 ? `${kind}-0` : `${kind}-${blocks}-${head.slice(0, 8)}`;
}

export function eventsIn(given: {
  readonly ledger: ContestNow["ledger"];
  readonly at: number;
  readonly role: Role;
  readonly version: ApiVersion;
  readonly knowledge: Knowledge;
}): readonly FeedEvent[] {
  return [...feedOf(viewOf(given))];
}

/**
 * Every event gets a distinct token, because some clients (live-v3) skip tokens that they have seen. The part after the
 * dot only makes it distinct. A client that is cut off midway has only the previous complete state, so every event but
 * the last carries that state's position.
 */
export function* linesOf(events: readonly object[], before: string, after: string): Generator<string> {
  const [, state = ""] = after.split("-");
  for (const [index, event] of events.entries()) {
    const digest = createHash("sha1").update(JSON.stringify(event)).digest("hex").slice(0, 10);
    const token = `${positionIn(index === events.length - 1 ? after : before)}.${state}-${digest}`;
    yield `${JSON.stringify({ ...event, token })}\n`;
  }
}

/** The log position that a token names. */
export function positionIn(token: string): string {
  return token.split(".", 1)[0] ?? token;
}

export class Channel {
  readonly #options: ChannelOptions;
  readonly #listeners = new Set<(lines: string) => void>();
  readonly #known: Known = new Map();
  #seen: Seen;
  #restsUntilMs = 0;
  #timer: NodeJS.Timeout | undefined;
  #stop: (() => void) | undefined;

  constructor(options: ChannelOptions) {
    this.#options = options;
    this.#seen = { events: [], token: `${options.kind}-0` };
  }

  /** Returns the current state, and sends the changes to the listeners. */
  refresh(): Seen {
    const { backend, kind, role, version } = this.#options;
    const now = backend.contest();
    if (now === null) return this.#seen;
    const beganMs = monotonicTime();
    const events = eventsIn({ ledger: now.ledger, at: now.at, role, version, knowledge: backend.knowledge() });
    const seen = { events, token: tokenOf(kind, now) };
    const before = this.#seen.token;
    this.#seen = seen;
    if (this.#listeners.size > 0) {
      const lines = [...linesOf(changesSince(this.#known, events), before, seen.token)].join("");
      if (lines !== "") for (const listener of this.#listeners) listener(lines);
    }
    const endedMs = monotonicTime();
    this.#restsUntilMs = endedMs + (endedMs - beganMs) / SHARE;
    return seen;
  }

  /** Subscribes a client that is up to date with the last refresh. */
  listen(listener: (lines: string) => void): () => void {
    if (this.#listeners.size === 0) {
      changesSince(this.#known, this.#seen.events);
      const unsubscribe = this.#options.backend.listen(() => this.#refreshSoon(GATHER_MS));
      const clock = setInterval(() => this.#refreshSoon(0), POLL_INTERVAL_MS);
      clock.unref();
      this.#stop = () => {
        unsubscribe();
        clearInterval(clock);
      };
    }
    this.#listeners.add(listener);
    return () => {
      this.#listeners.delete(listener);
      if (this.#listeners.size === 0) this.close();
    };
  }

  close(): void {
    this.#stop?.();
    this.#stop = undefined;
    clearTimeout(this.#timer);
    this.#timer = undefined;
    this.#known.clear();
  }

  #refreshSoon(ms: number): void {
    if (this.#timer !== undefined) return;
    this.#timer = setTimeout(
      () => {
        this.#timer = undefined;
        this.refresh();
      },
      Math.max(ms, this.#restsUntilMs - monotonicTime()),
    );
    this.#timer.unref();
  }
}
