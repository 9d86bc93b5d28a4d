/**
 * Which guests' browsers may still hold work from before the end. A page reports right after its end that it has
 * delivered everything, or earlier when it is closed or hidden. The organizers' desk keeps that with its visit.
 */
import { endOf, ownTimeline } from "../../../protocol/contest/index.ts";
import type { Ledger } from "../../../protocol/ledger/state.ts";
import type { NodeId } from "../../../protocol/model/index.ts";
import type { Visit } from "../../classroom/rules/outages/index.ts";
import type { ServiceNode } from "./node-info.ts";
import { lastOutageEnd, outagesAt } from "./outages.ts";
import { amendVisit, lastResetOf, visitsOf, wasJustWritten } from "./presence.ts";
import type { LastContact } from "../views/index.ts";

interface Report {
  readonly hasUndelivered: boolean;
  /** When the browser had last heard from this host. */
  readonly heardAt: number;
  readonly isLeaving: boolean;
  /** Only a pupil's page says whether it has a program that is not submitted. */
  readonly hasEdits?: boolean | undefined;
}

type Contact = NonNullable<Visit["contact"]>;

/** All guests together ask for the hosts about twenty times a second. */
export const POLL_MS_PER_GUEST = 50;

/** A class reports every few seconds, which is too often for the disk. */
const CONTACT_WRITE_MS = 5 * 60_000;

/** The latest report of each browser that has a visit, by team and device. */
const contacts = new WeakMap<ServiceNode, Map<NodeId, ReadonlyMap<string, Contact | undefined>>>();

function contactOf(node: ServiceNode, team: NodeId, { device, contact: stored }: Visit): Contact | undefined {
  const latest = contacts.get(node)?.get(team)?.get(device);
  return (latest?.heardAt ?? 0) >= (stored?.heardAt ?? 0) ? latest : stored;
}

function isWorthStoring({ heardAt, hadEdits }: Contact, stored: Contact | undefined): boolean {
  return hadEdits !== stored?.hadEdits || heardAt - (stored?.heardAt ?? 0) >= CONTACT_WRITE_MS;
}

/** Infinite during a pause. */
function ownEndOf({ administration: { timeline } }: Ledger, team: NodeId): number {
  return endOf(ownTimeline(timeline, team)) ?? Number.POSITIVE_INFINITY;
}

/** What a report means for the stored visit. */
interface Facts {
  /** When the browser had last heard from this host. */
  readonly browserHeardAt: number;
  /** The contact to store. Its `heardAt` is when the report arrived here. */
  readonly contact: Contact;
  readonly hasLeft: boolean;
  /** It is the first report since the team's end with nothing left to deliver. */
  readonly isNewlyDone: boolean;
  readonly predatesOutage: boolean;
  /** A pupil is at work, and her stored contact is out of date. */
  readonly isContactDue: boolean;
}

function factsOf(node: ServiceNode, team: NodeId, visit: Visit, report: Report, endsAt: number): Facts {
  const { hasUndelivered, heardAt: browserHeardAt, isLeaving, hasEdits } = report;
  const arrivedAt = node.stateNow().now;
  const hadEdits = hasUndelivered || hasEdits;
  const contact = { heardAt: arrivedAt, ...(hadEdits !== undefined && { hadEdits }) };
  // A host that wakes up finds old requests in its sockets, so the time of arrival would prove nothing.
  const isDone = !hasUndelivered && browserHeardAt >= endsAt;
  const isPupilAtWork = hasEdits !== undefined && arrivedAt < endsAt;
  return {
    browserHeardAt,
    contact,
    hasLeft: isLeaving && !hasUndelivered,
    isNewlyDone: isDone && (visit.doneAt ?? 0) < endsAt,
    predatesOutage: browserHeardAt < lastOutageEnd(node),
    isContactDue: isPupilAtWork && isWorthStoring(contact, visit.contact) && !wasJustWritten(node, team),
  };
}

function changeOf(visit: Visit, facts: Facts): Partial<Visit> | undefined {
  const { hasLeft } = facts;
  if (facts.isNewlyDone) return { doneAt: facts.browserHeardAt, hasLeft };
  // This matters after the end too, because the contest may be reopened.
  if (hasLeft !== (visit.hasLeft === true)) return { hasLeft };
  // An old request would overwrite what a standby has recorded since.
  if (facts.predatesOutage) return undefined;
  return facts.isContactDue ? { contact: facts.contact } : undefined;
}

/** Devices that no longer have a visit are forgotten, which bounds the map. */
function rememberContact(node: ServiceNode, team: NodeId, device: string, contact: Contact): void {
  const byDevice = new Map(visitsOf(node, team).map((visit) => [visit.device, contactOf(node, team, visit)]));
  contacts.set(node, (contacts.get(node) ?? new Map()).set(team, byDevice.set(device, contact)));
}

/** It never rejects, because the browser's next request tries again. */
export async function noteReport(node: ServiceNode, team: NodeId, device: string, report: Report): Promise<void> {
  const ledger = node.state.live?.ledger;
  const visit = visitsOf(node, team).find((each) => each.device === device);
  if (ledger === undefined || visit === undefined) return;

  const facts = factsOf(node, team, visit, report, ownEndOf(ledger, team));
  rememberContact(node, team, device, facts.contact);
  const change = changeOf(visit, facts);
  if (change !== undefined) await amendVisit(node, team, { ...visit, ...change });
}

/** No host takes what an old login has signed, so its devices are not awaited once the team has used the new one. */
function currentVisitsOf(node: ServiceNode, team: NodeId): readonly Visit[] {
  const [visits, resetAt] = [visitsOf(node, team), lastResetOf(node, team)];
  const since = visits.filter(({ at }) => at >= resetAt);
  return since.length > 0 ? since : visits;
}

/** Only those whose time is over. A guest who has only used contestants' hosts is never listed. */
export function silentGuests(node: ServiceNode): ReadonlyMap<NodeId, LastContact> {
  const { live, now } = node.stateNow();
  const silent = new Map<NodeId, LastContact>();
  if (live === null) return silent;
  const { ledger, basis } = live;
  const writtenOff = outagesAt(node).filter(({ answer }) => answer === "accept");
  const mayHoldWork = ({ at, host, doneAt = 0, hasLeft }: Visit, endsAt: number): boolean => {
    if (at < basis.startsAt || doneAt >= endsAt || hasLeft === true) return false;
    return !writtenOff.some(({ by, until }) => by === host && at < until);
  };
  for (const team of ledger.maps.guests.keys()) {
    const endsAt = ownEndOf(ledger, team);
    if (endsAt > now || ledger.administration.disqualified.has(team)) continue;
    // A pupil whose laptop lost the network may finish on another one, and leave a submission on the first.
    const visits = currentVisitsOf(node, team).filter((visit) => mayHoldWork(visit, endsAt));
    const reports = visits.flatMap((visit) => contactOf(node, team, visit) ?? []).sort((a, b) => b.heardAt - a.heardAt);
    if (visits.length > 0) silent.set(team, reports.find(({ hadEdits }) => hadEdits) ?? reports[0] ?? {});
  }
  return silent;
}

export function unheardGuests(node: ServiceNode): readonly NodeId[] {
  return [...silentGuests(node).keys()];
}
