/**
 * Notices a store that was copied since it last ran, because the original may have signed more. The store records the
 * identity of an empty file beside it, which no program that copies files can keep.
 */
import type { BigIntStats } from "node:fs";
import { rm, stat, utimes, writeFile } from "node:fs/promises";
import path from "node:path";
import { logFailure } from "../../../system/errors/index.ts";
import { STORED } from "../../../protocol/model/index.ts";
import { ifMissing } from "../../../system/files/index.ts";
import { copiesKeepBirthTime } from "../../../system/platform/index.ts";
import { MACHINE, type Store } from "../../node/store/index.ts";
import { FORGOTTEN_KEY, forgottenIn, ORIGIN_KEY, setForgotten, valueOf } from "./store.ts";

export async function markIfCopied(directory: string, store: Store): Promise<void> {
  const file = path.join(directory, "store", "ORIGIN");
  const found = await stat(file, { bigint: true }).catch(ifMissing(undefined));
  const record = await valueOf(store, ORIGIN_KEY);
  // A store that was rebuilt or restored has no such file, and one from an earlier release has no record of it.
  const wasCopied = found !== undefined && record !== undefined && !isSameFile(found, Buffer.from(record).toString());
  // Overwriting the record of a loss would let the node continue without the lost data.
  if (wasCopied && (await forgottenIn(store)) === undefined)
    await setForgotten(store, { isCopy: true, isAccepted: true });

  // Each start gets a new file. Otherwise an old copy that is written over the original would inherit its identity.
  // The record goes first, so that a crash in between raises no suspicion.
  await store.write([{ key: ORIGIN_KEY, value: undefined }]);
  // A copy that consists of hard links shares the old file, and is out of date from now on.
  if (found !== undefined && found.nlink > 1n)
    await utimes(file, 0, 0).catch(logFailure("mark a linked copy as outdated"));
  await rm(file, { force: true });
  await writeFile(file, "");
  const created = await stat(file, { bigint: true });
  await store.write([{ key: ORIGIN_KEY, value: Buffer.from(`${created.ctimeNs} ${identityOf(created)}`) }]);
}

/** What stays the same when a file's permissions, owner, labels or links change. */
function identityOf({ ino, birthtimeNs, mtimeNs }: BigIntStats): string {
  return `${ino}/${birthtimeNs}/${mtimeNs}`;
}

function isSameFile(found: BigIntStats, record: string): boolean {
  const [changedAt, identity] = record.split(" ");
  // Nothing has touched the file. This also covers drives that renumber their files whenever they are mounted.
  if (changedAt === String(found.ctimeNs)) return true;
  if (identity !== undefined) return identity === identityOf(found);
  // Up to 0.6.0, only the change time was recorded. A file that existed by then is not a later copy.
  return !copiesKeepBirthTime() && found.birthtimeNs > 0n && Number(found.birthtimeNs) <= Number(changedAt);
}

/** Removes the suspicion from a store that is not running. Proof of a loss or of an old copy stays. */
export async function confirmOriginal(store: Store): Promise<void> {
  const prefix = MACHINE + STORED.copiedAt;
  const keys = (await store.read({ from: prefix, to: `${prefix}~`, keysOnly: true })).map(({ key }) => key);
  if ((await forgottenIn(store))?.isCopy === true) keys.push(FORGOTTEN_KEY);
  await store.write(keys.map((key) => ({ key, value: undefined })));
}
