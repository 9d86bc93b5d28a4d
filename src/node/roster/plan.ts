/** Works out what importing a list would change. Importing the same list twice changes nothing. */
import { ROSTER_TEAMS_MAX, type RosterRow } from "../../contest/roster/index.ts";
import { distinctName, lookAlikeKeys, nameKey } from "../../model/index.ts";
import { usernameKey } from "../../model/login.ts";
import { TeamError, type TeamRecord } from "./records.ts";

export interface PlannedRow {
  /** With its final name and username. */
  readonly row: RosterRow;
  /** The team that the row updates, or undefined for a new team. */
  readonly known: TeamRecord | undefined;
}

export interface ImportPlan {
  readonly rows: readonly PlannedRow[];
  readonly notes: readonly string[];
}

const NOTES_MAX = 20;
const GENERATED_USERNAME_MAX = 20;

/** A row updates the team with its username, or else the team with its name. @throws TeamError */
export function planImport(teams: readonly TeamRecord[], rows: readonly RosterRow[]): ImportPlan {
  const withLogin = teams.filter(({ login }) => login !== null);
  const byUsername = new Map(withLogin.map((team) => [usernameKey(team.login?.username ?? ""), team]));
  const byName = new Map(withLogin.map((team) => [nameKey(team.name), team]));
  const claimed = new Set(rows.flatMap(({ username }) => byUsername.get(usernameKey(username)) ?? []));
  const notes: string[] = [];
  // Two pupils of one name become "Anna" and "Anna (2)", and match those teams again in the next import.
  const inList = new Set<string>();
  const matched = rows.map((row) => {
    const name = distinctName(inList, row.name);
    const named = byName.get(nameKey(name));
    const known = byUsername.get(usernameKey(row.username)) ?? (named && !claimed.has(named) ? named : undefined);
    if (known !== undefined) claimed.add(known);
    return { row, name, known };
  });
  if (withLogin.length + matched.filter(({ known }) => known === undefined).length > ROSTER_TEAMS_MAX)
    throw new TeamError("DIKAST_TOO_MANY", `a roster can have at most ${ROSTER_TEAMS_MAX} teams`);
  const untouched = teams.filter((team) => !claimed.has(team));
  const names = new Set(untouched.map(({ name }) => nameKey(name)));
  const usernames = new Set([...byUsername.keys(), ...rows.map(({ username }) => usernameKey(username))]);
  const planned = matched.map(({ row, name: listed, known }): PlannedRow => {
    // DOMjudge's accounts often repeat the username as the name.
    const wanted = known !== undefined && row.name === row.username ? known.name : listed;
    const name = distinctName(names, wanted);
    if (name !== wanted || listed !== row.name) notes.push(`The name ${row.name} is taken, so this team is ${name}.`);
    const username = row.username || known?.login?.username || newUsername(name, usernames);
    if (known?.login != null && row.password !== "" && row.password !== known.login.password)
      notes.push(`${name} gets a new password, so its devices are signed out.`);
    return { row: { ...row, name, username }, known };
  });
  const all = [...untouched.map(({ name }) => name), ...planned.map(({ row }) => row.name)];
  const alike = lookAlikesAmong(all);
  for (const { row } of planned) if (alike.has(row.name)) notes.push(`${row.name} looks like ${alike.get(row.name)}.`);
  const more = notes.length > NOTES_MAX ? [`There are ${notes.length - NOTES_MAX} more notes.`] : [];
  return { rows: planned, notes: [...notes.slice(0, NOTES_MAX), ...more] };
}

/** Maps each name to another one that looks the same. */
export function lookAlikesAmong(names: readonly string[]): ReadonlyMap<string, string> {
  const first = new Map<string, string>();
  const alike = new Map<string, string>();
  for (const name of names) {
    for (const key of lookAlikeKeys(name)) {
      const other = first.get(key);
      if (other === undefined) first.set(key, name);
      else alike.set(name, other).set(other, name);
    }
  }
  return alike;
}

const LATIN: Readonly<Record<string, string>> = { ß: "ss", æ: "ae", œ: "oe", ø: "o", ł: "l", đ: "d", ı: "i", þ: "th" };

/** `Zoë Müller` becomes `zoe.muller`. A name in another script gets `team1`, which any keyboard can type. */
function newUsername(name: string, taken: Set<string>): string {
  const letters = name
    .toLowerCase()
    .normalize("NFKD")
    .replaceAll(/[\p{M}'’]/gu, "");
  const words =
    Array.from(letters, (letter) => LATIN[letter] ?? letter)
      .join("")
      .match(/[a-z\d]+/g) ?? [];
  const base = words.join(".").slice(0, GENERATED_USERNAME_MAX).replace(/\.$/, "");
  const isUsable = /[a-z]/.test(base);
  let username = isUsable ? base : "team1";
  for (let count = 2; taken.has(username); count += 1) username = `${isUsable ? base : "team"}${count}`;
  taken.add(username);
  return username;
}
