/** Which guests are at this host now, and which browsers they have used. The latter is on the organizers' desk. */
import { logFailure } from "../../../system/errors/index.ts";
import { hashOfText, type NodeId } from "../../../protocol/model/index.ts";
import { hostsOf, type Visit } from "../../classroom/rules/outages/index.ts";
import { VALUE_CHARACTERS_MAX } from "../../node/desk/index.ts";
import type { ServiceNode } from "./node-info.ts";
import { isOverFor } from "../../../protocol/contest/index.ts";

export const VISITS_PREFIX = "visits/";
/** An open page asks its host for something more often than this. */
const ONLINE_MS = 120_000;
/** For each team. The oldest is dropped. */
const DEVICES_MAX = 8;
const FORMER_HOSTS_MAX = 2;
/** An outage has two: to the standby, and back. */
const MOVES_MAX = 6;
/** A client that changes its device id with every request, or keeps leaving, must not keep the disk busy. */
const WRITE_INTERVAL_MS = 1_000;
const DEVICE_CHARACTERS = 32;

const lastLeft = new WeakMap<object, Map<NodeId, number>>();
const lastSeen = new WeakMap<object, Map<NodeId, number>>();

/** What stands for a browser in sessions and visits. Empty if the client has named no device. */
export function deviceIdOf(contest: string, device: string): string {
  return device && hashOfText(`${contest}/${device}`).slice(0, DEVICE_CHARACTERS);
}

/** Only registered guests may be noted, which bounds the list. */
export function noteSeen(node: object, guest: NodeId): void {
  lastSeen.set(node, (lastSeen.get(node) ?? new Map<NodeId, number>()).set(guest, performance.now()));
}

export function presenceAt(node: ServiceNode): {
  readonly seen: readonly NodeId[];
  readonly online: readonly NodeId[];
} {
  const recent = [...(lastSeen.get(node) ?? [])];
  const since = performance.now() - ONLINE_MS;
  const recorded = node.organizing.desk
    .entries()
    .filter(({ key, value }) => key.startsWith(VISITS_PREFIX) && value !== "")
    .map(({ key }) => key.slice(VISITS_PREFIX.length) as NodeId);
  return {
    seen: [...new Set([...recorded, ...recent.map(([guest]) => guest)])],
    online: recent.filter(([, at]) => at >= since).map(([guest]) => guest),
  };
}

/** Oldest first. An erased entry is empty. */
export function visitsOf({ organizing: { desk } }: ServiceNode, team: NodeId): readonly Visit[] {
  return JSON.parse(desk.get(VISITS_PREFIX + team)?.value || "[]") as readonly Visit[];
}

/** Drops the oldest visits if the desk cannot hold them all. */
function textOf(visits: readonly Visit[]): string {
  const text = JSON.stringify(visits);
  return text.length > VALUE_CHARACTERS_MAX ? textOf(visits.slice(1)) : text;
}

/** Records a browser when it first connects, and again when its time has begun. It never rejects. */
export async function noteVisit(node: ServiceNode, team: NodeId, device: string): Promise<void> {
  const visit = visitsOf(node, team).find((each) => each.device === device);
  const { live, now } = node.state;
  const startsAt = live?.basis.startsAt ?? Number.POSITIVE_INFINITY;
  const isFirst = visit === undefined || (visit.at < startsAt && startsAt <= now);
  const hasNewTime = visit?.missedTime === true && !isTimeOver(node, team);
  if (isFirst || hasNewTime) await recordGuest(node, team, device);
}

/**
 * Records that a browser has nothing left to deliver, unless that is already known at this host since `since`.
 * `heardAt` is when the browser had last heard from this host.
 */
export async function noteDelivered(
  node: ServiceNode,
  team: NodeId,
  device: string,
  { since, heardAt }: { readonly since: number; readonly heardAt: number },
): Promise<void> {
  // A host that wakes up finds old requests in its sockets. They say nothing about the work that was done after them.
  if (heardAt < since) return;
  const visit = visitsOf(node, team).find((each) => each.device === device);
  // Only a page that has opened the problems can hold work, and that page was recorded.
  if (visit !== undefined && (visit.host !== node.id || visit.at < since)) await recordGuest(node, team, device);
}

