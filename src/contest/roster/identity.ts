/** Decides which rows of a list are people who are known already. Imports, grouping and `combine` all use this. */
import { nameKey } from "../../model/index.ts";
import type { ListedRows } from "./listed.ts";

export interface Clues {
  readonly name: string;
  /** Each of these belongs to one person alone, such as a key or a whole login. */
  readonly keys: readonly string[];
  readonly listed?: ListedRows | undefined;
  /** Like a name, it identifies someone only within one list. */
  readonly username?: string | undefined;
}

export interface Match<Known> {
  readonly known: Known;
  /** `order` means that several people have the name, and nothing else tells them apart. */
  readonly by: "key" | "id" | "username" | "name" | "order";
}

const ID_HEADING =
  /\b(?:id|uid|upn|no|nr|nia|dni|ine)\b|(?:student|user|pupil|defined)id|number|nummer|n[uú]m[eé]ro|matr[ií][ck]|identif|mail|correo|courriel|номер|学号|學號|学籍|학번/;
/** These change during a year, or are shared by siblings. */
const NOT_AN_ID = /phone|tel|mobil|parent|guardian|eltern|room|raum|seat|locker|class|group|team|course|section/;
/** A running number shifts when someone joins. */
const RUNNING_NUMBER = /^\d{0,2}\.?$/;

const headingKey = (heading: string): string => nameKey(heading).replaceAll("_", " ");
const isIdHeading = (key: string): boolean => ID_HEADING.test(key) && !NOT_AN_ID.test(key);

/** The cells that identify a person, such as a student ID or an email address, by their heading. */
function idsOf({ listed }: Clues): ReadonlyMap<string, string> {
  const ids = new Map<string, string>();
  for (const [index, cell] of listed?.rows.length === 1 ? (listed.rows[0]?.entries() ?? []) : []) {
    const heading = headingKey(listed?.headings[index] ?? "");
    if (isIdHeading(heading) && !RUNNING_NUMBER.test(cell)) ids.set(heading, cellKey(cell));
  }
  return ids;
}

/** A spreadsheet drops leading zeros. */
function cellKey(cell: string): string {
  return nameKey(cell).replace(/^0+/, "");
}

/** The second Anna of a contest is called "Anna (2)". */
export function plainNameOf(name: string): string {
  return nameKey(name).replace(/ \(\d+\)$/, "");
}

type Named = Pick<Clues, "name"> & { readonly listed?: ListedRows | null | undefined };

/**
 * Returns a function that says which namesake someone is, such as "Student ID 0042". Its text is empty for everyone
 * else. Only IDs are used, because login cards show the text, and other columns may be private.
 */
export function namesakeLabeler(all: readonly Named[]): (person: Named) => string {
  const byName = indexBy(all, ({ name }) => [plainNameOf(name)]);
  return ({ name, listed }) => {
    const namesakes = byName.get(plainNameOf(name)) ?? [];
    for (const [index, cell] of namesakes.length > 1 ? (listed?.rows[0]?.entries() ?? []) : []) {
      const heading = listed?.headings[index] ?? "";
      if (
        cell !== "" &&
        isIdHeading(headingKey(heading)) &&
        namesakes.some((each) => each.listed?.rows[0]?.[index] !== cell)
      )
        return `${heading} ${cell}`;
    }
    return "";
  };
}

function shareAWord(one: Clues, other: Clues): boolean {
  const words = plainNameOf(one.name).split(/[ ,]+/);
  return plainNameOf(other.name)
    .split(/[ ,]+/)
    .some((word) => words.includes(word));
}

/**
 * Returns a match for each row that has one, and never the same person twice. `isNear` says whether a name or a
 * username is enough, as it is within one class. People whose IDs differ are never matched by those.
 */
export function matchPeople<Known extends Clues, Row extends Clues>(
  people: readonly Known[],
  rows: readonly Row[],
  isNear: (known: Known, row: Row) => boolean,
): readonly (Match<Known> | undefined)[] {
  const ids = new Map([...people, ...rows].map((each: Clues) => [each, idsOf(each)]));
  const idKeys = (each: Clues): readonly string[] => [...(ids.get(each)?.values() ?? [])];
  const differ = (known: Known, row: Row): boolean => {
    // People change their address, so another one proves nothing.
    const shared = [...(ids.get(row) ?? [])].filter(
      ([heading, id]) => !id.includes("@") && ids.get(known)?.has(heading),
    );
    return shared.length > 0 && shared.every(([heading, id]) => ids.get(known)?.get(heading) !== id);
  };
  const mayBe = (known: Known, row: Row): boolean => isNear(known, row) && !differ(known, row);
  const matches: (Match<Known> | undefined)[] = rows.map(() => undefined);
  const taken = new Set<Known>();
  const pass = (by: Match<Known>["by"], keysOf: (each: Clues) => readonly string[], fits: typeof mayBe): void => {
    const [candidates, rivals] = [indexBy(people, keysOf), indexBy(rows, keysOf)];
    for (const [index, row] of rows.entries()) {
      for (const key of matches[index] === undefined ? keysOf(row) : []) {
        if (by !== "order" && rivals.get(key)?.length !== 1) continue;
        const [known, second] = candidates.get(key)?.filter((each) => !taken.has(each) && fits(each, row)) ?? [];
        if (known === undefined || (second !== undefined && by !== "order")) continue;
        matches[index] = { known, by };
        taken.add(known);
        break;
      }
    }
  };
  // The surest clue goes first for all rows, so that no row takes the person of a later one.
  pass(
    "key",
    ({ keys }) => keys,
    () => true,
  );
  // Two schools can use the same number, and a number can be given out again, so the names must have a word in common.
  pass("id", idKeys, shareAWord);
  pass("username", ({ username }) => (username ? [nameKey(username)] : []), mayBe);
  pass("name", ({ name, listed }) => [JSON.stringify([nameKey(name), listed?.rows.flat().map(cellKey)])], mayBe);
  pass("name", ({ name }) => [plainNameOf(name)], mayBe);
  pass("order", ({ name }) => [plainNameOf(name)], mayBe);
  // A name of one word has nothing left in common once it is corrected.
  pass("id", idKeys, (known, row) => isNear(known, row) && !`${known.name}${row.name}`.includes(" "));
  return matches;
}

function indexBy<T>(all: readonly T[], keysOf: (each: T) => readonly string[]): Map<string, T[]> {
  const index = new Map<string, T[]>();
  for (const each of all) {
    for (const key of new Set(keysOf(each))) {
      const same = index.get(key) ?? [];
      if (same.push(each) === 1) index.set(key, same);
    }
  }
  return index;
}

/** A username with its password, as one of {@link Clues.keys}. */
export function loginKeysOf({
  username,
  password,
}: {
  readonly username: string;
  readonly password: string;
}): string[] {
  return username === "" || password === "" ? [] : [`${nameKey(username)}\n${password}`];
}
