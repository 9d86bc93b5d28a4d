/** Reads the value of a setting according to its kind in the table. */
import {
  CONTEST_SETTINGS,
  type Setting,
  type SettingKind,
  type StatedSettings,
} from "../../../protocol/contest/settings/index.ts";
import {
  expectedDuration,
  formatDurationText,
  numberWithoutUnit,
  parseDurationMs,
} from "../../../protocol/model/duration-text.ts";
import { readDisplayName } from "../../../protocol/model/display-name.ts";
import { nameKey } from "../../../protocol/model/messages/registration.ts";
import type { Warn } from "../errors.ts";
import { parseInstant } from "../instants.ts";
import type { YamlMap, YamlValue } from "../yaml.ts";
import { ADDRESS_RANGES_SYNTAX, AddressRanges } from "../../../system/platform/index.ts";
import { LOGIN_ADDRESSES_CHARACTERS_MAX } from "../../../protocol/model/messages/manifest.ts";

type DurationKind = Omit<Extract<SettingKind, { type: "duration" }>, "type">;

export const TIME_EXAMPLE = 'a time with its zone such as "2026-11-21 10:00 Europe/Amsterdam"';

export function readSettings(map: YamlMap, warn: Warn): StatedSettings {
  const rows = Object.entries<Setting>(CONTEST_SETTINGS);
  const values = rows.map(([name, { keys, kind }]) => {
    const value = map.get(...keys);
    return [name, value === undefined ? undefined : readValue(value, kind, warn)];
  });
  return Object.fromEntries(values) as StatedSettings;
}

/** What the file says for these rows, by key. */
export function textsOf(map: YamlMap, rows: readonly Pick<Setting, "keys">[]): Readonly<Record<string, string>> {
  const entries = rows.flatMap(({ keys }) => {
    const value = map.get(...keys);
    return value === undefined ? [] : [[keys[0], formatFlowValue(value)] as const];
  });
  return Object.fromEntries(entries);
}

/** No setting nests deeper than one list or map. */
function formatFlowValue(value: YamlValue): string {
  if (value.isList) return `[${value.list().map(scalar).join(", ")}]`;
  if (!value.isMap) return scalar(value);
  const entries = value.map().entries();
  return `{${entries.map((entry) => `${entry.name}: ${scalar(entry.value)}`).join(", ")}}`;
}

function scalar(item: YamlValue): string {
  return item.isMap || item.isList || item.isNull ? "…" : item.string();
}

function readValue(value: YamlValue, kind: SettingKind, warn: Warn): string | number | boolean | undefined {
  switch (kind.type) {
    case "text":
      return value.name();
    case "boolean":
      return value.boolean();
    case "integer":
      return value.integer(kind);
    case "choice": {
      const word = value.oneOf(Object.keys({ ...kind.choices, ...kind.aliases }));
      return kind.aliases?.[word] ?? word;
    }
    case "duration":
      return readDuration(value, kind, warn);
    case "time":
      return readInstant(value, TIME_EXAMPLE);
    case "addresses":
      return readAddresses(value);
    case "names":
      return readNames(value, kind);
    case "custom":
      return undefined;
  }
}

function readAddresses(value: YamlValue): string | undefined {
  const { text, invalid } = new AddressRanges(
    (value.isList ? value.list() : [value]).map((item) => item.string()).join(),
  );
  if (invalid !== undefined) value.fail(`"${value.path}" takes ${ADDRESS_RANGES_SYNTAX}, not "${invalid}"`);
  if (text.length > LOGIN_ADDRESSES_CHARACTERS_MAX)
    value.fail(`"${value.path}" is longer than ${LOGIN_ADDRESSES_CHARACTERS_MAX} characters; use ranges`);
  return text === "" ? undefined : text;
}

function readNames(
  value: YamlValue,
  { max, charactersMax }: Extract<SettingKind, { type: "names" }>,
): string | undefined {
  // People also write the list without its brackets.
  const written = value.isList ? value.list().map((item) => item.string()) : value.string().split(/[,\n]/);
  const texts = written.filter((text) => text.trim() !== "");
  if (texts.length > max) value.fail(`"${value.path}" may list at most ${max} names`);

  const names = new Map<string, string>();
  for (const text of texts) {
    const name = readDisplayName(text);
    if (name === undefined || name.length > charactersMax)
      return value.fail(`each name in "${value.path}" must be one line of at most ${charactersMax} characters`);
    if (names.has(nameKey(name))) value.fail(`"${value.path}" lists "${name}" twice`);
    names.set(nameKey(name), name);
  }
  return names.size === 0 ? undefined : [...names.values()].join("\n");
}

export function readDuration(value: YamlValue, { minMs, maxMs, unit }: DurationKind, warn: Warn): number {
  const text = value.string();
  const plain = numberWithoutUnit(text);
  const ms =
    plain !== undefined && unit === "minutes"
      ? Math.round(plain * 60_000)
      : (parseDurationMs(text) ?? value.expected(expectedDuration(text)));
  if (ms < minMs || ms > maxMs) value.expected(`between ${formatDurationText(minMs)} and ${formatDurationText(maxMs)}`);
  if (unit === undefined) warnIfNoUnit(value, warn);
  return ms;
}

export function warnIfNoUnit(value: YamlValue, warn: Warn): void {
  const plain = numberWithoutUnit(value.string()) ?? 0;
  if (plain === 0) return;
  const message = `"${value.path}" has no unit, so it means ${plain} seconds; add one, such as "${plain} minutes"`;
  warn({ ...value.position, message });
}

/** `expected` describes what the setting accepts. */
export function readInstant(value: YamlValue, expected: string): number {
  const parsed = parseInstant(value.string());
  return parsed.type === "instant" ? parsed.epochMs : value.expected(expected, parsed.reason);
}
