/** Saves one generation of the automatic backup. The drive can be pulled out at any moment. */
import { readdir, rm, stat, statfs } from "node:fs/promises";
import path from "node:path";
import { currentTime } from "../../../system/clock/index.ts";
import { ApiError } from "../../api/client/index.ts";
import { exists, replaceFile, statOf } from "../../../system/files/index.ts";
import { BACKUP_STATE_FILE, type BackupFault, backupStateIn, LATEST_BACKUP } from "../../node/config/index.ts";
import { ChunkFile } from "./chunk-file.ts";
import { refreshEarlier, removeEarlier, setEarlierAside, type Target } from "./earlier.ts";
import { jsonBytes, lacking, wrongPassphrase } from "./format.ts";
import { Generations } from "./generations.ts";
import { type Entry, HOUR_MS, retained } from "./retention.ts";
import { filesWithoutRoom, isDriveFull, NO_ROOM } from "./room.ts";
import { setAside } from "./set-aside.ts";
import { type TakenSnapshot, takeSnapshot } from "./snapshot.ts";
import { type OpenContests, sourcesOf } from "./sources.ts";
import { stillFailing, unreadableText } from "./unreadable.ts";

const INCOMING = "incoming.dikast-backup.new.partial";
/** Everything on the drive and in the data directory is read this often, even if nothing seems to have changed. */
const VERIFY_MS = 24 * HOUR_MS;
/** The file is rewritten when it is this many times as large as it needs to be. That waits while contests run. */
const GROWTH_MAX = { idle: 1.25, busy: 1.75 };

export interface SaveOptions {
  readonly running?: OpenContests | undefined;
  /** Whether to read everything again. By default, that happens once a day. */
  readonly verifies?: boolean;
  readonly nowMs?: number;
}

/**
 * Returns what it could not save as it is now. The folder is never created here, because without its drive
 * it would land in the empty mount point. @throws ApiError, or errors of the disk
 */
export async function saveGeneration(root: string, target: Target, options: SaveOptions): Promise<BackupFault | null> {
  let fault = await save(root, target, options).catch(unlessFull);
  // The present data matters more than a second copy of an earlier generation.
  if (fault === undefined && (await removeEarlier(target.folder)))
    fault = await save(root, target, options).catch(unlessFull);
  return fault === undefined ? await save(root, target, options, true) : fault;
}

function unlessFull(error: unknown): undefined {
  if (!isDriveFull(error)) throw error;
}

