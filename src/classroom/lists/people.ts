/** Reads one row of a class list: its people, their team and its details. */
import {
  byField,
  columnOfField,
  type FieldName,
  fieldsWhere,
  filledFieldsOf,
  type RosterColumn,
  type RosterRow,
} from "../rules/roster/index.ts";
import { contactIn, INVALID_ADDRESS } from "./contacts.ts";
import { RosterError } from "./errors.ts";
import { FAMILY_NAME_FIRST } from "./heading-words.ts";
import { columnsOfHeadings, headingOf } from "./headings.ts";
import { checkedRow, cleaned, EMPTY_ROW, membersIn, quoted } from "./rows.ts";

const TEXT_FIELDS = fieldsWhere(({ kind }) => kind === "text" || kind === "code");
const FLAG_FIELDS = fieldsWhere(({ kind }) => kind === "flag");
const YES = /^(?:yes|y|true|1|x|ja|wahr|s[ií]|verdadero|oui|vrai|да|是|✓|\*)$/i;
const NO = /^(?:no|n|false|0|nein|falsch|falso|non|faux|нет|否|-)?$/i;
/** What people type into a form's field that does not apply. */
const PLACEHOLDER = /^(?:[-–—/.?]+|n\/a|n\.a\.|NA|none|null|NULL|tb[ad])$/;
/** Chinese, Japanese and Korean names begin with the family name and have no space. */
const EAST_ASIAN = /^[\p{sc=Han}\p{sc=Hangul}\p{sc=Hiragana}\p{sc=Katakana}]+$/u;

export interface ListRow {
  readonly row: RosterRow;
  /** Empty if the row names no team. */
  readonly team: string;
  readonly people: readonly string[];
  /** The list has first and last names, but this row has only one of them. */
  readonly isHalfNamed: boolean;
}

/** The returned function takes the file and row for its messages, and adds to `doubts`. @throws RosterError */
export function rowReaderOf(
  columns: readonly RosterColumn[],
  headings: readonly string[],
): (cells: readonly string[], place: string, doubts?: string[]) => ListRow {
  const persons = nameColumnsOf(columns);
  const isFamilyFirst = headings.some((heading) => FAMILY_NAME_FIRST.test(heading));
  const isSplit = columns.includes("first-name") && columns.includes("last-name");
  const addressColumns = columns.flatMap((column, index) =>
    column === "email" || (column === "username" && headingOf(headings[index] ?? "") === "email") ? [index] : [],
  );
  const isListed = (name: FieldName): boolean => columns.includes(columnOfField(name));
  const [texts, flags] = [TEXT_FIELDS.filter(isListed), FLAG_FIELDS.filter(isListed)];
  return (cells, place, doubts = []) => {
    const raw = (column: RosterColumn): string => cells[columns.indexOf(column)] ?? "";
    const all = (column: RosterColumn): string[] =>
      columns.flatMap((each, at) => (each === column ? (cells[at] ?? "") : []));
    const halves = persons.map((indexes) => {
      const half = (column: RosterColumn): string =>
        indexes.flatMap((at) => (columns[at] === column ? given(cells[at] ?? "", /^[-–—.]+$/) || [] : [])).join(" ");
      return [half("first-name"), half("last-name")] as const;
    });
    const wholes = halves.map(([first, last]) => {
      if (EAST_ASIAN.test(last + first)) return last + first;
      if (isPlaceholder(first) && isPlaceholder(last)) return "";
      return (isFamilyFirst ? `${last} ${first}` : `${first} ${last}`).trim();
    });
    const names = [...wholes, ...all("person").map(cleaned)];
    // The only name in a row is never a placeholder.
    const people = names.filter((name) => name !== "" && (names.length === 1 || !isPlaceholder(name)));
    const team = given(raw("team"), columns.some((each) => each === "person") || isSplit ? /^(?:[-–—]+|n\/a)$/i : /^$/);
    const flag = (column: RosterColumn): boolean => {
      const cell = cleaned(raw(column));
      if (YES.test(cell) || NO.test(cell)) return YES.test(cell);
      throw new RosterError(`${place}: ${quoted(cell)} in the column for ${column} teams must be yes or no`);
    };
    const declining = given(raw("unsubscribed"));
    const contactCells = {
      emails: addressColumns.map((index) => given(cells[index] ?? "")),
      language: given(raw("language")),
      unsubscribed: YES.test(declining) || declining,
    };
    const row = {
      ...EMPTY_ROW,
      name: team === "" ? people.join(", ") : team,
      username: raw("username"),
      password: raw("password"),
      members: [...(team === "" && people.length < 2 ? [] : people), ...all("members").flatMap(membersIn)],
      ...filledFieldsOf(byField(texts, (_, name) => given(raw(columnOfField(name)))) as object),
      ...(byField(flags, (_, name) => flag(columnOfField(name))) as object),
      ...(!columns.includes("category") && { category: given(raw("division")) }),
      ...contactIn(contactCells, (doubt) => doubts.push(doubt)),
    };
    return {
      row,
      team,
      people,
      isHalfNamed: isSplit && halves.some(([first, last]) => (first === "") !== (last === "")),
    };
  };
}

/** Reads one person's own cells. With `isStrict`, an invalid address is refused. @throws RosterError */
export function detailsIn(headings: readonly string[], cells: readonly string[], isStrict = false): RosterRow {
  const doubts: string[] = [];
  const { row } = rowReaderOf(columnsOfHeadings(headings), headings)(cells, "the list", doubts);
  if (isStrict && doubts.includes(INVALID_ADDRESS)) throw new RosterError("the email address is invalid");
  return checkedRow(row, "", []);
}

function isPlaceholder(text: string): boolean {
  return PLACEHOLDER.test(text) || /^(?:n\/a|none)$/i.test(text);
}

function given(cell: string, placeholder?: RegExp): string {
  const text = cleaned(cell);
  return (placeholder?.test(text) ?? isPlaceholder(text)) ? "" : text;
}

/** The columns of each person. A form repeats first and last name for each member; two surnames are one person's. */
function nameColumnsOf(columns: readonly RosterColumn[]): readonly (readonly number[])[] {
  const indexes = columns.flatMap((column, index) =>
    column === "first-name" || column === "last-name" ? [index] : [],
  );
  const persons: number[][] = [];
  const isWhole = (person: readonly number[]): boolean => new Set(person.map((index) => columns[index])).size === 2;
  for (const index of indexes) {
    const current = persons.at(-1);
    if (current === undefined || (isWhole(current) && columns[index] === columns[current[0] ?? 0]))
      persons.push([index]);
    else current.push(index);
  }
  return persons.every(isWhole) ? persons : [indexes];
}
