/**
 * When the organizer's machines change without a hand-over, the log may have a gap: what only others knew. A machine
 * assumes so at every start, until it has stored that witnesses have closed the gap (`restored.ts`).
 */
import type { Seats } from "../../src/model/index.ts";
import type { SeatChange } from "../../src/model/messages/authority.ts";
import type { Machine } from "../state.ts";

/** The takeover, or this machine's own arrival as a standby, since which it may lack commands and submissions. */
export function openArrival(m: Machine): SeatChange | undefined {
  const { seats } = m.joining;
  if (seats?.wasSage(m.self) !== true) return undefined;
  const latest = seats.changes.findLast((change) => mayLeaveBehind(m, seats, change));
  return latest !== undefined && isOpen(m, latest) ? latest : undefined;
}

function mayLeaveBehind({ self }: Machine, seats: Seats, { type, node, at }: SeatChange): boolean {
  if (type === "standby") return node === self;
  if (type === "removal" || node === self) return false;
  // A takeover concerns every machine in charge. A standby may be just as old as the backup, and no longer waits for
  // the laptop that the backup has replaced.
  return at < (seats.departureOf(self)?.at ?? Number.POSITIVE_INFINITY);
}

/** The removed machines whose rooms may have submissions that this log lacks. */
export function openRemovals(m: Machine): readonly SeatChange[] {
  const { seats } = m.joining;
  if (seats?.isHolder(m.self) !== true) return [];
  return seats.changes.filter((each) => each.type === "removal" && !seats.isHolder(each.node) && isOpen(m, each));
}

export function openGaps(m: Machine): readonly SeatChange[] {
  const arrival = openArrival(m);
  return arrival === undefined ? openRemovals(m) : [arrival, ...openRemovals(m)];
}

export function lastTakeover(m: Machine): SeatChange | undefined {
  return m.joining.seats?.changes.findLast(({ type }) => type === "takeover");
}

function isOpen(m: Machine, gap: SeatChange): boolean {
  return !m.guard.closedGaps.has(gapId(gap));
}

export function gapId({ type, node, at }: SeatChange): string {
  return `${type}/${node}/${at}`;
}
