/** Prints teams as a table. */
import type { RosterTeam } from "../../../src/api/operations/index.ts";
import { FIELDS, SHOWN_FIELDS, shownCellOf } from "../../../src/classroom/rules/roster/index.ts";
import { print, printable, styled, table } from "../../support/output.ts";

/** Each row maps headings to texts. Columns that are empty in every row are left out. */
export function printTable(rows: readonly Readonly<Record<string, string>>[]): void {
  const headings = Object.keys(rows[0] ?? {}).filter((heading) => rows.some((row) => row[heading] !== ""));
  const cells = rows.map((row) => headings.map((heading) => printable(row[heading] ?? "")));
  print(table([headings.map((heading) => styled("bold", heading)), ...cells]));
}

/** A team's row for {@link printTable}. */
export function cellsOf(
  team: Omit<RosterTeam, "id" | "lookAlike" | "listed" | "unofficial"> & { readonly unofficial: boolean | null },
): Record<string, string> {
  const { name, username, password } = team;
  // A team that joined in a browser has a password but no username, and signs in with its name.
  const login = { username: username ?? (password ? name : "(no login)"), password: password ?? "" };
  const details = SHOWN_FIELDS.map((field) => [FIELDS[field].heading.toLowerCase(), shownCellOf(team, field)] as const);
  return { name, ...login, ...Object.fromEntries(details) };
}
