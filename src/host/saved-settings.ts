/** The settings that a contest last ran with, so that the page can resume it as it was. */
import { isDeepStrictEqual } from "node:util";
import * as v from "valibot";
import { stateFile } from "../files/index.ts";
import { dashed, GUESTS_PORT, SETTINGS, type Settings } from "../node/config/index.ts";
import { commandLine } from "../platform/index.ts";

const FILE = stateFile("resume.json", v.record(v.string(), v.unknown()));
/** The other settings belong to the process or the machine. */
const OF_CONTEST = [
  "listen",
  "announce",
  "internet",
  "websocket",
  "websocketUrl",
  "relay",
  "relayLimit",
  "stun",
  "region",
  "slots",
  "sandbox",
  "api",
  "guests",
  "guestsUrl",
  "tlsCert",
  "tlsKey",
] as const satisfies readonly (keyof Settings)[];

/** The contest's settings that differ from their defaults. */
export function chosenSettings(settings: Partial<Settings>): Partial<Settings> {
  const isChosen = (key: (typeof OF_CONTEST)[number]): boolean =>
    settings[key] !== undefined && !isDeepStrictEqual(settings[key], SETTINGS[key].fallback);
  return Object.fromEntries(OF_CONTEST.filter(isChosen).map((key) => [key, settings[key]]));
}

/** The settings for JSON. The default `listen` is left out, because to a sage it means "keep my address". */
export function portable({ listen, relayLimit, ...rest }: Settings): Partial<Settings> {
  const limit = relayLimit === null ? null : Math.min(relayLimit, Number.MAX_SAFE_INTEGER);
  return { ...rest, relayLimit: limit, ...(listen === SETTINGS.listen.fallback ? {} : { listen }) };
}

export async function saveSettings(settings: Settings): Promise<void> {
  await FILE.write(settings.dataDirectory, chosenSettings(portable(settings)));
}

export async function savedSettings(directory: string): Promise<Partial<Settings>> {
  return chosenSettings(FILE.read(directory) ?? {});
}

/** Without these, someone who could reach the contest no longer can. A sage keeps its own addresses anyway. */
const WAYS_IN = ["internet", "websocket", "websocketUrl", "api", "guests", "guestsUrl", "tlsCert", "tlsKey"] as const;

/** A warning with the options that the last run had and this one lacks. Undefined if there are none. */
export function droppedOptionsWarning(before: Partial<Settings>, now: Settings): string | undefined {
  const kept = chosenSettings(now);
  const options = WAYS_IN.flatMap((key) => {
    const value = before[key];
    if (value === undefined || key in kept) return [];
    return [`--${dashed(key)}`, ...(value === "on" ? [] : typeof value === "string" ? [value] : addressWords(value))];
  });
  if (options.length === 0) return undefined;
  return `this contest last ran with the options below. If anyone still connects that way, restart with them:\n  ${commandLine(options)}`;
}

function addressWords(place: Exclude<Settings["api" | "guests" | "websocket"], "off">): readonly string[] {
  const host = "host" in place ? place.host : place.address;
  if (host === null) return place.port === null ? [] : [`${place.port}`];
  return [`${host.includes(":") ? `[${host}]` : host}:${place.port ?? GUESTS_PORT}`];
}

export function withFreePorts(addresses: readonly string[]): readonly string[] {
  return addresses.map((address) => address.replace(/\/tcp\/\d+/, "/tcp/0"));
}

/** The settings for one more contest in a process: without the ports that only one contest can have. */
export function besideOthers(settings: Settings): Settings {
  const anyPort = withFreePorts(settings.listen);
  const listen = isDeepStrictEqual(anyPort, SETTINGS.listen.fallback) ? SETTINGS.listen.fallback : anyPort;
  return { ...settings, listen, announce: [], websocket: "off", websocketUrl: "" };
}
