/** Opens a contest's store. A damaged one is rebuilt from what can still be read, and from the backup. */
import { rm, stat, writeFile } from "node:fs/promises";
import path from "node:path";
import { ROSTER_FILE } from "../../contest/roster/index.ts";
import { exists, replaceFile } from "../../files/index.ts";
import { type Forgotten, forgottenMark, readForgotten } from "../../model/forgotten.ts";
import { STORED, type StoreWrite } from "../../model/index.ts";
import { membershipIn } from "../../node/config/index.ts";
import {
  blocksWith,
  KEY_END,
  LOG_KEYS,
  MACHINE,
  openStore,
  PROGRESS_FILE,
  salvageStore,
  type Store,
  StoreError,
} from "../../node/store/index.ts";
import type { Checkup } from "./checkup.ts";

const MARK_KEY = MACHINE + STORED.forgotten;
const ORIGIN_KEY = "origin";
/** The node deletes these when it is done with them, so a backup must not bring them back. */
const TEMPORARY = [STORED.tail, STORED.letter, STORED.dropped, STORED.forgotten].map((key) => MACHINE + key);

const blocksIn = (keys: Iterable<string>): number => [...keys].sort().reduce(blocksWith, -1);

async function valueOf(store: Store, key: string): Promise<Uint8Array | undefined> {
  return (await store.read({ from: key, to: `${key}\0` }))[0]?.value;
}

/** Undefined unless the node still has to catch up after a loss. */
export async function markIn(store: Store): Promise<Forgotten | undefined> {
  const value = await valueOf(store, MARK_KEY);
  return value && readForgotten(value);
}

export async function setMark(store: Store, mark: Partial<Forgotten>): Promise<void> {
  await store.write([{ key: MARK_KEY, value: forgottenMark(mark).value }]);
}

export async function openRepairedStore(checkup: Checkup): Promise<Store> {
  const folder = path.join(checkup.directory, "store");
  // The last start may have ended between putting the damaged store away and moving the new one in.
  if (!(await exists(folder)) && (await exists(`${folder}.rebuilt`))) await replaceFile(`${folder}.rebuilt`, folder);
  if (!(await exists(path.join(folder, "CURRENT"))) && membershipIn(checkup.directory)?.name != null)
    await rebuild(checkup, folder);
  return await openStore(folder).catch(async (error: unknown) => {
    if (!(error instanceof StoreError) || error.code !== "DIKAST_STORE_DAMAGED") throw error;
    await rebuild(checkup, folder);
    return await openStore(folder);
  });
}

async function rebuild(checkup: Checkup, folder: string): Promise<void> {
  const { records, faults: found } = await salvageStore(folder);
  const faults = found.length > 0 ? found : [{ file: "", problem: "is missing", isLossy: true }];
  if (faults.some(({ isLossy }) => isLossy)) {
    const earlier = records.get(MARK_KEY);
    const counts = [
      PROGRESS_FILE.read(folder)?.blocks ?? null,
      earlier ? readForgotten(earlier).blocks : -1,
      blocksIn(records.keys()),
    ];
    const blocks = counts.every((count) => count !== null) ? Math.max(...counts) : null;
    records.set(MARK_KEY, forgottenMark({ blocks }).value);
  }
  // A table can lose the record that says that a block has void entries. With that record, a block is verified again.
  if (faults.some(({ file, isLossy }) => isLossy && file.endsWith(".ldb")))
    for (const key of records.keys())
      if (key.startsWith(LOG_KEYS))
        records.set(MACHINE + STORED.void + Number(key.slice(LOG_KEYS.length)), new Uint8Array(0));
  await rm(`${folder}.partial`, { recursive: true, force: true });
  const store = await openStore(`${folder}.partial`);
  try {
    await writeInOrder(
      store,
      [...records].map(([key, value]) => ({ key, value })),
    );
  } finally {
    await store.close();
  }
  await rm(`${folder}.rebuilt`, { recursive: true, force: true });
  await replaceFile(`${folder}.partial`, `${folder}.rebuilt`);
  for (const { file, problem, isLossy } of faults)
    await checkup.report({ file: path.join(folder, file), problem, outcome: isLossy ? "records-lost" : "repaired" });
  // The node writes this copy again from the store, which may have lost logins that are still in it.
  if (records.has(MARK_KEY)) await checkup.keep(path.join(checkup.directory, ROSTER_FILE));
  await checkup.keep(folder);
  await replaceFile(`${folder}.rebuilt`, folder);
}

async function writeInOrder(store: Store, writes: readonly StoreWrite[]): Promise<void> {
  await Promise.all(
    writes.toSorted((a, b) => (a.key < b.key ? -1 : 1)).map(async (write) => await store.write([write])),
  );
}

/**
 * Adds the backup's records to a store that has lost some, or is an older copy. Each start tries again, because the
 * drive may be plugged in later.
 */
export async function fillFromBackup(checkup: Checkup, store: Store, isRequested: boolean): Promise<void> {
  const mark = await markIn(store);
  if (mark?.isAccepted !== false && mark?.isCopy !== true && !isRequested) return;
  const saved = await checkup.inBackup(path.join(checkup.directory, "store"));
  if (saved === undefined) return;
  const { records } = await salvageStore(saved);
  const own = new Set((await store.read({ from: "", to: KEY_END, keysOnly: true })).map(({ key }) => key));
  const isNewer = blocksIn(records.keys()) > blocksIn(own);
  const isOldCopy = mark?.isCopy === true && isNewer;
  if (isOldCopy) await setMark(store, { ...mark, isCopy: false });
  const isIncomplete = isOldCopy || mark?.isAccepted === false;
  records.delete(ORIGIN_KEY);
  // Once the node has continued, its log may differ from the backup's. Sources fit any log, but an erased
  // one must not return.
  const isWanted = (key: string): boolean =>
    (isIncomplete || key.startsWith(MACHINE + STORED.body)) &&
    ((isNewer && !key.startsWith(MACHINE + STORED.body)) || !own.has(key)) &&
    !TEMPORARY.some((prefix) => key.startsWith(prefix));
  await writeInOrder(
    store,
    [...records].flatMap(([key, value]) => (isWanted(key) ? { key, value } : [])),
  );
}

/**
 * Marks a store whose files were copied since it last ran, because the original may have signed more. No program that
 * copies a file can keep its change time.
 */
export async function markIfCopied(directory: string, store: Store): Promise<void> {
  const file = path.join(directory, "store", "ORIGIN");
  const isNew = !(await exists(file));
  if (isNew) await writeFile(file, "");
  const stamp = Buffer.from(String((await stat(file, { bigint: true })).ctimeNs));
  const known = await valueOf(store, ORIGIN_KEY);
  if (known !== undefined && stamp.equals(known)) return;
  if (!isNew && known !== undefined && (await markIn(store)) === undefined)
    await setMark(store, { isCopy: true, isAccepted: true });
  await store.write([{ key: ORIGIN_KEY, value: stamp }]);
}
