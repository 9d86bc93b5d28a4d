/**
 * A backup that is kept in a folder, such as a USB stick. Each one is complete before an older one is touched, so the
 * drive can be pulled out at any moment.
 */
import { randomBytes } from "node:crypto";
import { mkdir, readdir, realpath, rm, rmdir, stat } from "node:fs/promises";
import path from "node:path";
import { ApiError } from "../../api/client/index.ts";
import { ifUnreadable, isFolder, replaceFile, statOf } from "../../files/index.ts";
import { BACKUP_FOLDER_FILE, BACKUP_STATE_FILE, type BackupFault } from "../../node/config/index.ts";
import { type OpenContests, writeBackup } from "./write.ts";

export const LATEST = "latest.dikast-backup";
const EARLIER = "earlier.dikast-backup";
const INCOMING = "incoming.dikast-backup";
/** The earlier backup is replaced this often. It is for a mistake or a bad sector that the latest one has too. */
const EARLIER_MS = 3_600_000;

interface Target {
  readonly folder: string;
  readonly passphrase: string | null;
}

/** The backups in the chosen folder, the newest first. There are none while its drive is missing. */
export async function keptBackups(root: string): Promise<readonly { file: string; passphrase: string | null }[]> {
  const { folder, passphrase = null } = BACKUP_FOLDER_FILE.read(root) ?? {};
  if (folder === undefined) return [];
  const names: readonly string[] = await readdir(folder).catch(ifUnreadable([]));
  return [INCOMING, LATEST, EARLIER]
    .filter((name) => names.includes(name))
    .map((name) => ({ file: path.join(folder, name), passphrase }));
}

let lastWork: Promise<unknown> = Promise.resolve();

async function inTurn<T>(work: () => Promise<T>): Promise<T> {
  const result = lastWork.then(work, work);
  lastWork = result;
  return await result;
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
  await inTurn(async () => {
    if (parent === null) return BACKUP_FOLDER_FILE.remove(root);
    if (!(await isFolder(root))) throw new ApiError("DIKAST_NO_CONTEST", `there is nothing to back up in ${root}`);
    if (!(await isFolder(parent)))
      throw new ApiError("DIKAST_NOT_FOUND", `${parent} is not a folder; is the drive plugged in?`);
    if (`${await realpath(parent)}${path.sep}`.startsWith(`${await realpath(root)}${path.sep}`))
      throw new ApiError("DIKAST_BACKUP", "choose a folder outside dikast's data directory");
    // Two machines can share a drive, and a restored machine must not overwrite the backup that it came from.
    const before = BACKUP_FOLDER_FILE.read(root);
    const name =
      before === undefined
        ? `dikast-backup-${new Date().toLocaleDateString("sv")}-${randomBytes(2).toString("hex")}`
        : path.basename(before.folder);
    const folder = path.basename(parent) === name ? parent : path.join(parent, name);
    try {
      await mkdir(folder, { recursive: true, mode: 0o700 });
      await save(root, { folder, passphrase }, running);
    } catch (error) {
      await Promise.allSettled([rmdir(folder)]);
      throw error instanceof ApiError ? error : new ApiError("DIKAST_BACKUP", faultOf(parent, error).message);
    }
    if (before?.passphrase !== passphrase) await rm(path.join(folder, EARLIER), { force: true });
    const isOnSameDisk = (await stat(folder)).dev === (await stat(root)).dev;
    await BACKUP_FOLDER_FILE.write(root, { folder, passphrase, isOnSameDisk });
  });
}

/** Records and returns why it failed, or null. */
export async function refreshBackup(root: string, running?: OpenContests): Promise<BackupFault | null> {
  return await inTurn(async () => {
    const target = BACKUP_FOLDER_FILE.read(root);
    if (target === undefined) return null;
    try {
      await save(root, target, running);
      return null;
    } catch (error) {
      const fault = faultOf(target.folder, error);
      const state = BACKUP_STATE_FILE.read(root) ?? { savedAt: null, bytes: 0, fault: null };
      if (state.fault?.message !== fault.message) await BACKUP_STATE_FILE.write(root, { ...state, fault });
      return fault;
    }
  });
}

/** The folder is never created here. Without its drive, it would land in the empty mount point. */
async function save(root: string, { folder, passphrase }: Target, running?: OpenContests): Promise<void> {
  const [file, latest, earlier] = [path.join(folder, INCOMING), path.join(folder, LATEST), path.join(folder, EARLIER)];
  for (const name of await readdir(folder)) if (name.startsWith(`${INCOMING}.`)) await rm(path.join(folder, name));
  const savedAt = Date.now();
  const last = await statOf(latest);
  const isOwn = last !== undefined && last.size === BACKUP_STATE_FILE.read(root)?.bytes;
  const write = async () => await writeBackup(root, { file, passphrase, needsIntact: true }, running);
  const { bytes } = await write().catch(async (error: unknown) => {
    if (faultOf(folder, error).type !== "full" || !isOwn || (await statOf(earlier)) === undefined) throw error;
    await rm(earlier);
    return await write();
  });
  // If this data directory is an old copy, the file that it finds may be the only one with the newer data.
  if (last !== undefined && !isOwn) await replaceFile(latest, path.join(folder, `found-${savedAt}.dikast-backup`));
  else if (isOwn && Math.abs(savedAt - ((await statOf(earlier))?.mtimeMs ?? 0)) > EARLIER_MS)
    await replaceFile(latest, earlier);
  await replaceFile(file, latest);
  await BACKUP_STATE_FILE.write(root, { savedAt, bytes, fault: null });
}

function faultOf(folder: string, error: unknown): BackupFault {
  const { code = "", message, path: file } = error as NodeJS.ErrnoException;
  if (["ENOSPC", "EDQUOT"].includes(code))
    return { type: "full", message: `the drive of ${folder} is full; it needs room for two backups` };
  const isOfFolder = file?.startsWith(folder) === true;
  if (isOfFolder && ["ENOENT", "ENOTDIR", "ENODEV", "ENXIO"].includes(code))
    return { type: "missing", message: `${folder} is missing; plug its drive in again` };
  // The system's message names a temporary file, and so would be new each time.
  return { type: "failed", message: isOfFolder ? `${folder} cannot be written (${code})` : message };
}
