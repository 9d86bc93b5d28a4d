/** Brings a class up to date with a list. A preview does the same to a copy of the registry. */
import type { ListChange } from "../../../api/views/index.ts";
import {
  contactOf,
  FIELDS,
  fieldsIn,
  filledFieldsOf,
  PARTICIPATION_FIELDS,
  PERSON_FIELDS,
  fingerprintOf,
  type ImportAnswers,
  type ImportQuestion,
  plainNameOf,
  type RosterRow,
  withIdsOf,
} from "../../rules/roster/index.ts";
import { distinctName, nameKey } from "../../../../protocol/model/index.ts";
import {
  afterLeaving,
  CLASS_PEOPLE_MAX,
  createClass,
  freeUsernames,
  nextPosition,
  personMaker,
  savePerson,
  sharedCategory,
  withPlace,
} from "./people.ts";
import {
  type ClassRecord,
  everyoneIn,
  isMember,
  membersOf,
  type Person,
  refuse,
  type Registry,
  withNewLogin,
} from "../records.ts";
import { assertAnswered, isSamePassword } from "../../../node/roster/index.ts";
import { classLeft, isInOtherClass, isSharedAndUnchanged, recognize } from "./recognizing.ts";
import { undoably } from "./undoing.ts";

export interface Imported {
  /** The person of each row. */
  readonly people: readonly Person[];
  readonly changes: readonly ListChange[];
  /** What was guessed or ignored, in full sentences. */
  readonly notes: readonly string[];
  /** A row without an answer was imported as suggested, so the registry must not be saved unseen. */
  readonly questions: readonly ImportQuestion[];
}

/**
 * - `replace`: those who are not on the list leave the class.
 * - `add`: they stay.
 * - `replay`: as `replace`, for the roster of a contest whose passwords were handed out, and so count.
 * - `past`: an earlier contest joins a class that is in use. No one changes, and strangers are former members.
 */
export type ImportMode = "replace" | "add" | "replay" | "past";

/** The class that this list is a version of: they share most of their people, or someone and their name. */
export function classLike(registry: Registry, rows: readonly RosterRow[]): ClassRecord | undefined {
  const shares = Array.from(registry.classes.values(), (record) => {
    const shared = recognize(registry, record, rows).people.filter((known) => known && isMember(known, record.id));
    if (shared.length > 0 && nameKey(sharedCategory(rows)) === nameKey(record.name)) return { record, share: 1 };
    return { record, share: shared.length / Math.max(rows.length, membersOf(registry, record.id).length) };
  });
  return shares.filter(({ share }) => share > 0.5).sort((a, b) => b.share - a.share)[0]?.record;
}

/** It is named after the list's class column, if that has one value. */
export function createClassFor(
  registry: Registry,
  rows: readonly RosterRow[],
  otherwise: string,
  kind: ClassRecord["kind"],
): ClassRecord {
  const taken = new Set(Array.from(registry.classes.values(), ({ name }) => nameKey(name)));
  return createClass(registry, distinctName(taken, sharedCategory(rows) || otherwise), kind);
}

