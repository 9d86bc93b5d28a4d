/**
 * `earlier.dikast-backup` is an ordinary backup of an earlier generation. It shares no data with the latest file, so it
 * can be copied alone, and survives a bad sector there.
 */
import { rm, statfs } from "node:fs/promises";
import path from "node:path";
import { ifUnreadable, replaceFile, statOf } from "../../../system/files/index.ts";
import { LATEST_BACKUP } from "../../node/config/index.ts";
import { ChunkFile } from "./chunk-file.ts";
import type { Header } from "./format.ts";
import { Generations } from "./generations.ts";
import { headerOf, writeFrames } from "./header.ts";
import { generationsIn } from "./read.ts";
import { earlierAmong, type Entry, HOUR_MS } from "./retention.ts";
import { setAside } from "./set-aside.ts";

const EARLIER = "earlier.dikast-backup";

export interface Target {
  readonly folder: string;
  readonly passphrase: string | null;
}

/** A file of 0.5.0 or of the user's with this name may have something that no generation has. */
export function isOwnEarlier(header: Header | undefined): boolean {
  return header?.generation !== undefined || header?.isEarlier === true;
}

async function headerIn(folder: string): Promise<Header | undefined> {
  return await headerOf(path.join(folder, EARLIER)).catch(ifUnreadable(undefined));
}

/** Returns whether there was one to remove. */
export async function removeEarlier(folder: string): Promise<boolean> {
  const isOwn = isOwnEarlier(await headerIn(folder));
  if (isOwn) await rm(path.join(folder, EARLIER));
  return isOwn;
}

/** Called when the latest file is lost or ruined, which may leave this one as the only copy of its generation. */
export async function setEarlierAside(folder: string): Promise<void> {
  if ((await headerIn(folder))?.generation !== undefined) await setAside(path.join(folder, EARLIER));
}

export async function refreshEarlier(
  { folder, passphrase }: Target,
  entries: readonly Entry[],
  { nowMs, verifies }: { readonly nowMs: number; readonly verifies: boolean },
): Promise<void> {
  const wanted = earlierAmong(entries);
  if (entries.length < 2 || wanted === undefined) return;
  const file = path.join(folder, EARLIER);
  const givePassphrase = async (): Promise<string> => passphrase ?? "";
  const header = await headerIn(folder);
  // It is written as a whole, so once an hour is enough.
  const isRecent = Math.abs(nowMs - ((await statOf(file))?.mtimeMs ?? 0)) < HOUR_MS;
  const isCurrent = header?.generation !== undefined && (header.generation === wanted.number || isRecent);
  const isIntact = async (): Promise<boolean> =>
    await generationsIn(file, givePassphrase).then(() => true, ifUnreadable(false));
  if (isCurrent && (!verifies || (await isIntact()))) return;

  await using latest = await ChunkFile.open(path.join(folder, LATEST_BACKUP), givePassphrase, false);
  const generations = new Generations(latest, "save");
  const { bavail, bsize } = await statfs(folder);
  // The next saves need their room more.
  if (bavail * bsize < 2 * (await generations.bytesOf([wanted]))) return;
  const partial = `${file}.new.partial`;
  await writeFrames(partial, generations.stream(wanted), passphrase, { generation: wanted.number });
  if (!isOwnEarlier(header)) await setAside(file);
  await replaceFile(partial, file);
}
