/**
 * Reads a host's events. They come as a stream where possible. Behind a proxy that holds streams back or cuts them off
 * when they are idle, they come in the replies to polls.
 */
import { currentTime, setTimeout } from "../../system/clock/index.ts";
import type { StreamEvent } from "../api/operations/index.ts";
import { type Endpoint, pause, sendPatiently, urlOf } from "./http.ts";
import { answerIn, isUnreachable, linesOf } from "./transport.ts";

/** Gets undefined for a keepalive. */
type OnEvent = (event: StreamEvent | undefined) => void;

export interface EventRequest {
  readonly endpoint: Endpoint;
  readonly flags: readonly string[];
  readonly signal: AbortSignal;
}

interface Polled {
  readonly events: readonly StreamEvent[];
  readonly againMs: number;
  readonly isEnded: boolean;
}

/** A poll joins the race after this time. If the host is merely slow, the stream still wins. */
const POLL_AFTER_MS = 2_500;
/** A connection that breaks sooner after its last byte was not closed for being idle. */
const IDLE_MS_MIN = 900;
/** A single cut may be the host's restart. */
const CUTS_MAX = 2;
const HOLD_MS_MAX = 5_000;
const POLL_FAILURES_MAX = 3;
const POLL_RETRY_MS = 300;

/** The addresses whose last streams all ended before their first keepalive, and after how much silence. */
const cutStreams = new Map<string, { readonly count: number; readonly idleMs: number }>();

/** Resolves when the events end. @throws NodeError; `AbortError` after the signal */
export async function readEvents(request: EventRequest, onEvent: OnEvent): Promise<void> {
  const cut = cutStreams.get(request.endpoint.address);
  if (cut !== undefined && cut.count >= CUTS_MAX) return await readPolls(request, onEvent, cut.idleMs / 2);
  const stops = { stream: new AbortController(), poll: new AbortController() };
  const stopBoth = (): void => Object.values(stops).forEach((stop) => stop.abort());
  request.signal.addEventListener("abort", stopBoth, { once: true });
  const pollsMayStart = deferred();
  const timer = setTimeout(pollsMayStart.resolve, POLL_AFTER_MS);
  let winner: keyof typeof stops | undefined;
  const from = (way: keyof typeof stops, loser: AbortController): OnEvent => {
    return (event) => {
      // Each `abort` builds an error with its stack, even if it has no effect.
      if (winner === undefined) loser.abort();
      winner ??= way;
      if (winner === way) onEvent(event);
    };
  };
  const streaming = readStream({ ...request, signal: stops.stream.signal }, from("stream", stops.poll));
  const polling = pollsMayStart.promise.then(async () => {
    stops.poll.signal.throwIfAborted();
    await readPolls({ ...request, signal: stops.poll.signal }, from("poll", stops.stream), HOLD_MS_MAX);
  });
  const polled = Promise.allSettled([polling]);
  try {
    const [streamed] = await Promise.allSettled([streaming]);
    // A proxy may also refuse a stream outright, although the host has just answered another request.
    const isRefused = winner === undefined && streamed.status === "rejected" && isUnreachable(streamed.reason);
    if (isRefused) {
      pollsMayStart.resolve();
      await polled;
    }
    // A poll that fails must not end a stream that is merely slow, so its failure counts only once polls have won.
    await (winner === "poll" ? polling : streaming);
  } finally {
    clearTimeout(timer);
    stopBoth();
    request.signal.removeEventListener("abort", stopBoth);
  }
}

/** Older browsers lack `Promise.withResolvers`. */
function deferred(): { readonly promise: Promise<void>; readonly resolve: () => void } {
  const resolvers: (() => void)[] = [];
  const promise = new Promise<void>((resolve) => resolvers.push(resolve));
  return { promise, resolve: () => resolvers[0]?.() };
}

async function readStream({ endpoint, flags, signal }: EventRequest, onEvent: OnEvent): Promise<void> {
  const response = await sendPatiently(endpoint, urlOf(endpoint, "events", flags), { signal });
  if (!response.ok) await answerIn(response, () => {}, signal);
  let heardAt: number | undefined;
  let hasKeepalive = false;
  try {
    for await (const line of linesOf(response, signal)) {
      heardAt = currentTime();
      const isEvent = line.startsWith("data: ");
      hasKeepalive ||= !isEvent;
      onEvent(isEvent ? (JSON.parse(line.slice(6)) as StreamEvent) : undefined);
    }
  } finally {
    const idleMs = currentTime() - (heardAt ?? currentTime());
    const count = (cutStreams.get(endpoint.address)?.count ?? 0) + 1;
    if (hasKeepalive) cutStreams.delete(endpoint.address);
    else if (!signal.aborted && idleMs >= IDLE_MS_MIN) cutStreams.set(endpoint.address, { count, idleMs });
  }
}

async function readPolls(request: EventRequest, onEvent: OnEvent, longestHoldMs: number): Promise<void> {
  const stream = Math.random().toString(36).slice(2);
  let holdMs = Math.min(longestHoldMs, HOLD_MS_MAX);
  for (let after = 0, failures = 0; ; ) {
    const askedAt = currentTime();
    let reply: Polled;
    try {
      reply = await poll(request, { stream, after, holdMs: Math.round(holdMs) });
    } catch (error) {
      failures += 1;
      if (!isUnreachable(error) || failures === POLL_FAILURES_MAX) throw error;
      const tookMs = currentTime() - askedAt;
      if (tookMs >= IDLE_MS_MIN) holdMs = Math.min(holdMs, tookMs / 2);
      else await pause(POLL_RETRY_MS);
      continue;
    }
    failures = 0;
    after += reply.events.length;
    onEvent(undefined);
    for (const event of reply.events) {
      request.signal.throwIfAborted();
      onEvent(event);
    }
    if (reply.isEnded) return;
    if (reply.againMs > 0) await pause(reply.againMs * (0.5 + Math.random()));
  }
}

async function poll({ endpoint, flags, signal }: EventRequest, fields: object): Promise<Polled> {
  signal.throwIfAborted();
  const options = { method: "POST", body: JSON.stringify(fields), signal };
  return await answerIn(await sendPatiently(endpoint, urlOf(endpoint, "poll", flags), options), () => {}, signal);
}
