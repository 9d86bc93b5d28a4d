/** Lists participants and organizers, with the state of their machines. */
import { ifError } from "../../../system/errors/index.ts";
import type { RegistrationView } from "../../../sage/index.ts";
import { membersOf, peersOf, type PeerView, sageTitleOf } from "../../../sessions/index.ts";
import type { NodeId } from "../../../protocol/model/index.ts";
import type { MachineView, OrganizerView, TeamIdentifiers } from "../views/index.ts";
import { askMachine } from "./machine.ts";
import type { ServiceNode } from "./node-info.ts";

export async function machinesOf(node: ServiceNode): Promise<readonly MachineView[]> {
  const all = await registrationsOf(node);
  const registrations = all.filter(({ team }) => team === undefined);
  const members = membersOf(node.state);
  const peers = new Map(peersOf(node.state).map((peer) => [peer.peer, peer]));
  const connected = new Set(node.peers().flatMap((peer) => (peer.connected ? [peer.id] : [])));
  const reports = node.organizing.machines();
  const registered = new Map(registrations.map((each) => [each.node, each]));
  const known = [
    ...(members ?? registrations).map(({ node: id, displayName, role }) => ({ id, displayName, role })),
    // Participants who were removed before the start are not in the roster.
    ...registrations.flatMap(({ node: id, displayName, role, removed }) =>
      members !== null && removed && !members.some((member) => member.node === id) ? [{ id, displayName, role }] : [],
    ),
  ];
  const memberOf = new Map(members?.map((member) => [member.node, member]));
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

/** Empty on an organizer's node that is not a sage. */
async function registrationsOf(node: ServiceNode): Promise<readonly RegistrationView[]> {
  const reply = await askMachine<"registrations">({ node }, { type: "registrations" }).catch(ifError(["ApiError"]));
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

export function placeKeyOf(team: NodeId): string {
  return `place/${team}`;
}

/** The team's location in the hall, or an empty string. */
export function placeOf(node: Pick<ServiceNode, "organizing" | "state">, team: NodeId): string {
  const typed = node.organizing.desk.get(placeKeyOf(team))?.value ?? "";
  if (typed !== "") return typed;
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
