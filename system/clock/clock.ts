/**
 * The one clock that the running program reads. A test can replace it, and so move the program's time while sockets,
 * libraries and the test's own deadlines keep the real time.
 */

/** A promise's `resolve` is one too. */
type Work = (nothing: void) => void;

export interface DelayOptions {
  readonly signal?: AbortSignal | undefined;
  /** False if the wait must not keep the process alive. */
  readonly ref?: boolean;
}

export interface Clock {
  currentTime(): number;
  monotonicTime(): number;
  setTimeout(work: Work, ms: number): NodeJS.Timeout;
  setInterval(work: Work, ms: number): NodeJS.Timeout;
  delay(ms: number, options: DelayOptions): Promise<void>;
  timeoutSignal(ms: number): AbortSignal;
}

const SYSTEM_CLOCK: Clock = {
  currentTime: () => Date.now(),
  monotonicTime: () => performance.now(),
  setTimeout: (work, ms) => globalThis.setTimeout(work, ms),
  setInterval: (work, ms) => globalThis.setInterval(work, ms),
  delay: delayWithTimer,
  timeoutSignal: (ms) => AbortSignal.timeout(ms),
};

/** The replacement is global, because a process may hold this module twice: in a bundle and from its source. */
const REPLACEMENT = Symbol.for("dikast.clock");

function clock(): Clock {
  return (globalThis as { [REPLACEMENT]?: Clock })[REPLACEMENT] ?? SYSTEM_CLOCK;
}

/** For tests. Returns a function that brings the system's clock back. */
export function replaceClock(parts: Partial<Clock>): () => void {
  Reflect.set(globalThis, REPLACEMENT, { ...SYSTEM_CLOCK, ...parts });
  return () => void Reflect.deleteProperty(globalThis, REPLACEMENT);
}

/** Milliseconds since 1970, like `Date.now()`. It jumps when someone sets the machine's clock. */
export function currentTime(): number {
  return clock().currentTime();
}

/** For measuring a duration in milliseconds, like `performance.now()`. */
export function monotonicTime(): number {
  return clock().monotonicTime();
}

/** The global `clearTimeout` cancels it. */
export function setTimeout(work: Work, ms = 0): NodeJS.Timeout {
  return clock().setTimeout(work, ms);
}

/** The global `clearInterval` cancels it. */
export function setInterval(work: Work, ms: number): NodeJS.Timeout {
  return clock().setInterval(work, ms);
}

/** Like `setTimeout` in `node:timers/promises`. @throws AbortError after `signal` */
export async function delay<T = void>(ms: number, value?: T, options: DelayOptions = {}): Promise<T> {
  await clock().delay(ms, options);
  return value as T;
}

/** Like `AbortSignal.timeout`. */
export function timeoutSignal(ms: number): AbortSignal {
  return clock().timeoutSignal(ms);
}

/** The timer then keeps no process alive. In a browser it is a number, and there is no process. */
export function unreferenced(timer: NodeJS.Timeout): NodeJS.Timeout {
  return typeof timer === "object" ? timer.unref() : timer;
}

async function delayWithTimer(ms: number, { signal, ref = true }: DelayOptions): Promise<void> {
  if (signal?.aborted === true) throw abortErrorOf(signal);
  await new Promise<void>((resolve, reject) => {
    const abort = (): void => {
      clearTimeout(timer);
      reject(abortErrorOf(signal));
    };
    const timer = setTimeout(() => {
      signal?.removeEventListener("abort", abort);
      resolve();
    }, ms);
    if (!ref) unreferenced(timer);
    signal?.addEventListener("abort", abort, { once: true });
  });
}

/** The same error as Node's own, whatever the signal's reason is. */
function abortErrorOf(signal: AbortSignal | undefined): Error {
  const error = new Error("The operation was aborted", { cause: signal?.reason });
  return Object.assign(error, { name: "AbortError", code: "ABORT_ERR" });
}
