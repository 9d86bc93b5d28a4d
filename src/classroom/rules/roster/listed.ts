/** A team's own rows of its class list. They are kept so that grades can be returned in the teacher's columns. */
import { FIELD_NAMES, FIELDS, fieldsWhere } from "./fields.ts";

export interface ListedRows {
  /** Without passwords. Empty where a column has no heading. */
  readonly headings: readonly string[];
  /** One row, or one for each member. */
  readonly rows: readonly (readonly string[])[];
}

interface Row {
  readonly listed?: ListedRows | undefined;
}

export const LOGIN_HEADINGS: readonly string[] = ["Team", "Username", "Password"];
/** Every roster.csv begins with these. */
const ROSTER_HEADINGS = [
  ...LOGIN_HEADINGS,
  ...fieldsWhere(({ isAlways }) => isAlways).map((name) => FIELDS[name].heading),
];

/** A team's whole record must fit into one entry of the organizers' shared map. */
const TEAM_CHARACTERS_MAX = 1_200;
/** Enough for the names, an ID and an address in the largest list. */
const STORED_CHARACTERS_MAX = 5_000_000;
/** A roster.csv should stay small enough to be uploaded. */
const EXPORTED_CHARACTERS_MAX = 600_000;
const COLUMNS_MAX = 80;
/** In roster.csv, the list's columns follow the roster's own under this prefix. */
const PREFIX = "List:";
const BETWEEN_ROWS = " ¦ ";

/** Drops the last columns of a list that is too large to keep. The names and ids are at its left. */
export function boundedLists<T extends Row>(teams: readonly T[], totalMax = STORED_CHARACTERS_MAX): readonly T[] {
  const charactersMax = Math.min(TEAM_CHARACTERS_MAX, totalMax / teams.length);
  return teams.map((team) => {
    if (team.listed === undefined) return team;
    const { headings, rows } = team.listed;
    let characters = 0;
    const beyond = headings.findIndex((heading, index) => {
      characters += JSON.stringify([heading, ...rows.map((cells) => cells[index])]).length;
      return characters > charactersMax;
    });
    if (beyond < 0) return team;
    const kept = (cells: readonly string[]): readonly string[] => cells.slice(0, beyond);
    return { ...team, listed: beyond === 0 ? undefined : { headings: kept(headings), rows: rows.map(kept) } };
  });
}

/** The further columns of roster.csv: their headings, and then each team's cells. */
export function listColumnsOf(teams: readonly Row[]): readonly (readonly string[])[] {
  const columns = new Map<string, string>();
  const cellsOfTeams = boundedLists(teams, EXPORTED_CHARACTERS_MAX).map(({ listed }) => {
    const cells = new Map<string, string>();
    for (const [index, heading] of listed?.headings.entries() ?? []) {
      // Headings may repeat or be empty.
      let key = heading;
      while (cells.has(key)) key += "\n";
      cells.set(key, listed?.rows.map((row) => row[index]).join(BETWEEN_ROWS) ?? "");
      if (columns.size < COLUMNS_MAX) columns.set(key, `${PREFIX} ${heading}`);
    }
    return cells;
  });
  return [
    [...columns.values()],
    ...cellsOfTeams.map((cells) => Array.from(columns.keys(), (key) => cells.get(key) ?? "")),
  ];
}

/** If these are the headings of a roster.csv that dikast wrote, returns the reader of its further columns. */
export function ownListOf(
  headings: readonly string[],
): ((cells: readonly string[]) => Pick<Row, "listed">) | undefined {
  const optional = new Set(FIELD_NAMES.flatMap((name) => (FIELDS[name].isAlways ? [] : FIELDS[name].heading)));
  let ownCount = ROSTER_HEADINGS.length;
  while (optional.has(headings[ownCount] ?? "")) ownCount += 1;
  const further = headings.slice(ownCount);
  const isOwn = ROSTER_HEADINGS.every((heading, index) => headings[index] === heading);
  if (!isOwn || !further.every((heading) => heading.startsWith(PREFIX))) return undefined;
  return (cells) => {
    const columns = further.map((_, index) => (cells[ownCount + index] ?? "").split(BETWEEN_ROWS.trim()));
    if (columns.flat().join("").trim() === "") return {};
    const length = Math.max(...columns.map((parts) => parts.length));
    const rows = Array.from({ length }, (_, row) => columns.map((parts) => parts[row]?.trim() ?? ""));
    return { listed: { headings: further.map((heading) => heading.slice(PREFIX.length).trim()), rows } };
  };
}
