/**
 * Who may still have work that this machine has not seen. Most contestants close their laptops before the organizer
 * finalizes, so silence at that time means nothing. The sage therefore greets everyone right after the end.
 */
import { endOf, ownTimeline, withOvertime } from "../../protocol/contest/index.ts";
import { mayOrder } from "../../protocol/ledger/administration/authority.ts";
import { teamOf } from "../../protocol/ledger/clusters/history.ts";
import { mandateOf } from "../../protocol/ledger/clusters/mandates.ts";
import type { Ledger } from "../../protocol/ledger/state.ts";
import { codec, LIVING_MAX, type NodeId, STORED } from "../../protocol/model/index.ts";
import { INSTANT_MAX } from "../../protocol/model/messages/manifest.ts";
import { resultOfFacts } from "../../protocol/ledger/views.ts";
import { lastHeardAt, store } from "../effects.ts";
import { greet } from "../liveness/greeting.ts";
import type { Live, Machine } from "../state.ts";

const GREETINGS_MAX = 3;

const storedRoll = codec.struct({
  endsAt: codec.integer(0, INSTANT_MAX),
  unheard: codec.list(codec.nodeId, LIVING_MAX),
});

export function restoreRoll({ review }: Machine, value: Uint8Array | undefined): void {
  const stored = value && codec.decode(storedRoll, value, value.length);
  if (stored !== undefined) review.roll = { endsAt: stored.endsAt, unheard: new Set(stored.unheard) };
}

/** Undefined while the contest runs, and at other machines than the organizer's. */
function pastEnd(m: Machine, { ledger }: Live): number | undefined {
  const result = resultOfFacts(ledger);
  if (result === undefined || !mayOrder(ledger, m.self)) return undefined;
  const endsAt = endOf(withOvertime(result.timeline));
  return endsAt !== null && endsAt <= m.now ? endsAt : undefined;
}

/** Stores who is still unheard, because a restart forgets when each node was last heard. */
export function storeRoll(m: Machine, live: Live): void {
  const { review } = m;
  const endsAt = pastEnd(m, live);
  if (endsAt === undefined) return;
  const known = review.roll?.endsAt === endsAt ? review.roll.unheard : undefined;
  if (known?.size === 0) return;
  const unheard = unheardMembers(m, live);
  if (unheard.length !== known?.size) {
    review.roll = { endsAt, unheard: new Set(unheard) };
    store(m, { key: STORED.roll, value: codec.encode(storedRoll, { endsAt, unheard }) });
  }
}

/** Called every few seconds. */
export function callRoll(m: Machine, live: Live): void {
  const { review } = m;
  const endsAt = pastEnd(m, live);
  if (endsAt === undefined) return;
  storeRoll(m, live);
  const unheard = unheardMembers(m, live);
  const count = review.greetings?.endsAt === endsAt ? review.greetings.count : 0;
  if (count >= GREETINGS_MAX || unheard.length === 0) return;
  review.greetings = { endsAt, count: count + 1 };
  greet(m, live, unheard);
}

/** Whether those who are online may not have had the time to answer yet. */
export function isCallingRoll(m: Machine, live: Live): boolean {
  const { greetings } = m.review;
  const hasAskedTwice = greetings !== null && greetings.endsAt === pastEnd(m, live) && greetings.count > 1;
  return !hasAskedTwice && unheardMembers(m, live).length > 0;
}

/** The contestants' nodes that have not been heard since before their end. */
export function unheardMembers(m: Machine, live: Live): readonly NodeId[] {
  const { ledger } = live;
  const { roll } = m.review;
  const endsAt = pastEnd(m, live);
  if (endsAt === undefined) return [];
  const candidates = roll?.endsAt === endsAt ? [...roll.unheard] : mayHaveWork(ledger);
  return candidates.filter((node) => {
    const ownEnd = endOf(ownTimeline(ledger.administration.timeline, teamOf(ledger.maps, node))) ?? endsAt;
    const returnedAt = ledger.history.times[ledger.attendance.returned.get(node) ?? -1] ?? 0;
    if (Math.max(lastHeardAt(m, node) ?? 0, returnedAt) >= Math.min(ownEnd, endsAt)) return false;
    if (hasOldLogin(ledger, node)) return false;
    // A node that stops cleanly first waits for its receipts.
    return !ledger.attendance.departed.has(node) && node !== m.self;
  });
}

/** The log takes no work of a login that was reset, and the team has continued on another node. */
function hasOldLogin(ledger: Ledger, node: NodeId): boolean {
  const { holder, nodes, formerNodes } = mandateOf(ledger, teamOf(ledger.maps, node));
  return holder !== null && holder !== node && nodes.slice(0, formerNodes).includes(node);
}

/** A contest that is too large to greet relies on the absences in its log. */
function mayHaveWork({ maps, attendance, administration }: Ledger): readonly NodeId[] {
  const contestants = [...maps.members.values()].filter(({ id, role }) => {
    const neverCame = attendance.absent.get(id) === -1;
    return role === "participant" && !neverCame && !administration.disqualified.has(teamOf(maps, id));
  });
  const ids = contestants.map(({ id }) => id);
  return ids.length <= LIVING_MAX ? ids : ids.filter((id) => attendance.absent.has(id)).slice(0, LIVING_MAX);
}
