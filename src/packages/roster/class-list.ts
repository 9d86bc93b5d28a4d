/** Finds the header and the meaning of each column in a table, and makes a team of each row. */
import type { RosterColumn, RosterRow } from "../../contest/roster/index.ts";
import { nameKey } from "../../model/index.ts";
import type { Line } from "./delimited.ts";
import { RosterError } from "./errors.ts";
import { columnsOfHeadings, countHeadings } from "./headings.ts";
import { checkedRow, cleaned, membersIn } from "./rows.ts";

/** The user's corrections of what was detected. */
export interface Layout {
  readonly columns?: readonly RosterColumn[] | undefined;
  readonly hasHeader?: boolean | undefined;
}

export interface ClassList {
  readonly rows: readonly RosterRow[];
  /** Null if the list has no header. */
  readonly headings: readonly string[] | null;
  readonly columns: readonly RosterColumn[];
  /** The first rows as the file has them. */
  readonly sample: readonly (readonly string[])[];
}

/** Titles and remarks come before the header. */
const HEADER_WITHIN = 30;
const SAMPLE_ROWS = 5;
const SAMPLE_CHARACTERS_MAX = 100;
const NAMING: ReadonlySet<RosterColumn> = new Set(["team", "person", "first-name", "last-name"]);
const SUMMARY =
  /^(?:(?:grand |sub)?total|sum|summe|gesamt|count|anzahl|average|итого|合计)\s*(?::|\d|$)|^\(?\d+ (?:rows|pupils|students|teams)\b/i;
const YES = /^(?:yes|y|true|1|x|ja|wahr|s[ií]|verdadero|oui|vrai|да|是|✓|\*)$/i;
const NO = /^(?:no|n|false|0|nein|falsch|falso|non|faux|нет|否|-)?$/i;

/** @throws RosterError */
export function classListOf(file: string, all: readonly Line[], layout: Layout, notes: string[]): ClassList {
  const lines = all.filter((line) => filledOf(line).length > 0);
  const first = firstOf(lines);
  const header = (layout.hasHeader ?? first.isHeader) ? lines[first.index] : undefined;
  const headerText = header && filledOf(header).join();
  const body = lines.slice(first.index + (header === undefined ? 0 : 1));
  const width = body.reduce((most, { cells }) => Math.max(most, cells.length), header?.cells.length ?? 0);
  const padded = (cells: readonly string[]): string[] =>
    Array.from({ length: width }, (_, index) => cleaned(cells[index] ?? "").slice(0, SAMPLE_CHARACTERS_MAX));
  const chosen = layout.columns ?? detectedColumns(header && padded(header.cells), body, width, notes);
  const columns = Array.from({ length: width }, (_, index) => chosen[index] ?? "ignore");
  for (const line of lines.slice(0, first.index)) notes.push(skipped(file, line, "it is above the table"));
  const usual = medianOf(body.map((line) => filledOf(line).length));
  const teams = new Map<string, { readonly row: RosterRow; readonly place: string }>();
  for (const line of columns.some((column) => NAMING.has(column)) ? body : []) {
    const filled = filledOf(line);
    if (filled.join() === headerText) continue;
    const place = `${file}, row ${line.number}`;
    const row = rowOf(line, columns, place);
    if (isRemark(filled, usual)) notes.push(skipped(file, line, "it looks like a remark or a total"));
    else if (row.name === "") notes.push(skipped(file, line, "it has no name"));
    else {
      // A list of people names their team once for each member.
      const isByMember = columns.includes("team") && !columns.includes("members") && row.members.length === 1;
      const key = isByMember ? nameKey(row.name) : `\n${line.number}`;
      const known = teams.get(key);
      if (known === undefined) teams.set(key, { row, place });
      else (known.row.members as string[]).push(...row.members);
    }
  }
  return {
    rows: [...teams.values()].map(({ row, place }) => checkedRow(row, place, notes)),
    headings: header === undefined ? null : padded(header.cells),
    columns,
    sample: body.slice(0, SAMPLE_ROWS).map(({ cells }) => padded(cells)),
  };
}

function filledOf({ cells }: Line): readonly string[] {
  return cells.map(cleaned).filter((cell) => cell !== "");
}

function medianOf(numbers: readonly number[]): number {
  return numbers.toSorted((a, b) => a - b)[numbers.length >> 1] ?? 0;
}

function skipped(file: string, line: Line, reason: string): string {
  return `${file}, row ${line.number} ("${filledOf(line)[0]?.slice(0, 40)}") is skipped: ${reason}.`;
}

/** A lone cell in a wider table is a pupil with a single name, unless it reads like a sentence or a sum. */
function isRemark(filled: readonly string[], usual: number): boolean {
  const [first = ""] = filled;
  if (SUMMARY.test(first) && filled.slice(1).every((cell) => !/\p{L}/u.test(cell))) return true;
  if (filled.length > 1) return false;
  return /^(?:#\s|\/\/|[-=_*]{3})/.test(first) || (usual > 1 && /: |\d{4}|\.$/.test(first) && first.includes(" "));
}

/** Where the table begins: at the row with the most known headings, or else at the first row of the usual width. */
function firstOf(lines: readonly Line[]): { readonly index: number; readonly isHeader: boolean } {
  const top = lines.slice(0, HEADER_WITHIN);
  const usual = medianOf(top.map((line) => filledOf(line).length));
  const counts = top.map((line) => {
    const filled = filledOf(line);
    // "Team 7" and "Student 1" in the first column are names, unless the row has other headings too.
    const count = countHeadings(filled);
    const isNamed = columnsOfHeadings(filled.filter((cell) => !/\d/.test(cell))).some((each) => NAMING.has(each));
    return isNamed || countHeadings(filled.filter((cell) => !/\d/.test(cell))) > 1 ? count : 0;
  });
  const most = Math.max(0, ...counts);
  if (most > 0) return { index: counts.indexOf(most), isHeader: true };
  return {
    index: Math.max(
      0,
      top.findIndex((line) => filledOf(line).length > 1 || usual <= 1),
    ),
    isHeader: false,
  };
}

/** Without a heading for names, the first column of mostly different texts is taken for them. */
function detectedColumns(
  headings: readonly string[] | undefined,
  body: readonly Line[],
  width: number,
  notes: string[],
): readonly RosterColumn[] {
  const known = columnsOfHeadings(headings ?? Array.from({ length: width }, () => ""));
  if (known.some((column) => NAMING.has(column))) return known;
  const index = known.findIndex((column, place) => {
    const texts = body.map(({ cells }) => cells[place] ?? "").filter((cell) => /\p{L}/u.test(cell));
    return column === "ignore" && new Set(texts).size * 2 > body.length;
  });
  const chosen = index >= 0 ? index : known.indexOf("username");
  if (chosen < 0) return known;
  if (width > 1) notes.push(`No heading says where the names are, so column ${chosen + 1} is used. Check the columns.`);
  return known.with(chosen, "person");
}

/** Chinese, Japanese and Korean names begin with the family name and have no space. */
const EAST_ASIAN = /^[\p{sc=Han}\p{sc=Hangul}\p{sc=Hiragana}\p{sc=Katakana}]+$/u;

function rowOf({ cells }: Line, columns: readonly RosterColumn[], place: string): RosterRow {
  const raw = (column: RosterColumn): string => cells[columns.indexOf(column)] ?? "";
  const all = (column: RosterColumn): string[] =>
    columns.flatMap((each, index) => (each === column ? cleaned(cells[index] ?? "") || [] : []));
  const [first, last] = [all("first-name").join(" "), all("last-name").join(" ")];
  const whole = EAST_ASIAN.test(last + first) ? last + first : `${first} ${last}`.trim();
  const people = [...(whole === "" ? [] : [whole]), ...all("person")];
  const team = cleaned(raw("team"));
  const unofficial = cleaned(raw("unofficial"));
  if (!YES.test(unofficial) && !NO.test(unofficial))
    throw new RosterError(
      `${place}: "${unofficial.slice(0, 40)}" in the column for unofficial teams must be yes or no`,
    );
  return {
    name: team === "" ? people.join(", ") : team,
    username: raw("username"),
    password: raw("password"),
    members: [...(team === "" && people.length < 2 ? [] : people), ...membersIn(raw("members"))],
    category: raw("category"),
    organization: raw("organization"),
    country: raw("country"),
    unofficial: columns.includes("unofficial") ? YES.test(unofficial) : null,
  };
}
