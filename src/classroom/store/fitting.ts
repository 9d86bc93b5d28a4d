/** Brings the participations of some people and teams in line with the registry. */
import { isDeepStrictEqual } from "node:util";
import { distinctName, nameKey, type NodeId } from "../../../protocol/model/index.ts";
import type { LwwMap } from "../../node/desk/index.ts";
import {
  isSamePassword,
  issueOf,
  type Participation,
  type Roster,
  type TeamRecord,
  type TeamStore,
} from "../../node/roster/index.ts";
import { participationFieldsOf } from "../rules/roster/index.ts";
import { numberNamesakes, type Participations, participationsOf, type Situation } from "./participations.ts";
import { isErased, isPerson, mergesOf, type Person, personBehind, type Registry, type Tombstone } from "./records.ts";
import { putOnDesk } from "./replication.ts";

export interface Due {
  readonly people: readonly string[];
  readonly teams: readonly TeamRecord[];
}

interface Records {
  readonly registry: Registry;
  readonly desk: LwwMap;
  readonly store: TeamStore;
  readonly roster: Pick<Roster, "teams" | "awaitsRecord">;
}

export async function fitParticipations(records: Records, due: Due, situation: Situation): Promise<void> {
  const { registry, desk, store, roster } = records;
  const teams = new Map(due.teams.map((team) => [team.id, team]));
  // A team that no one has edited has its details in its registration.
  const unread = due.people
    .flatMap((id) => store.teamsOfPerson(id))
    .filter((id) => store.participationOf(id)?.isUnedited);
  for (const team of await roster.teams(unread)) teams.set(team.id, team);

  // Nothing is awaited until both are stored, because a guest may hand over her key at any moment.
  const changes: Participations = new Map();
  const needed = new Set<string>();
  for (const [person, own] of participationsByPerson(records, due.people, teams)) {
    // The node of another club's member has registered here like any stranger's, and must not be removed.
    const isVisitor =
      isPerson(person) && person.places[situation.classId] === undefined && person.firstTeam !== undefined;
    if (!(isPerson(person) || isErased(person)) || (isVisitor && [...own.values()].every((held) => !held.isOfClass)))
      continue;
    for (const [id, held] of participationsOf(person, own, situation)) {
      const stored = held && JSON.parse(JSON.stringify(held));
      if (held === undefined || !isDeepStrictEqual(stored, store.participationOf(id))) changes.set(id, held);
      if (held !== undefined) needed.add(person.id);
    }
  }
  await Promise.all([putOnDesk(registry, desk, needed), store.commit(changes)]);

  const groups = store.takeNamesakes();
  await store.commit(new Map(groups.flatMap((group) => [...numberNamesakes(store, group)])));
  await renameStrangers(records, [...due.teams.map(({ id }) => id), ...groups.flat()]);
}

/** Each of the due people and of the people behind the due teams, with all of her participations. */
function participationsByPerson(
  { registry, store }: Records,
  due: readonly string[],
  teams: ReadonlyMap<NodeId, TeamRecord>,
): ReadonlyMap<Person | Tombstone, ReadonlyMap<NodeId, Participation>> {
  const personOf = (id: NodeId) => personBehind(registry, id, store.participationOf(id)?.person);
  const ids = new Set([...teams.keys(), ...due.flatMap((id) => store.teamsOfPerson(id))]);
  const people = new Set([
    ...due.flatMap((id) => mergesOf(registry, id).slice(-1)),
    ...[...ids].flatMap((id) => personOf(id) ?? []),
  ]);
  for (const person of people) for (const id of store.teamsOfPerson(person.id)) ids.add(id);

  const result = new Map(Array.from(people, (person) => [person, new Map<NodeId, Participation>()]));
  for (const id of ids) {
    const [person, stored] = [personOf(id), store.participationOf(id)];
    if (person === undefined || store.hasDropped(id) || !result.has(person)) continue;
    const registered = stored === undefined || stored.isUnedited ? participationFieldsOf(teams.get(id) ?? {}) : {};
    result.get(person)?.set(id, adopted({ person: person.id, ...stored, ...registered }, person, store));
  }
  return result;
}

/** A team that is older than its class keeps its keys if it has its person's password. Otherwise it is reset. */
function adopted(held: Participation, person: Person | Tombstone, store: TeamStore): Participation {
  const earlier = held.isOfClass || held.person === person.id ? undefined : store.personOf(held.person);
  if (held.keys === undefined || !isPerson(earlier) || !isPerson(person)) return held;
  if (!isSamePassword(earlier.password, person.password)) return { ...held, person: person.id };
  const keys = { ...held.keys, issue: issueOf(person), ...(earlier.isGenerated && { hasVault: true as const }) };
  return { ...held, person: person.id, keys };
}

/** The sage cannot refuse a name that it knows only as a pseudonym. */
async function renameStrangers({ store, roster }: Records, ids: readonly NodeId[]): Promise<void> {
  const strangers: NodeId[] = [];
  // A team that another machine has just reset looks like its own namesake until its record arrives.
  for (const id of new Set(ids))
    if (store.participationOf(id)?.isOfClass !== true && !(await roster.awaitsRecord(id))) strangers.push(id);
  const given = new Set<string>();
  const renamed = (await roster.teams(strangers)).flatMap((team) => {
    const has = (key: string): boolean =>
      given.has(key) ||
      store.withName(key).some((id) => id !== team.id && nameKey(store.recordOf(id)?.name ?? "") === key);
    const name = distinctName({ has, add: (key) => given.add(key) }, team.name);
    return name === team.name ? [] : [{ ...team, name }];
  });
  await store.write(renamed);
}
