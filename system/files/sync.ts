/** Synchronous variants for caches and logs. Nothing is synced to disk, and the thread blocks between attempts. */
import { renameSync } from "node:fs";

const BUSY: ReadonlySet<string | undefined> = new Set(["EPERM", "EACCES", "EBUSY"]);
const TRIES = 10;
const FIRST_PAUSE_MS = 10;

/** Replaces `to` with `from`. It retries, because virus scanners on Windows keep files open. */
export function replaceFileSync(
  from: string,
  to: string,
  platform: string = process.platform,
  attempt = renameSync,
): void {
  for (let tries = 1; ; tries += 1) {
    try {
      return attempt(from, to);
    } catch (error) {
      if (platform !== "win32" || tries >= TRIES || !BUSY.has((error as NodeJS.ErrnoException).code)) throw error;
      Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, FIRST_PAUSE_MS * 2 ** tries);
    }
  }
}

/** Makes one attempt, for a caller that must not block and will try again on its own. */
export function replaceFileNow(from: string, to: string): void {
  renameSync(from, to);
}
