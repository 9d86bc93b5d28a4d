/** The home page's handlers that write and restore backups. */
import { appendFile, mkdir, rm } from "node:fs/promises";
import path from "node:path";
import { ApiError, malformed } from "../../api/client/index.ts";
import type { BACKUP_OPERATIONS } from "../../api/operations/home.ts";
import type { Handlers } from "../../api/operations/router.ts";
import { statOf } from "../../files/index.ts";
import { keptBackupIn } from "../../node/config/index.ts";
import { otherDrives } from "../../platform/index.ts";
import type { PageHost } from "../pages.ts";

const BACKUP = "dikast.dikast-backup";
const UPLOAD = "uploaded";
const DOWNLOADABLE = /^dikast(?:-move-\d+)?\.dikast-backup$/;

function inDownloads(root: string, name: string): string {
  return path.join(root, "downloads", name);
}

/** Where `GET /downloads/FILE` finds a backup. */
export function backupNamed(root: string, name: string): string | undefined {
  return DOWNLOADABLE.test(name) ? inDownloads(root, name) : undefined;
}

export const BACKUP_HANDLERS: Handlers<typeof BACKUP_OPERATIONS, { readonly host: PageHost }> = {
  backup: async ({ host }, request) => {
    const { root, isKept } = host.options;
    // Such a process ends with its last contest, before the file is written.
    if (request.isMove && !isKept)
      throw new ApiError("DIKAST_LOCKED", "to move the contests, stop dikast and start it again with `dikast web`");
    const { writeBackup } = await import("./write.ts");
    // A move cannot be repeated, so no later backup may replace its file.
    const file = inDownloads(root, request.isMove ? `dikast-move-${Date.now()}.dikast-backup` : BACKUP);
    await mkdir(path.dirname(file), { recursive: true, mode: 0o700 });
    const { contests, missing } = await writeBackup(root, { ...request, file }, host);
    return { type: "backup", contests, missing, file: path.basename(file) };
  },
  "backup-folder": async ({ host }) => {
    const kept = keptBackupIn(host.options.root);
    const drives = kept === null ? await otherDrives(process.platform, process.env["USER"] ?? "") : [];
    return { type: "backup-folder", kept, drives };
  },
  "keep-backup": async ({ host }, { folder, passphrase }) => {
    const { chooseBackupFolder } = await import("./folder.ts");
    await chooseBackupFolder(host.options.root, folder, passphrase, host);
  },
  "backup-piece": async ({ host }, { at, bytes }) => {
    const file = inDownloads(host.options.root, UPLOAD);
    await mkdir(path.dirname(file), { recursive: true, mode: 0o700 });
    if (at === 0) await rm(file, { force: true });
    if (at !== ((await statOf(file))?.size ?? 0)) throw malformed("the upload was interrupted; choose the file again");
    await appendFile(file, bytes, { mode: 0o600 });
  },
  restore: async ({ host }, request) => {
    const { restoreBackup } = await import("./restore.ts");
    const file = inDownloads(host.options.root, UPLOAD);
    const needed = new ApiError("DIKAST_PASSPHRASE", "this backup needs its passphrase");
    try {
      await restoreBackup(file, host.options.root, async () => request.passphrase ?? (await Promise.reject(needed)));
    } catch (error) {
      if ((error as ApiError).code !== needed.code) await rm(file, { force: true });
      throw error;
    }
    await rm(file, { force: true });
    void host.opener.resumeAll();
  },
};
