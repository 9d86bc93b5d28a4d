/**
 * Which guests' browsers may still hold work from before the end. A page reports right after its end that it has
 * delivered everything, or earlier when it is closed. The organizers' desk keeps that with the browser's visit.
 */
import { endOf, ownTimeline } from "../../../protocol/contest/index.ts";
import type { Ledger } from "../../../protocol/ledger/state.ts";
import type { NodeId } from "../../../protocol/model/index.ts";
import type { Visit } from "../../classroom/rules/outages/index.ts";
import type { ServiceNode } from "./node-info.ts";
import { outagesAt } from "./outages.ts";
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
  if (ledger === undefined || visit === undefined) return;
  const endsAt = ownEndOf(ledger, team);
  const { hasUndelivered, heardAt, isLeaving } = report;
  const hasLeft = isLeaving && !hasUndelivered;
  // A host that wakes up finds old requests in its sockets, so the time of arrival would prove nothing.
  const isDone = !hasUndelivered && heardAt >= endsAt;
  // Whether it has left matters even after it was done, because the contest may be reopened.
  if (isDone && (visit.doneAt ?? 0) < endsAt) await amendVisit(node, team, { ...visit, doneAt: heardAt, hasLeft });
  else if (hasLeft !== (visit.hasLeft === true)) await amendVisit(node, team, { ...visit, hasLeft });
}

/** Only those whose time is over. A guest who has only used contestants' hosts is never listed. */
export function unheardGuests(node: ServiceNode): readonly NodeId[] {
  const { live, now } = node.stateNow();
  if (live === null) return [];
  const { ledger, basis } = live;
  const writtenOff = outagesAt(node).filter(({ answer }) => answer === "accept");
  const mayHoldWork = ({ at, host, doneAt = 0, hasLeft }: Visit, endsAt: number): boolean => {
    if (at < basis.startsAt || doneAt >= endsAt || hasLeft === true) return false;
    return !writtenOff.some(({ by, until }) => by === host && at < until);
  };
  return [...ledger.maps.guests.keys()].filter((team) => {
    const endsAt = ownEndOf(ledger, team);
    if (endsAt > now || ledger.administration.disqualified.has(team)) return false;
    // A pupil whose laptop lost the network may finish on another one, and leave a submission on the first.
    return visitsOf(node, team).some((visit) => mayHoldWork(visit, endsAt));
  });
}
