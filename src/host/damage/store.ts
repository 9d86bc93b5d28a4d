/** Opens a contest's store. A damaged one is rebuilt from what can still be read, and from the backup. */
import { rm } from "node:fs/promises";
import path from "node:path";
import { ROSTER_FILE } from "../../classroom/rules/roster/index.ts";
import { exists, replaceFile } from "../../../system/files/index.ts";
import { type Forgotten, forgottenRecord, readForgotten } from "../../../protocol/model/forgotten.ts";
import { STORED, type StoreWrite } from "../../../protocol/model/index.ts";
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

export const FORGOTTEN_KEY = MACHINE + STORED.forgotten;
export const ORIGIN_KEY = "origin";
/** The node deletes these when it is done with them, so a backup must not bring them back. */
const TEMPORARY = [STORED.tail, STORED.letter, STORED.dropped, STORED.forgotten, STORED.run].map(
  (key) => MACHINE + key,
);

const blocksIn = (keys: Iterable<string>): number => [...keys].sort().reduce(blocksWith, -1);

export async function valueOf(store: Store, key: string): Promise<Uint8Array | undefined> {
  return (await store.read({ from: key, to: `${key}\0` }))[0]?.value;
}

/** Undefined unless the node still has to catch up after a loss. */
export async function forgottenIn(store: Store): Promise<Forgotten | undefined> {
  const value = await valueOf(store, FORGOTTEN_KEY);
  return value && readForgotten(value);
}

export async function setForgotten(store: Store, forgotten: Partial<Forgotten>): Promise<void> {
  await store.write([{ key: FORGOTTEN_KEY, value: forgottenRecord(forgotten).value }]);
}

export async function openRepairedStore(checkup: Checkup): Promise<Store> {
  const folder = path.join(checkup.directory, "store");
  // The last start may have ended between putting the damaged store away and moving the new one in.
  if (!(await exists(folder)) && (await exists(`${folder}.rebuilt`))) await replaceFile(`${folder}.rebuilt`, folder);
  // A contest gets its name once it has run. Opening its missing store would create an empty one, and hide the loss.
  const hasRun = membershipIn(checkup.directory)?.name != null;
  if (hasRun && !(await exists(path.join(folder, "CURRENT")))) await rebuild(checkup, folder);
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
    const earlier = records.get(FORGOTTEN_KEY);
    const counts = [
      PROGRESS_FILE.read(folder)?.blocks ?? null,
      earlier ? readForgotten(earlier).blocks : -1,
      blocksIn(records.keys()),
    ];
    const blocks = counts.every((count) => count !== null) ? Math.max(...counts) : null;
    records.set(FORGOTTEN_KEY, forgottenRecord({ blocks }).value);
  }
  // A table may have lost the record that a block has void entries, which would then count. Giving every block such a
  // record makes the node verify them all again.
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
  // The node would overwrite this file from the store, and so destroy the last copy of any login that the store lost.
  if (records.has(FORGOTTEN_KEY)) await checkup.keep(path.join(checkup.directory, ROSTER_FILE));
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
  const forgotten = await forgottenIn(store);
  const hasLostRecords = forgotten?.isAccepted === false;
  const isCopy = forgotten?.isCopy === true;
  // Unpacking a backup is too slow for every start.
  if (!hasLostRecords && !isCopy && !isRequested) return;
  const saved = await checkup.inBackup(path.join(checkup.directory, "store"));
  if (saved === undefined) return;
  const { records } = await salvageStore(saved);
  const own = new Set((await store.read({ from: "", to: KEY_END, keysOnly: true })).map(({ key }) => key));
  const isBackupNewer = blocksIn(records.keys()) > blocksIn(own);
  const isOldCopy = isCopy && isBackupNewer;
  if (isOldCopy) await setForgotten(store, { ...forgotten, isCopy: false });
  const isWanted = (key: string): boolean => {
    // With another store's origin, this one would look like a copy at its next start.
    if (key === ORIGIN_KEY) return false;
    if (TEMPORARY.some((prefix) => key.startsWith(prefix))) return false;
    // A source is named by its hash, so adding one is always safe. Replacing one would undo a person's erasure.
    if (key.startsWith(MACHINE + STORED.body)) return !own.has(key);
    // This node has continued on its own, and the backup's blocks and votes may belong to another branch.
    if (!hasLostRecords && !isOldCopy) return false;
    // An older vote or promise must not replace a newer one, or the node could vote twice.
    return isBackupNewer || !own.has(key);
  };
  await writeInOrder(
    store,
    [...records].flatMap(([key, value]) => (isWanted(key) ? { key, value } : [])),
  );
}
