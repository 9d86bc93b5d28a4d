/** What changes for all readers of one role and one version, computed once whatever their number. */
import { createHash } from "node:crypto";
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
  /** In tokens. */
  readonly kind: string;
  readonly role: Role;
  readonly version: ApiVersion;
}

interface Seen {
  readonly events: readonly FeedEvent[];
  readonly token: string;
}

/** Start, freeze and end come by the clock, and what evaluators tell comes without news. */
const LOOK_MS = 1_000;
/** What happens at the same time is told at once. */
const GATHER_MS = 20;
/** The larger the contest, the more a look costs: at most this share of the time. */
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
 * Each event has a token of its own, because some readers (live-v3) pass over one that they know; what follows the dot tells them apart and
 * says nothing else. A reader that is cut off in the middle has only the last complete state: that one's token stands at all events but the last.
 */
export function* linesOf(events: readonly object[], before: string, after: string): Generator<string> {
  const [, state = ""] = after.split("-");
  for (const [index, event] of events.entries()) {
    const digest = createHash("sha1").update(JSON.stringify(event)).digest("hex").slice(0, 10);
    const token = `${placeIn(index === events.length - 1 ? after : before)}.${state}-${digest}`;
    yield `${JSON.stringify({ ...event, token })}\n`;
  }
}

/** What a token says: how far the log had come. */
export function placeIn(token: string): string {
  return token.split(".", 1)[0] ?? token;
}

export class Channel {
  readonly #options: ChannelOptions;
  readonly #listeners = new Set<(lines: string) => void>();
  readonly #known: Known = new Map();
  #seen: Seen;
  #restsUntilMs = 0;
  #timer: NodeJS.Timeout | undefined;
  #leave: (() => void) | undefined;

  constructor(options: ChannelOptions) {
    this.#options = options;
    this.#seen = { events: [], token: `${options.kind}-0` };
  }

  /** As it is now; listeners are told of what is new. */
  look(): Seen {
    const { backend, kind, role, version } = this.#options;
    const now = backend.contest();
    if (now === null) return this.#seen;
    const beganMs = performance.now();
    const events = eventsIn({ ledger: now.ledger, at: now.at, role, version, knowledge: backend.knowledge() });
    const seen = { events, token: tokenOf(kind, now) };
    const before = this.#seen.token;
    this.#seen = seen;
    if (this.#listeners.size > 0) {
      const lines = [...linesOf(changesSince(this.#known, events), before, seen.token)].join("");
      if (lines !== "") for (const listener of this.#listeners) listener(lines);
    }
    const endedMs = performance.now();
    this.#restsUntilMs = endedMs + (endedMs - beganMs) / SHARE;
    return seen;
  }

  /** Events for a client that knows what the last look saw. */
  listen(listener: (lines: string) => void): () => void {
    if (this.#listeners.size === 0) {
      changesSince(this.#known, this.#seen.events);
      const leave = this.#options.backend.listen(() => this.#lookSoon(GATHER_MS));
      const clock = setInterval(() => this.#lookSoon(0), LOOK_MS);
      clock.unref();
      this.#leave = () => {
        leave();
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
    this.#leave?.();
    this.#leave = undefined;
    clearTimeout(this.#timer);
    this.#timer = undefined;
    this.#known.clear();
  }

  #lookSoon(ms: number): void {
    if (this.#timer !== undefined) return;
    this.#timer = setTimeout(
      () => {
        this.#timer = undefined;
        this.look();
      },
      Math.max(ms, this.#restsUntilMs - performance.now()),
    );
    this.#timer.unref();
  }
}
