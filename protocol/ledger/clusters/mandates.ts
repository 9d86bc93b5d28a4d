/**
 * Teams of the roster as members (guests.md, "Mandates"). A team has one mandate, however many of its nodes have
 * signed in. Each of them is a member under its own key, so two devices can never be accused of one double vote.
 *
 * Invariant: a team's node that does not hold the mandate is absent, and stays so. Every draw leaves absent members
 * out.
 */
import {
  type BodyOf,
  decodeBody,
  type EntryOf,
  MEMBERS_MAX,
  type NodeId,
  rule,
  type SignedMessage,
  type Verifier,
  verifyMessage,
} from "../../model/index.ts";
import { isValidTeamProof, MANDATE_MOVES_MAX, MANDATE_KIND } from "../../model/messages/mandates.ts";
import { currentStart, setTeams } from "../../contest/index.ts";
import { wasTrustedJudge } from "../secrecy/judges.ts";
import type { Ledger, LedgerChange, Mandate } from "../state.ts";
import { submissionsBy } from "../submission-index.ts";
import { admitMember, competes, joinTeam, teamOf } from "./history.ts";

/** Each node stays a member for the whole contest, so one login cannot add them without limit. */
export const NODES_PER_LOGIN_MAX = 8;
const UNCLAIMED: Mandate = { holder: null, serial: 0, nodes: [], formerNodes: 0 };

export type MandateClaim = BodyOf<typeof MANDATE_KIND>;
export type MandateClaimError = "unknown-team" | "login-reset" | "other-role" | "excluded" | "taken" | "stale" | "full";

export function mandateOf({ attendance }: Ledger, team: NodeId): Mandate {
  return attendance.mandates.get(team) ?? UNCLAIMED;
}

/** The node that judges for a contestant: the holder of a team's mandate, or else the contestant itself. */
export function nodeOf(ledger: Ledger, contestant: NodeId): NodeId {
  return mandateOf(ledger, contestant).holder ?? contestant;
}

/** The reverse of {@link nodeOf}. A node that has lost the mandate has none of its team's rights. */
export function contestantOf(ledger: Ledger, node: NodeId): NodeId {
  const team = teamOf(ledger.maps, node);
  return nodeOf(ledger, team) === node ? team : node;
}

export function hasLostMandate(ledger: Ledger, node: NodeId): boolean {
  const team = teamOf(ledger.maps, node);
  return team !== node && mandateOf(ledger, team).holder !== node;
}

/** The block since which the log has this node as absent, or as the silent holder of a mandate. */
export function missingSince(ledger: Ledger, node: NodeId): number | undefined {
  return ledger.attendance.absent.get(node) ?? mandateOf(ledger, teamOf(ledger.maps, node)).silentSince;
}

/** Call when the node is present again. */
export function endDeparture({ attendance, maps }: Ledger, node: NodeId, index: number): void {
  if (!attendance.departed.delete(node)) return;
  attendance.returned.set(node, index);
  // Otherwise members could widen the council's allowance by leaving and returning.
  if (maps.members.has(node)) attendance.presentAtDraw += 1;
}

/** A teammate that replaces a silent holder leaves as many members present as before, so this needs no allowance. */
export const mayBeMarkedSilent = rule((ledger: Ledger, node: NodeId): boolean => {
  const { holder, silentSince } = mandateOf(ledger, teamOf(ledger.maps, node));
  return holder === node && silentSince === undefined;
});

export function setSilent(ledger: Ledger, node: NodeId, silentSince: number | undefined): void {
  const team = teamOf(ledger.maps, node);
  const mandate = mandateOf(ledger, team);
  if (mandate.holder === node) ledger.attendance.mandates.set(team, { ...mandate, silentSince });
}

export function nodesWithoutMandate(ledger: Ledger): readonly NodeId[] {
  return [...ledger.attendance.absent.keys()].filter((node) => hasLostMandate(ledger, node));
}

export function openMandateClaim({ kind, body }: SignedMessage): MandateClaim | undefined {
  return kind === MANDATE_KIND ? decodeBody(MANDATE_KIND, body) : undefined;
}

/**
 * Whether a node that registered under its own name can still become a team's. Its row then leaves the scoreboard, so
 * it must have nothing to lose or to hide.
 */
export const mayGiveUpRow = rule((ledger: Ledger, node: NodeId): boolean => {
  const { maps, administration, excluded, quarantine } = ledger;
  if (!competes(maps.members.get(node)) || administration.finalized !== null) return false;
  if (administration.disqualified.has(node) || excluded.has(node) || quarantine.suspended.has(node)) return false;
  return submissionsBy(ledger, node).length === 0 && currentStart(administration.timeline, node) === undefined;
});

