/** The parsed values of the settings whose kind is not `custom`. */
import type { Setting, ValueOf } from "./row.ts";
import { CONTEST_SETTINGS } from "./table.ts";

type Table = typeof CONTEST_SETTINGS;
type PlainName = { [Name in keyof Table]: Table[Name]["kind"]["type"] extends "custom" ? never : Name }[keyof Table];

/** As the file states or implies them, without defaults. */
export type StatedSettings = { readonly [Name in PlainName]?: ValueOf<Table[Name]["kind"]> | undefined };

/** `Contest.settings`: every such row, with its default applied. */
export type ContestSettings = {
  readonly [Name in PlainName]:
    | ValueOf<Table[Name]["kind"]>
    | (Table[Name] extends { readonly default: unknown } ? never : undefined);
};

const ROWS = Object.entries<Setting>(CONTEST_SETTINGS).filter(([, { kind }]) => kind.type !== "custom");

export function withDefaults(stated: Readonly<Record<string, unknown>>): ContestSettings {
  return Object.fromEntries(ROWS.map(([name, row]) => [name, stated[name] ?? row.default])) as ContestSettings;
}

/** What a packed contest stores. Without the defaults, a new row does not change the bytes of existing contests. */
export function withoutDefaults(settings: Readonly<Record<string, unknown>>): Record<string, unknown> | undefined {
  const changed = ROWS.filter(([name, row]) => (settings[name] ?? row.default) !== row.default);
  return changed.length === 0 ? undefined : Object.fromEntries(changed.map(([name]) => [name, settings[name]]));
}
