/** Makes teams of the rows of a class list. A list of people names their team once for each member. */
import { addressesOf, contactOf, filledFieldsOf, type RosterRow } from "../rules/roster/index.ts";
import { nameKey } from "../../../protocol/model/index.ts";
import { emailOf } from "./contacts.ts";
import type { Line } from "./delimited.ts";
import type { ListRow } from "./people.ts";
import { cleaned, quoted } from "./rows.ts";

export interface Entry extends ListRow {
  readonly line: Line;
  /** The file and the row, for notes. */
  readonly place: string;
}

export interface ListedTeam {
  row: RosterRow;
  readonly entries: Entry[];
}

/** More teams of one name than this are not compared with each other. The import refuses them anyway. */
export const NAMESAKES_MAX = 1_000;
const DISTINGUISHING = ["organization", "category", "country"] as const;

export function teamsOf(entries: readonly Entry[], isByMember: boolean, notes: string[]): readonly ListedTeam[] {
  const teams: ListedTeam[] = [];
  const byName = new Map<string, ListedTeam[]>();
  const names = entries.flatMap(({ team, row }) =>
    team === "" ? [] : [nameKey([team, row.organization, row.category].join("|"))],
  );
  // Saving merged cells as CSV leaves each team's name in its first row only.
  const isNamedOnce = new Set(names).size === names.length;
  for (const entry of entries) {
    const { row, team, place } = entry;
    const namesakes = byName.get(nameKey(team)) ?? [];
    let own: ListedTeam | undefined;
    if (isByMember && team === "") {
      const above = teams.at(-1);
      const isContinued =
        isNamedOnce && above?.entries[0]?.team && agree(above.row, row) && !hasOwnLogin(above.row, row);
      own = isContinued ? above : undefined;
      if (names.length > 0)
        notes.push(`${place} has no team, so ${row.name} ${own ? `joins ${own.row.name} above` : "competes alone"}.`);
    } else if (isByMember) {
      const fitting = namesakes.slice(-NAMESAKES_MAX).filter((each) => agree(each.row, row));
      own = fitting.at(-1);
      if (fitting.length > 1) notes.push(`${place} fits several teams called ${team}. It joins the last one above.`);
      if (own === undefined && namesakes[0] !== undefined) notes.push(separateNote(entry, namesakes[0].row));
    }
    if (own !== undefined) join(own, entry, notes);
    else {
      teams.push({ row, entries: [entry] });
      if (team !== "") namesakes.push(...teams.slice(-1));
      byName.set(nameKey(team), namesakes);
    }
  }
  return teams;
}

/** "St. Mary" and "st mary" are one school, and "9 b" and "9b" one class. */
function differ(a: string, b: string): boolean {
  return a !== "" && b !== "" && a !== b && plain(a) !== plain(b);
}

function plain(text: string): string {
  return nameKey(text).replaceAll(/[ .,]/g, "");
}

function agree(a: RosterRow, b: RosterRow): boolean {
  return !DISTINGUISHING.some((field) => differ(a[field], b[field]));
}

function hasOwnLogin(team: RosterRow, row: RosterRow): boolean {
  return (["username", "password"] as const).some((field) => {
    const [shared, own] = [cleaned(team[field]), cleaned(row[field])];
    return shared !== "" && own !== "" && shared !== own;
  });
}

function separateNote({ place, row }: Entry, other: RosterRow): string {
  const field = DISTINGUISHING.find((each) => differ(row[each], other[each])) ?? "organization";
  return (
    `${place}: ${row.name} of ${quoted(row[field])} is kept apart from ${other.name} of ${quoted(other[field])}. ` +
    `If they are one team, ignore the ${field} column.`
  );
}

function join(team: ListedTeam, entry: Entry, notes: string[]): void {
  const [known, { row, place }] = [team.row, entry];
  if (hasOwnLogin(known, row))
    notes.push(`${place}: this login is not used, because ${known.name} shares its first one.`);
  const login = (known.username + known.password).trim() === "" ? row : known;
  (known.members as string[]).push(...entry.people);
  team.entries.push(entry);
  team.row = {
    ...known,
    ...filledFieldsOf(row),
    ...filledFieldsOf(known),
    members: known.members,
    ...contactOf({
      email: emailOf([known, row].flatMap(addressesOf), (text) => notes.push(`${place}: ${text}.`)),
      unsubscribed: [known, row].flatMap(({ unsubscribed = [] }) => unsubscribed),
    }),
    username: login.username,
    password: login.password,
    unofficial: known.unofficial === true ? true : row.unofficial,
  };
}
