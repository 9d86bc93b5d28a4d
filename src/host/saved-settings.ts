/** The settings that a contest last ran with, so that it resumes as it was. */
import path from "node:path";
import { isDeepStrictEqual } from "node:util";
import * as v from "valibot";
import { expectError, logFailure } from "../../system/errors/index.ts";
import { stateFile } from "../../system/files/index.ts";
import {
  dashed,
  GUESTS_PORT,
  hasAutomaticSlots,
  ignoredSettingText,
  isNodeAddress,
  SETTINGS,
  type Settings,
} from "../node/config/index.ts";

const FILE = stateFile("resume.json", v.record(v.string(), v.unknown()));
const storedPlace = v.union([
  v.object({ host: v.string(), port: v.number() }),
  v.object({ address: v.nullable(v.string()), port: v.nullable(v.number()) }),
]);
/** The forms that {@link optionsFor} can write as text. */
const storedValue = v.union([v.string(), v.number(), v.array(v.union([v.string(), storedPlace])), storedPlace]);

function logIgnored(text: string): void {
  logFailure("resume with every setting")(new Error(text));
}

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
  "unofficial",
  "slots",
  "sandbox",
  "api",
  "guests",
  "guestsUrl",
  "trustedProxies",
  "juryPort",
  "juryUrl",
  "tlsCert",
  "tlsKey",
] as const satisfies readonly (keyof Settings)[];

/** The contest's settings that differ from their defaults. */
export function chosenSettings(settings: Partial<Settings>): Partial<Settings> {
  const isChosen = (key: (typeof OF_CONTEST)[number]): boolean =>
    settings[key] !== undefined && !isDeepStrictEqual(settings[key], SETTINGS[key].fallback);
  const chosen = Object.fromEntries(OF_CONTEST.filter(isChosen).map((key) => [key, settings[key]]));
  // `--slots 1` has the same number as the default, but another meaning.
  const hasOneSlot = settings.slots === 1 && !hasAutomaticSlots(settings);
  return hasOneSlot ? { ...chosen, slots: 1, areSlotsAutomatic: false } : chosen;
}

/** The settings for JSON. The default `listen` is left out, because to a sage it means "keep my address". */
export function portable({ listen, relayLimit, ...rest }: Settings): Partial<Settings> {
  const limit = relayLimit === null ? null : Math.min(relayLimit, Number.MAX_SAFE_INTEGER);
  // The next start may have another working directory.
  const files = {
    tlsCert: rest.tlsCert && path.resolve(rest.tlsCert),
    tlsKey: rest.tlsKey && path.resolve(rest.tlsKey),
    smtpFile: rest.smtpFile && path.resolve(rest.smtpFile),
    judgeSecretFile: rest.judgeSecretFile && path.resolve(rest.judgeSecretFile),
    standbySecretFile: rest.standbySecretFile && path.resolve(rest.standbySecretFile),
  };
  return { ...rest, ...files, relayLimit: limit, ...(listen === SETTINGS.listen.fallback ? {} : { listen }) };
}

export async function saveSettings(settings: Settings): Promise<void> {
  await FILE.write(settings.dataDirectory, chosenSettings(portable(settings)));
  await switchGuestsOffIfAsked(settings);
}

/** The page turns this switch on, and so does becoming a standby. It would outrank `--guests off`. */
export async function switchGuestsOffIfAsked({ dataDirectory: directory, guests, explicit }: Settings): Promise<void> {
  if (guests !== "off" || explicit?.includes("guests") !== true) return;
  const { loadGuests, saveGuests } = await import("../servers/guests/index.ts");
  const saved = await loadGuests(directory);
  if (saved.isOn) await saveGuests(directory, { ...saved, isOn: false });
}

/** For a contest that has come from another machine, whose addresses may not exist here. */
export async function forgetListen(directory: string): Promise<void> {
  const { listen: _listen, ...rest } = FILE.read(directory) ?? {};
  await FILE.write(directory, rest);
}

/** Leaves out what the command line would refuse. Earlier releases stored some such values. */
export async function savedSettings(directory: string, onIgnored = logIgnored): Promise<Partial<Settings>> {
  const saved = { ...FILE.read(directory) };
  for (const key of OF_CONTEST) {
    if (saved[key] === undefined || isAccepted(key, saved[key])) continue;
    onIgnored(ignoredSettingText(`--${dashed(key)}`, saved[key], SETTINGS[key].expected));
    saved[key] = undefined;
  }
  return chosenSettings(saved);
}