/** With `isShortOfRoom`, the user's new files are saved only as far as they are sure to fit. */
async function save(
  root: string,
  target: Target,
  options: SaveOptions,
  isShortOfRoom = false,
): Promise<BackupFault | null> {
  const { running = { runs: [] }, nowMs = currentTime() } = options;
  const latest = path.join(target.folder, LATEST_BACKUP);
  await using _cleanup = await withoutLeftovers(target.folder);
  const state = backupStateIn(root);
  const isDue = options.verifies ?? Math.abs(nowMs - state.verifiedAt) > VERIFY_MS;
  const failures = await stillFailing(isDue ? [] : state.unreadable);
  const sources = await sourcesOf(root, running, [target.folder], failures);
  // A chunk is never written twice, so a damaged one that went unnoticed would spoil every later generation.
  const mayBeDamaged = state.intactFile !== (await stampOfFile(latest));
  const found = await openLatest(target, isDue || mayBeDamaged);
  await using file = found?.file ?? (await ChunkFile.create(path.join(target.folder, INCOMING), target.passphrase));
  const generations = new Generations(file, "save");
  let entries = found?.entries ?? [];
  const [last, ...older] = entries;
  const isKnown = last?.snapshot === state.snapshot;
  // Filling the drive again only to learn that it is full is worthwhile once a day, but not at every save.
  if (isShortOfRoom || (state.fault?.type === "full" && !isDue)) {
    const lacked = new Set(state.unreadable);
    const unsaved = (await sources.looseFiles()).filter(
      ({ file: each, stats }) => !isKnown || lacked.has(each) || (stats?.ctimeMs ?? 0) >= (state.savedAt ?? 0),
    );
    for (const each of await filesWithoutRoom(target.folder, unsaved)) failures.set(each.file, NO_ROOM);
  }
  // Otherwise the chunks of a save that did not fit would keep the drive full for good.
  const giveRoomBack = async (error: unknown): Promise<never> => {
    if (isDriveFull(error)) await file.abandon();
    throw error;
  };
  const stamps = isKnown && !isDue ? state.stamps : {};
  const taken = await takeSnapshot(root, sources, generations, last, stamps).catch(giveRoomBack);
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
  if (taken.id !== last?.snapshot || !file.endsWithCatalog) await file.commit(jsonBytes(entries)).catch(giveRoomBack);
  const isWasteful =
    found !== undefined &&
    (await growthOf(generations, entries)) > GROWTH_MAX[running.runs.length > 0 ? "busy" : "idle"];
  await file.close();
  if (found === undefined) {
    await setAside(latest);
    await setEarlierAside(target.folder);
  }
  if (found === undefined || file.isInCopy) await replaceFile(path.join(target.folder, INCOMING), latest);
  // The generation is safe by now. If there is no room for these, a later save tries again.
  if (isWasteful) await Promise.allSettled([rewrite(target, target.passphrase)]);
  await Promise.allSettled([refreshEarlier(target, entries, { nowMs, verifies: isDue })]);
  const fault = faultIn(taken);
  await BACKUP_STATE_FILE.write(root, {
    savedAt: nowMs,
    bytes: (await stat(latest)).size,
    fault,
    snapshot: taken.id,
    stamps: taken.stamps,
    unreadable: taken.unreadable.map(({ file: each }) => each),
    verifiedAt: isDue ? nowMs : state.verifiedAt,
    intactFile: file.hasFaults ? "" : await stampOfFile(latest),
  });
  return fault;
}

function faultIn({ damage, unreadable }: TakenSnapshot): BackupFault | null {
  const { tooLarge, locked } = Object.groupBy(unreadable, ({ code }) => (code === NO_ROOM ? "tooLarge" : "locked"));
  const causes = [...damage];
  if (locked !== undefined) causes.push(unreadableText(locked));
  if (tooLarge !== undefined) causes.push(unreadableText(tooLarge, "cannot be saved, because the drive is too full"));
  if (causes.length === 0) return null;
  const advice = damage.length === 0 ? "" : "; see `dikast repair`";
  const message = `${causes.join(", and ")}; everything else is saved and no good copy was replaced${advice}`;
  return { type: tooLarge === undefined ? "failed" : "full", message };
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
    file = await ChunkFile.open(latest, async () => passphrase ?? "", verifies, path.join(folder, INCOMING));
    if (file.isEncrypted !== (passphrase !== null)) throw wrongPassphrase();
    return { file, entries: await new Generations(file).entries() };
  } catch (error) {
    await file?.[Symbol.asyncDispose]();
    if (!(error instanceof ApiError) || error.code === "DIKAST_NOT_FOUND") throw error;
    return verifies ? undefined : await openLatest({ folder, passphrase }, true);
  }
}

async function growthOf(generations: Generations, entries: readonly Entry[]): Promise<number> {
  return generations.file.bytes / (3 * jsonBytes(entries).length + (await generations.bytesOf(entries)));
}

/** Copies the generations into a new file with this passphrase, which then replaces the old one. */
export async function rewrite(target: Target, passphrase: string | null): Promise<void> {
  await using _cleanup = await withoutLeftovers(target.folder);
  const found = await openLatest(target, true);
  if (found === undefined) return;
  await using source = found.file;
  const ids = [...(await new Generations(source, "save").chunksOf(found.entries))];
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
  // The next save writes it again, with the new passphrase.
  if (passphrase !== target.passphrase) await removeEarlier(target.folder);
  await replaceFile(incoming, latest);
}