function isTaken(ledger: Ledger, { holder }: Mandate, node: NodeId): boolean {
  return holder !== null && (holder === node || missingSince(ledger, holder) === undefined);
}

/** Why the node cannot take the mandate, or give up its own row, now. Signatures are not checked here. */
export function validateMandateClaim(
  ledger: Ledger,
  node: NodeId,
  { proof: { team, login }, serial }: Pick<MandateClaim, "proof" | "serial">,
): MandateClaimError | undefined {
  const { maps, administration, excluded, quarantine } = ledger;
  const entry = administration.teams.get(team);
  if (entry?.enrolled !== true) return "unknown-team";
  if (entry.login !== login?.key) return "login-reset";
  const mandate = mandateOf(ledger, team);
  const isKnown = mandate.nodes.includes(node);
  const givesUpRow = mayGiveUpRow(ledger, node);
  const isOtherMember = maps.members.has(node) && !givesUpRow;
  if (!isKnown && (isOtherMember || maps.guests.has(node) || wasTrustedJudge(ledger, node))) return "other-role";
  // Otherwise a team could leave a penalty behind with its old node.
  const isPenalized = mandate.nodes.some(
    (each) => excluded.has(each) || (each !== node && quarantine.suspended.has(each)),
  );
  if (isPenalized || administration.disqualified.has(team)) return "excluded";
  if (isTaken(ledger, mandate, node) && !givesUpRow) return "taken";
  if (serial !== mandate.serial) return "stale";
  const hasRoom =
    mandate.nodes.length - mandate.formerNodes < NODES_PER_LOGIN_MAX &&
    maps.members.size + maps.guests.size < MEMBERS_MAX;
  return (isKnown || hasRoom) && serial < MANDATE_MOVES_MAX ? undefined : "full";
}

export function applyMandateClaim(
  ledger: Ledger,
  { message }: EntryOf<"team-seat">,
  index: number,
  verifier: Verifier,
): LedgerChange {
  const { maps, attendance, basis, standings } = ledger;
  const { signer: id } = message;
  const claim = openMandateClaim(message);
  const fault = claim === undefined ? "malformed" : validateMandateClaim(ledger, id, claim);
  if (claim === undefined || fault !== undefined)
    return { type: "void", entry: "team-seat", fault: fault ?? "malformed" };
  if (!verifyMessage(verifier, basis.contest, message) || !isValidTeamProof(verifier, basis.contest, id, claim.proof))
    return { type: "void", entry: "team-seat", fault: "forged" };
  const {
    proof: { team },
    capabilities,
    region,
  } = claim;
  const mandate = mandateOf(ledger, team);
  const isKnown = mandate.nodes.includes(id);
  const nodes = isKnown ? mandate.nodes : [...mandate.nodes, id];
  const displayName = maps.guests.get(team)?.displayName ?? "";
  const hadRow = competes(maps.members.get(id));
  if (hadRow) {
    joinTeam(maps, id, team, displayName);
    setTeams(
      standings,
      [...standings.teams.values()].filter((row) => row.id !== id),
    );
  }
  if (isTaken(ledger, mandate, id)) {
    attendance.mandates.set(team, { ...mandate, nodes });
    attendance.absent.set(id, index);
    return { type: "absent", nodes: [id], hadRow: true };
  }
  attendance.mandates.set(team, { ...mandate, holder: id, serial: mandate.serial + 1, nodes, silentSince: undefined });
  if (mandate.holder !== null && mandate.silentSince !== undefined) attendance.absent.set(mandate.holder, index);
  if (attendance.absent.delete(id)) attendance.returned.set(id, index);
  endDeparture(ledger, id, index);
  if (!maps.members.has(id))
    admitMember(maps, { id, displayName, role: "participant", capabilities, region, team }, ledger.blockAt);
  return { type: "present", node: id, ...(hadRow && { hadRow }) };
}

/** After a reset, the node that signed in with the old login must not keep the mandate from the team. */
export function endMandate({ attendance, history }: Ledger, team: NodeId): void {
  const mandate = attendance.mandates.get(team);
  if (mandate === undefined) return;
  if (mandate.holder !== null) attendance.absent.set(mandate.holder, history.times.length - 1);
  attendance.mandates.set(team, { ...mandate, holder: null, formerNodes: mandate.nodes.length });
}
