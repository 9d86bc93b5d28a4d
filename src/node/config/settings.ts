/**
 * Configuration: command line over environment (`DIKAST_…`) over file (`dikast.yaml` in the data directory, else in the
 * working directory) over default. One table describes every setting.
 */
import { readFile, stat } from "node:fs/promises";
import { isIP } from "node:net";
import { homedir } from "node:os";
import path from "node:path";
import { expandHome } from "../../platform/index.ts";

export interface Settings {
  /** Absolute; holds key, store, bundles, logs and the socket. */
  readonly dataDirectory: string;
  readonly listen: readonly string[];
  readonly announce: readonly string[];
  /** Shown on the board. */
  readonly name: string;
  readonly region: string;
  readonly logLevel: LogLevel;
  /** Whether this node is reached through a sage's relay: when others cannot dial it, always, or never. */
  readonly relay: "auto" | "always" | "never";
  /** Disk for unpacked problems; those used least lately make room. */
  readonly cacheMib: number;
  /** Evaluations at the same time. */
  readonly slots: number;
  /** The priority of the processes that compile and run submissions. */
  readonly priority: "low" | "normal";
  /** Idle minutes after which compilers are unloaded. `auto` unloads them after two, if memory is short. */
  readonly unloadAfter: number | "auto";
  readonly sandbox: "wasm" | "docker" | "fake";
  /** The page's port on this machine; 0: any free one. */
  readonly web: number | "off";
  /** Where other tools may ask this node over HTTP. */
  readonly api: ToolsAddress | "off";
  /** Where this node serves guests: contestants with a browser and no installation. */
  readonly guests: GuestsPlace | "off";
  /** PEM files for the guests' server; the key may stand in the certificate's file. Empty: plain HTTP. */
  readonly tlsCert: string;
  readonly tlsKey: string;
  /** Whether to prevent the machine from sleeping until the contest is over. */
  readonly keepAwake: "on" | "off";
  /** The URL of a contest directory for the first page. Empty if there is none. */
  readonly directoryUrl: string;
  /** Whether a sage tells its contest to those who ask on the local network; `auto`: when a person has started it in a terminal. */
  readonly nearby: "auto" | "on" | "off";
  /** Socket of an evaluator that several nodes of one machine share; empty: an own one. */
  readonly evaluator: string;
}

export interface ToolsAddress {
  /** An IP address. */
  readonly address: string;
  /** 0: any free one. */
  readonly port: number;
}

export interface GuestsPlace {
  /** An IP address; null: all of this machine. */
  readonly address: string | null;
  /** 0: any free one; null: the one of the last time, else {@link GUESTS_PORT}, else any free one. */
  readonly port: number | null;
}

export const LOG_LEVELS = ["trace", "debug", "info", "warn", "error", "silent"] as const;
export type LogLevel = (typeof LOG_LEVELS)[number];

/** A setting is wrong; says where it was made and what is expected. */
export class SettingsError extends Error {
  override readonly name = "SettingsError";
  readonly code = "DIKAST_SETTINGS";
}

interface Setting<T> {
  /** `DIKAST_…` */
  readonly variable: string;
  readonly help: string;
  /** Undefined when the text is not one. */
  readonly read: (text: string) => T | undefined;
  readonly expected: string;
  readonly fallback: T;
}

const nonEmptyText = (text: string): string | undefined => (text.trim() === "" ? undefined : text.trim());
const multiaddrs = (text: string): readonly string[] | undefined => {
  // A node that cannot be dialled: it dials others, and is reached through a relay.
  if (text.trim() === "none") return [];
  const addresses = text
    .split(",")
    .map((address) => address.trim())
    .filter((address) => address !== "");
  return addresses.every((address) => /^\/(ip4|ip6|dns|dns4|dns6)\/[^/]+\/tcp\/\d+/.test(address))
    ? addresses
    : undefined;
};
/** A port stands for all addresses of this machine. */
const listenAt = (text: string): readonly string[] | undefined =>
  isPort(text.trim()) ? [`/ip4/0.0.0.0/tcp/${Number(text)}`] : multiaddrs(text);
const oneOf =
  <const L extends readonly string[]>(choices: L) =>
  (text: string): L[number] | undefined =>
    choices.includes(text) ? text : undefined;

function isPort(text: string): boolean {
  return /^\d{1,5}$/.test(text) && Number(text) <= 65_535;
}

/** Undefined when the text is none. */
export function webPort(text: string): number | "off" | undefined {
  if (text === "off") return "off";
  return isPort(text) ? Number(text) : undefined;
}

/** Port of the server for tools where the setting only says on. */
export const TOOLS_PORT = 9080;

/** `on`, a port, or an address with a port; undefined when the text is none. */
function toolsAddress(text: string): ToolsAddress | "off" | undefined {
  if (text === "off") return "off";
  if (text === "on") return { address: "127.0.0.1", port: TOOLS_PORT };
  const [, address = "127.0.0.1", port = ""] = /^(?:(.+):)?(\d{1,5})$/.exec(text) ?? [];
  const bare = address.replace(/^\[(.+)\]$/, "$1");
  return isPort(port) && isIP(bare) !== 0 ? { address: bare, port: Number(port) } : undefined;
}

