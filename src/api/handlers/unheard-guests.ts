/**
 * Which guests' browsers may still hold work from before the end. A page reports right after its end that it has
 * delivered everything, or earlier when it is closed. The organizers' desk keeps that with the browser's visit.
 */
import { endOf, ownTimeline, withOvertime } from "../../../protocol/contest/index.ts";
import type { Ledger } from "../../../protocol/ledger/state.ts";
import { type NodeId, supports } from "../../../protocol/model/index.ts";
import type { Visit } from "../../classroom/rules/outages/index.ts";
import type { ServiceNode } from "./node-info.ts";
import { amendVisit, visitsOf } from "./presence.ts";

interface Report {
  readonly hasUndelivered: boolean;
  /** When the browser had last heard from this host. */
  readonly heardAt: number;
  readonly isLeaving: boolean;
}

/** Infinite during a pause. */
function ownEndOf({ administration: { timeline } }: Ledger, team: NodeId): number {
  return endOf(ownTimeline(timeline, team)) ?? Number.POSITIVE_INFINITY;
}

/** It never rejects, because the browser's next request tries again. */
export async function noteReport(node: ServiceNode, team: NodeId, device: string, report: Report): Promise<void> {
  const ledger = node.state.live?.ledger;
  const visit = visitsOf(node, team).find((each) => each.device === device);
  if (ledger === undefined || visit === undefined || !supports(ledger.basis.manifest, "facts")) return;
  const endsAt = ownEndOf(ledger, team);
  if ((visit.doneAt ?? 0) >= endsAt) return;
  const { hasUndelivered, heardAt, isLeaving } = report;
  const hasLeft = isLeaving && !hasUndelivered;
  // A host that wakes up finds old requests in its sockets, so the time of arrival would prove nothing.
  const isDone = !hasUndelivered && heardAt >= endsAt;
  if (isDone) await amendVisit(node, team, { ...visit, doneAt: heardAt });
  else if (hasLeft !== (visit.hasLeft === true)) await amendVisit(node, team, { ...visit, hasLeft });
}

/** Empty while the contest runs. A guest who has only used contestants' hosts has no visit, and is never listed. */
export function unheardGuests(node: ServiceNode): readonly NodeId[] {
  const { live, now } = node.stateNow?.() ?? node.state;
  if (live === null) return [];
  const { ledger, basis } = live;
  const { timeline, disqualified } = ledger.administration;
  if ((endOf(withOvertime(timeline)) ?? Number.POSITIVE_INFINITY) > now) return [];
  return [...ledger.maps.guests.keys()].filter((team) => {
    const working = visitsOf(node, team).filter(({ at }) => at >= basis.startsAt);
    return !disqualified.has(team) && mayHoldWork(working, ownEndOf(ledger, team));
  });
}

/** Someone who was there at the end on one device has given up the others. */
function mayHoldWork(visits: readonly Visit[], endsAt: number): boolean {
  return !visits.some(({ doneAt = 0 }) => doneAt >= endsAt) && visits.some(({ hasLeft }) => hasLeft !== true);
}
