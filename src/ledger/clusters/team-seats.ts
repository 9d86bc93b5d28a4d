/**
 * Teams of the roster as members (protocol.md §2 "Team seats"). A team has one seat, however many of its nodes have
 * signed in. Each of them is a member under its own key, so two devices can never be accused of one double vote.
 *
 * Invariant: a team's node that does not hold the seat is absent, and stays so. Every draw leaves absent members out.
 */
import {
  type BodyOf,
  decodeBody,
  type EntryOf,
  type NodeId,
  MEMBERS_MAX,
  type SignedMessage,
  supports,
  type Verifier,
  verifyMessage,
} from "../../model/index.ts";
import { isValidTeamProof, SEAT_MOVES_MAX, TEAM_SEAT_KIND } from "../../model/messages/team-seats.ts";
import { wasTrustedJudge } from "../secrecy/judges.ts";
import type { Ledger, LedgerChange, TeamSeat } from "../state.ts";
import { admitMember, teamOf } from "./history.ts";

/** Each node stays a member for the whole contest, so one login cannot add them without limit. */
export const NODES_PER_LOGIN_MAX = 8;
const UNCLAIMED: TeamSeat = { holder: null, serial: 0, nodes: [], formerNodes: 0 };

export type SeatClaim = BodyOf<typeof TEAM_SEAT_KIND>;
export type SeatClaimError = "unknown-team" | "login-reset" | "other-role" | "excluded" | "taken" | "stale" | "full";

export function seatOf({ attendance }: Ledger, team: NodeId): TeamSeat {
  return attendance.teamSeats.get(team) ?? UNCLAIMED;
}

/** The node that judges for a contestant: the holder of a team's seat, or else the contestant itself. */
export function nodeOf(ledger: Ledger, contestant: NodeId): NodeId {
  return seatOf(ledger, contestant).holder ?? contestant;
}

/** The reverse of {@link nodeOf}. A node that has lost the seat has none of its team's rights. */
export function contestantOf(ledger: Ledger, node: NodeId): NodeId {
  const team = teamOf(ledger.maps, node);
  return nodeOf(ledger, team) === node ? team : node;
}

export function hasLostSeat(ledger: Ledger, node: NodeId): boolean {
  const team = teamOf(ledger.maps, node);
  return team !== node && seatOf(ledger, team).holder !== node;
}

/** The block since which the log has this node as absent, or as the silent holder of a seat. */
export function missingSince(ledger: Ledger, node: NodeId): number | undefined {
  return ledger.attendance.absent.get(node) ?? seatOf(ledger, teamOf(ledger.maps, node)).silentSince;
}

/** Call when the node is present again. */
export function endDeparture({ attendance, maps }: Ledger, node: NodeId, index: number): void {
  if (!attendance.departed.delete(node)) return;
  attendance.returned.set(node, index);
  // Otherwise members could widen the council's allowance by leaving and returning.
  if (maps.members.has(node)) attendance.presentAtDraw += 1;
}

/** A teammate that replaces a silent holder leaves as many members present as before, so this needs no allowance. */
export function mayBeMarkedSilent(ledger: Ledger, node: NodeId): boolean {
  const { holder, silentSince } = seatOf(ledger, teamOf(ledger.maps, node));
  return supports(ledger.basis.manifest, "silentSeats") && holder === node && silentSince === undefined;
}

export function setSilent(ledger: Ledger, node: NodeId, silentSince: number | undefined): void {
  const team = teamOf(ledger.maps, node);
  const seat = seatOf(ledger, team);
  if (seat.holder === node) ledger.attendance.teamSeats.set(team, { ...seat, silentSince });
}

export function nodesWithoutSeat(ledger: Ledger): readonly NodeId[] {
  return [...ledger.attendance.absent.keys()].filter((node) => hasLostSeat(ledger, node));
}

export function openSeatClaim({ kind, body }: SignedMessage): SeatClaim | undefined {
  return kind === TEAM_SEAT_KIND ? decodeBody(TEAM_SEAT_KIND, body) : undefined;
}

/** Why the node cannot take the seat now. Signatures are not checked here. */
export function validateSeatClaim(
  ledger: Ledger,
  node: NodeId,
  { proof: { team, login }, serial }: Pick<SeatClaim, "proof" | "serial">,
): SeatClaimError | undefined {
  const { maps, administration, excluded, quarantine } = ledger;
  const entry = administration.teams.get(team);
  if (entry?.enrolled !== true) return "unknown-team";
  if (entry.login !== login?.key) return "login-reset";
  const seat = seatOf(ledger, team);
  const isKnown = seat.nodes.includes(node);
  if (!isKnown && (maps.members.has(node) || maps.guests.has(node) || wasTrustedJudge(ledger, node)))
    return "other-role";
  // Otherwise a team could leave a penalty behind with its old node.
  const isPenalized = seat.nodes.some(
    (each) => excluded.has(each) || (each !== node && quarantine.suspended.has(each)),
  );
  if (isPenalized || administration.disqualified.has(team)) return "excluded";
  if (seat.holder !== null && (seat.holder === node || missingSince(ledger, seat.holder) === undefined)) return "taken";
  if (serial !== seat.serial) return "stale";
  const hasRoom =
    seat.nodes.length - seat.formerNodes < NODES_PER_LOGIN_MAX && maps.members.size + maps.guests.size < MEMBERS_MAX;
  return (isKnown || hasRoom) && serial < SEAT_MOVES_MAX ? undefined : "full";
}

export function applySeatClaim(
  ledger: Ledger,
  { message }: EntryOf<"team-seat">,
  index: number,
  verifier: Verifier,
): LedgerChange {
  const { maps, attendance, basis } = ledger;
  const { signer: id } = message;
  const claim = openSeatClaim(message);
  const fault = claim === undefined ? "malformed" : validateSeatClaim(ledger, id, claim);
  if (claim === undefined || fault !== undefined)
    return { type: "void", entry: "team-seat", fault: fault ?? "malformed" };
  if (!verifyMessage(verifier, basis.contest, message) || !isValidTeamProof(verifier, basis.contest, id, claim.proof))
    return { type: "void", entry: "team-seat", fault: "forged" };
  const {
    proof: { team },
    capabilities,
    region,
  } = claim;
  const seat = seatOf(ledger, team);
  const isKnown = seat.nodes.includes(id);
  const nodes = isKnown ? seat.nodes : [...seat.nodes, id];
  attendance.teamSeats.set(team, { ...seat, holder: id, serial: seat.serial + 1, nodes, silentSince: undefined });
  if (seat.holder !== null && seat.silentSince !== undefined) attendance.absent.set(seat.holder, index);
  if (attendance.absent.delete(id)) attendance.returned.set(id, index);
  endDeparture(ledger, id, index);
  const displayName = maps.guests.get(team)?.displayName ?? "";
  if (!isKnown) admitMember(maps, { id, displayName, role: "participant", capabilities, region, team }, ledger.blockAt);
  return { type: "present", node: id };
}

/** After a reset, the node that signed in with the old login must not keep the seat from the team. */
export function vacateSeat({ attendance, history }: Ledger, team: NodeId): void {
  const seat = attendance.teamSeats.get(team);
  if (seat === undefined) return;
  if (seat.holder !== null) attendance.absent.set(seat.holder, history.times.length - 1);
  attendance.teamSeats.set(team, { ...seat, holder: null, formerNodes: seat.nodes.length });
}
