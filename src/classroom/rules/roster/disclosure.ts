/** Says what importing a list makes public, and what it ranks separately. */
import { nameKey } from "../../../../protocol/model/index.ts";
import { byField, type FieldName, FIELDS, fieldsIn, fieldsWhere, type SomeDetails } from "./fields.ts";

const NAMED_FIELDS = fieldsWhere(({ plural }) => plural);
const DIVISIONS_NAMED_MAX = 10;

type Field = "name" | FieldName;
type Row = Omit<SomeDetails, "unofficial">;

export interface Disclosed {
  readonly shown: readonly Field[];
  readonly kept: readonly Field[];
  /** The empty name stands for the teams without a division. */
  readonly divisions: readonly string[];
}

/** The page has translations of these. */
export const DISCLOSURE_WORDS = {
  fields: { name: "names", ...byField(NAMED_FIELDS, ({ plural = "" }) => plural) },
  logins: "logins",
  shown: (fields: string): string => `Public in the contest: ${fields}.`,
  kept: (fields: string): string => `Only organizers see ${fields} and any other columns.`,
  noDivision: "the teams without a division",
  ranked: (names: string, more: number): string => `Ranked separately: ${names}${more > 0 ? ` and ${more} more` : ""}.`,
};

/** Undefined for an empty list. */
export function disclosedBy(rows: readonly Row[]): Disclosed | undefined {
  if (rows.length === 0) return undefined;
  const given = fieldsIn(rows, NAMED_FIELDS);
  const divisions = new Map(rows.map(({ division = "" }) => [nameKey(division), division]));
  return {
    shown: ["name", ...given.filter((name) => FIELDS[name].audience !== "organizers")],
    kept: given.filter((name) => FIELDS[name].audience === "organizers"),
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