/** Whether the setting's own validator gives this value, for the text that stands for it. */
function isAccepted(key: (typeof OF_CONTEST)[number], value: unknown): boolean {
  if (isDeepStrictEqual(value, SETTINGS[key].fallback)) return true;
  if (key === "websocketUrl") return typeof value === "string" && isNodeAddress(value);
  if (!v.is(storedValue, value)) return false;
  // `--guests` alone stands for `on`, and `--internet` takes no text.
  const [, text = "on"] = optionsFor({ [key]: value });
  const read = SETTINGS[key].read(typeof value === "string" ? value : text);
  return read !== undefined && typeof read === typeof value && Array.isArray(read) === Array.isArray(value);
}

/** The saved settings that `given` neither replaces nor makes pointless. */
export async function keptSettings(
  directory: string,
  given: Settings,
  onIgnored = logIgnored,
): Promise<Partial<Settings>> {
  const saved = await savedSettings(directory, onIgnored);
  const dropped = new Set([...(given.explicit ?? []), ...Object.keys(chosenSettings(given))]);
  if (dropped.has("slots")) dropped.add("areSlotsAutomatic");
  if (dropped.has("tlsCert")) dropped.add("tlsKey");
  if (dropped.has("websocket") && given.websocket === "off") dropped.add("websocketUrl");
  const hadGuests = saved.guests !== undefined || saved.guestsUrl !== undefined;
  if (dropped.has("guests") ? given.guests === "off" : hadGuests && (await areGuestsSwitchedOff(directory)))
    dropped.add("guests").add("guestsUrl");
  if (saved.internet === "on" && (await isRoomChosen(directory))) dropped.add("internet");
  const hasSavedTls =
    (saved.tlsCert ?? saved.tlsKey) !== undefined && !dropped.has("tlsCert") && !dropped.has("tlsKey");
  if (hasSavedTls && !(await isTlsUsable({ ...given, ...saved }, onIgnored))) dropped.add("tlsCert").add("tlsKey");
  return Object.fromEntries(Object.entries(saved).filter(([key]) => !dropped.has(key)));
}

async function isTlsUsable(settings: Settings, onIgnored: typeof logIgnored): Promise<boolean> {
  const { tlsOf } = await import("./guests.ts");
  try {
    await tlsOf(settings);
    return true;
  } catch (error) {
    expectError(error, "DIKAST_TLS");
    onIgnored(`ignored the saved certificate, so browsers are served without HTTPS: ${(error as Error).message}`);
    return false;
  }
}

async function areGuestsSwitchedOff(directory: string): Promise<boolean> {
  const { loadGuests } = await import("../servers/guests/index.ts");
  return (await loadGuests(directory)).isRefused;
}

/** Whether the organizer's latest choice for this contest is "On this network". */
export async function isRoomChosen(directory: string): Promise<boolean> {
  const { loadGuests } = await import("../servers/guests/index.ts");
  return (await loadGuests(directory)).isRoomChosen;
}

/** The command-line options that give these settings. */
export function optionsFor(settings: Partial<Settings>): readonly string[] {
  return OF_CONTEST.flatMap((key) => {
    const value = settings[key];
    if (value == null) return [];
    const flag = `--${dashed(key)}`;
    if (key === "internet") return [flag];
    if (typeof value !== "object") return [flag, value === Number.MAX_SAFE_INTEGER ? "none" : `${value}`];
    if ("port" in value) return [flag, ...addressWords(value)];
    return [flag, value.flatMap((each) => (typeof each === "string" ? each : addressWords(each))).join(",") || "none"];
  });
}

function addressWords(place: Exclude<Settings["api" | "guests" | "websocket"], "off">): readonly string[] {
  const host = "host" in place ? place.host : place.address;
  if (host === null) return place.port === null ? [] : [`${place.port}`];
  return [`${host.includes(":") ? `[${host}]` : host}:${place.port ?? GUESTS_PORT}`];
}

export function withFreePorts(addresses: readonly string[]): readonly string[] {
  return addresses.map((address) => address.replace(/\/tcp\/\d+/, "/tcp/0"));
}

/** The settings for one more contest in a process: without the ports that would move it from its own. */
export function besideOthers(settings: Settings): Settings {
  const anyPort = withFreePorts(settings.listen);
  const listen = isDeepStrictEqual(anyPort, SETTINGS.listen.fallback) ? SETTINGS.listen.fallback : anyPort;
  const free = { listen, announce: [], websocket: "off", websocketUrl: "" } as const;
  // The machines of one contest must not be able to enroll in another.
  const secrets = { judgeSecretFile: "", standbySecretFile: "" };
  return { ...settings, ...free, ...secrets, explicit: settings.explicit?.filter((key) => !(key in free)) ?? [] };
}
