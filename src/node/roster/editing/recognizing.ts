/** Finds the person of each row of a list, and the rows that the organizer must decide. */
import {
  cellsOfKind,
  fingerprintOf,
  identify,
  identifyingCells,
  type ImportAnswers,
  type ImportQuestion,
  loginKeysOf,
  NEW_PERSON,
  plainNameOf,
  type RosterRow,
  type Standing,
} from "../../../classroom/rules/roster/index.ts";
import { usernameKey } from "../../../../protocol/model/login.ts";
import { isSamePassword, isVerifier, withVerifier } from "../verifiers.ts";
import { type Entry, isMember, type ListRecord, type PeopleList, UNPLACED } from "./list.ts";
import { choicesIn, questionOn, withAnswers } from "./questions.ts";
import { agree, withTeamClues } from "./team-clues.ts";

const CLASSMATES_TRIED = 3;

export interface Recognized<E> {
  /** The person of each row, or undefined for someone new. */
  readonly people: readonly (E | undefined)[];
  readonly questions: readonly ImportQuestion[];
  /** What was guessed, in full sentences. */
  readonly notes: readonly string[];
}

/** @throws TeamError if an answer does not fit */
export function recognize<E extends Entry>(
  list: PeopleList<E>,
  rows: readonly RosterRow[],
  answers?: ImportAnswers,
): Recognized<E> {
  const isRoster = list.kind === "roster";
  const positionOf = ({ places }: E): number => places[list.id]?.position ?? UNPLACED;
  const everyone = list
    .all()
    .filter(({ username }) => username !== "")
    .sort((a, b) => positionOf(a) - positionOf(b));
  if (everyone.length === 0)
    return { people: rows.map(() => undefined), questions: withAnswers([], answers), notes: [] };

  // A password that a whole class shares says nothing about who has it, and a roster's list replaces passwords.
  const isPersonal = isRoster ? () => false : personalPasswords(everyone, rows, list.id);
  const found = identify(
    everyone.map((each) => ({ ...each, keys: isRoster ? [] : keysOf(each), lastRow: each.places[list.id]?.row })),
    rows.map((row) => ({ ...row, keys: isPersonal(row) ? keysOf(row) : [] })),
    (known, row) => (isRoster && !agree(known, row) ? "elsewhere" : standingOf(known, list.id)),
  );
  const notes: string[] = [];
  const identities = isRoster ? withTeamClues(list, everyone, rows, found, notes) : found;
  for (const { match } of identities)
    if (match?.by === "order")
      notes.push(`Several people are called ${match.known.name}, so they are matched in the order of the list.`);

  const asked = identities.flatMap(({ match, candidates, guess }, index) => {
    const [row, known] = [rows[index] as RosterRow, match?.known];
    const suggestion = (known ?? guess)?.id ?? NEW_PERSON;
    const ask = (reason: ImportQuestion["reason"], choices: readonly (Entry | undefined)[]): ImportQuestion =>
      questionOn(row, index, {
        reason,
        suggestion,
        candidates: choices.flatMap((each) => (each ? candidateOf(list, each) : [])),
      });
    if (candidates.length > 0) return ask("unclear", candidates);
    if (known !== undefined && isSharedAndUnchanged(known, row, list.id)) return [];

    const isNewUsername = row.username !== "" && usernameKey(row.username) !== usernameKey(known?.username ?? "");
    const owner = isNewUsername ? ownerOf(list, row.username) : undefined;
    if (owner !== undefined) return ask("username", [known, match?.by === "id" ? undefined : owner]);
    if (known === undefined || !isInOtherList(known, list.id)) return [];
    const isChanged = known.name !== row.name || isNewUsername || classLeft(list, known, row) !== undefined;
    return isChanged ? ask("other-class", [known]) : [];
  });
  const questions = withAnswers(asked, answers);
  const choices = choicesIn(questions);
  // An answer takes a person away from the row that had only matched her.
  const chosen = new Set(choices.values());
  const people = identities.map(({ match }, index) => {
    const id = choices.get(index) ?? (chosen.has(match?.known.id ?? "") ? undefined : match?.known.id);
    return id === undefined ? undefined : list.get(id);
  });
  return { people, questions, notes };
}

function ownerOf<E extends Entry>(list: PeopleList<E>, username: string): E | undefined {
  return list.withUsername(username).find(({ places }) => places[list.id] !== undefined && !places[list.id]?.isUndone);
}

/** Returns a function that says whether a row's password belongs to only one of these people. */
function personalPasswords(
  people: readonly Entry[],
  rows: readonly RosterRow[],
  list: string,
): (row: RosterRow) => boolean {
  const holders = Map.groupBy(people, (person) => withVerifier(person).password);
  const inList = Map.groupBy(rows, ({ password }) => password);
  const byClass = Map.groupBy(people, ({ places }) => Object.keys(places)[0]);
  return (row) => {
    const [holder, second] = holders.get(withVerifier(row).password) ?? [];
    if (holder === undefined || second !== undefined) return false;
    if (!isVerifier(withVerifier(row).password)) return true;
    // Verifiers of one password differ, and trying each is slow. The list, or a few classmates, show that it is shared.
    const classmates = isMember(holder, list) ? [] : (byClass.get(Object.keys(holder.places)[0]) ?? []);
    const tried = classmates.slice(0, CLASSMATES_TRIED).filter((each) => each !== holder);
    return (
      inList.get(row.password)?.length === 1 && !tried.some(({ password }) => isSamePassword(password, row.password))
    );
  };
}

function standingOf({ places }: Entry, list: string): Standing {
  if (places[list] === undefined) return "elsewhere";
  return places[list].hasLeft ? "former" : "member";
}

/** A login may be handed on to another pupil, so it counts only with its name and IDs. */
function keysOf(each: Entry | RosterRow): readonly string[] {
  const ids = [...cellsOfKind(each.listed, "id").values()].sort();
  return loginKeysOf(withVerifier(each)).map((key) => [key, plainNameOf(each.name), ...ids].join("\n"));
}

function candidateOf(
  { lists }: Pick<PeopleList<Entry>, "lists">,
  { id, name, username, listed, places }: Entry,
): ImportQuestion["candidates"][number] {
  const own = Object.entries(places).flatMap(([list, { hasLeft }]) => {
    const record = lists.get(list);
    return record === undefined ? [] : `${record.name}${hasLeft ? " (left)" : ""}`;
  });
  return { id, name, username, details: [...identifyingCells(listed), username, ...own].join(", ") };
}

export function isInOtherList(person: Entry, list: string): boolean {
  return Object.keys(person.places).some((id) => id !== list && isMember(person, id));
}

/** Two classes may list one person differently. Importing either list again then changes nothing. */
export function isSharedAndUnchanged(known: Entry, row: RosterRow, list: string): boolean {
  return isInOtherList(known, list) && isMember(known, list) && known.places[list]?.row === fingerprintOf(row);
}

/** A newcomer whose class column has changed has moved. Anyone else takes a second course. */
export function classLeft<E extends Entry>(list: PeopleList<E>, known: Entry, row: RosterRow): ListRecord | undefined {
  if (list.kind !== "class" || isMember(known, list.id)) return undefined;
  if (row.category === "" || [row.category, ""].includes(known.category)) return undefined;
  const own = [...list.lists.values()].filter(({ id, kind }) => kind === "class" && isMember(known, id));
  return own.length === 1 ? own[0] : undefined;
}
