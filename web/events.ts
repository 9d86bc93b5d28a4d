/**
 * All tabs share one event stream, because browsers allow only six connections per server. One tab listens and
 * broadcasts to the others, and another tab takes over when it closes or stops running.
 */
import { signal } from "@preact/signals";
import type { PageEvent } from "../src/api/operations/index.ts";
import { BASE, scoped, withoutBase } from "./base.ts";
import { listenOnce } from "./node.ts";
import { whileAmongRecent } from "./stream-limit.ts";
import { leadTabs } from "./tabs.ts";

/** While the connection is lost, the page keeps reconnecting. */
export const connection = signal<"connecting" | "open" | "lost">("connecting");

type Listener = (event: PageEvent) => void;
type Hello = Extract<PageEvent, { readonly type: "hello" }>;

type Message =
  | { readonly type: "event"; readonly event: PageEvent }
  | { readonly type: "lost" }
  /** A new tab asks the listening tab for the current state. */
  | { readonly type: "who" };

const RETRY_FIRST_MS = 250;
const RETRY_MAX_MS = 2000;
/** If the listening tab does not answer in this time, the new tab reads the state itself. */
const ANSWER_MS = 400;

const listeners = new Set<Listener>();
let channel: BroadcastChannel | undefined;
let lastHello: Hello | undefined;
let lastStatements: PageEvent | undefined;
let isListening = false;

/** True if this tab holds the connection. It also does the work that only one tab should do. */
export function isListeningTab(): boolean {
  return isListening;
}

/** Returns a function that unsubscribes. */
export function onEvent(listener: Listener): () => void {
  listeners.add(listener);
  return () => listeners.delete(listener);
}

/**
 * A request can be dropped while the event stream stays up, and then no `hello` comes to repeat it. This calls `repeat`
 * after a pause that grows with `failures`, unless the stream is down by then.
 */
export function retryLater(repeat: () => unknown, failures: number): ReturnType<typeof setTimeout> {
  return setTimeout(() => connection.peek() === "open" && repeat(), 1000 * Math.min(2 ** failures, 30));
}

/** Call once at startup. */
export function startEvents(): void {
  if (import.meta.site) {
    // Each tab of a static website has a service of its own.
    isListening = true;
    listen(() => {});
    return;
  }
  channel = new BroadcastChannel(scoped("dikast-events"));
  channel.addEventListener("message", ({ data }: MessageEvent<Message>) => {
    if (data.type === "event") receive(data.event);
    else if (data.type === "lost") connection.value = "lost";
    else if (isListening) for (const message of state()) channel?.postMessage(message);
  });
  channel.postMessage({ type: "who" } satisfies Message);
  leadTabs(scoped("dikast-events"), () => {
    isListening = true;
    const end = whileAmongRecent(() => listen((message) => channel?.postMessage(message)));
    return () => {
      isListening = false;
      end();
    };
  });
  setTimeout(() => {
    if (connection.value === "connecting" && !isListening) readOnce();
  }, ANSWER_MS);
}

function state(): readonly Message[] {
  if (connection.value !== "open" || lastHello === undefined) return [{ type: "lost" }];
  return [lastHello, lastStatements].flatMap((event) => (event === undefined ? [] : [{ type: "event", event }]));
}

function receive(event: PageEvent): void {
  if (event.type === "hello") {
    // The bare address may mean another contest tomorrow, so the page moves to its contest's own.
    if (BASE === "" && event.base !== undefined) return location.replace(event.base + withoutBase(location.pathname));
    lastHello = event;
    lastStatements = undefined;
    connection.value = "open";
  }
  if (event.type === "statements") lastStatements = event;
  notifyListeners(event);
}

/** Starts the views from a remembered `hello`, while the connection itself is still missing. */
export function replayHello(event: PageEvent): void {
  notifyListeners(event);
}

function notifyListeners(event: PageEvent): void {
  for (const listener of listeners) {
    try {
      listener(event);
    } catch (error) {
      // A failing listener must neither end the stream nor keep the event from the others.
      reportError(error);
    }
  }
}

/** Reads only the first event. Later ones come from the listening tab. */
function readOnce(): void {
  const unsubscribe = listenOnce(
    (event) => {
      // The first event can arrive before `unsubscribe` is assigned.
      queueMicrotask(() => unsubscribe());
      receive(event);
    },
    () => (connection.value = "lost"),
  );
}

/** Keeps reconnecting until the returned function is called. */
function listen(broadcast: (message: Message) => void): () => void {
  let retryMs = RETRY_FIRST_MS;
  let timer: ReturnType<typeof setTimeout> | undefined;
  let unsubscribe: (() => void) | undefined;
  const open = (): void => {
    unsubscribe = listenOnce(
      (event) => {
        retryMs = RETRY_FIRST_MS;
        receive(event);
        broadcast({ type: "event", event });
      },
      () => {
        connection.value = "lost";
        broadcast({ type: "lost" });
        timer = setTimeout(open, retryMs);
        retryMs = Math.min(retryMs * 2, RETRY_MAX_MS);
      },
    );
  };
  open();
  return () => {
    clearTimeout(timer);
    unsubscribe?.();
  };
}