export function isAttendance({ at, missedTime }: Visit, startsAt: number): boolean {
  return at >= startsAt && missedTime !== true;
}

function isTimeOver(node: ServiceNode, team: NodeId): boolean {
  const { live, now } = node.stateNow();
  return live !== null && isOverFor(live.ledger.administration.timeline, team, now);
}

export function wasJustWritten({ organizing: { desk } }: ServiceNode, team: NodeId): boolean {
  return Math.abs(Date.now() - (desk.get(VISITS_PREFIX + team)?.at ?? 0)) < WRITE_INTERVAL_MS;
}

async function recordGuest(node: ServiceNode, team: NodeId, device: string): Promise<void> {
  if (!node.organizing.isOrganizer || node.isReadOnly) return;
  if (wasJustWritten(node, team) && visitsOf(node, team).length > 2) return;
  // A full disk must not lock a pupil out. The browser's next request tries again.
  await recordVisit(node, team, device).catch(logFailure("record a visit"));
}

function isLeavingAgain(node: ServiceNode, team: NodeId): boolean {
  const times = lastLeft.get(node) ?? new Map<NodeId, number>();
  const { now } = node.stateNow();
  if (Math.abs(now - (times.get(team) ?? 0)) < WRITE_INTERVAL_MS) return true;
  lastLeft.set(node, times.set(team, now));
  return false;
}

/** No one waits for these teams' browsers any longer, unless they come back for time that is added later. */
export async function writeOffVisits(node: ServiceNode, teams: readonly NodeId[]): Promise<void> {
  const entries = teams.flatMap((team) => {
    const visits = visitsOf(node, team).map((visit) => ({ ...visit, doneAt: node.stateNow().now, hasLeft: true }));
    return visits.length === 0 ? [] : [[VISITS_PREFIX + team, textOf(visits)] as const];
  });
  await node.organizing.desk.writeAll(new Map(entries), "");
}

/** Replaces the visit of the same device. It never rejects. */
export async function amendVisit(node: ServiceNode, team: NodeId, visit: Visit): Promise<void> {
  if (!node.organizing.isOrganizer || node.isReadOnly) return;
  if (visit.hasLeft === true && isLeavingAgain(node, team)) return;
  const visits = visitsOf(node, team).map((each) => (each.device === visit.device ? visit : each));
  await node.organizing.desk.write(VISITS_PREFIX + team, textOf(visits), "").catch(logFailure("record a visit"));
}

/** @throws RangeError if the desk is full */
export async function recordVisit(node: ServiceNode, team: NodeId, device: string, hasLeft = false): Promise<void> {
  const earlier = visitsOf(node, team).find((each) => each.device === device);
  const formerHosts =
    earlier === undefined
      ? []
      : hostsOf(earlier)
          .filter((host) => host !== node.id)
          .slice(-FORMER_HOSTS_MAX);
  const at = node.stateNow().now;
  const hasMoved = earlier !== undefined && earlier.host !== node.id;
  const movedAt = [...(earlier?.movedAt ?? []), ...(hasMoved ? [at] : [])].slice(-MOVES_MAX);
  const wasAtWork = earlier !== undefined && isAttendance(earlier, node.state.live?.basis.startsAt ?? at);
  const missedTime = !wasAtWork && isTimeOver(node, team);
  const doneAt = earlier === undefined && missedTime ? at : earlier?.doneAt;
  const visit: Visit = {
    device,
    host: node.id,
    at,
    ...(formerHosts.length > 0 && { formerHosts }),
    ...(movedAt.length > 0 && { movedAt }),
    ...(earlier?.carried && { carried: earlier.carried }),
    // A browser that first comes after its end, to read the results, holds nothing from before it.
    ...(doneAt !== undefined && { doneAt }),
    ...(hasLeft && { hasLeft }),
    ...(missedTime && { missedTime }),
  };
  const visits = [...visitsOf(node, team).filter((each) => each.device !== device), visit].slice(-DEVICES_MAX);
  await node.organizing.desk.write(VISITS_PREFIX + team, textOf(visits), "");
}
