/** Works out what importing some rows changes in a list. Importing the same rows twice changes nothing. */
import type { ListChange } from "../../../api/views/index.ts";
import {
  contactOf,
  FIELD_NAMES,
  type FieldName,
  FIELDS,
  fieldsIn,
  filledFieldsOf,
  fingerprintOf,
  type ImportAnswers,
  type ImportQuestion,
  PARTICIPATION_FIELDS,
  PERSON_FIELDS,
  plainNameOf,
  type RosterRow,
  withIdsOf,
  withoutParticipation,
} from "../../../classroom/rules/roster/index.ts";
import { distinctName, nameKey } from "../../../../protocol/model/index.ts";
import { divisionSpeller, isCalled, lookAlikesAmong } from "../names.ts";
import { isSamePassword } from "../verifiers.ts";
import {
  afterLeaving,
  assertRoom,
  type Change,
  Draft,
  type Entry,
  isMember,
  type PeopleList,
  UNPLACED,
  withPlace,
} from "./list.ts";
import { classLeft, isInOtherList, isSharedAndUnchanged, recognize } from "./recognizing.ts";

export interface ImportPlan<E extends Entry = Entry> {
  /** Each row with its final name and username, and the person that it updates. */
  readonly rows: readonly { readonly row: RosterRow; readonly known: E | undefined }[];
  /** The person of each row afterwards. */
  readonly people: readonly E[];
  readonly changes: readonly Change<E>[];
  readonly summary: readonly ListChange[];
  /** What was guessed or ignored, in full sentences. */
  readonly notes: readonly string[];
  /** A row without an answer is planned as suggested, so the changes must not be stored unseen. */
  readonly questions: readonly ImportQuestion[];
}

/**
 * - `add`: those who are not among the rows stay.
 * - `replace`: they leave.
 * - `replay`: as `replace`, for the roster of a contest whose passwords were handed out, and so count.
 * - `past`: an earlier contest joins a class that is in use. No one changes, and strangers are former members.
 */
export type ImportMode = "add" | "replace" | "replay" | "past";

const NOTES_MAX = 100;

