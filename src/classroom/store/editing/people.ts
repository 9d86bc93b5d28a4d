/** Changes to one class or one person. Each works on a registry in memory, and throws a `TeamError` to refuse. */
import { boundedLists, contactOf, type ListedRows, personFieldsOf, type RosterRow } from "../../rules/roster/index.ts";
import { nameKey } from "../../../../protocol/model/index.ts";
import { usernameKey } from "../../../../protocol/model/login.ts";
import { columnsOfHeadings } from "../../lists/index.ts";
import {
  defaultDetails,
  newSecretKey,
  newUsername,
  passwordFields,
  type TeamChange,
} from "../../../node/roster/index.ts";
import {
  CLASS_PEOPLE_MAX,
  type ClassRecord,
  everyoneIn,
  isMember,
  membersOf,
  newId,
  peopleOf,
  type Person,
  PERSON_CHARACTERS_MAX,
  type Place,
  put,
  refuse,
  withNewLogin,
  type Registry,
} from "../records.ts";

export { CLASS_PEOPLE_MAX };

export function createClass(registry: Registry, name: string, kind: ClassRecord["kind"]): ClassRecord {
  // The id is written into contest.yaml, where a word tells the reader more than a number.
  const word = /[a-z\d]{1,20}/.exec(name.toLowerCase())?.[0] ?? kind;
  const created = { id: `${word}-${newId().slice(0, 8)}`, revision: 0, name, kind, best: null };
  saveClass(registry, created);
  return created;
}

export function saveClass({ classes }: Registry, record: ClassRecord): void {
  if ([...classes.values()].some(({ id, name }) => id !== record.id && nameKey(name) === nameKey(record.name)))
    throw refuse("DIKAST_NAME_TAKEN", `there is already a class ${record.name}`);
  put(classes, record);
}

/** People who are in no other class go with it. */
export function deleteClass(registry: Registry, classId: string): void {
  for (const person of everyoneIn(registry).filter(({ places }) => Object.hasOwn(places, classId))) {
    const { [classId]: _deleted, ...places } = person.places;
    if (Object.keys(places).length === 0) registry.people.delete(person.id);
    else savePerson(registry, { ...person, places });
  }
  registry.classes.delete(classId);
}

export function savePerson(registry: Registry, person: Person): Person {
  if (JSON.stringify(person).length > PERSON_CHARACTERS_MAX)
    throw refuse("DIKAST_TOO_MANY", `${person.name} has too many columns or is in too many classes`);
  put(registry.people, person);
  return person;
}

/** Generated usernames differ from those of every class, so that namesakes can share a computer. */
export function personMaker(registry: Registry, rows: readonly RosterRow[]): (row: RosterRow) => Person {
  const taken = new Set([...everyoneIn(registry), ...rows].map(({ username }) => usernameKey(username)));
  const counts = new Map<string, number>();
  return ({ name, username, password, listed, ...rest }) => ({
    id: newId(),
    revision: 0,
    name,
    username: username || newUsername(name, taken, counts),
    ...passwordFields(password),
    secret: newSecretKey(),
    ...personFieldsOf(rest),
    listed,
    places: {},
  });
}

export function withPlace(person: Person, classId: string, place: Place): Person {
  return { ...person, places: { ...person.places, [classId]: place } };
}

export function afterLeaving(person: Person, classId: string): Person {
  return withPlace(person, classId, { position: person.places[classId]?.position ?? 0, hasLeft: true });
}

export function nextPosition(registry: Registry, classId: string): number {
  return (peopleOf(registry, classId).at(-1)?.places[classId]?.position ?? -1) + 1;
}

/** The cells of the list, by their heading. */
type Cells = Readonly<Record<string, string>>;

export function addPerson(registry: Registry, classId: string, row: RosterRow, cells: Cells = {}): Person {
  const others = membersOf(registry, classId);
  const headings = others.find(({ listed }) => listed !== undefined)?.listed?.headings ?? [];
  const made = personMaker(registry, [])({ ...row, category: row.category || sharedCategory(others) });
  // The list's usernames are the school's, and its platform would not know a generated one.
  const given = { ...made, username: row.username };
  const listed = filledIn({ headings, rows: [headings.map(() => "")] }, undefined, given, cells);
  return join(registry, { ...made, listed }, classId);
}

/** Empty unless all have the same one, such as "9A". */
export function sharedCategory(people: readonly Pick<Person, "category">[]): string {
  const [first = "", second] = new Set(people.map(({ category }) => category).filter(Boolean));
  return second === undefined ? first : "";
}

function join(registry: Registry, person: Person, classId: string): Person {
  if (isMember(person, classId)) return savePerson(registry, person);
  if (membersOf(registry, classId).length >= CLASS_PEOPLE_MAX)
    throw refuse("DIKAST_TOO_MANY", `a class can have at most ${CLASS_PEOPLE_MAX} people`);
  const joined = withPlace(person, classId, { position: nextPosition(registry, classId), hasLeft: false });
  if (!registry.people.has(person.id)) assertFreeUsername(registry, joined);
  return savePerson(registry, joined);
}

function assertFreeUsername(registry: Registry, { id, username, places }: Person): void {
  const other = Object.keys(places)
    .flatMap((classId) => membersOf(registry, classId))
    .find((each) => each.id !== id && usernameKey(each.username) === usernameKey(username));
  if (other !== undefined) throw refuse("DIKAST_NAME_TAKEN", `${other.name} already has the username ${username}`);
}

