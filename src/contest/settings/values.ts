/** The parsed values of the settings whose kind is not `custom`. */
import type { Setting, ValueOf } from "./row.ts";
import { CONTEST_SETTINGS } from "./table.ts";

type Table = typeof CONTEST_SETTINGS;
type PlainName = { [Name in keyof Table]: Table[Name]["kind"]["type"] extends "custom" ? never : Name }[keyof Table];

/** As the file states them; an omitted setting is undefined. */
export type StatedSettings = { readonly [Name in PlainName]: ValueOf<Table[Name]["kind"]> | undefined };

/** Released versions put these into their own fields of `Contest` and of a packed contest, where they stay. */
const IN_OWN_FIELDS = [
  "name",
  "formalName",
  "duration",
  "registration",
  "late",
  "registrationOpens",
  "registrationCloses",
  "rules",
  "scoreMode",
  "penalty",
  "compilePenalty",
  "submissionsMax",
  "submissionInterval",
  "evaluators",
  "sessionLength",
  "clusterSize",
  "redundancy",
  "checksPercent",
  "councilSize",
  "keepRegions",
] as const;

/** `Contest.settings`: every other row of the table, with its default applied. */
export type ContestSettings = {
  readonly [Name in Exclude<PlainName, (typeof IN_OWN_FIELDS)[number]>]:
    | ValueOf<Table[Name]["kind"]>
    | (Table[Name] extends { readonly default: unknown } ? never : undefined);
};

const ROWS = Object.entries<Setting>(CONTEST_SETTINGS).filter(
  ([name, { kind }]) => kind.type !== "custom" && !(IN_OWN_FIELDS as readonly string[]).includes(name),
);

export function withDefaults(stated: Readonly<Record<string, unknown>>): ContestSettings {
  return Object.fromEntries(ROWS.map(([name, row]) => [name, stated[name] ?? row.default])) as ContestSettings;
}

/** What a packed contest stores. Without the defaults, a new row does not change the bytes of existing contests. */
export function withoutDefaults(settings: Readonly<Record<string, unknown>>): Record<string, unknown> | undefined {
  const changed = ROWS.filter(([name, row]) => settings[name] !== row.default);
  return changed.length === 0 ? undefined : Object.fromEntries(changed.map(([name]) => [name, settings[name]]));
}
