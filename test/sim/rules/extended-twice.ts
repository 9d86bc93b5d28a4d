import { begin } from "../forks/script.ts";
import { wait } from "./liars.ts";

/** The sage extends the contest by ten minutes while it is cut off, and then its standby by five. */
export function extendedTwice() {
  const s = begin({ sages: 2, appointed: { 1: "standby" }, durationMs: 300_000 });
  wait(s, 10);
  const planned = s.end();
  s.cutUntil(50, [0]);
  wait(s, 2);
  s.command(0, { type: "order", wish: { type: "extend", byMs: 600_000 } });
  wait(s, 2);
  s.order({ type: "extend", byMs: 300_000 }, 1);
  s.until(80);
  return { s, planned };
}
