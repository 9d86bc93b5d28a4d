/** Prints teams as a table. */
import type { RosterTeam } from "../../../src/api/operations/index.ts";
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
) {
  const { name, username, password, members, category, organization, country } = team;
  // A team that joined in a browser has a password but no username, and signs in with its name.
  const login = { username: username ?? (password ? name : "(no login)"), password: password ?? "" };
  return {
    name,
    ...login,
    members: members.join(", "),
    category,
    organization,
    country,
    unofficial: team.unofficial ? "yes" : "",
    hidden: team.hidden ? "yes" : "",
    division: team.division ?? "",
    "icpc id": team.icpcId ?? "",
    // It is not repeated where it is the ICPC id.
    "external id": team.externalId === team.icpcId ? "" : (team.externalId ?? ""),
    label: team.label ?? "",
    room: team.room ?? "",
    seat: team.seat ?? "",
  };
}