/** @throws TeamError */
export function planImport<E extends Entry>(
  list: PeopleList<E>,
  given: readonly RosterRow[],
  mode: ImportMode = "add",
  answers?: ImportAnswers,
): ImportPlan<E> {
  const [isRoster, isWhole] = [list.kind === "roster", mode === "replace" || mode === "replay"];
  assertRoom(list, given.length);
  const { people: matches, questions, notes: guesses } = recognize(list, given, answers);
  const matched = new Set(matches.map((known) => known?.id));
  const others = list.all().filter(({ id }) => !matched.has(id));
  const unlisted = others.filter((each) => isMember(each, list.id));
  assertRoom(list, given.length + (isWhole ? 0 : unlisted.filter(({ username }) => username !== "").length));

  const notes = [...guesses];
  const rows = isRoster ? teamRows(given, matches, others, notes) : personRows(given, matches, others, notes);
  const positions = isWhole ? rows.map((_, index) => index) : positionsOf(list, matches, mode);
  const asked = new Set(questions.map(({ row }) => row - 1));
  const fields = isRoster ? FIELD_NAMES : PERSON_FIELDS;
  const draft = new Draft(
    list,
    rows.map(({ username }) => username),
  );
  const summary: ListChange[] = [];
  const ids = rows.map((row, index) => {
    const { name, username, password } = row;
    const known = matches[index];
    const place = {
      position: positions[index] ?? 0,
      hasLeft: mode === "past",
      ...(!isRoster && { row: fingerprintOf(row) }),
    };
    if (known === undefined) {
      summary.push({ type: "added", name });
      const created = list.create(name, username || draft.newUsername(name), password);
      return draft.put(withPlace(updated(created, row, fields), list.id, place)).id;
    }

    // A class's passwords last for years, and an old list must not bring back one that was reset.
    const hasOtherPassword = password !== "" && !isSamePassword(password, known.password);
    if (hasOtherPassword)
      notes.push(`${name} ${PASSWORD_NOTES[isRoster ? "roster" : mode === "replay" ? mode : "kept"]}`);
    if (mode === "past") return draft.put(withPlace(known, list.id, known.places[list.id] ?? place)).id;

    // Taking a second course changes nothing in the first one.
    const onlyJoins = isInOtherList(known, list.id) && !isMember(known, list.id) && !asked.has(index);
    let person =
      onlyJoins || isSharedAndUnchanged(known, row, list.id)
        ? { ...known, ...contactOf({ ...row, ...known }), listed: withIdsOf(known.listed, row.listed) }
        : updated(known, row, fields);
    if (known.email === "" && person.email)
      notes.push(
        `${name}'s email address was removed, but this list has one. Take it out there if it must stay removed.`,
      );
    if (known.name !== person.name) summary.push({ type: "renamed", name, from: known.name });
    if (!isMember(known, list.id)) {
      const from = classLeft(list, known, row);
      summary.push(from === undefined ? { type: "joined", name } : { type: "moved", name, from: from.name });
      if (from !== undefined) person = afterLeaving(person, from.id);
    } else if (known.name === name && JSON.stringify(person) !== JSON.stringify(known))
      summary.push({ type: "changed", name });
    if (hasOtherPassword && (isRoster || mode === "replay")) person = list.withNewLogin(person, password);
    return draft.put(withPlace(person, list.id, place)).id;
  });

  for (const person of isWhole ? unlisted.sort((a, b) => positionIn(list, a) - positionIn(list, b)) : []) {
    draft.put(afterLeaving(person, list.id));
    summary.push({ type: "left", name: person.name });
  }
  if (summary.some(({ type }) => type === "left") && summary.some(({ type }) => type === "added"))
    notes.push("If someone who leaves is on the new list with another spelling, merge the two afterwards.");
  for (const [index, id] of mode === "past" ? [] : ids.entries()) {
    const owner = draft.get(id) as E;
    for (const { name, username } of owner.username === rows[index]?.username
      ? draft.claimUsername(owner, list.id)
      : [])
      notes.push(`${name} gets the username ${username}, because the list gives theirs to someone else.`);
  }
  const all = [
    ...new Set([...notes, ...lookAlikeNotes(rows, isWhole ? [] : unlisted), ...(isRoster ? officialNotes(rows) : [])]),
  ];
  const more = all.length > NOTES_MAX ? [`There are ${all.length - NOTES_MAX} more notes.`] : [];
  const people = ids.map((id) => draft.get(id) as E);
  return {
    rows: rows.map((row, index) => ({
      row: { ...row, username: people[index]?.username ?? "" },
      known: matches[index],
    })),
    people,
    changes: draft.changes(),
    summary,
    notes: [...all.slice(0, NOTES_MAX), ...more],
    questions,
  };
}

const PASSWORD_NOTES = {
  roster: "gets a new password, so its devices are signed out.",
  replay: "has several passwords. Only the latest will work.",
  kept: "keeps the present password, although this list has another one.",
};

/** Empty cells leave a field as it is, but "no" clears a flag. */
function updated<E extends Entry>(known: E, row: RosterRow, fields: readonly FieldName[]): E {
  const cleared = fields.filter((name) => row[name] === false && known[name] === true);
  return {
    ...known,
    name: row.name,
    username: row.username || known.username,
    ...filledFieldsOf(row, fields),
    ...Object.fromEntries(cleared.map((name) => [name, false])),
    listed: withIdsOf(row.listed, known.listed),
  };
}

function positionIn({ id }: Pick<PeopleList<Entry>, "id">, entry: Entry | undefined): number {
  return entry?.places[id]?.position ?? UNPLACED;
}