/** @throws TeamError */
export function importList(
  registry: Registry,
  target: ClassRecord,
  rows: readonly RosterRow[],
  mode: ImportMode,
  answers?: ImportAnswers,
): Imported {
  const before = membersOf(registry, target.id);
  const isWhole = mode === "replace" || mode === "replay";
  if (rows.length + (isWhole ? 0 : before.length) > CLASS_PEOPLE_MAX)
    throw refuse("DIKAST_TOO_MANY", `a class can have at most ${CLASS_PEOPLE_MAX} people`);
  const { people: matches, questions, byOrder } = recognize(registry, target, rows, answers);
  const asked = new Set(questions.map(({ row }) => row - 1));
  const matched = new Set(matches.map((known) => known?.id));
  const others = everyoneIn(registry).filter(({ id }) => !matched.has(id));
  const namesakes = new Map(others.map((person) => [plainNameOf(person.name), person]));
  const [make, next] = [personMaker(registry, rows), nextPosition(registry, target.id)];
  const changes: ListChange[] = [];
  const notes = new Set(
    byOrder.map((name) => `Several people are called ${name}, so they are matched in the order of the list.`),
  );
  const people = rows.map((row, index): Person => {
    const { name } = row;
    const known = matches[index];
    const held = known?.places[target.id];
    const place = {
      position: isWhole ? index : (held?.position ?? next + index),
      hasLeft: mode === "past",
      row: fingerprintOf(row),
    };
    if (known === undefined) {
      const namesake = namesakes.get(plainNameOf(name))?.username;
      if (namesake !== undefined)
        notes.add(`${name} is added beside the namesake ${namesake}. If they are one person, merge them.`);
      changes.push({ type: "added", name });
      return savePerson(registry, withPlace(make(row), target.id, place));
    }
    const hasOtherPassword = row.password !== "" && !isSamePassword(row.password, known.password);
    if (hasOtherPassword && mode === "replay") notes.add(`${name} has several passwords. Only the latest will work.`);
    else if (hasOtherPassword) notes.add(`${name} keeps the present password, although this list has another one.`);
    if (mode === "past") return savePerson(registry, withPlace(known, target.id, held ?? place));
    // Taking a second course changes nothing in the first one.
    const onlyJoins = isInOtherClass(known, target) && !isMember(known, target.id) && !asked.has(index);
    const staysAsIs = onlyJoins || isSharedAndUnchanged(known, row, target);
    let person = staysAsIs
      ? { ...known, ...contactOf({ ...row, ...known }), listed: withIdsOf(known.listed, row.listed) }
      : updated(known, row);
    if (known.name !== person.name) changes.push({ type: "renamed", name, from: known.name });
    if (!isMember(known, target.id)) {
      const from = classLeft(registry, known, row, target);
      changes.push(from === undefined ? { type: "joined", name } : { type: "moved", name, from: from.name });
      if (from !== undefined) person = afterLeaving(person, from.id);
    } else if (known.name === name && JSON.stringify(person) !== JSON.stringify(known))
      changes.push({ type: "changed", name });
    if (hasOtherPassword && mode === "replay") person = withNewLogin(person, row.password);
    return savePerson(registry, withPlace(person, target.id, place));
  });
  for (const person of isWhole ? before.filter(({ id }) => !matched.has(id)) : []) {
    savePerson(registry, afterLeaving(person, target.id));
    changes.push({ type: "left", name: person.name });
  }
  if (changes.some(({ type }) => type === "left") && changes.some(({ type }) => type === "added"))
    notes.add("If someone who leaves is on the new list with another spelling, merge the two afterwards.");
  const owners = people.filter(({ username }, index) => username === rows[index]?.username);
  for (const { name, username } of mode === "past" ? [] : freeUsernames(registry, target.id, owners))
    notes.add(`${name} gets the username ${username}, because the list gives theirs to someone else.`);
  const dropped = fieldsIn(rows, PARTICIPATION_FIELDS).map((name) => `"${FIELDS[name].heading}"`);
  return {
    people,
    changes,
    notes: [
      ...(dropped.length === 0
        ? []
        : [
            `These fields are not imported: ${dropped.join(", ")}. A class does not keep them; set them in a contest with \`dikast team edit\`.`,
          ]),
      ...notes,
    ],
    questions,
  };
}

/** An import that is to be saved. @throws TeamError while a row is undecided */
export function importUndoably(
  registry: Registry,
  target: ClassRecord,
  rows: readonly RosterRow[],
  mode: ImportMode,
  answers?: ImportAnswers,
): Imported {
  const imported = undoably(registry, { type: "import", name: target.name }, () =>
    importList(registry, target, rows, mode, answers),
  );
  assertAnswered(imported.questions);
  return imported;
}

/** Empty cells leave a field as it is. */
function updated(known: Person, row: RosterRow): Person {
  return {
    ...known,
    name: row.name,
    username: row.username || known.username,
    ...filledFieldsOf(row, PERSON_FIELDS),
    unofficial: row.unofficial ?? known.unofficial,
    listed: withIdsOf(row.listed, known.listed),
  };
}
