/**
 * The settings of a node. This one table defines how each is read, and configuration.md is generated from it.
 *
 * A multiaddr is libp2p's form of an address, such as `/ip4/192.0.2.7/tcp/9000`.
 */
import { readDisplayName } from "../../../protocol/model/display-name.ts";
import { expandHome } from "../../../system/platform/index.ts";
import { RELAY_MEGABITS_PER_SECOND } from "../network/limits.ts";
import { readGuestsUrl, readOrigin, readProxies } from "./guests-url.ts";
import {
  announced,
  GUESTS_PORT,
  type GuestsAddress,
  guestsPlace,
  type HostAndPort,
  isPort,
  listenAt,
  megabits,
  oneOf,
  splitList,
  stunServers,
  TOOLS_PORT,
  toolsAddress,
  type ToolsAddress,
  webPort,
  websocketPlace,
  websocketUrl,
} from "./setting-readers.ts";

export { GUESTS_PORT, type GuestsAddress, TOOLS_PORT, type ToolsAddress, webPort } from "./setting-readers.ts";

/** `SETTINGS` describes each field. An empty string means that the setting was not given. */
export interface Settings {
  /** An absolute path. It holds the key, the store, bundles, logs and the socket. */
  readonly dataDirectory: string;
  readonly listen: readonly string[];
  readonly announce: readonly string[];
  readonly internet: "on" | "off";
  readonly websocket: HostAndPort | "off";
  /** As a multiaddr. */
  readonly websocketUrl: string;
  readonly relay: "auto" | "always" | "never";
  /** In Mbit/s; null is the default for the node's role. */
  readonly relayLimit: number | null;
  readonly stun: readonly HostAndPort[];
  readonly name: string;
  readonly region: string;
  readonly unofficial: "on" | "off";
  readonly division: string;
  readonly logLevel: LogLevel;
  readonly cacheMib: number;
  readonly slots: number;
  /** Whether `slots` was left at `auto`. It is then 1, and a node may use more. See {@link hasAutomaticSlots}. */
  readonly areSlotsAutomatic?: boolean;
  /** The priority of the processes that compile and run submissions. */
  readonly priority: "auto" | "low" | "normal";
  /** Idle minutes after which compilers are unloaded. `auto` unloads them after two, if memory is short. */
  readonly unloadAfter: number | "auto";
  /** Idle minutes after which a finished contest is closed. */
  readonly closeAfter: number | "never";
  readonly warmUp: "auto" | "on" | "off";
  readonly sandbox: "wasm" | "docker" | "fake";
  readonly web: number | "off";
  readonly api: ToolsAddress | "off";
  readonly guests: GuestsAddress | "off";
  readonly guestsUrl: string;
  /** Address ranges, or `none`. */
  readonly trustedProxies: string;
  readonly juryPort: number;
  readonly juryUrl: string;
  readonly guestsRun: "browser" | "host";
  readonly tlsCert: string;
  readonly tlsKey: string;
  readonly judgeSecretFile: string;
  readonly standbySecretFile: string;
  readonly smtpFile: string;
  readonly keepAwake: "on" | "off";
  readonly lowBattery: number;
  readonly template: string;
  readonly directoryUrl: string;
  readonly editorPorts: readonly number[];
  readonly nearby: "auto" | "on" | "off";
  readonly evaluator: string;
  /** The settings that the user gave, even if with their default values. These replace a contest's saved ones. */
  readonly explicit?: readonly string[];
}

/** A program may have replaced the number in settings that it has loaded. */
export function hasAutomaticSlots({ slots, areSlotsAutomatic }: Partial<Settings>): boolean {
  return areSlotsAutomatic === true && slots === SETTINGS.slots.fallback;
}

export const LOG_LEVELS = ["trace", "debug", "info", "warn", "error", "silent"] as const;
export type LogLevel = (typeof LOG_LEVELS)[number];

/** A setting is invalid. The message says where it was set and what is expected. */
export class SettingsError extends Error {
  override readonly name = "SettingsError";
  readonly code = "DIKAST_SETTINGS";
}

/** The warning for a stored value that its validator refuses. The node starts without it. */
export function ignoredSettingText(name: string, value: unknown, expected: string): string {
  return `ignored the saved ${name} ${JSON.stringify(value)}; expected ${expected}`;
}

