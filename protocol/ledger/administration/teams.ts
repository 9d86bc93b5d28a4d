/**
 * Folds the `teams` command: names, members, categories and logins.
 *
 * Invariant: once a login is reset, nothing that only the old login signed takes effect, and the team keeps its id and
 * everything that it did before.
 */
import { setTeam, type Team, type TeamDetails, teamDetailsOf } from "../../contest/index.ts";
import {
  type codec,
  countersignatureHolds,
  decodeBody,
  isMessageKind,
  type ListedGuest,
  MEMBERS_MAX,
  MESSAGES,
  type NodeId,
  rule,
  type SignedMessage,
  type TeamEntry,
  type Verifier,
} from "../../model/index.ts";
import { competes, rankedOf, setNames, takesPart } from "../clusters/history.ts";
import { endMandate } from "../clusters/mandates.ts";
import { distinctNamesFor } from "../clusters/names.ts";
import type { Ledger } from "../state.ts";
import { setTeamEntry } from "./vaults.ts";

export type TeamsError = "no-rosters" | "unknown-node" | "too-many";

export const validateTeams = rule((ledger: Ledger, teams: readonly TeamEntry[]): TeamsError | undefined => {
  const { maps } = ledger;
  if (!teams.every((entry) => fitsParticipant(ledger, entry))) return "unknown-node";
  return maps.members.size + maps.guests.size + teams.length > MEMBERS_MAX ? "too-many" : undefined;
});

export function fitsParticipant({ maps, administration }: Ledger, { id, enrolled, login }: TeamEntry): boolean {
  // A machine signs with its one key, so it can have no login.
  if (enrolled === true) return !maps.members.has(id) && !administration.seats.wasSage(id);
  return takesPart(maps, id) && login === undefined;
}

export function setTeamEntries(ledger: Ledger, newer: ReadonlyMap<NodeId, TeamEntry>): void {
  const { maps, administration } = ledger;
  setNames(maps, distinctNamesFor(maps, newer));
  for (const [id, team] of newer) {
    if (team.login !== administration.teams.get(id)?.login) endMandate(ledger, id);
    setTeamEntry(ledger, team);
  }
}

export function isNewLogin({ administration }: Ledger, { id, login }: TeamEntry): boolean {
  const known = administration.teams.get(id);
  return known?.enrolled === true && login !== undefined && login !== known.login;
}

/** Whether the command may follow finalizing. */
export const isFinalReset = rule((ledger: Ledger, teams: readonly TeamEntry[]): boolean => {
  return teams.every((team) => isNewLogin(ledger, team));
});

/** All competing teams with their details, including disqualified ones. */
export function describedTeamsOf(
  { maps, administration }: Ledger,
  entries: ReadonlyMap<NodeId, TeamEntry> = administration.teams,
): readonly Team[] {
  return rankedOf(maps).map((team) => described(team, entries.get(team.id)));
}

/** Undefined unless the team competes. It may be disqualified. */
export function describedTeamOf({ maps, administration }: Ledger, id: NodeId): Team | undefined {
  const member = maps.members.get(id);
  const team = maps.guests.get(id) ?? (competes(member) ? member : undefined);
  return team && described(team, administration.teams.get(id));
}

function described(team: ListedGuest, entry: TeamEntry | undefined): Team {
  return entry === undefined ? team : { id: team.id, displayName: team.displayName, ...teamDetailsOf(entry) };
}

/** Brings one team's row up to date. A new row comes last, which is right only for a guest. */
export function showTeam(ledger: Ledger, id: NodeId): void {
  const team = describedTeamOf(ledger, id);
  if (team !== undefined && !ledger.administration.disqualified.has(id)) setTeam(ledger.standings, team);
}

/**
 * A team's details as the scoreboard has them. After a finalization, the latest entry can differ from those. It stands
 * in only for a team that is not in the standings, such as a disqualified one.
 */
export function countedDetailsOf({ standings, administration }: Ledger, team: NodeId): TeamDetails {
  return standings.teams.get(team) ?? teamDetailsOf(administration.teams.get(team) ?? {});
}

/** Whether `key` is the key that must countersign the team's messages. Until the first reset there is none. */
export function isCurrentLogin({ administration }: Ledger, team: NodeId, key: NodeId | undefined): boolean {
  return administration.teams.get(team)?.login === key;
}

/** Checks the countersignature of a team's message, if it has one. The body must decode. */
export function isCountersigned(verifier: Verifier, { basis }: Ledger, { kind, body }: SignedMessage): boolean {
  if (!isMessageKind(kind)) return false;
  const shape = MESSAGES[kind].shape as codec.Shape<object>;
  const decoded: object | undefined = decodeBody(kind, body);
  return decoded !== undefined && countersignatureHolds(verifier, basis.contest, shape, decoded);
}

export const LOGIN_RESET = "the organizers have reset this login; sign in with the new password";
