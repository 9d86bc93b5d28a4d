/** Saves one generation of the automatic backup. The drive can be pulled out at any moment. */
import { readdir, rm, stat, statfs } from "node:fs/promises";
import path from "node:path";
import { ApiError } from "../../api/client/index.ts";
import { exists, replaceFile, statOf, writeAtomic } from "../../../system/files/index.ts";
import { BACKUP_STATE_FILE, type BackupFault, backupStateIn, LATEST_BACKUP } from "../../node/config/index.ts";
import { ChunkFile } from "./chunk-file.ts";
import { FORMAT, type Header, lacking, wrongPassphrase } from "./format.ts";
import { Generations } from "./generations.ts";
import { type Entry, HOUR_MS, retained } from "./retention.ts";
import { jsonBytes, takeSnapshot } from "./snapshot.ts";
import { type OpenContests, sourcesOf } from "./sources.ts";

const EARLIER = "earlier.dikast-backup";
const EARLIER_TEXT = `${JSON.stringify({ format: FORMAT, version: 2, salt: null, isEarlier: true } satisfies Header)}\n`;
const INCOMING = "incoming.dikast-backup.new.partial";
/** Everything on the drive and in the data directory is read this often, even if nothing seems to have changed. */
const VERIFY_MS = 24 * HOUR_MS;
/** The file is rewritten when it is this many times as large as it needs to be. That waits while contests run. */
const GROWTH_MAX = { idle: 1.25, busy: 1.75 };

export interface Target {
  readonly folder: string;
  readonly passphrase: string | null;
}

export interface SaveOptions {
  readonly running?: OpenContests | undefined;
  /** Whether to read everything again. By default, that happens once a day. */
  readonly verifies?: boolean;
  readonly nowMs?: number;
}

/**
 * Returns the damage that it found in the data directory. The folder is never created here, because without its drive
 * it would land in the empty mount point. @throws ApiError, or errors of the disk
 */
export async function saveGeneration(root: string, target: Target, options: SaveOptions): Promise<BackupFault | null> {
  const { running = { runs: [] }, nowMs = Date.now() } = options;
  const latest = path.join(target.folder, LATEST_BACKUP);
  await using _cleanup = await withoutLeftovers(target.folder);
  const state = backupStateIn(root);
  const isDue = options.verifies ?? Math.abs(nowMs - state.verifiedAt) > VERIFY_MS;
  const sources = await sourcesOf(root, running, [target.folder]);
  // A chunk is never written twice, so a damaged one that went unnoticed would spoil every later generation.
  const mayBeDamaged = state.intactFile !== (await stampOfFile(latest));
  const found = await openLatest(target, isDue || mayBeDamaged);
  await using file = found?.file ?? (await ChunkFile.create(path.join(target.folder, INCOMING), target.passphrase));
  const generations = new Generations(file);
  let entries = found?.entries ?? [];
  const [last, ...older] = entries;
  const isKnown = last?.snapshot === state.snapshot;
  const taken = await takeSnapshot(root, sources, generations, last, isKnown && !isDue ? state.stamps : {});
  if (taken.id !== last?.snapshot) {
    if (last !== undefined) {
      const lastCopyOf = lacking((await generations.snapshotOf(last))?.about.items ?? [], taken.intact);
      // Another copy of the data directory may have had more, so its save must not expire like one of ours.
      const isOwnInterruptedSave = last.snapshot === state.nextSnapshot;
      older.unshift({ ...last, lastCopyOf, isFound: !isKnown && !isOwnInterruptedSave });
    }
    const number = (last?.number ?? 0) + 1;
    entries = retained([{ number, savedAt: nowMs, snapshot: taken.id, lastCopyOf: [], isFound: false }, ...older]);
    await BACKUP_STATE_FILE.write(root, { ...state, nextSnapshot: taken.id });
  }
  if (taken.id !== last?.snapshot || !file.endsWithCatalog) await file.commit(jsonBytes(entries));
  const isWasteful =
    found !== undefined &&
    (await growthOf(generations, entries)) > GROWTH_MAX[running.runs.length > 0 ? "busy" : "idle"];
  await file.close();
  if (found === undefined) {
    await setAside(latest);
    await replaceFile(path.join(target.folder, INCOMING), latest);
  }
  // The generation is safe by now. If there is no room for these, a later save tries again.
  if (isWasteful) await Promise.allSettled([rewrite(target, target.passphrase)]);
  if (entries.length > 1) await Promise.allSettled([pointToEarlier(target.folder)]);
  const message = `${taken.damage.join(", and ")}; everything else is saved and no good copy was replaced; see \`dikast repair\``;
  const fault: BackupFault | null = taken.damage.length === 0 ? null : { type: "failed", message };
  await BACKUP_STATE_FILE.write(root, {
    savedAt: nowMs,
    bytes: (await stat(latest)).size,
    fault,
    snapshot: taken.id,
    stamps: taken.stamps,
    verifiedAt: isDue ? nowMs : state.verifiedAt,
    intactFile: file.hasFaults ? "" : await stampOfFile(latest),
  });
  return fault;
}