/** Short to type on a phone. */
export const GUESTS_PORT = 8080;

/** `on`, a port, or an address with a port; undefined when the text is none. */
function guestsPlace(text: string): GuestsPlace | "off" | undefined {
  if (text === "on") return { address: null, port: null };
  const place = toolsAddress(text);
  return place === undefined || place === "off" || !isPort(text) ? place : { address: null, port: place.port };
}

type Table = { readonly [K in Exclude<keyof Settings, "dataDirectory">]: Setting<Settings[K]> };

/** Every setting but the data directory, which says where the file is. */
export const SETTINGS: Table = {
  listen: {
    variable: "DIKAST_LISTEN",
    help: "where to listen: a port, or multiaddrs separated by commas",
    read: listenAt,
    expected: "a port such as 9000, or multiaddrs such as /ip4/0.0.0.0/tcp/9000",
    fallback: ["/ip4/0.0.0.0/tcp/0"],
  },
  announce: {
    variable: "DIKAST_ANNOUNCE",
    help: "multiaddrs to tell others instead of the own ones, separated by commas",
    read: multiaddrs,
    expected: "multiaddrs such as /dns4/example.org/tcp/9000",
    fallback: [],
  },
  name: {
    variable: "DIKAST_NAME",
    help: "the name on the board",
    read: (text) => (text.trim().length <= 60 ? nonEmptyText(text) : undefined),
    expected: "1 to 60 characters",
    fallback: "",
  },
  region: {
    variable: "DIKAST_REGION",
    help: "a hint where this machine is, for clusters of near machines",
    read: (text) => (text.length <= 32 ? text.trim() : undefined),
    expected: "at most 32 characters",
    fallback: "",
  },
  logLevel: {
    variable: "DIKAST_LOG_LEVEL",
    help: `how much is logged: ${LOG_LEVELS.join(", ")}`,
    read: oneOf(LOG_LEVELS),
    expected: `one of ${LOG_LEVELS.join(", ")}`,
    fallback: "info",
  },
  relay: {
    variable: "DIKAST_RELAY",
    help: "whether this node is reached through a sage's relay: auto (when others cannot dial it), always, never",
    read: oneOf(["auto", "always", "never"]),
    expected: "auto, always or never",
    fallback: "auto",
  },
  cacheMib: {
    variable: "DIKAST_CACHE_MIB",
    help: "disk for unpacked problems in MiB; those used least lately make room",
    read: (text) => (/^\d{1,8}$/.test(text) && Number(text) >= 1 ? Number(text) : undefined),
    expected: "a number of MiB from 1",
    fallback: 8192,
  },
  slots: {
    variable: "DIKAST_SLOTS",
    help: "evaluations at the same time",
    read: (text) => (/^\d{1,4}$/.test(text) && Number(text) <= 1024 ? Number(text) : undefined),
    expected: "a number from 0 to 1024 (0: this node does not evaluate)",
    fallback: 1,
  },
  priority: {
    variable: "DIKAST_PRIORITY",
    help: "the processor priority of judging: low lets your own programs go first, normal does not",
    read: oneOf(["low", "normal"]),
    expected: "low or normal",
    fallback: "low",
  },
  unloadAfter: {
    variable: "DIKAST_UNLOAD_AFTER",
    help: "idle minutes after which compilers are unloaded to free memory; auto does so after two if memory is short",
    read: (text) => (text === "auto" ? text : Number(text) > 0 && Number(text) <= 10_000 ? Number(text) : undefined),
    expected: "auto, or a number of minutes up to 10000",
    fallback: "auto",
  },
  sandbox: {
    variable: "DIKAST_SANDBOX",
    help: "the sandbox: wasm (embedded), docker (containers, for more languages), or fake (for tests of the network only)",
    read: oneOf(["wasm", "docker", "fake"]),
    expected: "wasm, docker or fake",
    fallback: "wasm",
  },
  web: {
    variable: "DIKAST_WEB",
    help: "the page's port on this machine; 0 takes any free one, off serves none",
    read: webPort,
    expected: "a port from 0 to 65535 or off",
    fallback: 0,
  },
  api: {
    variable: "DIKAST_API",
    help: `where other tools may ask this node over HTTP: on (127.0.0.1:${TOOLS_PORT}), a port, or an address with a port`,
    read: toolsAddress,
    expected: "on, off, a port, or an IP address with a port such as 0.0.0.0:9080",
    fallback: "off",
  },
  guests: {
    variable: "DIKAST_GUESTS",
    help: `where this node serves guests, who take part with a browser alone: on (port ${GUESTS_PORT} where it is free), a port, or an address with a port`,
    read: guestsPlace,
    expected: "on, off, a port, or an IP address with a port such as 192.0.2.7:8080",
    fallback: "off",
  },
  tlsCert: {
    variable: "DIKAST_TLS_CERT",
    help: "certificate of the guests' server, a PEM file: it speaks HTTPS then",
    read: (text) => expandHome(text),
    expected: "a path",
    fallback: "",
  },
  tlsKey: {
    variable: "DIKAST_TLS_KEY",
    help: "key of that certificate, where it stands in a file of its own",
    read: (text) => expandHome(text),
    expected: "a path",
    fallback: "",
  },
  keepAwake: {
    variable: "DIKAST_KEEP_AWAKE",
    help: "whether to prevent this machine from sleeping until the contest is over: on or off",
    read: oneOf(["on", "off"]),
    expected: "on or off",
    fallback: "on",
  },
  directoryUrl: {
    variable: "DIKAST_DIRECTORY_URL",
    help: "the URL of a contest directory that the first page lists",
    read: (text) => (text === "" || /^https?:$/.test(URL.parse(text)?.protocol ?? "") ? text : undefined),
    expected: "a URL such as https://example.org/contests.json",
    fallback: "",
  },
  nearby: {
    variable: "DIKAST_NEARBY",
    help: "whether a sage tells its contest on the local network (mDNS): auto (when started in a terminal), on, off",
    read: oneOf(["auto", "on", "off"]),
    expected: "auto, on or off",
    fallback: "auto",
  },
  evaluator: {
    variable: "DIKAST_EVALUATOR",
    help: "socket of an evaluator that several nodes on this machine share",
    read: (text) => expandHome(text),
    expected: "a path",
    fallback: "",
  },
};

