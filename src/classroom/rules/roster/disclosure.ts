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

export interface Disclosed {
  readonly shown: readonly Field[];
  readonly kept: readonly Field[];
  /** The empty name stands for the teams without a division. */
  readonly divisions: readonly string[];
}

/** The page has translations of these. */
export const DISCLOSURE_WORDS = {
  fields: FIELD_NAMES as Readonly<Record<Field, string>>,
  logins: "logins",
  shown: (fields: string): string => `Public in the contest: ${fields}.`,
  kept: (fields: string): string => `Only organizers see ${fields} and any other columns.`,
  noDivision: "the teams without a division",
  ranked: (names: string, more: number): string => `Ranked separately: ${names}${more > 0 ? ` and ${more} more` : ""}.`,
};

/** Undefined for an empty list. */
export function disclosedBy(rows: readonly Row[]): Disclosed | undefined {
  if (rows.length === 0) return undefined;
  const given = (Object.keys(FIELD_NAMES) as Field[]).filter((field) => rows.some((row) => row[field]?.length));
  const divisions = new Map(rows.map(({ division = "" }) => [nameKey(division), division]));
  return {
    shown: given.filter((field) => maySee("public", "roster", field)),
    kept: given.filter((field) => !maySee("public", "roster", field)),
    divisions: given.includes("division") ? [...divisions.values()] : [],
  };
}

export function disclosureSentences(disclosed: Disclosed | undefined, words = DISCLOSURE_WORDS): string[] {
  if (disclosed === undefined) return [];
  const { shown, kept, divisions } = disclosed;
  const names = divisions.slice(0, DIVISIONS_NAMED_MAX).map((name) => (name === "" ? words.noDivision : `"${name}"`));
  return [
    words.shown(shown.map((field) => words.fields[field]).join(", ")),
    words.kept([...kept.map((field) => words.fields[field]), words.logins].join(", ")),
    ...(names.length === 0 ? [] : [words.ranked(names.join(", "), divisions.length - names.length)]),
  ];
}

/** In English sentences. */
export function disclosureOf(rows: readonly Row[]): string[] {
  return disclosureSentences(disclosedBy(rows));
}
