/** Reads the settings. A flag beats an environment variable, which beats the settings file, which beats the default. */
import { readFile } from "node:fs/promises";
import { homedir } from "node:os";
import path from "node:path";
import { statOf } from "../../../system/files/index.ts";
import { expandHome } from "../../../system/platform/index.ts";
import { type Setting, SETTINGS, type Settings, SettingsError, type Table } from "./settings.ts";

export interface SettingsSources {
  /** Only those that were given on the command line. */
  readonly flags: Readonly<Partial<Record<keyof Settings, string>>>;
  readonly environment: Readonly<Record<string, string | undefined>>;
  readonly workingDirectory: string;
}

export const SETTINGS_FILE = "dikast.yaml";
/** Relative to a contest's data directory. */
export const LOG_FILE = path.join("log", "dikast.log");
const SETTINGS_FILE_BYTES_MAX = 64 * 1024;

/** `~/.dikast`, or what `--data-dir` or `DIKAST_DATA_DIR` says. */
export function dataDirectoryOf({ flags, environment, workingDirectory }: SettingsSources): string {
  const chosen = flags.dataDirectory ?? environment["DIKAST_DATA_DIR"] ?? path.join(homedir(), ".dikast");
  return path.resolve(workingDirectory, expandHome(chosen));
}

/** @throws SettingsError naming the setting, where it was set, and what is expected. */
export async function loadSettings(sources: SettingsSources): Promise<Settings> {
  const dataDirectory = dataDirectoryOf(sources);
  const file =
    (await readSettingsFile(path.join(dataDirectory, SETTINGS_FILE))) ??
    (await readSettingsFile(path.join(sources.workingDirectory, SETTINGS_FILE)));
  const explicit: string[] = [];
  const chosen: Record<string, unknown> = { dataDirectory, explicit };
  for (const [key, setting] of Object.entries(SETTINGS) as [keyof Table, Setting<unknown>][]) {
    const [text, where] =
      sources.flags[key] !== undefined
        ? [sources.flags[key], `--${dashed(key)}`]
        : sources.environment[setting.variable] !== undefined
          ? [sources.environment[setting.variable] as string, setting.variable]
          : [file?.values.get(dashed(key)), `${dashed(key)} in ${file?.name}`];
    if (key === "slots") chosen["areSlotsAutomatic"] = text === undefined || text === "auto";
    if (text === undefined) {
      chosen[key] = setting.fallback;
      continue;
    }
    const value = setting.read(text);
    if (value === undefined) throw new SettingsError(`${where} is "${text}"; expected ${setting.expected}`);
    chosen[key] = value;
    explicit.push(key);
  }
  const settings = chosen as unknown as Settings;
  if (settings.websocketUrl !== "" && settings.websocket === "off")
    throw new SettingsError("--websocket-url needs --websocket, the address that the reverse proxy connects to");
  return settings;
}

/** `logLevel` → `log-level`. */
export function dashed(key: string): string {
  return key.replace(/[A-Z]/g, (letter) => `-${letter.toLowerCase()}`);
}

async function readSettingsFile(
  name: string,
): Promise<{ readonly name: string; readonly values: ReadonlyMap<string, string> } | undefined> {
  const found = await statOf(name);
  if (found === undefined) return undefined;
  if (found.size > SETTINGS_FILE_BYTES_MAX) throw new SettingsError(`${name} is too large`);
  // Loaded only when there is a file, because most commands have none.
  const { parseYamlText } = await import("../../../system/yaml/index.ts");
  const bytes = await readFile(name);
  // Windows PowerShell's `>` writes UTF-16.
  const { document, errors } = parseYamlText(
    bytes.toString(bytes[0] === 0xff && bytes[1] === 0xfe ? "utf16le" : "utf8"),
  );
  if (errors[0] !== undefined) throw new SettingsError(`${name}:${errors[0].line}: ${errors[0].message}`);
  let content: unknown;
  try {
    content = document.toJS({ maxAliasCount: 0 });
  } catch (error) {
    throw new SettingsError(`${name} must not use YAML aliases`, { cause: error });
  }
  if (content === null) return { name, values: new Map() };
  if (typeof content !== "object" || Array.isArray(content))
    throw new SettingsError(`${name} must contain lines such as "name: Ada"`);
  const known = new Set(Object.keys(SETTINGS).map(dashed));
  const values = new Map<string, string>();
  for (const [key, value] of Object.entries(content)) {
    if (!known.has(key))
      throw new SettingsError(`${name}: unknown setting "${key}"; the settings are ${[...known].join(", ")}`);
    const parts: unknown[] = Array.isArray(value) ? value : [value];
    if (parts.some((part) => !["string", "number", "boolean"].includes(typeof part)))
      throw new SettingsError(`${name}: ${key} must be text, a number, or a list of them`);
    values.set(key, parts.map((part) => (part === true ? "on" : part === false ? "off" : part)).join(","));
  }
  return { name, values };
}
