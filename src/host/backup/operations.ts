/** The home page's operations that write and restore backups. */
import { appendFile, mkdir, rm } from "node:fs/promises";
import path from "node:path";
import * as v from "valibot";
import { statOf } from "../../files/index.ts";
import { ApiError, malformed } from "../../api/client/index.ts";
import { DONE, operationOn } from "../../api/operations/operation.ts";
import { base64, flag, integer, text } from "../../api/operations/schemas.ts";
import type { PageHost } from "../pages.ts";

const operation = operationOn<PageHost>();
const passphrase = v.nullable(v.pipe(text(1_000), v.minLength(1)));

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

export const BACKUP_OPERATIONS = {
  /** Writes a backup for `GET /downloads/FILE`. With `isMove` the contests stop, and are read-only here afterwards. */
  backup: operation({
    request: v.object({ passphrase, isMove: flag }),
    allow: ["owner"],
    run: async (host, request) => {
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
  }),
  /** Uploads a backup for `restore`, in order. */
  "backup-piece": operation({
    request: v.object({ at: integer(0), bytes: base64 }),
    allow: ["owner"],
    run: async ({ options: { root } }, { at, bytes }) => {
      const file = inDownloads(root, UPLOAD);
      await mkdir(path.dirname(file), { recursive: true, mode: 0o700 });
      if (at === 0) await rm(file, { force: true });
      if (at !== ((await statOf(file))?.size ?? 0))
        throw malformed("the upload was interrupted; choose the file again");
      await appendFile(file, bytes, { mode: 0o600 });
      return DONE;
    },
  }),
  /** After `DIKAST_PASSPHRASE` the upload is kept for another attempt. */
  restore: operation({
    request: v.object({ passphrase }),
    allow: ["owner"],
    run: async ({ options: { root }, opener }, request) => {
      const { restoreBackup } = await import("./restore.ts");
      const file = inDownloads(root, UPLOAD);
      const needed = new ApiError("DIKAST_PASSPHRASE", "this backup needs its passphrase");
      try {
        await restoreBackup(file, root, async () => request.passphrase ?? (await Promise.reject(needed)));
      } catch (error) {
        if ((error as ApiError).code !== needed.code) await rm(file, { force: true });
        throw error;
      }
      await rm(file, { force: true });
      void opener.resumeAll();
      return DONE;
    },
  }),
};
