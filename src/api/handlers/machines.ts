/** Lists participants and organizers, with the state of their machines. */
import { ifError } from "../../../system/errors/index.ts";
import type { RegistrationView } from "../../../sage/index.ts";
import { membersOf, peersOf, type PeerView, sageTitleOf } from "../../../sessions/index.ts";
import type { NodeId } from "../../../protocol/model/index.ts";
import {
  type GuestCounts,
  LIST_ROWS_MAX,
  type MachineView,
  type OrganizerView,
  type TeamIdentifiers,
} from "../views/index.ts";
import { askMachine } from "./machine.ts";
import type { ServiceNode } from "./node-info.ts";

/** Someone who has just joined looks for their own name among these. */
const NEWEST_SHOWN = 12;

/** Everyone, or `only` these. */
export async function machinesOf(node: ServiceNode, only?: readonly NodeId[]): Promise<readonly MachineView[]> {
  // Before the start, only the registrations say on which node a team has signed in.
  const all = await registrationsOf(node, node.state.live === null ? undefined : only);
  const wanted = only && new Set(only);
  const registrations = all.filter(({ node: id, team }) => team === undefined && wanted?.has(id) !== false);
  const members = membersOf(node.state, only);
  const memberOf = new Map(members?.map((member) => [member.node, member]));
  const peers = new Map(peersOf(node.state).map((peer) => [peer.peer, peer]));
  const connected = new Set(node.peers().flatMap((peer) => (peer.connected ? [peer.id] : [])));
  const reports = node.organizing.machines();
  const registered = new Map(registrations.map((each) => [each.node, each]));
  const known = [
    ...(members ?? registrations).map(({ node: id, displayName, role }) => ({ id, displayName, role })),
    // Participants who were removed before the start are not in the member list.
    ...registrations.flatMap(({ node: id, displayName, role, removed }) =>
      members !== null && removed && !memberOf.has(id) ? [{ id, displayName, role }] : [],
    ),
  ];
  const teamNodes = new Map(all.map(({ team, node: id }) => [team, id]));
  return known.map(({ id, displayName, role }) => {
    // A team that has signed in on a node is shown with that node's state.
    const machine = (members === null ? teamNodes.get(id) : memberOf.get(id)?.machine) ?? id;
    const peer = peers.get(machine);
    const registration = registered.get(id);
    const { clockOffMs = null, problems = null, condition = null } = reports.get(machine) ?? {};
    const { workGivenMs: givenMs, workUsedMs: usedMs = 0 } = memberOf.get(id) ?? {};
    return {
      node: id,
      displayName,
      place: placeOf(node, id),
      role: machine === id ? role : "participant",
      registeredAt: registration?.at ?? null,
      removed: registration?.removed === true ? (registration.reason ?? "") : null,
      disqualified: memberOf.get(id)?.disqualified ?? null,
      judges: memberOf.get(id)?.judges ?? null,
      connected: machine === node.id || connected.has(machine),
      cluster: peer?.cluster ?? null,
      isClusterLeader: peer?.isClusterLeader ?? false,
      isCentralLeader: peer?.isCentralLeader ?? false,
      standing: peer?.standing ?? "good",
      clockOffMs,
      problems,
      disk: condition?.disk ?? null,
      isShortOfMemory: condition?.isShortOfMemory ?? null,
      reach: condition?.reach ?? null,
      ...(givenMs === undefined ? {} : { work: { givenMs, usedMs } }),
    };
  });
}

/** The participants that run a node, and only the number of the others. */
export async function nodesAndGuestCounts(
  node: ServiceNode,
): Promise<{ machines: readonly MachineView[]; guests: GuestCounts }> {
  const { onNodes, guestCount, isGuest } = await participantsOf(node);
  const machines = (await machinesOf(node, onNodes)).filter(({ role }) => role !== "guest");
  const listed = new Set(machines.map((machine) => machine.node));
  const online = node.organizing.presence.online().filter((id) => isGuest(id) && !listed.has(id));
  // The list is in the order of the guests' first requests, so its end has those who have just registered.
  const newestOnline = (await machinesOf(node, online.slice(-LIST_ROWS_MAX)))
    .map(({ displayName, registeredAt }) => ({ displayName, registeredAt }))
    .sort((a, b) => (b.registeredAt ?? 0) - (a.registeredAt ?? 0))
    .slice(0, NEWEST_SHOWN);
  const count = guestCount - [...listed].filter(isGuest).length;
  return { machines, guests: { count, online: online.length, newestOnline } };
}

interface Participants {
  /** Includes the teams that have signed in on a node, which also count as guests. */
  readonly onNodes: readonly NodeId[];
  readonly guestCount: number;
  readonly isGuest: (id: NodeId) => boolean;
}

async function participantsOf(node: ServiceNode): Promise<Participants> {
  const ledger = node.state.live?.ledger;
  if (ledger !== undefined) {
    const { members, guests } = ledger.maps;
    const onNodes = [...members.keys(), ...ledger.attendance.mandates.keys()];
    return { onNodes, guestCount: guests.size, isGuest: (id) => guests.has(id) };
  }

  const all = await registrationsOf(node);
  const guests = new Set(all.filter(({ role, removed }) => role === "guest" && !removed).map(({ node: id }) => id));
  const onNodes = all.filter(({ role }) => role !== "guest").map(({ node: id, team }) => team ?? id);
  return { onNodes, guestCount: guests.size, isGuest: (id) => guests.has(id) };
}

/** Empty on an organizer's node that is not a sage. */
async function registrationsOf(node: ServiceNode, nodes?: readonly NodeId[]): Promise<readonly RegistrationView[]> {
  const reply = await askMachine<"registrations">({ node }, { type: "registrations", nodes }).catch(
    ifError(["ApiError"]),
  );
  // A reset before the start replaces a team's key, and the old one is of no interest.
  return reply?.registrations.filter((each) => !each.removed || !node.organizing.roster.hasDropped(each.node)) ?? [];
}

export function organizersOf(node: ServiceNode): readonly OrganizerView[] {
  const connected = new Set(node.peers().flatMap((peer) => (peer.connected ? [peer.id] : [])));
  return node.organizing.organizers().map((id) => ({
    node: id,
    name: nameOf(node, id),
    isSelf: id === node.id,
    connected: id === node.id || connected.has(id),
  }));
}

/** The peers, with the names that the organizer's machines have been given. */
export function namedPeersOf(node: ServiceNode): readonly PeerView[] {
  return peersOf(node.state).map((each) => {
    const machineName = each.role === "sage" ? node.organizing.nameOf(each.peer) : undefined;
    return machineName === undefined ? each : { ...each, machineName };
  });
}

/** The team's location in the hall, or an empty string. */
export function placeOf(node: Pick<ServiceNode, "organizing" | "state">, team: NodeId): string {
  const typed = node.organizing.desk.section("place").get(team);
  if (typed !== undefined) return typed;
  const { room, seat } = node.state.live?.ledger.administration.teams.get(team) ?? {};
  return [room, seat].filter(Boolean).join(", ");
}

/** What every message and view calls one of the organizer's machines. */
export function nameOf(node: Pick<ServiceNode, "organizing" | "state">, id: NodeId): string {
  return node.organizing.nameOf(id) ?? sageTitleOf(node.state, id);
}

/** The roster's label and external id, which balloons and printouts carry. */
export function identifiersOf({ state }: Pick<ServiceNode, "state">, team: NodeId): TeamIdentifiers {
  const { label, externalId } = state.live?.ledger.administration.teams.get(team) ?? {};
  return { ...(label !== undefined && { teamLabel: label }), ...(externalId !== undefined && { externalId }) };
}
