/** How many of its guests' submissions a host holds. Beyond that, browsers keep theirs and try again. */
import { isOverFor } from "../../src/contest/index.ts";
import type { NodeId, SignedMessage } from "../../src/model/index.ts";
import type { Machine } from "../state.ts";
import { verdictsPerSecond } from "../submissions/window.ts";

/** A host takes what will be judged within this time, at the measured rate. */
const BACKLOG_SECONDS = 60;
/** A rush begins before there is a rate to measure, and an outage has none. */
const SUBMISSIONS_MIN = 4_000;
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
  const judgedSoon = Math.max(SUBMISSIONS_MIN, BACKLOG_SECONDS * verdictsPerSecond(m));
  return held < Math.min(judgedSoon, SUBMISSIONS_MAX / 2) && bytes <= BYTES_MAX / 2;
}
