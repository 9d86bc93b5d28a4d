/** An operation's latest answer as a signal: read when a view first needs it, and again whenever the node says that it changed. */
import { signal } from "@preact/signals";
import { onEvent } from "./events.ts";
import { call, isUnreachable, type Name, type ReplyOf, type RequestOf } from "./node.ts";

export interface Resource<T> {
  /** The answer; null until there is one. Reading it in a component subscribes the component, and the first reading asks the node. */
  readonly value: T | null;
  /** Why there is none, in the node's words; null: none is known, or the node is away. */
  readonly fault: string | null;
  /** Asks again; what changes in between is asked for once more. */
  reload(): Promise<void>;
  /** Asks before the node has said hello, which then asks again only where nothing came. */
  readEarly(): void;
  /** Whether there is an answer; asks nothing. */
  readonly isKnown: boolean;
  /** Changes the answer, or the one on its way, by what an event says. */
  update(change: (value: T) => T): void;
  /** Changes only an answer on its way, which may be older than the event; false: there is none. */
  amend(change: (value: T) => T): boolean;
}

/** `const peers = resource("peers", {})`, then `peers.value?.peers` in a component. */
export function resource<N extends Name>(name: N, request: RequestOf<N> | (() => RequestOf<N>)): Resource<ReplyOf<N>> {
  const answer = signal<ReplyOf<N> | null>(null);
  const fault = signal<string | null>(null);
  /** Events that came while an answer was on its way: it may be older than they are. */
  let missed: ((value: ReplyOf<N>) => ReplyOf<N>)[] = [];
  let reading: Promise<void> | undefined;
  let isNeeded = false;
  let isStale = false;
  let isEarly = false;

  const read = async (): Promise<void> => {
    do {
      isStale = false;
      missed = [];
      try {
        const reply = await call(name, typeof request === "function" ? request() : request);
        answer.value = missed.reduce((value, change) => change(value), reply);
        fault.value = null;
      } catch (error) {
        if (!isUnreachable(error)) fault.value = error instanceof Error ? error.message : String(error);
      }
    } while (isStale);
  };
  const reload = async (): Promise<void> => {
    isNeeded = true;
    isStale = reading !== undefined;
    reading ??= read().finally(() => (reading = undefined));
    await reading;
  };

  const amend = (change: (value: ReplyOf<N>) => ReplyOf<N>): boolean => {
    if (reading !== undefined) missed.push(change);
    return reading !== undefined;
  };

  onEvent((event) => {
    if (!isNeeded) return;
    if (isEarly && event.type === "hello") {
      isEarly = false;
      const readAgain = (): void => void (answer.peek() === null && reload());
      if (event.state !== "starting") void (reading?.then(readAgain) ?? readAgain());
      return;
    }
    if (
      (event.type === "hello" && event.state !== "starting") ||
      (event.type === "changed" && (event.what as readonly Name[]).includes(name))
    ) {
      void reload();
    }
  });

  return {
    get value() {
      if (!isNeeded) void reload();
      return answer.value;
    },
    get fault() {
      return fault.value;
    },
    get isKnown() {
      return answer.peek() !== null;
    },
    reload,
    readEarly: () => {
      isEarly = true;
      void reload();
    },
    update: (change) => {
      amend(change);
      const current = answer.peek();
      if (current !== null) answer.value = change(current);
    },
    amend,
  };
}
