/** Turns what a file says into rows that the log accepts. Every change that matters gets a note. */
import {
  charactersMaxOf,
  CODE,
  detailsOf,
  FIELD_NAMES,
  FIELDS,
  PASSWORD_CHARACTERS_MAX,
  type RosterRow,
  USERNAME_CHARACTERS_MAX,
} from "../rules/roster/index.ts";
import { DISPLAY_NAME_CHARACTERS_MAX, TEAM_MEMBERS_MAX, withoutJoiners } from "../../../protocol/model/index.ts";
import { RosterError } from "./errors.ts";

export const EMPTY_ROW: RosterRow = { name: "", username: "", password: "", ...detailsOf({}), unofficial: null };

/** Joiners are part of the spelling in Persian, in Indic scripts and in emoji, but not after a Latin letter. */
const INVISIBLE = /(?!\p{Join_Control})\p{Cf}|(?<=^|[\p{ASCII}\p{sc=Latin}\p{C}\p{Z}])\p{Join_Control}/gu;
// eslint-disable-next-line no-control-regex -- a list may be copied from a terminal
const TERMINAL_COLOUR = /\u001b\[[\d;]{0,20}m/g;
const QUOTED_CHARACTERS_MAX = 40;
const CELL_CHARACTERS_MAX = 100;

/** One line of text without stray invisible characters or extra spaces. */
export function cleaned(text: string): string {
  return text
    .replaceAll(TERMINAL_COLOUR, "")
    .toWellFormed()
    .normalize("NFC")
    .replaceAll(INVISIBLE, "")
    .replaceAll(/[\s\p{Cc}]+/gu, " ")
    .normalize("NFC")
    .trim();
}

/** One short, clean text for each column. */
export function padded(cells: readonly string[], width: number): string[] {
  return Array.from({ length: width }, (_, index) =>
    cleaned(cleaned(cells[index] ?? "").slice(0, CELL_CHARACTERS_MAX)),
  );
}

/** The beginning of a cell, for a note. */
export function quoted(text: string): string {
  return `"${text.slice(0, QUOTED_CHARACTERS_MAX).toWellFormed()}"`;
}

/** Commas separate members only if nothing stronger does, because of "Müller, Zoë; Wang, Li". */
export function membersIn(text: string): readonly string[] {
  return text
    .split(/[;\n]/.test(text) ? /[;\n]/ : /[,，、]/)
    .map(cleaned)
    .filter((member) => member !== "");
}

/** `place` names the file and the row. @throws RosterError */
export function checkedRow(row: RosterRow, place: string, notes: string[]): RosterRow {
  const shortened = (text: string, lengthMax: number): string => {
    const clean = cleaned(text);
    if (clean.length <= lengthMax) return clean;
    const short = clean
      .slice(0, lengthMax)
      .toWellFormed()
      .replace(/\uFFFD$/, "")
      .trim();
    notes.push(`${place}: "${short}…" was shortened to ${lengthMax} characters.`);
    return short;
  };
  const username = withoutJoiners(cleaned(row.username));
  const password = row.password.toWellFormed().normalize("NFC").trim();
  if (username.length > USERNAME_CHARACTERS_MAX)
    throw new RosterError(`${place}: the username has more than ${USERNAME_CHARACTERS_MAX} characters`);
  if (password.length > PASSWORD_CHARACTERS_MAX || /\p{Cc}/u.test(password))
    throw new RosterError(`${place}: the password must be one line of at most ${PASSWORD_CHARACTERS_MAX} characters`);
  if (row.members.length > TEAM_MEMBERS_MAX)
    notes.push(`${place}: only the first ${TEAM_MEMBERS_MAX} of ${row.members.length} members are kept.`);
  const checked: Record<string, unknown> = {
    ...row,
    name: shortened(row.name, DISPLAY_NAME_CHARACTERS_MAX),
    username,
    password,
    members: row.members.slice(0, TEAM_MEMBERS_MAX).map((member) => shortened(member, DISPLAY_NAME_CHARACTERS_MAX)),
  };
  for (const name of FIELD_NAMES) {
    const [field, value] = [FIELDS[name], row[name]];
    if (typeof value !== "string" || value === "") continue;
    if (field.kind === "text") checked[name] = shortened(value, charactersMaxOf(field));
    if (field.kind !== "code") continue;
    const code = cleaned(value).normalize("NFKC").toUpperCase();
    checked[name] = CODE.test(code) ? code : "";
    if (!CODE.test(code))
      notes.push(`${place}: the ${name} ${quoted(code)} is left out; use three letters, such as DEU.`);
  }
  return checked as unknown as RosterRow;
}
