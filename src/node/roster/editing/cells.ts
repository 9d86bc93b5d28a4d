/** Keeps a person's fields and her cells of the imported list equal, because exports and grades have those columns. */
import { columnsOfHeadings, detailsIn } from "../../../classroom/lists/index.ts";
import {
  addressesOf,
  addressKey,
  boundedLists,
  cellOf,
  columnOfField,
  FIELDS,
  fieldsWhere,
  type ListedRows,
  PERSON_FIELDS,
  type SomeDetails,
} from "../../../classroom/rules/roster/index.ts";
import { nameKey } from "../../../../protocol/model/index.ts";
import type { Entry } from "./list.ts";

/** Cells of the list, by their heading in any letter case. */
export type Cells = Readonly<Record<string, string>>;

const NO_COLUMNS: ListedRows = { headings: [], rows: [[]] };
/** A list's "Language" may as well say C++, and its members may have a column each. */
const COPIED_FIELDS = fieldsWhere(({ kind }) => ["text", "code", "flag", "addresses"].includes(kind));

/** The person's fields that these cells change. @throws RosterError */
export function fieldsInCells(own: ListedRows | undefined, cells: Cells): SomeDetails {
  if (Object.keys(cells).length === 0) return {};
  const { headings, rows, given } = withColumns(own ?? NO_COLUMNS, "", cells);
  const [row = []] = rows;
  const isAddressGiven = columnsOfHeadings(headings).some(
    (column, index) => column === "email" && given.has(headings[index] ?? ""),
  );
  const before = detailsIn(headings, row);
  const after = detailsIn(
    headings,
    row.map((cell, index) => given.get(headings[index] ?? "") ?? cell),
    isAddressGiven,
  );
  const changed = PERSON_FIELDS.filter(
    (name) => COPIED_FIELDS.includes(name) && cellOf(before, name) !== cellOf(after, name),
  );
  return Object.fromEntries(changed.map((name) => [name, after[name] ?? (FIELDS[name].kind === "flag" ? false : "")]));
}

/** Writes `cells`, and the fields that differ from `before`, into the person's own rows. */
export function withCellsOf<E extends Entry>(before: E | undefined, after: E, cells: Cells = {}): E {
  const own = after.listed ?? NO_COLUMNS;
  const { headings, rows: earlier, given } = withColumns(own, after.name, cells);
  const columns: readonly string[] = headings.length === 1 ? ["person"] : columnsOfHeadings(headings);
  const values = new Map<string, string>();
  for (const name of COPIED_FIELDS) {
    // In a team's rows, each member has her own address.
    if (
      FIELDS[name].kind === "addresses" &&
      (earlier.length > 1 || columns.indexOf("email") < columns.lastIndexOf("email"))
    )
      continue;
    if (cellOf(after, name) !== cellOf(before ?? {}, name)) values.set(columnOfField(name), cellOf(after, name));
  }
  if (after.username !== before?.username) values.set("username", after.username);
  const rows = earlier.map((row) => {
    if (after.name !== before?.name && columns.includes("team")) values.set("team", after.name);
    else if (after.name !== before?.name && after.members.length === 0) {
      const [first, last] = halvesOf(after.name, row[columns.indexOf("first-name")], row[columns.indexOf("last-name")]);
      values.set("person", after.name).set("first-name", first).set("last-name", last);
    }
    return row.map((cell, index) => {
      const column = columns[index] ?? "";
      const value = columns.indexOf(column) === index ? values.get(column) : undefined;
      return given.get(headings[index] ?? "") ?? value ?? (cell === before?.name ? after.name : cell);
    });
  });
  const listed = rows.flat().some(Boolean) ? boundedLists([{ listed: { headings, rows } }])[0]?.listed : undefined;
  return withoutFormerAddresses({ ...after, listed }, before ?? {});
}

/** Takes the addresses that `earlier` has, and the person has no more, out of all her cells and fields. */
export function withoutFormerAddresses<E extends Entry>(person: E, earlier: SomeDetails): E {
  const kept = new Set(addressesOf(person).map(addressKey));
  const former = addressesOf(earlier)
    .map(addressKey)
    .filter((address) => !kept.has(address));
  if (former.length === 0) return person;
  const isFormer = (cell: string): boolean => {
    // "jo@example.org" is also a part of "mojo@example.org".
    const text = [...kept].reduce(
      (rest, address) => (former.some((each) => each.includes(address)) ? rest : rest.replaceAll(address, "")),
      addressKey(cell.normalize("NFKC")),
    );
    return former.some((address) => text.includes(address));
  };
  const { listed, unsubscribed = [] } = person;
  const declined = unsubscribed.filter((address) => !former.includes(address));
  const rows = listed?.rows.map((row) => row.map((cell) => (isFormer(cell) ? "" : cell))) ?? [];
  return { ...person, unsubscribed: declined.length > 0 ? declined : undefined, listed: listed && { ...listed, rows } };
}

/** Adds the columns that the list lacks, and spells the headings of `cells` as the list does. */
function withColumns(
  listed: ListedRows,
  name: string,
  cells: Cells,
): ListedRows & { readonly given: ReadonlyMap<string, string> } {
  const spelled = (heading: string): string =>
    listed.headings.find((each) => nameKey(each) === nameKey(heading.trim())) ?? heading.trim();
  const given = new Map(Object.entries(cells).map(([heading, cell]) => [spelled(heading), cell]));
  if (given.size === 0) return { ...listed, given };
  // The grades are returned in the list's columns, so one of them must be the name.
  const base = listed.headings.length === 0 ? { headings: ["Name"], rows: [[name]] } : listed;
  const headings = [...base.headings, ...[...given.keys()].filter((heading) => !base.headings.includes(heading))];
  return { headings, rows: base.rows.map((row) => headings.map((_, index) => row[index] ?? "")), given };
}

/** A half that is unchanged shows where to split. Otherwise the last word is the last name. */
function halvesOf(name: string, first = "", last = ""): readonly [string, string] {
  if (name.endsWith(` ${last}`)) return [name.slice(0, -last.length - 1), last];
  const space = name.startsWith(`${first} `) ? first.length : name.lastIndexOf(" ");
  return [name.slice(0, Math.max(0, space)), name.slice(space + 1)];
}
