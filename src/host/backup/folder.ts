/** The automatic backup in a folder, such as on a USB stick: choosing the folder, and keeping it current. */
import { randomBytes } from "node:crypto";
import { mkdir, readdir, realpath, rmdir, stat } from "node:fs/promises";
import path from "node:path";
import { currentTime } from "../../../system/clock/index.ts";
import { realCause } from "../../../protocol/model/errors.ts";
import { ApiError } from "../../api/client/index.ts";
import { ifUnreadable, isFolder } from "../../../system/files/index.ts";
import {
  BACKUP_FOLDER_FILE,
  BACKUP_STATE_FILE,
  type BackupFault,
  backupStateIn,
  LATEST_BACKUP,
  missingDrive,
} from "../../node/config/index.ts";
import { lockSoon } from "../../node/store/index.ts";
import { isOwnEarlier } from "./earlier.ts";
import { headerOf, type Passphrase } from "./header.ts";
import { rewrite, saveGeneration, type SaveOptions } from "./save.ts";
import type { OpenContests } from "./sources.ts";

export const LATEST = LATEST_BACKUP;
/** Commands save the backup themselves while dikast is not running, and several may run at once. */
const LOCK_FOLDER = "lock.backup";
const LOCK_WAIT_MS = 120_000;

/** The files with data in the chosen folder, the newest first. There are none while its drive is missing. */
export async function keptBackups(
  root: string,
): Promise<readonly { file: string; passphrase: string | null; isEncrypted: boolean }[]> {
  const { folder, passphrase = null } = BACKUP_FOLDER_FILE.read(root) ?? {};
  if (folder === undefined) return [];
  const names = await readdir(folder).catch(ifUnreadable<string[]>([]));
  const backups = [];
  for (const name of names
    .filter((each) => each.endsWith(".dikast-backup"))
    .sort()
    .reverse()) {
    const file = path.join(folder, name);
    const header = await headerOf(file).catch(ifUnreadable(undefined));
    if (header !== undefined && !isOwnEarlier(header))
      backups.push({ file, passphrase, isEncrypted: header.salt !== null });
  }
  return backups;
}

/** The files that a new passphrase does not protect, because dikast only set them aside. */
export async function unencryptedBackups(root: string): Promise<readonly string[]> {
  return (await keptBackups(root)).flatMap(({ file, passphrase, isEncrypted }) =>
    passphrase === null || isEncrypted ? [] : file,
  );
}

/** @throws ApiError */
export async function ownBackup(root: string): Promise<{ readonly file: string; readonly passphrase: Passphrase }> {
  const { folder, passphrase } = BACKUP_FOLDER_FILE.read(root) ?? {};
  if (folder === undefined)
    throw new ApiError("DIKAST_NOT_FOUND", `${root} has no automatic backup; name the backup's file`);
  if (!(await isFolder(folder))) throw new ApiError("DIKAST_NOT_FOUND", missingDrive(folder).message);
  return { file: path.join(folder, LATEST), passphrase: async () => passphrase ?? "" };
}

async function inTurn<T>(root: string, work: () => Promise<T>): Promise<T> {
  await mkdir(path.join(root, LOCK_FOLDER), { recursive: true, mode: 0o700 });
  const lock = await lockSoon(path.join(root, LOCK_FOLDER), LOCK_WAIT_MS);
  try {
    return await work();
  } finally {
    await lock.release();
  }
}

/**
 * Writes the first backup into a new folder inside `parent`. If that fails, the previous choice stays. A null `parent`
 * stops the backups, and leaves their files. @throws ApiError
 */
export async function chooseBackupFolder(
  root: string,
  parent: string | null,
  passphrase: string | null,
  running?: OpenContests,
): Promise<void> {
  if (parent === null) return BACKUP_FOLDER_FILE.remove(root);
  if (!(await isFolder(root))) throw new ApiError("DIKAST_NO_CONTEST", `there is nothing to back up in ${root}`);
  await inTurn(root, async () => {
    if (!(await isFolder(parent)))
      throw new ApiError("DIKAST_NOT_FOUND", `${parent} is not a folder; is the drive plugged in?`);
    if (`${await realpath(parent)}${path.sep}`.startsWith(`${await realpath(root)}${path.sep}`))
      throw new ApiError("DIKAST_BACKUP", "choose a folder outside dikast's data directory");
    // Two machines can share a drive, and a restored machine must not overwrite the backup that it came from.
    const before = BACKUP_FOLDER_FILE.read(root);
    const name =
      before === undefined
        ? `dikast-backup-${new Date(currentTime()).toLocaleDateString("sv")}-${randomBytes(2).toString("hex")}`
        : path.basename(before.folder);
    const folder = path.basename(parent) === name ? parent : path.join(parent, name);
    try {
      await mkdir(folder, { recursive: true, mode: 0o700 });
      if (before !== undefined && before.passphrase !== passphrase) {
        await rewrite({ folder, passphrase: before.passphrase }, passphrase);
        if (before.folder === folder) await BACKUP_FOLDER_FILE.write(root, { ...before, passphrase });
      }
      await saveGeneration(root, { folder, passphrase }, { running, verifies: true });
    } catch (thrown) {
      const error = realCause(thrown);
      await Promise.allSettled([rmdir(folder)]);
      throw error instanceof ApiError ? error : new ApiError("DIKAST_BACKUP", faultOf(parent, error).message);
    }
    const isOnSameDisk = (await stat(folder)).dev === (await stat(root)).dev;
    await BACKUP_FOLDER_FILE.write(root, { folder, passphrase, isOnSameDisk });
  });
}

/** Records and returns why the backup is not current, or null. */
export async function refreshBackup(
  root: string,
  running?: OpenContests,
  options: SaveOptions = {},
): Promise<BackupFault | null> {
  if (BACKUP_FOLDER_FILE.read(root) === undefined) return null;
  return await inTurn(root, async () => {
    const target = BACKUP_FOLDER_FILE.read(root);
    if (target === undefined) return null;
    try {
      return await saveGeneration(root, target, { running, ...options });
    } catch (error) {
      const fault = faultOf(target.folder, error);
      const state = backupStateIn(root);
      // The next attempt verifies the whole file.
      if (state.fault?.message !== fault.message)
        await BACKUP_STATE_FILE.write(root, { ...state, fault, intactFile: "" });
      return fault;
    }
  });
}

function faultOf(folder: string, error: unknown): BackupFault {
  const { code = "", message, path: file } = realCause(error) as NodeJS.ErrnoException;
  if (["ENOSPC", "EDQUOT"].includes(code))
    return { type: "full", message: `the drive of ${folder} is full; it needs room for two backups` };
  const isOfFolder = file?.startsWith(folder) === true;
  if (isOfFolder && ["ENOENT", "ENOTDIR", "ENODEV", "ENXIO"].includes(code)) return missingDrive(folder);
  // The system's message names a temporary file, and so would be new each time.
  return { type: "failed", message: isOfFolder ? `${folder} cannot be written (${code})` : message };
}
