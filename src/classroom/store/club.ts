/** Someone who joins a club's round is a member from then on, with the name and the login that she has there. */
import { type NodeId, parseNodeId } from "../../../protocol/model/index.ts";
import type { Versioned } from "../../node/desk/index.ts";
import { amended, newSecretKey, passwordFields, personIn, type TeamRecord, UNPLACED } from "../../node/roster/index.ts";
import { personFieldsOf } from "../rules/roster/index.ts";
import { CLASS_PEOPLE_MAX, isPerson, membersOf, type Person, personBehind, put, type Registry } from "./records.ts";

export interface Newcomer {
  readonly team: TeamRecord;
  /** The id of her person on the round's desk, and that record if the desk has it. */
  readonly person: string;
  readonly version: Versioned | undefined;
  /** True if she takes part with a node of her own, and not from a browser. */
  readonly isNode: boolean;
}

/** A node has one key in all contests, so it may be a member of another club already. */
export function isNewcomer(registry: Registry, club: string, team: NodeId, person: string): boolean {
  const known = personBehind(registry, team, person);
  // Those for whom the club has no room keep their row in its standings.
  if (registry.people.countIn(club) >= CLASS_PEOPLE_MAX) return false;
  return known === undefined || (isPerson(known) && known.places[club] === undefined);
}

/** Each of the organizer's machines admits her, so nothing here may differ between them and count as an edit. */
export function admit(registry: Registry, club: string, round: string, newcomer: Newcomer): void {
  const { team, person: id, version = { value: {}, history: { edits: [] } }, isNode } = newcomer;
  const { people, teams } = registry;
  if (!isNewcomer(registry, club, team.id, id)) return;
  const place = { [club]: { position: team.listed?.position ?? UNPLACED, hasLeft: false, joinedIn: round } };
  const known = personBehind(registry, team.id, id);
  if (isPerson(known)) return put(people, { ...known, places: { ...known.places, ...place } });

  const own = [personIn(id, 0, version.value)].find(isPerson);
  const twin = people
    .withUsername(own?.username ?? "")
    .find(({ password, places }) => password === own?.password && places[club] !== undefined);
  if (twin !== undefined || id !== team.id) teams.set(team.id, twin?.id ?? id);
  if (twin !== undefined) return;

  const details = { name: team.name, ...personFieldsOf(team) };
  const withLogin: Person = {
    ...(own ?? { id, revision: 0, ...details, username: team.name, places: {} }),
    ...(own?.secret ? own : { ...passwordFields(""), secret: newSecretKey() }),
  };
  people.load(id, own?.secret ? version : amended(version, withLogin));
  put(people, { ...withLogin, ...details, places: place, firstTeam: team.id, ...(isNode && { hasNode: true }) });
}

/** A ban or a disqualification in her first round takes back that she has joined, and its undoing restores it. */
export function withStanding(person: Person, club: string, round: string, isExcluded: boolean): Person | undefined {
  const { isUndone, ...place } = person.places[club] ?? { position: 0, hasLeft: true };
  if (place.joinedIn !== round || isExcluded === (isUndone === true)) return undefined;
  const changed = { ...place, hasLeft: isExcluded, ...(isExcluded && { isUndone: true as const }) };
  return { ...person, places: { ...person.places, [club]: changed } };
}

/** The names of the members who come with a node, each with all the keys that she has had. */
export function namesOfNodes(registry: Registry, club: string): readonly { name: string; nodes: NodeId[] }[] {
  const keys = Map.groupBy(registry.teams.keys(), (team) => personBehind(registry, team)?.id);
  for (const id of registry.people.keys()) {
    const person = parseNodeId(id) && personBehind(registry, id)?.id;
    if (person !== undefined && !registry.teams.has(id)) keys.set(person, [...(keys.get(person) ?? []), id]);
  }
  return membersOf(registry, club)
    .filter(({ hasNode }) => hasNode)
    .map(({ id, name }) => ({ name, nodes: (keys.get(id) ?? []) as NodeId[] }));
}
