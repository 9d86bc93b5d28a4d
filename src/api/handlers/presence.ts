/** Which guests are online now, and which browsers they have used. The latter is on the organizers' desk. */
import { currentTime } from "../../../system/clock/index.ts";
import { logFailure } from "../../../system/errors/index.ts";
import { hashOfText, type NodeId } from "../../../protocol/model/index.ts";
import { hostsOf, MOVES_MAX, type Visit } from "../../classroom/rules/outages/index.ts";
import { type Change, VALUE_CHARACTERS_MAX } from "../../node/desk/index.ts";
import type { ServiceNode } from "./node-info.ts";
import { isOverFor } from "../../../protocol/contest/index.ts";

/** For each team. The oldest is dropped. */
const DEVICES_MAX = 8;
const FORMER_HOSTS_MAX = 2;
/** A client that changes its device id with every request, or keeps leaving, must not keep the disk busy. */
const WRITE_INTERVAL_MS = 1_000;
const DEVICE_CHARACTERS = 32;

const lastLeft = new WeakMap<object, Map<NodeId, number>>();

/** It belongs to the visit with the same device and time. */
type PageState = Pick<Visit, "device" | "at" | "hasLeft" | "contact">;

/** What stands for a browser in sessions and visits. Empty if the client has named no device. */
export function deviceIdOf(contest: string, device: string): string {
  return device && hashOfText(`${contest}/${device}`).slice(0, DEVICE_CHARACTERS);
}

/** Only registered guests may be noted, which bounds the list. */
export function noteSeen(node: ServiceNode, guest: NodeId): void {
  node.organizing.presence.note(guest);
}

/** On an organizer's machine, it includes the guests of her other machines. */
export function presenceAt({ organizing: { desk, presence } }: ServiceNode): {
  readonly seen: readonly NodeId[];
  readonly online: readonly NodeId[];
} {
  const recorded = desk
    .section("visits")
    .all()
    .map(([team]) => team as NodeId);
  return { seen: [...new Set([...recorded, ...presence.seen()])], online: presence.online() };
}

/** Oldest first. */
export function visitsOf({ organizing: { desk } }: ServiceNode, team: NodeId): readonly Visit[] {
  const visits = desk.section("visits").get(team) ?? [];
  const pages = desk.section("pages").get(team) ?? [];
  // Releases up to 0.10.0 write the page's state into the visit.
  return visits.map((visit) => ({
    ...pages.find(({ device, at }) => device === visit.device && at === visit.at),
    ...visit,
  }));
}

function changesFor({ organizing: { desk } }: ServiceNode, team: NodeId, visits: readonly Visit[]): readonly Change[] {
  const pages = visits.flatMap(({ device, at, hasLeft, contact }): PageState[] =>
    hasLeft === true || contact !== undefined
      ? [{ device, at, ...(hasLeft && { hasLeft }), ...(contact && { contact }) }]
      : [],
  );
  const lasting = fitting(visits.map(({ hasLeft: _left, contact: _contact, ...visit }) => visit));
  const change = desk.section("visits").change(team, lasting);
  if (pages.length === 0 && !desk.section("pages").has(team)) return [change];
  return [change, desk.section("pages").change(team, pages.length === 0 ? undefined : pages)];
}

async function writeVisits(node: ServiceNode, team: NodeId, visits: readonly Visit[]): Promise<void> {
  await node.organizing.desk.commit(changesFor(node, team, visits));
}

/** Drops the oldest visits if the desk cannot hold them all. */
function fitting(visits: readonly Visit[]): readonly Visit[] {
  return JSON.stringify(visits).length > VALUE_CHARACTERS_MAX ? fitting(visits.slice(1)) : visits;
}

/** When the log took the team's present login. Zero for its first one. */
export function lastResetOf({ state: { live } }: ServiceNode, team: NodeId): number {
  const login = live?.ledger.administration.teams.get(team)?.login;
  if (live === null || login === undefined) return 0;
  const shown = live.ledger.facts.shownEntries.get(team)?.find(({ entry }) => entry?.login === login);
  return live.ledger.history.times[shown?.block ?? -1] ?? 0;
}

/** Records a browser when it first connects, when its time has begun, and after a reset. It never rejects. */
export async function noteVisit(node: ServiceNode, team: NodeId, device: string): Promise<void> {
  const visit = visitsOf(node, team).find((each) => each.device === device);
  const { live, now } = node.state;
  const startsAt = live?.basis.startsAt ?? Number.POSITIVE_INFINITY;
  const isFirst = visit === undefined || [startsAt, lastResetOf(node, team)].some((at) => visit.at < at && at <= now);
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
  const times = [desk.section("visits").changedAt(team), desk.section("pages").changedAt(team)];
  return times.some((at) => Math.abs(currentTime() - at) < WRITE_INTERVAL_MS);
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
  const changes = teams.flatMap((team) => {
    const visits = visitsOf(node, team).map((visit) => ({ ...visit, doneAt: node.stateNow().now, hasLeft: true }));
    return visits.length === 0 ? [] : changesFor(node, team, visits);
  });
  await node.organizing.desk.commit(changes);
}

/** Replaces the visit of the same device. It never rejects. */
export async function amendVisit(node: ServiceNode, team: NodeId, visit: Visit): Promise<void> {
  if (!node.organizing.isOrganizer || node.isReadOnly) return;
  if (visit.hasLeft === true && isLeavingAgain(node, team)) return;
  const visits = visitsOf(node, team).map((each) => (each.device === visit.device ? visit : each));
  await writeVisits(node, team, visits).catch(logFailure("record a visit"));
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
  // A guest who types the standby's address signs in there as a new device.
  const before = earlier === undefined ? visitsOf(node, team) : [earlier];
  const hasMoved = before.some(({ host }) => host !== node.id);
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
  await writeVisits(node, team, visits);
}