/** A new version of a list gives its people their order. Otherwise only the newcomers go to the end. */
function positionsOf<E extends Entry>(
  list: PeopleList<E>,
  matches: readonly (E | undefined)[],
  mode: ImportMode,
): readonly number[] {
  const own = matches.map((known) => positionIn(list, known));
  const held = own.filter((position) => position !== UNPLACED);
  if (held.length === own.length) return held.sort((a, b) => a - b);
  const isVersion = mode === "add" && held.length * 2 > own.length;
  const next = list.nextPosition();
  return own.map((position, index) => (isVersion || position === UNPLACED ? next + index : position));
}

/** Two teams of one name become "Anna" and "Anna (2)", and keep those names in the next import. */
function teamRows(
  rows: readonly RosterRow[],
  matches: readonly (Entry | undefined)[],
  others: readonly Entry[],
  notes: string[],
): readonly RosterRow[] {
  const kept = rows.map(({ name, username }, index) => {
    const known = matches[index]?.name;
    if (known === undefined) return "";
    if (nameKey(known) === nameKey(name)) return name;
    // DOMjudge's accounts often repeat the username as the name.
    return name === username || isCalled(known, name) ? known : "";
  });
  const taken = new Set([...others.map(({ name }) => name), ...kept.filter(Boolean)].map(nameKey));
  const withDivision = divisionSpeller(others);
  return rows.map((row, index) => {
    const name = kept[index] || distinctName(taken, row.name);
    if (kept[index] === "" && name !== row.name) notes.push(`The name ${row.name} is taken, so this team is ${name}.`);
    return withDivision({ ...row, name });
  });
}

/** A class may have namesakes, and has no fields of a participation. */
function personRows(
  rows: readonly RosterRow[],
  matches: readonly (Entry | undefined)[],
  others: readonly Entry[],
  notes: string[],
): readonly RosterRow[] {
  const dropped = fieldsIn(rows, PARTICIPATION_FIELDS).map((name) => `"${FIELDS[name].heading}"`);
  if (dropped.length > 0)
    notes.unshift(
      `These fields are not imported: ${dropped.join(", ")}. A class does not keep them; set them in a contest with \`dikast team edit\`.`,
    );
  const namesakes = new Map(others.map(({ name, username }) => [plainNameOf(name), username]));
  for (const [index, { name }] of rows.entries()) {
    const namesake = matches[index] === undefined ? namesakes.get(plainNameOf(name)) : undefined;
    if (namesake !== undefined)
      notes.push(`${name} is added beside the namesake ${namesake}. If they are one person, merge them.`);
  }
  return rows.map(withoutParticipation);
}

function lookAlikeNotes(rows: readonly RosterRow[], others: readonly Entry[]): readonly string[] {
  const distinct = new Map([...others, ...rows].map(({ name }) => [nameKey(name), name]));
  const alike = lookAlikesAmong([...distinct.values()]);
  return rows.flatMap(({ name }) => (alike.has(name) ? `${name} looks like ${alike.get(name)}.` : []));
}

function officialNotes(rows: readonly RosterRow[]): readonly string[] {
  const { size } = new Set(rows.map(({ division = "" }) => nameKey(division)));
  // The ICPC's site would give the result of a team with a faulty id to another team, or to none.
  const owners = new Map<string, string>();
  const ids = rows.flatMap(({ name, icpcId, externalId = "" }) => {
    const [kind, id] = icpcId ? ["ICPC", icpcId] : ["external", externalId];
    const owner = owners.get(id);
    owners.set(id, owner ?? name);
    if (id !== "" && owner !== undefined) return `${owner} and ${name} have the same ${kind} id, ${id}.`;
    return /^\d+[.,](?:0+|\d+e\+?\d+)$/i.test(id)
      ? `${name} has the ${kind} id ${id}, which a spreadsheet may have reformatted.`
      : [];
  });
  return [...(size > 1 ? [`The list has ${size} divisions, and each has its own ranks and medals.`] : []), ...ids];
}
