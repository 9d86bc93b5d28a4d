/**
 * Folds the `teams` command: names, members, categories and logins.
 *
 * Invariant: once a login is reset, nothing that only the old login signed takes effect, and the team keeps its id and
 * everything that it did before.
 */
import { type Team, type TeamDetails, teamDetailsOf } from "../../contest/index.ts";
import {
  type codec,
  countersignatureHolds,
  decodeBody,
  distinctName,
  isMessageKind,
  MEMBERS_MAX,
  MESSAGES,
  nameKey,
  type NodeId,
  rule,
  type SignedMessage,
  type TeamEntry,
  type Verifier,
} from "../../model/index.ts";
import { rankedOf, takesPart } from "../clusters/history.ts";
import { endMandate } from "../clusters/mandates.ts";
import type { Ledger } from "../state.ts";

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
  // Several ledgers of one process may share these maps.
  const members = new Map(maps.members);
  const guests = new Map(maps.guests);
  const named = [...[...members.values()].filter(({ team }) => team === undefined), ...guests.values()];
  const others = named.filter(({ id }) => !newer.has(id));
  const taken = new Set(others.map(({ displayName }) => nameKey(displayName)));
  for (const [id, team] of newer) {
    const displayName = distinctName(taken, team.displayName);
    const member = members.get(id);
    if (member === undefined) guests.set(id, { id, displayName });
    else members.set(id, { ...member, displayName });
    if (team.login !== administration.teams.get(id)?.login) endMandate(ledger, id);
    administration.teams.set(id, team);
  }
  maps.members = members;
  maps.guests = guests;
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
  return rankedOf(maps).map((team) => {
    const entry = entries.get(team.id);
    return entry === undefined ? team : { id: team.id, displayName: team.displayName, ...teamDetailsOf(entry) };
  });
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
  const decoded = decodeBody(kind, body) as object | undefined;
  return decoded !== undefined && countersignatureHolds(verifier, basis.contest, shape, decoded);
}

export const LOGIN_RESET = "the organizers have reset this login; sign in with the new password";
