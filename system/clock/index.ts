/**
 * The running program's time and timers, and the work that it has not finished yet. It runs in browsers too.
 *
 * ```ts
 * const stop = poll(() => print(currentTime()), 500);
 * await working("reading the list", read());
 * ```
 */
export { currentTime, delay, monotonicTime, replaceClock, setInterval, setTimeout, timeoutSignal } from "./clock.ts";
export { defer, poll, trackWork, working, type WorkOwner, type WorkReport } from "./work.ts";
