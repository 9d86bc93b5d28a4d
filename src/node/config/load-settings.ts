/** Reads the settings. A flag beats an environment variable, which beats the settings file, which beats the default. */
import { homedir } from "node:os";
import path from "node:path";
import { expandHome } from "../../../system/platform/index.ts";
import { readSettingsFile } from "./settings-file.ts";
import { type Setting, SETTINGS, type Settings, SettingsError, type Table } from "./settings.ts";

export interface SettingsSources {
  /** Only those that were given on the command line. */
  readonly flags: Readonly<Partial<Record<keyof Settings, string>>>;
  readonly environment: Readonly<Record<string, string | undefined>>;
  readonly workingDirectory: string;
  /** Gets what the settings file may not say as its author meant it. */
  readonly onWarning?: (text: string) => void;
}

export const SETTINGS_FILE = "dikast.yaml";
/** Relative to a contest's data directory. */
export const LOG_FILE = path.join("log", "dikast.log");

/** `~/.dikast`, or what `--data-dir` or `DIKAST_DATA_DIR` says. */
export function dataDirectoryOf({ flags, environment, workingDirectory }: SettingsSources): string {
  const chosen = flags.dataDirectory ?? environment["DIKAST_DATA_DIR"] ?? path.join(homedir(), ".dikast");
  return path.resolve(workingDirectory, expandHome(chosen));
}

/** @throws SettingsError naming the setting, where it was set, and what is expected. */
export async function loadSettings(sources: SettingsSources): Promise<Settings> {
  const dataDirectory = dataDirectoryOf(sources);
  const keys = Object.keys(SETTINGS).map(dashed);
  const file =
    (await readSettingsFile(path.join(dataDirectory, SETTINGS_FILE), keys)) ??
    (await readSettingsFile(path.join(sources.workingDirectory, SETTINGS_FILE), keys));
  for (const warning of file?.warnings ?? []) sources.onWarning?.(warning);

  const explicit: string[] = [];
  const chosen: Record<string, unknown> = { dataDirectory, explicit };
  for (const [key, setting] of Object.entries(SETTINGS) as [keyof Table, Setting<unknown>][]) {
    const inFile = file?.values.get(dashed(key));
    const [text, where, converted] =
      sources.flags[key] !== undefined
        ? [sources.flags[key], `--${dashed(key)}`]
        : sources.environment[setting.variable] !== undefined
          ? [sources.environment[setting.variable] as string, setting.variable]
          : [inFile?.written, `${dashed(key)} in ${file?.name}`, inFile?.converted];
    if (key === "slots") chosen["areSlotsAutomatic"] = text === undefined || text === "auto";
    if (text === undefined) {
      chosen[key] = setting.fallback;
      continue;
    }
    const value = setting.read(text) ?? setting.read(converted ?? text);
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
