/** A class or a club as a list for the editor, and the storing of the editor's changes. */
import { currentTime } from "../../../../system/clock/index.ts";
import { personFieldsOf } from "../../rules/roster/index.ts";
import type { Change, PeopleList } from "../../../node/roster/editing/index.ts";
import { fieldsOf, newSecretKey, passwordFields } from "../../../node/roster/index.ts";
import {
  CLASS_PEOPLE_MAX,
  type ClassRecord,
  everyoneIn,
  isPerson,
  type LastChange,
  newId,
  type Person,
  PERSON_CHARACTERS_MAX,
  put,
  refuse,
  type Registry,
  withNewLogin,
} from "../records.ts";

const NO_CLASS = { id: "", name: "", kind: "class" } as const;

/** Without a class, the list has no members, but finds everyone. */
export function classList(
  registry: Registry,
  { id, name, kind }: Pick<ClassRecord, "id" | "name" | "kind"> = NO_CLASS,
): PeopleList<Person> {
  const { people } = registry;
  return {
    id,
    name,
    kind,
    lists: registry.classes,
    sizeMax: CLASS_PEOPLE_MAX,
    size: () => people.countIn(id),
    nextPosition: () => people.nextPositionIn(id),
    get: (person) => [people.get(person)].find(isPerson),
    withUsername: (text) => people.withUsername(text),
    withName: (text) => people.withName(text),
    all: () => everyoneIn(registry),
    create: (own, username, password) => ({
      id: newId(),
      revision: 0,
      name: own,
      username,
      ...passwordFields(password),
      secret: newSecretKey(),
      ...personFieldsOf({}),
      places: {},
    }),
    withNewLogin,
  };
}

/** @throws TeamError */
export function savePerson(registry: Registry, person: Person): Person {
  if (JSON.stringify(fieldsOf(person)).length > PERSON_CHARACTERS_MAX)
    throw refuse("DIKAST_TOO_MANY", `${person.name} has too many columns or is in too many classes`);
  put(registry.people, person);
  return person;
}

/** With `step`, the changes can be undone. An import that changes nothing leaves the previous step to be undone. */
export function saveChanges(
  registry: Registry,
  changes: readonly Change<Person>[],
  step?: Pick<LastChange, "type" | "name" | "deleted">,
): void {
  for (const { before, after } of changes) {
    if (after !== null) savePerson(registry, after);
    else if (before !== null) registry.people.delete(before.id);
  }
  const people = changes.flatMap(({ before, after }) => (after === null ? [] : { before, after }));
  if (step !== undefined && (people.length > 0 || step.deleted !== undefined))
    registry.lastChange = { ...step, at: currentTime(), people };
}
