/**
 * Moves the clock of the product in this process, while sockets, files and the test's own deadlines keep the real time.
 * So it suits a network of real nodes. For code that waits for nothing but timers, `virtual-time.ts` is exact.
 */
import { setTimeout as delay } from "node:timers/promises";
import { replaceClock } from "../../system/clock/index.ts";

/** After a much longer step, a leader would look silent, and a node would take itself to have been asleep. */
const STEP_MS = 250;
/** Lets the messages that a step has caused cross the sockets. */
const BREAK_MS = 10;

/** Call this before the test's first node starts. The time keeps running between the moves. */
export function movableClock(t) {
  let aheadMs = 0;
  const monotonicTime = () => performance.now() + aheadMs;
  /** The real timers, each with the time at which it is due on this clock. */
  const timers = new Map();

  function schedule(start, work, ms) {
    const note = () => timers.set(timer, { fire, dueMs: monotonicTime() + ms });
    const fire = () => {
      if (start === setInterval) timer.refresh();
      else clearTimeout(timer);
      work();
    };
    const timer = start(fire, ms);
    const refresh = timer.refresh.bind(timer);
    timer.refresh = () => note() && refresh();
    note();
    return timer;
  }

  function timeoutSignal(ms) {
    const controller = new AbortController();
    schedule(setTimeout, () => controller.abort(new DOMException("The time is up", "TimeoutError")), ms).unref();
    return controller.signal;
  }

  /** Moves at once, as after a sleep. */
  function jump(ms) {
    aheadMs += ms;
    for (const [timer, { fire, dueMs }] of [...timers].toSorted(([, a], [, b]) => a.dueMs - b.dueMs)) {
      // The product cancels a timer with the global `clearTimeout`, of which only the timer itself hears.
      if (timer._destroyed) timers.delete(timer);
      else if (dueMs <= monotonicTime()) fire();
    }
  }

  /** Lets the time pass up to 25 times as fast as usual. */
  async function pass(ms) {
    for (const endMs = monotonicTime() + ms; monotonicTime() < endMs; await delay(BREAK_MS))
      jump(Math.max(0, Math.min(STEP_MS, endMs - monotonicTime())));
  }

  const currentTime = () => Date.now() + Math.round(aheadMs);
  t.after(
    replaceClock({
      currentTime,
      monotonicTime,
      timeoutSignal,
      setTimeout: (work, ms) => schedule(setTimeout, work, ms),
      setInterval: (work, ms) => schedule(setInterval, work, ms),
    }),
  );
  return { jump, pass, now: currentTime };
}
