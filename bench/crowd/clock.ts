/** Replaces a process's clocks and timers with ones that move only on request. */
import { syncBuiltinESMExports } from "node:module";
import { Socket } from "node:net";
import promised from "node:timers/promises";

let nowMs = 0;
const due = new Map<number, Set<Timer>>();

/** Node's own mock timers cannot be refreshed, which libp2p and the uplink rely on. */
class Timer {
  readonly #callback: () => void;
  readonly #waitMs: number;
  readonly #repeats: boolean;
  #atMs = 0;

  constructor(callback: () => void, waitMs: number, repeats: boolean) {
    this.#callback = callback;
    this.#waitMs = Math.max(1, Math.ceil(waitMs) || 0);
    this.#repeats = repeats;
    this.refresh();
  }

  fire(): void {
    if (this.#repeats) this.refresh();
    else this.close();
    this.#callback();
  }

  refresh(): this {
    this.close();
    this.#atMs = nowMs + this.#waitMs;
    due.set(this.#atMs, (due.get(this.#atMs) ?? new Set<Timer>()).add(this));
    return this;
  }

  close(): void {
    const timers = due.get(this.#atMs);
    if (timers?.delete(this) === true && timers.size === 0) due.delete(this.#atMs);
  }

  ref(): this {
    return this;
  }

  unref(): this {
    return this;
  }
}

/** Each timer fires at its own time, so that the length of a step does not lengthen any interval. */
export function advanceTo(targetMs: number): void {
  while (nowMs < targetMs) {
    nowMs += 1;
    for (const timer of due.get(nowMs) ?? []) timer.fire();
  }
}

async function delay<T>(waitMs?: number, value?: T, { signal }: { signal?: AbortSignal } = {}): Promise<T | undefined> {
  const { promise, resolve, reject } = Promise.withResolvers<T | undefined>();
  const abort = (): void => reject(new DOMException("The operation was aborted", "AbortError"));
  const timer = setTimeout(() => resolve(value), waitMs);
  if (signal?.aborted === true) abort();
  signal?.addEventListener("abort", abort);
  return await promise.finally(() => {
    clearTimeout(timer);
    signal?.removeEventListener("abort", abort);
  });
}

export function stopClockAt(startMs: number): void {
  nowMs = startMs;
  Date.now = () => nowMs;
  performance.now = () => 1000 + nowMs - startMs;
  const clearReal = clearTimeout;
  const clear = (timer?: Timer | NodeJS.Timeout): void => (timer instanceof Timer ? timer.close() : clearReal(timer));
  Object.assign(globalThis, {
    Date: new Proxy(Date, {
      construct: (date, args, target) => Reflect.construct(date, args.length > 0 ? args : [nowMs], target) as Date,
    }),
    setTimeout: (callback: () => void, waitMs: number) => new Timer(callback, waitMs, false),
    setInterval: (callback: () => void, waitMs: number) => new Timer(callback, waitMs, true),
    clearTimeout: clear,
    clearInterval: clear,
  });
  Object.assign(promised, { setTimeout: delay });
  const late = new DOMException("The operation timed out", "TimeoutError");
  AbortSignal.timeout = (waitMs) => {
    const controller = new AbortController();
    setTimeout(() => controller.abort(late), waitMs);
    return controller.signal;
  };
  Socket.prototype.setTimeout = function (this: Socket) {
    return this;
  };
  syncBuiltinESMExports();
}