export interface SettingsSources {
  /** From the command line; only what was given. */
  readonly flags: Readonly<Partial<Record<keyof Settings, string>>>;
  readonly environment: Readonly<Record<string, string | undefined>>;
  readonly workingDirectory: string;
}

export const SETTINGS_FILE = "dikast.yaml";
/** In a contest's data directory. */
export const LOG_FILE = path.join("log", "dikast.log");
const SETTINGS_FILE_BYTES_MAX = 64 * 1024;

/** `~/.dikast`, or what `--data-dir` or `DIKAST_DATA_DIR` says. */
export function dataDirectoryOf({ flags, environment, workingDirectory }: SettingsSources): string {
  const chosen = flags.dataDirectory ?? environment["DIKAST_DATA_DIR"] ?? path.join(homedir(), ".dikast");
  return path.resolve(workingDirectory, expandHome(chosen));
}

/** @throws SettingsError naming the setting, where it was made, and what is expected. */
export async function loadSettings(sources: SettingsSources): Promise<Settings> {
  const dataDirectory = dataDirectoryOf(sources);
  const file =
    (await readSettingsFile(path.join(dataDirectory, SETTINGS_FILE))) ??
    (await readSettingsFile(path.join(sources.workingDirectory, SETTINGS_FILE)));
  const chosen: Record<string, unknown> = { dataDirectory };
  for (const [key, setting] of Object.entries(SETTINGS) as [keyof Table, Setting<unknown>][]) {
    const [text, where] =
      sources.flags[key] !== undefined
        ? [sources.flags[key], `--${dashed(key)}`]
        : sources.environment[setting.variable] !== undefined
          ? [sources.environment[setting.variable] as string, setting.variable]
          : [file?.values.get(dashed(key)), `${dashed(key)} in ${file?.name}`];
    if (text === undefined) {
      chosen[key] = setting.fallback;
      continue;
    }
    const value = setting.read(text);
    if (value === undefined) throw new SettingsError(`${where} is "${text}"; expected is ${setting.expected}`);
    chosen[key] = value;
  }
  return chosen as unknown as Settings;
}

/** `logLevel` → `log-level`. */
export function dashed(key: string): string {
  return key.replace(/[A-Z]/g, (letter) => `-${letter.toLowerCase()}`);
}

async function readSettingsFile(
  name: string,
): Promise<{ readonly name: string; readonly values: ReadonlyMap<string, string> } | undefined> {
  const found = await stat(name).catch(() => undefined);
  if (found === undefined) return undefined;
  if (found.size > SETTINGS_FILE_BYTES_MAX) throw new SettingsError(`${name} is too large`);
  // Loaded when there is something to read: most nodes of a demo have no such file.
  const { parse } = await import("yaml");
  let content: unknown;
  try {
    content = parse(await readFile(name, "utf8"), { maxAliasCount: 0 });
  } catch (error) {
    throw new SettingsError(`${name} is not YAML: ${(error as Error).message.split("\n")[0]}`);
  }
  if (content === null) return { name, values: new Map() };
  if (typeof content !== "object" || Array.isArray(content))
    throw new SettingsError(`${name} is not a list of settings`);
  const known = new Set(Object.keys(SETTINGS).map(dashed));
  const values = new Map<string, string>();
  for (const [key, value] of Object.entries(content)) {
    if (!known.has(key))
      throw new SettingsError(`${name}: there is no setting "${key}"; there are: ${[...known].join(", ")}`);
    const parts: unknown[] = Array.isArray(value) ? value : [value];
    if (parts.some((part) => typeof part !== "string" && typeof part !== "number")) {
      throw new SettingsError(`${name}: ${key} is neither text nor a number nor a list of them`);
    }
    values.set(key, parts.join(","));
  }
  return { name, values };
}
