/** Says what importing a list makes public, and what it ranks separately. */
import { maySee } from "../../../../protocol/contest/index.ts";
import { nameKey } from "../../../../protocol/model/index.ts";
import type { OfficialDetails } from "./official.ts";

const FIELD_NAMES = {
  name: "names",
  members: "members",
  category: "categories",
  organization: "organizations",
  country: "countries",
  division: "divisions",
  icpcId: "ICPC IDs",
  externalId: "external IDs",
  label: "labels",
  room: "rooms",
  seat: "seats",
} as const;
const DIVISIONS_NAMED_MAX = 10;

type Field = keyof typeof FIELD_NAMES;
type Row = OfficialDetails & { readonly [Name in Field]?: string | readonly string[] | undefined };

/** In full sentences. */
export function disclosureOf(rows: readonly Row[]): string[] {
  if (rows.length === 0) return [];
  const given = (Object.keys(FIELD_NAMES) as Field[]).filter((field) => rows.some((row) => row[field]?.length));
  const shown = given.filter((field) => maySee("public", "roster", field)).map((field) => FIELD_NAMES[field]);
  const kept = given.filter((field) => !maySee("public", "roster", field)).map((field) => FIELD_NAMES[field]);
  return [
    `Public in the contest: ${shown.join(", ")}.`,
    `Only organizers see ${[...kept, "logins"].join(", ")} and any other columns.`,
    ...rankingOf(rows),
  ];
}

function rankingOf(rows: readonly Row[]): string[] {
  if (rows.every(({ division }) => !division)) return [];
  const divisions = new Map(rows.map(({ division = "" }) => [nameKey(division), division]));
  const names = [...divisions.values()].map((name) => (name === "" ? "the teams without a division" : `"${name}"`));
  const more = names.length > DIVISIONS_NAMED_MAX ? ` and ${names.length - DIVISIONS_NAMED_MAX} more` : "";
  return [`Ranked separately: ${names.slice(0, DIVISIONS_NAMED_MAX).join(", ")}${more}.`];
}
