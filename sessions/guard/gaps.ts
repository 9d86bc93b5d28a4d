/**
 * When the organizer's machines change without a hand-over, the log may have a gap: what only others knew. A machine
 * assumes so at every start, until it has stored that witnesses have closed the gap (`restored.ts`).
 */
import { isOverForAll } from "../../protocol/contest/index.ts";
import { majorityOf } from "../../protocol/ledger/certificates/quorum.ts";
import type { Ledger } from "../../protocol/ledger/state.ts";
import { LIVING_MAX, type NodeId, type Seats, supports } from "../../protocol/model/index.ts";
import type { SeatChange } from "../../protocol/model/messages/authority.ts";
import type { Live, Machine } from "../state.ts";

/** copy: `node` has continued with its own key from a copy of its store, or without data that it had lost. */
export type Gap = SeatChange | { readonly type: "copy"; readonly node: NodeId; readonly at: number };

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

/** The removed machines whose rooms may have submissions or commands that this log lacks. */
export function openRemovals(m: Machine): readonly SeatChange[] {
  const { seats } = m.joining;
  if (seats?.isHolder(m.self) !== true) return [];
  return seats.changes.filter((each) => each.type === "removal" && !seats.isHolder(each.node) && isOpen(m, each));
}

export function openGaps(m: Machine): readonly Gap[] {
  const { copiedAt } = m.guard;
  const copy: Gap | undefined = copiedAt === null ? undefined : { type: "copy", node: m.self, at: copiedAt };
  return [openArrival(m), copy, ...openRemovals(m)].filter((gap) => gap !== undefined);
}

/** A juror that has signed its departure is not cut off, and has no submissions, so no one waits for it. */
export function expectedMembers({ maps, attendance, excluded }: Ledger): readonly NodeId[] {
  const hasLeft = (node: NodeId): boolean => attendance.departed.has(node) && maps.members.get(node)?.role === "juror";
  return [...maps.members.keys()].filter((node) => !excluded.has(node) && !hasLeft(node));
}

/**
 * A council can record fewer than half of the members as absent. So if a quarter are, it may be cut off together with
 * this machine, and the others may have replaced it. A contest that is too large to ask relies on the log.
 */
export function mayHaveLostMostMembers(ledger: Ledger): boolean {
  const members = expectedMembers(ledger);
  const absent = members.filter((node) => ledger.attendance.absent.has(node));
  return members.length <= LIVING_MAX && 4 * absent.length >= members.length;
}

/** After a rush at the end, the last receipts are logged within this time. */
const LAST_RECEIPTS_MS = 30_000;

/** A council that kept this log until well after the end has no receipts that count. Its members have gone home. */
export function hasAllReceipts({ administration }: Ledger, lastBlockAt: number): boolean {
  return isOverForAll(administration.timeline, lastBlockAt - LAST_RECEIPTS_MS);
}

/** How many of its members are unheard, and until when it kept this log. */
export interface UnheardCouncil {
  readonly count: number;
  readonly at: number;
}

/**
 * A council that was replaced for its silence may only have been cut off, and have given receipts ever since. Each of
 * its blocks is with a majority of it, so it is missing until such a majority has come back to this log.
 */
export function missingCouncil({ ledger, basis }: Live): UnheardCouncil | undefined {
  if (!supports(basis.manifest, "forkRepair")) return undefined;
  const { history, attendance, administration } = ledger;
  const recoveries = [...history.recoveries, ...history.replacements].sort((a, b) => a.index - b.index);
  for (const [place, { index, at }] of recoveries.entries()) {
    if (hasAllReceipts(ledger, history.times[index - 1] ?? 0)) break;
    const council = history.councils.findLast((each) => each.index < index)?.council ?? [];
    const isMissing = (node: NodeId): boolean => {
      // The organizer's machines have their own checks.
      if (administration.seats.wasSage(node)) return false;
      if (!attendance.absent.has(node) || (attendance.departed.get(node) ?? -1) > index) return false;
      // It came back, and has gone again since.
      if ((attendance.returned.get(node) ?? -1) > index) return false;
      return !recoveries.slice(place).some(({ living }) => living?.includes(node));
    };
    const count = council.filter(isMissing).length;
    if (count >= majorityOf(council.length)) return { count, at };
  }
  return undefined;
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
