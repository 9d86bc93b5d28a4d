/**
 * Keeps the tunnel or the forwarded port of one contest's command from opening the other contests of its process.
 *
 * A contest is in the room if it answers only the local network. The organizer chooses that, or Elsewhere, in the page.
 * The settings that open it are `internet` (a forwarded port), and `guestsUrl` and `trustedProxies` (a tunnel or a
 * proxy). `guests` is where it listens for browsers, and `explicit` lists the settings that the user gave.
 */
import type { Settings } from "../node/config/index.ts";
import { isRoomChosen, savedSettings } from "./saved-settings.ts";

const IN_ROOM = { guestsUrl: "", internet: "off", trustedProxies: "" } as const;

/** Whether a contest with these settings answers other networks. */
export function opensToOthers(settings: Partial<Settings>): boolean {
  return settings.internet === "on" || hasProxy(settings);
}

function hasProxy({ guestsUrl = "", trustedProxies = "" }: Partial<Settings>): boolean {
  return guestsUrl !== "" || !["", "none"].includes(trustedProxies);
}

/** The settings for a contest that serves only this network, beside the one that they were given for. */
export function keptInRoom(settings: Settings): Settings {
  if (!opensToOthers(settings)) return settings;
  const { guests, guestsUrl } = settings;
  const explicit = settings.explicit?.filter((key) => !(key in IN_ROOM)) ?? [];
  if (!hasProxy(settings)) return { ...settings, internet: "off", explicit };

  // The port belongs to the server behind the proxy, so this contest takes any that is free.
  const anyPort = { address: guests === "off" ? null : guests.address, port: null };
  const isServed = guests !== "off" || guestsUrl !== "";
  return { ...settings, ...IN_ROOM, guests: isServed ? anyPort : "off", explicit };
}

/**
 * The settings for a contest whose own command does not open it. The guests' server keeps its proxy, which other
 * contests may need, and turns away those who come through it.
 */
export async function withinChosenReach(settings: Settings, onWarning?: (text: string) => void): Promise<Settings> {
  if (!opensToOthers(settings) || !(await isRoomChosen(settings.dataDirectory))) return settings;
  onWarning?.("this contest stays on this network, as you chose under Invite; to open it, choose Elsewhere there");
  return { ...settings, internet: "off" };
}

/** An option on the contest's own command is a later choice than the one in its page. */
export async function forgetRoomChoice(directory: string): Promise<void> {
  await saveRoomChoice(directory, false);
}

export async function saveRoomChoice(directory: string, isChosen: boolean): Promise<void> {
  const { loadGuests, saveGuests } = await import("../servers/guests/index.ts");
  const saved = await loadGuests(directory);
  if (saved.isRoomChosen !== isChosen) await saveGuests(directory, { ...saved, isRoomChosen: isChosen });
}

/** Whether the contest in this directory answered other networks when it was last served. */
export async function wasPublic(directory: string): Promise<boolean> {
  const { loadGuests } = await import("../servers/guests/index.ts");
  const { isPublic, isElsewhere, publicAddress } = await loadGuests(directory);
  // 0.10.0 and earlier releases stored only the choices that lead to the answer.
  return isPublic ?? (isElsewhere || publicAddress !== null || opensToOthers(await savedSettings(directory)));
}
