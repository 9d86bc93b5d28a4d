/** Who can confirm this machine's log after the organizer's machines have changed (protocol.md §10, "The guard"). */
import { electorsAfter } from "../../protocol/ledger/clusters/electors.ts";
import { type NodeId, STORED } from "../../protocol/model/index.ts";
import { ELECTORS_MAX } from "../../protocol/model/messages/recovery.ts";
import { store } from "../effects.ts";
import type { Live, Machine } from "../state.ts";
import { expectedMembers, type Gap, gapId, lastTakeover, openGaps } from "./gaps.ts";
import { isInOwnLog, isMerging, otherOrganizers, requestReports } from "./reports.ts";
import { dropOutdatedSignOffs } from "./signing-off.ts";

/** The record names its machine, so one that came with a backup does not count for the successor. */
export function restoreGuard(m: Machine, stored: (key: string) => Uint8Array | undefined): void {
  const record = stored(STORED.caughtUp + m.self);
  if (record !== undefined) for (const id of new TextDecoder().decode(record).split(" ")) m.guard.closedGaps.add(id);
  const copiedAt = stored(STORED.copiedAt + m.self);
  if (copiedAt !== undefined) m.guard.copiedAt = Number(new TextDecoder().decode(copiedAt));
}

/** The original may have run on for an hour after the copy was made, just as it may after a backup. */
export function noteCopy(m: Machine, live: Live): void {
  if (m.joining.seats?.wasSage(m.self) !== true) return;
  setCopiedAt(m, m.now);
  askWitnessesAgain(m, live);
}

/** The owner knows that no other copy of this data has run, which no witness could tell if there are only browsers. */
export function clearCopy(m: Machine): void {
  if (m.guard.copiedAt !== null) setCopiedAt(m, null);
}

function setCopiedAt(m: Machine, at: number | null): void {
  m.guard.copiedAt = at;
  store(m, { key: STORED.copiedAt + m.self, value: at === null ? undefined : new TextEncoder().encode(String(at)) });
}

function closeGap(m: Machine, gap: Gap): void {
  if (gap.type === "copy") return setCopiedAt(m, null);
  const { closedGaps } = m.guard;
  closedGaps.add(gapId(gap));
  store(m, { key: STORED.caughtUp + m.self, value: new TextEncoder().encode([...closedGaps].join(" ")) });
}

/** What a node reported before the change says nothing about the time until then. */
export function askWitnessesAgain(m: Machine, live: Live): void {
  m.guard.reports.clear();
  askWitnesses(m, live);
}

/** Called every few seconds. Looks at the reports so far, and asks again if they are not enough. */
export function askWitnesses(m: Machine, live: Live): void {
  dropOutdatedSignOffs(m);
  checkWitnesses(m, live);
  if (live.ledger.administration.finalized !== null || m.joining.seats?.isHolder(m.self) !== true) return;
  const witnesses = new Set(openGaps(m).flatMap((gap) => witnessesToAsk(m, live, gap)));
  witnesses.delete(m.self);
  requestReports(m, live, [...witnesses]);
}

export function checkWitnesses(m: Machine, live: Live): void {
  if (live.forks.probe !== null || isMerging(m, live)) return;
  for (const gap of openGaps(m)) if (isConfirmed(m, live, gap)) closeGap(m, gap);
}

function witnessesToAsk(m: Machine, live: Live, { type, node }: Gap): readonly NodeId[] {
  if (type !== "removal") return [node, ...otherOrganizers(m), ...otherMembers(m, live).slice(0, ELECTORS_MAX)];
  const members = hasOnlyNodes(live) ? otherMembers(m, live).filter((each) => !hasNothingToAdd(m, live, each)) : [];
  return [node, ...members.slice(0, ELECTORS_MAX)];
}

function isConfirmed(m: Machine, live: Live, { type, node, at }: Gap): boolean {
  switch (type) {
    case "standby":
      if (otherOrganizers(m).some((other) => vouches(m, live, other))) return true;
      // It may have its log from a successor that is in doubt itself, and then it needs the same witnesses.
      return mostMembersVouch(m, live, lastTakeover(m)?.at ?? at);
    case "copy":
      // A standby may have been off since the copy was made, so it is no witness here either.
      return mostMembersVouch(m, live, at);
    case "takeover":
      // A standby is no witness, because it cannot know what the replaced machine did after they last met.
      return vouches(m, live, node) || mostMembersVouch(m, live, at);
    case "removal":
      if (hasNothingToAdd(m, live, node)) return true;
      // Its room may have been a single node, so a majority is not enough.
      return hasOnlyNodes(live) && otherMembers(m, live).every((member) => hasNothingToAdd(m, live, member));
  }
}

function mostMembersVouch(m: Machine, live: Live, joinedBy: number): boolean {
  const joinedAt = (node: NodeId): number =>
    m.guard.reports.get(node)?.followsSince ?? live.ledger.maps.joinedAt.get(node) ?? 0;
  // A node that came after the takeover has its log from this machine, so its agreement proves nothing.
  const earlier = otherMembers(m, live)
    .slice(0, ELECTORS_MAX)
    .filter((node) => joinedAt(node) <= joinedBy);
  const mostVouch = (nodes: readonly NodeId[]): boolean =>
    2 * nodes.filter((node) => vouches(m, live, node)).length > nodes.length;
  // One member is not enough, because it may have been offline since before the backup.
  if (!mostVouch(earlier)) return false;
  // Members had stopped cleanly, and the lost laptop ran on with the rest, or with browsers alone.
  const absent = absentAt(live, joinedBy);
  return mostVouch(earlier.filter((node) => !absent.has(node)));
}

function absentAt({ ledger }: Live, at: number): ReadonlySet<NodeId> {
  const index = ledger.history.times.findLastIndex((time) => time <= at);
  const electors = electorsAfter(ledger, index);
  return new Set(electors?.order.slice(electors.present));
}

/** The node is sure of its own log, and knows no block or command that this one lacks. */
function vouches(m: Machine, live: Live, node: NodeId): boolean {
  const report = m.guard.reports.get(node);
  if (report === undefined || report.followsSince === null) return false;
  return report.unlogged !== "commands" && isInOwnLog(live, report.head);
}

function hasNothingToAdd(m: Machine, live: Live, node: NodeId): boolean {
  const report = m.guard.reports.get(node);
  return report?.unlogged === "nothing" && report.copiedAt === undefined && isInOwnLog(live, report.head);
}

/** Browsers cannot be asked. */
function hasOnlyNodes({ ledger }: Live): boolean {
  return ledger.maps.guests.size === 0 && expectedMembers(ledger).length > 0;
}

function otherMembers(m: Machine, { ledger }: Live): readonly NodeId[] {
  return expectedMembers(ledger).filter((node) => node !== m.self);
}
