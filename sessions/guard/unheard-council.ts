/**
 * Whether a council of contestants' machines may have given receipts that this log lacks.
 *
 * Suppose that the laptop sleeps from 11:58 to 12:05. Ann gets a receipt at 11:59, and everyone goes home at noon. The
 * laptop wakes up and hears no one. It may finalize, because it can do so again, but it must not give away the keys as
 * if nothing could be missing.
 */
import { endOf, withOvertime } from "../../protocol/contest/index.ts";
import { majorityOf } from "../../protocol/ledger/certificates/quorum.ts";
import type { LoggedRecovery } from "../../protocol/ledger/forks.ts";
import type { Ledger } from "../../protocol/ledger/state.ts";
import type { ReasonToWait } from "../../protocol/model/doubts.ts";
import type { NodeId } from "../../protocol/model/index.ts";
import { COUNCIL_LEAD_MS } from "../../protocol/result/times.ts";
import { isHeardWithin } from "../liveness/dead-nodes.ts";
import { IN_FLIGHT_MS, noticedOutages } from "../stamps/outages.ts";
import type { Live, Machine } from "../state.ts";

/** How many of its members are unheard, and until when it kept this log. */
export interface UnheardCouncil {
  readonly count: number;
  readonly at: number;
}

/** @param withinMs a member that was heard this recently is not silent */
export function doubtsAboutEnd(m: Machine, live: Live, withinMs: number): readonly ReasonToWait[] {
  const { ledger, chain, catchUp } = live;
  const end = endOf(withOvertime(ledger.administration.timeline));
  if (end === null || m.now < end) return [];
  // The last answer from before the end is a poll or two old, even if everyone stayed until the bell.
  const isBeforeEnd = (inTouchAt: number): boolean => inTouchAt < end - COUNCIL_LEAD_MS;
  const hadSeenEnd = ({ index, at }: LoggedRecovery): boolean => {
    if ((ledger.history.times[index - 1] ?? 0) >= end) return true;
    if (at < end) return false;
    return !noticedOutages(m, ledger).some(({ from, until }) => isBeforeEnd(from + IN_FLIGHT_MS) && until >= at);
  };
  const replaced = replacedCouncil(ledger, hadSeenEnd);
  if (replaced !== undefined) return [{ type: "council", ...replaced }];
  if (chain.committed.at >= end || !isBeforeEnd(m.stamping.contact.inTouchAt)) return [];
  const silent = silentCouncil(m, live, withinMs);
  if (silent !== undefined) return [{ type: "council", ...silent }];
  return catchUp.target > chain.committed.head.index ? [{ type: "merging" }] : [];
}

/**
 * A laptop that has handed its seat over is not asked, because it is usually off. But suppose that it loses touch with
 * its successor, takes the seat back, and extends the contest in the hall. The successor can learn of that only from
 * the hall's council.
 */
export function doubtsAboutReclaim(m: Machine, live: Live, withinMs: number): readonly ReasonToWait[] {
  const { seats } = m.joining;
  if (seats?.formerHolders().some((node) => seats.mayReclaim(node)) !== true) return [];
  const end = endOf(withOvertime(live.ledger.administration.timeline));
  if (end !== null && m.now >= end) return doubtsAboutEnd(m, live, withinMs);
  const unheard = replacedCouncil(live.ledger, () => false) ?? silentCouncil(m, live, withinMs);
  return unheard === undefined ? [] : [{ type: "council", ...unheard }];
}

/** Undefined unless the silent members of the present council could have logged something on their own. */
export function silentCouncil(m: Machine, { ledger, chain }: Live, withinMs: number): UnheardCouncil | undefined {
  const { council, administration } = ledger;
  const count = council.filter(
    (node) => !administration.seats.wasSage(node) && !isHeardWithin(m, node, withinMs),
  ).length;
  return count >= majorityOf(council.length) ? { count, at: chain.committed.at } : undefined;
}

/**
 * A council that was replaced for its silence may only have been cut off, and have given receipts ever since. Each of
 * its blocks is with a majority of it, so it is missing until such a majority has come back to this log.
 * @param hasAllReceipts whether the log was known to be complete when that replacement was made
 */
function replacedCouncil(
  { history, attendance, administration }: Ledger,
  hasAllReceipts: (replacement: LoggedRecovery) => boolean,
): UnheardCouncil | undefined {
  const recoveries = [...history.recoveries, ...history.replacements].sort((a, b) => a.index - b.index);
  for (const [place, recovery] of recoveries.entries()) {
    if (hasAllReceipts(recovery)) break;
    const { index, at } = recovery;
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
