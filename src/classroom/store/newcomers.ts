/**
 * Each contestant of a club's round becomes a member, with the name and the password that she had there.
 *
 * A club is a lasting list of people, and its contests are its rounds. The `registry` has all people of a data
 * directory, and maps each team's key to its person. A person has a place, with her position in the list, in every club
 * or class that she is or was in.
 */
import { hashOfText, type NodeId } from "../../../protocol/model/index.ts";
import { type Login, newSecretKey, passwordFields, RETIRED, type TeamRecord } from "../../node/roster/index.ts";
import { personFieldsOf } from "../rules/roster/index.ts";
import {
  CLASS_PEOPLE_MAX,
  isMember,
  isPerson,
  membersOf,
  peopleOf,
  type Person,
  PERSON_CHARACTERS_MAX,
  personBehind,
  put,
  type Registry,
} from "./records.ts";

/** A contestant of the round. */
export interface Entrant {
  readonly team: TeamRecord;
  /** The login of the roster, or the one that she got by joining with a name. */
  readonly login: Login | null;
  /** True if she takes part with a node of her own, and not from a browser. */
  readonly isNode: boolean;
}

/** Returns whether anyone was new. Those for whom the club has no room keep their row in its standings. */
export function admitNewcomers(registry: Registry, club: string, entrants: readonly Entrant[]): boolean {
  const people = peopleOf(registry, club);
  const byLogin = new Map(people.map((person) => [loginKey(person), person.id]));
  const vacancies = CLASS_PEOPLE_MAX - people.filter((person) => isMember(person, club)).length;
  const newcomers = entrants.filter((entrant) => isNewcomer(registry, club, entrant)).slice(0, Math.max(0, vacancies));

  let position = people.at(-1)?.places[club]?.position ?? -1;
  for (const entrant of newcomers) {
    const { team, login } = entrant;
    // Each of the organizer's machines admits her, and all must arrive at the same person.
    const id = (login && byLogin.get(loginKey(login))) ?? hashOfText(`${club}/${team.id}`).slice(0, 12);
    const place = { [club]: { position: (position += 1), hasLeft: false } };

    // Someone who is known from another club or class only gets one more place.
    const existing = personBehind(registry, team.id);
    if (isPerson(existing)) put(registry.people, { ...existing, places: { ...existing.places, ...place } });
    else if (!registry.people.has(id)) put(registry.people, personOf(id, entrant, place));
    if (existing === undefined) registry.teams.set(team.id, id);
  }
  return newcomers.length > 0;
}

/** A node has one key in all contests, so it may be a member of another club already. */
function isNewcomer(registry: Registry, club: string, { team, login }: Entrant): boolean {
  // She came from the club's list, or has been erased or merged into someone else.
  if (team.person !== undefined || team.isErased === true || login?.issue === RETIRED) return false;
  const person = personBehind(registry, team.id);
  return person === undefined || (isPerson(person) && person.places[club] === undefined);
}

/** The names of the members who come with a node, each with all the keys that she has had. */
export function namesOfNodes(registry: Registry, club: string): readonly { name: string; nodes: NodeId[] }[] {
  const keys = Map.groupBy(registry.teams.keys(), (team) => personBehind(registry, team)?.id);
  return membersOf(registry, club)
    .filter(({ hasNode }) => hasNode)
    .map(({ id, name }) => ({ name, nodes: (keys.get(id) ?? []) as NodeId[] }));
}

function loginKey({ username, password }: Pick<Login, "username" | "password">): string {
  return `${username}\n${password}`;
}

function personOf(id: string, { team, login, isNode }: Entrant, places: Person["places"]): Person {
  const { name, listed } = team;
  const { password, isGenerated } = login ?? passwordFields("");
  const person: Person = {
    id,
    revision: 0,
    name,
    username: login?.username ?? name,
    password,
    isGenerated,
    secret: newSecretKey(),
    ...personFieldsOf(team),
    places,
    firstTeam: team.id,
    ...(isNode && { hasNode: true }),
  };
  if (listed === undefined || listed.headings.length === 0) return person;

  // Her columns from an imported list are kept only if the record stays within its size limit.
  const withColumns = { ...person, listed: { headings: listed.headings, rows: listed.rows } };
  return JSON.stringify(withColumns).length > PERSON_CHARACTERS_MAX ? person : withColumns;
}
