/**
 * The corrected clock. It is adjusted gradually once the contest runs, so that a correction makes no one look silent.
 */
import { type Instant, instant } from "../../protocol/model/index.ts";
import type { Machine } from "../state.ts";

/** How much slower or faster than the driver's clock the corrected one may run. */
const SLOW_DOWN = 1 / 20;
const SPEED_UP = 1 / 4;

/** Updates the corrected clock, which runs backwards only in a step (`stepping.ts`). Called on every event. */
export function readClock(m: Machine, at: Instant): void {
  const { clock } = m;
  const elapsedMs = clock.localMs === 0 ? 0 : Math.max(0, at - clock.localMs);
  const missing = clock.targetMs - clock.offsetMs;
  if (m.live === null || m.now < m.live.basis.startsAt) clock.offsetMs = clock.targetMs;
  else clock.offsetMs += Math.min(elapsedMs * SPEED_UP, Math.max(-elapsedMs * SLOW_DOWN, missing));
  clock.localMs = Math.max(clock.localMs, at);
  m.now = instant(Math.max(m.now, Math.floor(clock.localMs + clock.offsetMs)));
}

/** Counts how many nodes in a row have agreed with this node's clock. */
export function noteAgreement({ clock }: Machine, isAgreed: boolean): void {
  clock.agreed = isAgreed ? clock.agreed + 1 : 0;
}