/** Generates a username for anyone else in the class who has one of the owners'. Returns those people. */
export function freeUsernames(registry: Registry, classId: string, owners: readonly Person[]): readonly Person[] {
  const ownerOf = new Map(owners.map(({ id, username }) => [usernameKey(username), id]));
  const everyone = everyoneIn(registry);
  const taken = new Set(everyone.map(({ username }) => usernameKey(username)));
  const counts = new Map<string, number>();
  return everyone
    .filter(
      ({ id, username, places }) => Object.hasOwn(places, classId) && (ownerOf.get(usernameKey(username)) ?? id) !== id,
    )
    .map((person) => savePerson(registry, { ...person, username: newUsername(person.name, taken, counts) }));
}

export function changePerson(registry: Registry, person: Person, change: TeamChange, cells: Cells = {}): Person {
  const given = Object.fromEntries(Object.entries(change).filter(([, value]) => value !== undefined));
  const changed: Person = { ...person, ...given };
  if (changed.username !== person.username) assertFreeUsername(registry, changed);
  const listed = filledIn(person.listed ?? { headings: [], rows: [[]] }, person, changed, cells);
  return savePerson(registry, { ...changed, listed });
}

/** Carries changed fields into the list's own columns, because the grades are returned in those. */
function filledIn(own: ListedRows, before: Person | undefined, after: Person, cells: Cells): ListedRows | undefined {
  const { listed, given } = withColumns(own, after.name, cells);
  const { headings } = listed;
  const columns: readonly string[] = own.headings.length === 1 ? ["person"] : columnsOfHeadings(headings);
  const rows = listed.rows.map((row) => {
    const values = new Map<string, string>();
    for (const field of ["username", "category", "organization", "country"] as const)
      if (after[field] !== before?.[field]) values.set(field, after[field]);
    if (after.name !== before?.name && columns.includes("team")) values.set("team", after.name);
    else if (after.name !== before?.name) {
      const [first, last] = halvesOf(after.name, row[columns.indexOf("first-name")], row[columns.indexOf("last-name")]);
      values.set("person", after.name).set("first-name", first).set("last-name", last);
    }
    return row.map((cell, index) => {
      const column = columns[index] ?? "";
      const value = columns.indexOf(column) === index ? values.get(column) : undefined;
      return given.get(headings[index] ?? "") ?? value ?? (cell === before?.name ? after.name : cell);
    });
  });
  return rows.flat().some(Boolean) ? boundedLists([{ ...after, listed: { headings, rows } }])[0]?.listed : undefined;
}

/** Adds the columns that the list lacks. A heading may be typed in any letter case. */
function withColumns(
  listed: ListedRows,
  name: string,
  cells: Cells,
): { readonly listed: ListedRows; readonly given: ReadonlyMap<string, string> } {
  const spelled = (heading: string): string =>
    listed.headings.find((each) => nameKey(each) === nameKey(heading.trim())) ?? heading.trim();
  const given = new Map(Object.entries(cells).map(([heading, cell]) => [spelled(heading), cell]));
  if (given.size === 0) return { listed, given };
  // The grades are returned in the list's columns, so one of them must be the name.
  const base = listed.headings.length === 0 ? { headings: ["Name"], rows: [[name]] } : listed;
  const headings = [...base.headings, ...[...given.keys()].filter((heading) => !base.headings.includes(heading))];
  return { listed: { headings, rows: base.rows.map((row) => headings.map((_, index) => row[index] ?? "")) }, given };
}

/** A half that is unchanged shows where to split. Otherwise the last word is the last name. */
function halvesOf(name: string, first = "", last = ""): readonly [string, string] {
  if (name.endsWith(` ${last}`)) return [name.slice(0, -last.length - 1), last];
  const space = name.startsWith(`${first} `) ? first.length : name.lastIndexOf(" ");
  return [name.slice(0, Math.max(0, space)), name.slice(space + 1)];
}

/** An empty password is generated. */
export function resetPerson(registry: Registry, person: Person, password: string): Person {
  return savePerson(registry, withNewLogin(person, password));
}

/** Without `from` the person joins a further class, and without `to` they only leave. */
export function movePerson(registry: Registry, person: Person, from?: ClassRecord, to?: ClassRecord): Person {
  if (from !== undefined && !isMember(person, from.id))
    throw refuse("DIKAST_NOT_FOUND", `${person.name} is not in ${from.name}`);
  const left = from === undefined ? person : afterLeaving(person, from.id);
  if (to === undefined) return savePerson(registry, left);
  const category = (from && sharedCategory(membersOf(registry, to.id))) || undefined;
  return changePerson(registry, join(registry, left, to.id), { category });
}

/** Someone who joined without a login becomes a person of no class, so that their merge can be undone. */
export function personForTeam(registry: Registry, team: string, name: string): Person {
  const person = savePerson(
    registry,
    personMaker(registry, [])({ ...defaultDetails(name, null), name, username: "", password: "" }),
  );
  registry.teams.set(team, person.id);
  return person;
}

/** `into` keeps its name and login, and gets the other's results and classes. */
export function mergePeople(registry: Registry, person: Person, into: Person): Person {
  if (person.id === into.id) throw refuse("DIKAST_AMBIGUOUS", `both names mean ${into.name}; use usernames`);
  // A place that was undone would hide a former member's grades, and close the class's exams to them.
  const gained = Object.entries(person.places).filter(([classId, { isUndone }]) =>
    isUndone === true ? into.places[classId] === undefined : !isMember(into, classId),
  );
  put(registry.people, { id: person.id, revision: 0, mergedInto: into.id });
  const places = { ...into.places, ...Object.fromEntries(gained) };
  return savePerson(registry, { ...contactOf(person), ...into, listed: into.listed ?? person.listed, places });
}
