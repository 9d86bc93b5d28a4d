/**
 * The one clock that the running program reads. A test can replace it, and so move the program's time while sockets,
 * libraries and the test's own deadlines keep the real time (`test/support/clock.ts`).
 */

export interface Clock {
  currentTime(): number;
  monotonicTime(): number;
  setTimeout(work: () => void, ms: number): NodeJS.Timeout;
  setInterval(work: () => void, ms: number): NodeJS.Timeout;
}

const SYSTEM_CLOCK: Clock = {
  currentTime: () => Date.now(),
  monotonicTime: () => performance.now(),
  setTimeout: (work, ms) => globalThis.setTimeout(work, ms),
  setInterval: (work, ms) => globalThis.setInterval(work, ms),
};

/** The replacement is global, because a process may hold this module twice: in a bundle and from its source. */
const REPLACEMENT = Symbol.for("dikast.clock");

function clock(): Clock {
  return (globalThis as { [REPLACEMENT]?: Clock })[REPLACEMENT] ?? SYSTEM_CLOCK;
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
export function setTimeout(work: () => void, ms = 0): NodeJS.Timeout {
  return clock().setTimeout(work, ms);
}

/** The global `clearInterval` cancels it. */
export function setInterval(work: () => void, ms: number): NodeJS.Timeout {
  return clock().setInterval(work, ms);
}