export interface Setting<T> {
  /** `DIKAST_…` */
  readonly variable: string;
  readonly help: string;
  /** Returns undefined if the text is invalid. */
  readonly read: (text: string) => T | undefined;
  /** Describes the valid texts, for error messages. */
  readonly expected: string;
  /** The default. */
  readonly fallback: T;
  /** The default in words, where `fallback` does not speak for itself. */
  readonly fallbackText?: string;
}

export type Table = {
  readonly [K in Exclude<keyof Settings, "dataDirectory" | "explicit" | "areSlotsAutomatic">]: Setting<Settings[K]>;
};

/** Every setting except the data directory, which says where the settings file is. */
export const SETTINGS: Table = {
  listen: {
    variable: "DIKAST_LISTEN",
    help: "where to accept connections from other nodes; 0.0.0.0 includes IPv6, and none accepts no connections",
    read: listenAt,
    expected: "a port such as 9000, or multiaddrs such as /ip4/0.0.0.0/tcp/9000",
    fallback: ["/ip4/0.0.0.0/tcp/0"],
    fallbackText: "a free port; a sage keeps it",
  },
  announce: {
    variable: "DIKAST_ANNOUNCE",
    help: "the addresses to give to other nodes, in place of those that the node finds itself",
    read: announced,
    expected: "addresses such as example.org:9000 or /dns4/example.org/tcp/9000",
    fallback: [],
  },
  internet: {
    variable: "DIKAST_INTERNET",
    help: "whether participants are on other networks; the router is then asked to forward the ports (UPnP, NAT-PMP)",
    read: oneOf(["on", "off"]),
    expected: "on or off",
    fallback: "off",
  },
  websocket: {
    variable: "DIKAST_WEBSOCKET",
    help: "where to also accept WebSocket connections, for participants whose network allows only web traffic",
    read: websocketPlace,
    expected: "off, a port such as 443, or an IP address with a port such as 127.0.0.1:9443",
    fallback: "off",
  },
  websocketUrl: {
    variable: "DIKAST_WEBSOCKET_URL",
    help: "the public URL at which a reverse proxy passes WebSocket connections on to this node",
    read: websocketUrl,
    expected: "a URL such as wss://contest.example.org/nodes",
    fallback: "",
  },
  relay: {
    variable: "DIKAST_RELAY",
    help: "when this node announces relays: if others cannot dial it (auto) or always; never uses none at all",
    read: oneOf(["auto", "always", "never"]),
    expected: "auto, always or never",
    fallback: "auto",
  },
  relayLimit: {
    variable: "DIKAST_RELAY_LIMIT",
    help: "the most that this node relays for others; 0 turns relaying off",
    read: megabits,
    expected: "a number of Mbit/s, or none",
    fallback: null,
    fallbackText: `${RELAY_MEGABITS_PER_SECOND}; none for a sage`,
  },
  stun: {
    variable: "DIKAST_STUN",
    help: "STUN servers to use for hole punching, besides the contest's own reachable nodes",
    read: stunServers,
    expected: "addresses such as stun.example.org:3478",
    fallback: [],
  },
  name: {
    variable: "DIKAST_NAME",
    help: "your name on the scoreboard",
    read: readDisplayName,
    expected: "1 to 60 characters",
    fallback: "",
    fallbackText: "derived from the node id",
  },
  region: {
    variable: "DIKAST_REGION",
    help: "this machine's region, used to group nearby machines",
    read: (text) => (text.length <= 32 && text.isWellFormed() ? text.trim() : undefined),
    expected: "at most 32 characters",
    fallback: "",
  },
  unofficial: {
    variable: "DIKAST_UNOFFICIAL",
    help: "whether you register out of competition, with a row on the scoreboard but no rank",
    read: oneOf(["on", "off"]),
    expected: "on or off",
    fallback: "off",
  },
  division: {
    variable: "DIKAST_DIVISION",
    help: "the division that you choose, if the contest offers a choice; it then also serves as this machine's region",
    read: (text) => (text.length <= 32 && text.isWellFormed() ? text.trim() : undefined),
    expected: "at most 32 characters",
    fallback: "",
  },
  logLevel: {
    variable: "DIKAST_LOG_LEVEL",
    help: "how much is written to the log",
    read: oneOf(LOG_LEVELS),
    expected: `one of ${LOG_LEVELS.join(", ")}`,
    fallback: "info",
  },
  cacheMib: {
    variable: "DIKAST_CACHE_MIB",
    help: "disk space for unpacked problems; the least recently used are removed first",
    read: (text) => (/^\d{1,8}$/.test(text) && Number(text) >= 1 ? Number(text) : undefined),
    expected: "a number of MiB, at least 1",
    fallback: 8192,
  },
  slots: {
    variable: "DIKAST_SLOTS",
    help: "how many submissions to judge at a time; 0 turns judging off",
    read: (text) => (text === "auto" ? 1 : /^\d{1,4}$/.test(text) && Number(text) <= 1024 ? Number(text) : undefined),
    expected: "a number from 0 to 1024, or auto",
    fallback: 1,
    fallbackText: "1 for a contestant; otherwise all cores but one, as far as memory allows",
  },
  priority: {
    variable: "DIKAST_PRIORITY",
    help: "the processor priority of judging: low lets your own programs go first, normal does not, and auto is normal on the organizer's machines and on judges",
    read: oneOf(["auto", "low", "normal"]),
    expected: "auto, low or normal",
    fallback: "auto",
  },
  unloadAfter: {
    variable: "DIKAST_UNLOAD_AFTER",
    help: "idle minutes after which compilers are unloaded to free memory; auto keeps them from shortly before the start until the end, unless memory is short",
    read: (text) => (text === "auto" ? text : Number(text) > 0 && Number(text) <= 10_000 ? Number(text) : undefined),
    expected: "auto, or a number of minutes up to 10000",
    fallback: "auto",
  },
  closeAfter: {
    variable: "DIKAST_CLOSE_AFTER",
    help: "idle minutes after which a finished contest is closed, until someone asks for it again",
    read: (text) => (text === "never" ? text : Number(text) > 0 && Number(text) <= 10_000 ? Number(text) : undefined),
    expected: "never, or a number of minutes up to 10000",
    fallback: 10,
  },
  warmUp: {
    variable: "DIKAST_WARM_UP",
    help: "when to load the contest's languages: auto shortly before the start, off at their first use, and on before taking submissions, which waits up to five minutes for them and the tests",
    read: oneOf(["auto", "on", "off"]),
    expected: "auto, on or off",
    fallback: "auto",
  },
  sandbox: {
    variable: "DIKAST_SANDBOX",
    help: "the embedded sandbox (wasm), containers for more languages (docker), or a model for network tests (fake)",
    read: oneOf(["wasm", "docker", "fake"]),
    expected: "wasm, docker or fake",
    fallback: "wasm",
  },
  web: {
    variable: "DIKAST_WEB",
    help: "the port of the page on this machine",
    read: webPort,
    expected: "a port from 0 to 65535 or off",
    fallback: 0,
    fallbackText: "a free port, reused on later starts",
  },
  api: {
    variable: "DIKAST_API",
    help: `where to serve the HTTP API; on means 127.0.0.1:${TOOLS_PORT}`,
    read: toolsAddress,
    expected: "on, off, a port, or an IP address with a port such as 0.0.0.0:9080",
    fallback: "off",
  },
  guests: {
    variable: "DIKAST_GUESTS",
    help: `where to host contestants who only have a browser; on means port ${GUESTS_PORT} if it is free; an explicit off also stops carrying their submissions`,
    read: guestsPlace,
    expected: "on, off, a port, or an IP address with a port such as 192.0.2.7:8080",
    fallback: "off",
  },
  guestsUrl: {
    variable: "DIKAST_GUESTS_URL",
    help: "the address that guests open, if it is a DNS name or a reverse proxy",
    read: readGuestsUrl,
    expected: "a URL such as https://contest.example.org/round1, whose path does not start with guest, assets or files",
    fallback: "",
  },
  trustedProxies: {
    variable: "DIKAST_TRUSTED_PROXIES",
    help: "the reverse proxies whose X-Forwarded-For header is believed",
    read: readProxies,
    expected: "none, or addresses and ranges such as 10.42.0.0/16",
    fallback: "",
    fallbackText: "this machine, if guests-url is set",
  },
  juryPort: {
    variable: "DIKAST_JURY_PORT",
    help: "the port of the links for the jury and other helpers",
    read: (text) => (isPort(text) ? Number(text) : undefined),
    expected: "a port from 0 to 65535",
    fallback: 0,
    fallbackText: "a free port, reused on later starts",
  },
  juryUrl: {
    variable: "DIKAST_JURY_URL",
    help: "the address in those links, if it is a DNS name or a reverse proxy",
    read: readOrigin,
    expected: "a URL without a path, such as https://jury.example.org",
    fallback: "",
  },
  guestsRun: {
    variable: "DIKAST_GUESTS_RUN",
    help: "where guests' test runs happen; with host, browsers download no compiler and get no checker",
    read: oneOf(["browser", "host"]),
    expected: "browser or host",
    fallback: "browser",
  },
  tlsCert: {
    variable: "DIKAST_TLS_CERT",
    help: "a certificate (PEM) with which guests are served over HTTPS",
    read: (text) => expandHome(text),
    expected: "a path",
    fallback: "",
  },
  tlsKey: {
    variable: "DIKAST_TLS_KEY",
    help: "the certificate's private key, if it is in a separate file",
    read: (text) => expandHome(text),
    expected: "a path",
    fallback: "",
  },
  judgeSecretFile: {
    variable: "DIKAST_JUDGE_SECRET_FILE",
    help: "on a sage: a machine that has the secret in this file may join as a trusted judge; a missing file is created",
    read: (text) => expandHome(text),
    expected: "a path",
    fallback: "",
  },
  standbySecretFile: {
    variable: "DIKAST_STANDBY_SECRET_FILE",
    help: "on a sage: a machine that has the secret in this file may join as a standby; a missing file is created",
    read: (text) => expandHome(text),
    expected: "a path",
    fallback: "",
  },
  smtpFile: {
    variable: "DIKAST_SMTP_FILE",
    help: "on a sage: a file that names the SMTP server through which contestants get mail, and its login",
    read: (text) => expandHome(text),
    expected: "a path",
    fallback: "",
  },
  keepAwake: {
    variable: "DIKAST_KEEP_AWAKE",
    help: "whether to prevent this machine from sleeping until the last verdict: from registration on if others depend on it, else from shortly before the start",
    read: oneOf(["on", "off"]),
    expected: "on or off",
    fallback: "on",
  },
  lowBattery: {
    variable: "DIKAST_LOW_BATTERY",
    help: "the charge in percent at which a contestant's unplugged laptop stops judging and may sleep; 0 turns that off",
    read: (text) => (/^\d{1,3}$/.test(text) && Number(text) <= 100 ? Number(text) : undefined),
    expected: "a number from 0 to 100",
    fallback: 20,
  },
  template: {
    variable: "DIKAST_TEMPLATE",
    help: "the program that your solutions start from, in the folders of `dikast problems --download` and `dikast tui`",
    read: (text) => expandHome(text),
    expected: "a path",
    fallback: "",
  },
  directoryUrl: {
    variable: "DIKAST_DIRECTORY_URL",
    help: "the URL of a contest directory that the first page lists",
    read: (text) => (text === "" || /^https?:$/.test(URL.parse(text)?.protocol ?? "") ? text : undefined),
    expected: "a URL such as https://example.org/contests.json",
    fallback: "",
  },
  editorPorts: {
    variable: "DIKAST_EDITOR_PORTS",
    help: 'the ports on this machine that "Open in my editor" sends a problem to',
    read: (text) => (splitList(text).every(isPort) ? splitList(text).map(Number) : undefined),
    expected: "ports separated by commas",
    fallback: [1327, 4244, 6174, 10042, 10043, 10045, 27121],
    fallbackText: "those of Competitive Companion",
  },
  nearby: {
    variable: "DIKAST_NEARBY",
    help: "whether a sage advertises its contest on the local network (mDNS); auto does if it runs in a terminal and anyone may join",
    read: oneOf(["auto", "on", "off"]),
    expected: "auto, on or off",
    fallback: "auto",
  },
  evaluator: {
    variable: "DIKAST_EVALUATOR",
    help: "the socket of an evaluator that several nodes on this machine share; commands that run programs read only the variable",
    read: (text) => expandHome(text),
    expected: "a path",
    fallback: "",
  },
};
