/**
 * The node's events, by one connection for all tabs: browsers allow six to a server, and the seventh tab would not load. One tab listens
 * and tells the others; when it closes or crashes, the next one takes over.
 */
import { signal } from "@preact/signals";
import type { PageEvent } from "../src/api/operations/index.ts";
import { listenOnce } from "./node.ts";
import { leadTabs } from "./tabs.ts";

/** connecting: not known yet · open · lost: the node does not answer; it is tried again for ever. */
export const connection = signal<"connecting" | "open" | "lost">("connecting");

type Listener = (event: PageEvent) => void;
type Hello = Extract<PageEvent, { readonly type: "hello" }>;

type Message =
  | { readonly type: "event"; readonly event: PageEvent }
  | { readonly type: "lost" }
  /** A new tab asks who listens. */
  | { readonly type: "who" };

const RETRY_FIRST_MS = 250;
const RETRY_MAX_MS = 2000;
/** A listening tab that does not answer for so long is busy: the new one reads by itself. */
const ANSWER_MS = 400;

const listeners = new Set<Listener>();
let channel: BroadcastChannel | undefined;
let lastHello: Hello | undefined;
let isListening = false;

/** Whether this tab holds the connection; what one tab does for all is its work. */
export function isListeningTab(): boolean {
  return isListening;
}

/** @returns what ends it */
export function onEvent(listener: Listener): () => void {
  listeners.add(listener);
  return () => listeners.delete(listener);
}

/** Once, from the entry. */
export function startEvents(): void {
  channel = new BroadcastChannel("dikast-events");
  channel.addEventListener("message", ({ data }: MessageEvent<Message>) => {
    if (data.type === "event") receive(data.event);
    else if (data.type === "lost") connection.value = "lost";
    else if (isListening) channel?.postMessage(state());
  });
  channel.postMessage({ type: "who" } satisfies Message);
  leadTabs("dikast-events", () => {
    isListening = true;
    const end = listen((message) => channel?.postMessage(message));
    return () => {
      isListening = false;
      end();
    };
  });
  setTimeout(() => {
    if (connection.value === "connecting" && !isListening) readOnce();
  }, ANSWER_MS);
}

function state(): Message {
  return connection.value === "open" && lastHello !== undefined
    ? { type: "event", event: lastHello }
    : { type: "lost" };
}

function receive(event: PageEvent): void {
  if (event.type === "hello") {
    lastHello = event;
    connection.value = "open";
  }
  for (const listener of listeners) listener(event);
}

/** Only to learn what there is; the other tab's events come when it finds the time. */
function readOnce(): void {
  const unsubscribe = listenOnce(
    (event) => {
      // The first one may come before there is anything to leave.
      queueMicrotask(() => unsubscribe());
      receive(event);
    },
    () => (connection.value = "lost"),
  );
}

/** Until it is ended. */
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
