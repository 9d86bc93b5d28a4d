/** Adds the data directory's present contents to a chunk file. Damaged or missing data never replaces a good copy. */
import { crc32 } from "node:zlib";
import type { ChunkFile } from "./chunk-file.ts";
import { DATA_BYTES, FRAME, type Item, keyOfItem } from "./format.ts";
import type { Generations, SavedPart, Snapshot } from "./generations.ts";
import type { Entry } from "./retention.ts";
import { damageText, type Group, isBundlePart, type Part, type Sources } from "./sources.ts";
import { lastCopies, type UnreadableFile, withWholeFiles } from "./unreadable.ts";

/** On average, a chunk has this many small files or records. */
const NAMES_PER_CHUNK = 16;

/** The stamp of each intact part, by its group and name. A part with the same stamp need not be read again. */
export type Stamps = Record<string, string>;

export interface TakenSnapshot {
  readonly id: string;
  readonly items: readonly Item[];
  /** The items that were neither damaged nor missing. */
  readonly intact: readonly Item[];
  readonly stamps: Stamps;
  readonly damage: readonly string[];
  readonly unreadable: readonly UnreadableFile[];
}

/** `stamps` are those of `last`. */
export async function takeSnapshot(
  root: string,
  sources: Sources,
  generations: Generations,
  last: Entry | undefined,
  stamps: Stamps,
): Promise<TakenSnapshot> {
  const before = last && (await generations.snapshotOf(last));
  const itemsBefore = new Map(before?.about.items?.map((each) => [keyOfItem(each), each]));
  const groups: Snapshot["groups"] = [];
  const taken = { items: [] as Item[], intact: [] as Item[], stamps: {}, damage: [] as string[] };
  let unreadable: readonly UnreadableFile[] = [];
  for (const group of sources.groups) {
    const earlier = before?.groups.find(({ id }) => id === group.id);
    const good = (await generations.partsIn(earlier?.parts ?? "")).filter(
      ({ isIntact, chunks }) => isIntact && chunks.every((id) => generations.file.has(id)),
    );
    const saved = await saveGroup(generations.file, group, good, stamps);
    const parts = await generations.putParts(saved.parts);
    groups.push({ id: group.id, parts, savedAt: saved.isOlder ? (earlier?.savedAt ?? last?.savedAt) : undefined });
    taken.items.push(...group.items.map((each) => (saved.isOlder ? (itemsBefore.get(keyOfItem(each)) ?? each) : each)));
    Object.assign(taken.stamps, saved.stamps);
    unreadable = unreadable.concat(saved.unreadable);
    if (saved.damage === undefined) taken.intact.push(...group.items);
    else taken.damage.push(damageText(group, saved.damage));
  }
  const about = { root, isMove: false, outside: sources.names, items: taken.items };
  return { ...taken, unreadable, id: await generations.putSnapshot({ about, groups }) };
}

interface SavedGroup {
  readonly parts: readonly SavedPart[];
  readonly stamps: Stamps;
  readonly damage: string | undefined;
  /** True if a good copy stands in for data that may have changed since. */
  readonly isOlder: boolean;
  readonly unreadable: readonly UnreadableFile[];
}

async function saveGroup(
  file: ChunkFile,
  group: Group,
  good: readonly SavedPart[],
  known: Stamps,
): Promise<SavedGroup> {
  // A contest never changes or deletes a bundle, so one that has vanished stays in the backup.
  const parts = new Map(good.filter(isBundlePart).map((part) => [part.name, part]));
  const stamps: Stamps = {};
  let damage: string | undefined;
  let isOlder = false;
  const seen: Part[] = [];
  for await (const part of group.parts()) {
    seen.push(part);
    const { name, stamp } = part;
    const key = `${group.id}/${name}`;
    const copy = good.find((each) => each.name === name);
    const isUnchanged = known[key] === stamp;
    // The grades beside a damaged store were computed from what is left of it, and would replace the right ones.
    const isTainted = isOlder && name === "files";
    if (copy !== undefined && (isUnchanged || isTainted)) {
      parts.set(name, copy);
      if (isUnchanged) stamps[key] = stamp;
      continue;
    }
    const saved = await withWholeFiles(async () => {
      const read = await part.read();
      const isWanted = read.damage === undefined || copy === undefined;
      const chunks = isWanted ? await saveFrames(file, read.frames) : undefined;
      return { damage: read.damage, chunks };
    });
    const isIntact = saved.damage === undefined;
    damage ??= saved.damage;
    if (isIntact) stamps[key] = part.stamp;
    if (saved.chunks !== undefined)
      parts.set(name, { name, isIntact, chunks: [...saved.chunks, ...(await saveLastCopies(file, part, good))] });
    else if (copy !== undefined) {
      parts.set(name, copy);
      isOlder ||= !isBundlePart(part);
    }
  }
  const unreadable = seen.flatMap((part) => part.unreadable ?? []);
  return { parts: [...parts.values()].sort((a, b) => (a.name < b.name ? -1 : 1)), stamps, damage, isOlder, unreadable };
}

async function saveLastCopies(file: ChunkFile, part: Part, good: readonly SavedPart[]): Promise<readonly string[]> {
  const { unreadable = [] } = part;
  if (unreadable.length === 0) return [];
  // Each draft is a part of its own, unless the whole folder of the drafts was unreadable. Then it is among the files.
  const isRelated = (saved: SavedPart): boolean =>
    saved.name === part.name ||
    saved.name === "files" ||
    (!isBundlePart(saved) && unreadable.some(({ name }) => saved.name.startsWith(`${name}/`)));
  async function* earlier(): AsyncGenerator<Buffer> {
    for (const id of good.filter(isRelated).flatMap(({ chunks }) => chunks)) yield await file.get(id);
  }
  return await saveFrames(file, lastCopies(earlier(), unreadable));
}

/**
 * Names decide where a chunk ends, so a new record changes only its own chunk. Large contents get chunks of their own,
 * so a language pack is stored once however many contests have it.
 */
async function saveFrames(file: ChunkFile, frames: AsyncIterable<Buffer> | Iterable<Buffer>): Promise<string[]> {
  const ids: string[] = [];
  let waiting: Buffer[] = [];
  let bytes = 0;
  const cut = async (): Promise<void> => {
    const all = Buffer.concat(waiting);
    for (let at = 0; at < all.length; at += 2 * DATA_BYTES)
      ids.push(await file.put(all.subarray(at, at + 2 * DATA_BYTES)));
    waiting = [];
    bytes = 0;
  };
  for await (const each of frames) {
    const isLarge = each.length > DATA_BYTES / NAMES_PER_CHUNK;
    const isName = each[0] === FRAME.file || each[0] === FRAME.key;
    if (isLarge || (isName && crc32(each) % NAMES_PER_CHUNK === 0)) await cut();
    waiting.push(each);
    bytes += each.length;
    if (isLarge || bytes >= DATA_BYTES) await cut();
  }
  await cut();
  return ids;
}
