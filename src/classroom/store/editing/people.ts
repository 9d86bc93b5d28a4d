/** Changes to one person of a class. Each works on a registry in memory, and throws a `TeamError` to refuse. */
import { currentTime } from "../../../../system/clock/index.ts";
import { personFieldsOf, type RosterRow, withoutParticipation } from "../../rules/roster/index.ts";
import {
  added,
  afterLeaving,
  assertRoom,
  type Cells,
  Draft,
  edited,
  type TeamChange,
  withPlace,
} from "../../../node/roster/editing/index.ts";
import {
  type ClassRecord,
  isMember,
  isPerson,
  type Person,
  put,
  refuse,
  type Registry,
  withNewLogin,
} from "../records.ts";
import { classList, savePerson } from "./list.ts";

/** A larger list is not one form of a school, so its people are not read to find what they have in common. */
const FORM_PEOPLE_MAX = 200;

function someMembersOf({ people }: Registry, classId: string): readonly Person[] {
  const members: Person[] = [];
  for (const each of people.values())
    if (isPerson(each) && isMember(each, classId) && members.push(each) > FORM_PEOPLE_MAX) break;
  return members;
}

function categoryOfForm(members: readonly Person[]): string {
  return members.length > FORM_PEOPLE_MAX ? "" : sharedCategory(members);
}

/** Empty unless all have the same one, such as "9A". */
export function sharedCategory(people: readonly Pick<Person, "category">[]): string {
  const [first = "", second] = new Set(people.map(({ category }) => category).filter(Boolean));
  return second === undefined ? first : "";
}

export function addPerson(registry: Registry, classId: string, row: RosterRow, cells?: Cells): Person {
  const others = someMembersOf(registry, classId);
  const headings = others.find(({ listed }) => listed !== undefined)?.listed?.headings;
  const own = { ...withoutParticipation(row), category: row.category || categoryOfForm(others) };
  return savePerson(registry, added(classList(registry, registry.classes.get(classId)), own, headings, cells));
}

export function changePerson(registry: Registry, person: Person, change: TeamChange, cells?: Cells): Person {
  const [changed = person] = edited(classList(registry), [person], change, cells);
  // The record for undoing has the address too.
  if (person.email && !changed.email && registry.lastChange?.people.some(({ after }) => after.id === person.id))
    registry.lastChange = undefined;
  return savePerson(registry, changed);
}

/** An empty password is generated. */
export function resetPerson(registry: Registry, person: Person, password: string): Person {
  return savePerson(registry, withNewLogin(person, password));
}

/** Without `from` the person joins a further class, and without `to` they only leave. */
export function movePerson(registry: Registry, person: Person, from?: ClassRecord, to?: ClassRecord): Person {
  if (from !== undefined && !isMember(person, from.id))
    throw refuse("DIKAST_NOT_FOUND", `${person.name} is not in ${from.name}`);
  let moved = from === undefined ? person : afterLeaving(person, from.id);
  if (to === undefined) return savePerson(registry, moved);
  if (!isMember(moved, to.id)) {
    const list = classList(registry, to);
    assertRoom(list, list.size() + 1);
    moved = withPlace(moved, to.id, { position: list.nextPosition(), hasLeft: false });
  }
  const category = (from && categoryOfForm(someMembersOf(registry, to.id))) || undefined;
  return changePerson(registry, moved, { category });
}

/** Someone who joined without a login becomes a person of no class, so that their merge can be undone. */
export function personForTeam(registry: Registry, team: string, name: string): Person {
  const list = classList(registry);
  const person = savePerson(registry, list.create(name, new Draft(list).newUsername(name), ""));
  registry.teams.set(team, person.id);
  return person;
}

/** `into` keeps its name and login, and gets the other's results and classes. Undoing gives the `teams` back. */
export function mergePeople(registry: Registry, person: Person, into: Person, teams: readonly string[] = []): Person {
  if (person.id === into.id) throw refuse("DIKAST_AMBIGUOUS", `both names mean ${into.name}; use usernames`);
  // A place that was undone would hide a former member's grades, and close the class's exams to them.
  const gained = Object.entries(person.places).filter(([classId, { isUndone }]) =>
    isUndone === true ? into.places[classId] === undefined : !isMember(into, classId),
  );
  const tombstone = { id: person.id, revision: 0, mergedInto: into.id };
  put(registry.people, tombstone);
  const places = { ...into.places, ...Object.fromEntries(gained) };
  const merged = savePerson(registry, {
    ...personFieldsOf(person),
    ...into,
    listed: into.listed ?? person.listed,
    places,
  });
  registry.lastChange = {
    type: "merge",
    name: person.name,
    at: currentTime(),
    teams: teams.map((team) => [team, person.id]),
    people: [
      { before: person, after: tombstone },
      { before: into, after: merged },
    ],
  };
  return merged;
}