/** Deletes our own half-written files now, and again afterwards. */
async function withoutLeftovers(folder: string): Promise<AsyncDisposable> {
  const clear = async (): Promise<void> => {
    for (const name of await readdir(folder))
      if (/^(?:incoming|earlier)\.dikast-backup\..*\.partial$/.test(name)) await rm(path.join(folder, name));
  };
  await clear();
  return { [Symbol.asyncDispose]: async () => void (await Promise.allSettled([clear()])) };
}

async function stampOfFile(file: string): Promise<string> {
  const found = await statOf(file);
  return `${found?.size} ${found?.ctimeMs}`;
}

/** Undefined if the file cannot be extended: it is missing or ruined, or has another passphrase or format. */
async function openLatest(
  { folder, passphrase }: Target,
  verifies: boolean,
): Promise<{ readonly file: ChunkFile; readonly entries: readonly Entry[] } | undefined> {
  const latest = path.join(folder, LATEST_BACKUP);
  if (!(await exists(latest))) return undefined;
  let file: ChunkFile | undefined;
  try {
    file = await ChunkFile.open(latest, async () => passphrase ?? "", "r+", verifies);
    if (file.isEncrypted !== (passphrase !== null)) throw wrongPassphrase();
    return { file, entries: await new Generations(file).entries() };
  } catch (error) {
    await file?.close();
    if (!(error instanceof ApiError) || error.code === "DIKAST_NOT_FOUND") throw error;
    return verifies ? undefined : await openLatest({ folder, passphrase }, true);
  }
}

async function growthOf(generations: Generations, entries: readonly Entry[]): Promise<number> {
  let needed = 3 * jsonBytes(entries).length;
  for (const id of await generations.chunksOf(entries)) needed += generations.file.bytesOf(id);
  return generations.file.bytes / needed;
}

/** Copies the generations into a new file with this passphrase, which then replaces the old one. */
export async function rewrite(target: Target, passphrase: string | null): Promise<void> {
  await using _cleanup = await withoutLeftovers(target.folder);
  const found = await openLatest(target, true);
  if (found === undefined) return;
  await using source = found.file;
  const ids = [...(await new Generations(source).chunksOf(found.entries))];
  const { bavail, bsize } = await statfs(target.folder);
  // Otherwise every save would fill a nearly full drive needlessly.
  if (bavail * bsize < ids.reduce((bytes, id) => bytes + source.bytesOf(id), 0))
    throw Object.assign(new Error("the drive is full"), { code: "ENOSPC" });
  const incoming = path.join(target.folder, INCOMING);
  await using copy = await ChunkFile.create(incoming, passphrase);
  // With a catalog at both ends, no single bad sector can hide all generations.
  await copy.commit(jsonBytes(found.entries));
  for (const id of ids) if (source.has(id)) await copy.put(await source.get(id));
  await copy.commit(jsonBytes(found.entries));
  await Promise.all([source.close(), copy.close()]);
  const latest = path.join(target.folder, LATEST_BACKUP);
  // What could not be read this time may be readable another time.
  if (!ids.every((id) => source.has(id)) && source.hasFaults) await setAside(latest);
  await replaceFile(incoming, latest);
}

/** Keeps a file that is in the way, because it may be the only one with some data. */
async function setAside(file: string): Promise<void> {
  const found = await statOf(file);
  if (found === undefined) return;
  const named = (time: number): string => path.join(path.dirname(file), `found-${time}.dikast-backup`);
  let time = Math.floor(found.mtimeMs);
  while (await exists(named(time))) time += 1;
  await replaceFile(file, named(time));
}

/** Scripts restore this name, under which 0.5.0 kept a second whole backup. */
async function pointToEarlier(folder: string): Promise<void> {
  const file = path.join(folder, EARLIER);
  if ((await statOf(file))?.size === EARLIER_TEXT.length) return;
  await setAside(file);
  await writeAtomic(file, EARLIER_TEXT);
}
