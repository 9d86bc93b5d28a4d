/** What a contest's folder remembers about its guests' address, so that links and cards survive a restart. */
import * as v from "valibot";
import { integer } from "../../api/operations/schemas.ts";
import { tlsFiles } from "../../api/operations/serving.ts";
import { stateFile } from "../../../system/files/index.ts";
import { ignoredSettingText } from "../../node/config/index.ts";
import { isPublicAddress, PUBLIC_ADDRESS_FORM } from "./public-url.ts";

const savedGuests = v.object({
  /** The switch on the organizer's page. */
  isOn: v.fallback(v.boolean(), false),
  /** 0 if guests were never served. */
  port: v.fallback(integer(0, 65_535), 0),
  /** True if the organizer has switched guests off, so that they cannot open the finished contest either. */
  isRefused: v.fallback(v.boolean(), false),
  publicAddress: v.fallback(v.nullable(v.string()), null),
  /** The `--guests-url` that was in force when `publicAddress` was entered. Any other one is newer, and comes first. */
  replacedUrl: v.fallback(v.string(), ""),
  /** True if the organizer expects people on other networks, which allows asking the router. */
  isElsewhere: v.fallback(v.boolean(), false),
  /** True if her latest choice is "On this network", which outranks the options of the process and the saved ones. */
  isRoomChosen: v.fallback(v.boolean(), false),
  /** Whether it reached other networks when it was last served. Null if 0.10.0 or an earlier release served it. */
  isPublic: v.fallback(v.nullable(v.boolean()), null),
  tls: v.fallback(v.nullable(tlsFiles), null),
});
const FILE = stateFile("guests.json", savedGuests);

export type SavedGuests = v.InferOutput<typeof savedGuests>;

export const NOTHING_SAVED: SavedGuests = v.parse(savedGuests, {});

export async function loadGuests(directory: string, onIgnored?: (warning: string) => void): Promise<SavedGuests> {
  const saved = FILE.read(directory) ?? NOTHING_SAVED;
  // 0.10.0 stored addresses that no node can announce.
  if (saved.publicAddress === null || isPublicAddress(saved.publicAddress)) return saved;
  onIgnored?.(ignoredSettingText("public address", saved.publicAddress, PUBLIC_ADDRESS_FORM));
  return { ...saved, publicAddress: null };
}

export async function saveGuests(directory: string, saved: SavedGuests): Promise<void> {
  await FILE.write(directory, saved);
}
