/** How many of its guests' submissions a host holds. Beyond that, browsers keep theirs and try again. */
import { isOverFor } from "../../protocol/contest/index.ts";
import type { NodeId, SignedMessage } from "../../protocol/model/index.ts";
import type { Machine } from "../state.ts";
import { verdictsPerSecond } from "../submissions/window.ts";

/** From this rate on, accepting takes processor time from finishing, so the line for the window is kept short. */
const BUSY_VERDICTS_PER_SECOND = 16;
const WAITING_SECONDS = 4;
const WAITING_MIN = 256;
/** During an outage or behind slow programs, a host has time to accept submissions and have their times attested. */
const STALLED_SUBMISSIONS_MAX = 4_000;
/** These bound the host's memory. Half of each is kept for the last minute. */
const SUBMISSIONS_MAX = 40_000;
const BYTES_MAX = 256 * 1024 * 1024;
/** A browser that was refused earlier tries again several times within this time. */
const LAST_MINUTE_MS = 60_000;

/** Whether a registered guest's time is nearly over, so that a delay could make its submission late. */
export function isLastMinuteFor({ live, now }: Pick<Machine, "live" | "now">, guest: NodeId): boolean {
  if (live?.ledger.maps.guests.has(guest) !== true) return false;
  const { timeline } = live.ledger.administration;
  return !isOverFor(timeline, guest, now) && isOverFor(timeline, guest, now + LAST_MINUTE_MS);
}

export function hasRoomFor(m: Machine, { signer, body }: SignedMessage): boolean {
  const held = m.outbox.size - m.outbox.of(m.self).size;
  const bytes = m.outbox.bytes + body.length;
  if (isLastMinuteFor(m, signer)) return held < SUBMISSIONS_MAX && bytes <= BYTES_MAX;
  if (held >= SUBMISSIONS_MAX / 2 || bytes > BYTES_MAX / 2) return false;
  const rate = verdictsPerSecond(m);
  if (rate < BUSY_VERDICTS_PER_SECOND) return held < STALLED_SUBMISSIONS_MAX;
  return m.outbox.window.waiting.size < Math.max(WAITING_MIN, WAITING_SECONDS * rate);
}
