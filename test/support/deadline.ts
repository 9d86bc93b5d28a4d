/** Deadlines that catch a hang, but not a busy machine. */
import { availableParallelism, loadavg } from "node:os";
import { virtualWorld } from "./world/current.ts";

/** A hang must still end on a machine that stays overloaded. */
const SLOWDOWN_MAX = 5;
const CHECK_MS = 500;

/** Returns whether `ms` have passed. With three runnable threads for each core, time counts a third. */
export function deadline(ms: number, load = (): number => (loadavg()[0] ?? 0) / availableParallelism()): () => boolean {
  let [leftMs, checkedMs] = [ms, Date.now()];
  return () => {
    leftMs -= (Date.now() - checkedMs) / Math.min(SLOWDOWN_MAX, Math.max(1, load()));
    checkedMs = Date.now();
    return leftMs <= 0;
  };
}

/** Returns a function that cancels it. A world's time does not depend on the load. */
export function atDeadline(ms: number, act: () => void): () => void {
  if (virtualWorld() !== undefined) return clearTimeout.bind(undefined, setTimeout(act, ms));
  const hasPassed = deadline(ms);
  const timer = setInterval(
    () => {
      if (!hasPassed()) return;
      clearInterval(timer);
      act();
    },
    Math.min(ms, CHECK_MS),
  );
  return () => clearInterval(timer);
}
