/** Refreshes the automatic backups while the process runs, and once more when it has stopped. */
import { readdir, stat } from "node:fs/promises";
import path from "node:path";
import { currentTime, monotonicTime, setTimeout } from "../../../system/clock/index.ts";
import { FILE_ERRORS, logRoutine } from "../../../system/errors/index.ts";
import { ifUnreadable } from "../../../system/files/index.ts";
import {
  type BackupFault,
  backupStateIn,
  contestsIn,
  keptBackupIn,
  localBackupFolder,
  needsLocalBackup,
} from "../../node/config/index.ts";
import { holderOf } from "../../node/store/index.ts";
import { processFolder } from "../control-client.ts";
import type { OpenContests } from "./sources.ts";

const CHECK_MS = 5_000;
/** After a backup the keeper rests this many times as long as it took, so a large one or a slow drive costs little. */
const REST_FACTOR = 20;
/** Changes in drafts and contest folders are not watched, so they wait this long at most. */
const UNWATCHED_MS = 600_000;
/** The local backup shares the disk with the contests, and is not saved while they are starting. */
const LOCAL_MS = 60_000;
/** A stop does not wait for more new problems and language packs than this. The next start saves them. */
const STOP_BYTES_MAX = 8 * 1024 * 1024;
/** These change without anything to back up. */
const IGNORED =
  /^(?:backup-(?!key)|local-backup$|lock|log$|LOG|process$|contests$|downloads$|store$)|\.(?:sock|partial)$/;

/** For commands. A running process notices their changes itself. */
export async function refreshIfStopped(root: string): Promise<BackupFault | null> {
  if ((await holderOf(processFolder(root))) !== undefined) return null;
  return await (await import("./folder.ts")).refreshAllBackups(root, undefined, { verifies: false });
}

/** One of the two backups, and how its last attempt went. */
interface Watched {
  readonly title: string;
  readonly refresh: "refreshBackup" | "refreshLocalBackup";
  fingerprint: string;
  triedAt: number;
  fault: BackupFault | null;
}

const NEVER_TRIED = { fingerprint: "", triedAt: 0, fault: null };

export class BackupKeeper {
  readonly #root: string;
  readonly #running: OpenContests;
  readonly #warn: (text: string) => void;
  readonly #drive: Watched = { title: "the backup", refresh: "refreshBackup", ...NEVER_TRIED };
  readonly #local: Watched = { title: "the local backup", refresh: "refreshLocalBackup", ...NEVER_TRIED };
  #localDueAt = monotonicTime() + LOCAL_MS;
  #timer: NodeJS.Timeout | undefined;
  #checking: Promise<void> = Promise.resolve();
  #isStopping = false;

  constructor(root: string, running: OpenContests, warn: (text: string) => void) {
    this.#root = root;
    this.#running = running;
    this.#warn = warn;
    this.#schedule(CHECK_MS);
  }

  /** Call this after the contests have stopped. */
  async close(): Promise<void> {
    await this.#checking;
    clearTimeout(this.#timer);
    this.#isStopping = true;
    this.#drive.triedAt = 0;
    // Filling its share again would only delay the stop.
    if (this.#local.fault?.type !== "full") this.#local.triedAt = 0;
    await this.#check(needsLocalBackup(this.#root) && (await this.#unsavedBundleBytes()) <= STOP_BYTES_MAX);
  }

  #schedule(inMs: number): void {
    this.#timer = setTimeout(() => {
      const began = monotonicTime();
      const restMs = (): number => Math.min(UNWATCHED_MS, Math.max(CHECK_MS, REST_FACTOR * (monotonicTime() - began)));
      this.#checking = this.#check().then(() => this.#schedule(restMs()));
    }, inMs).unref();
  }

  async #check(isLocalDue = monotonicTime() >= this.#localDueAt): Promise<void> {
    // The store of a contest that is starting or stopping can be read neither in place nor from its files.
    if (this.#running.runs.some(({ store, isEnding }) => store === undefined || isEnding)) return;
    try {
      const kept = keptBackupIn(this.#root);
      if (kept !== null) await this.#keep(this.#drive, kept.fault === null);
      if (isLocalDue && needsLocalBackup(this.#root)) await this.#keep(this.#local, true);
    } catch (error) {
      logRoutine(FILE_ERRORS, "look for the automatic backups")(error);
    }
    if (isLocalDue) this.#localDueAt = monotonicTime() + LOCAL_MS;
  }

  async #keep(backup: Watched, isThere: boolean): Promise<void> {
    const { title, fault: before } = backup;
    const fault = await this.#refreshIfChanged(backup, isThere).catch(
      (error: unknown): BackupFault => ({ type: "failed", message: (error as Error).message }),
    );
    backup.fault = fault;
    if (fault?.message === before?.message) return;
    this.#warn(fault === null ? `${title} is current again` : `${title} is not current: ${fault.message}`);
  }

  /** Returns why the backup is not current. */
  async #refreshIfChanged(backup: Watched, isThere: boolean): Promise<BackupFault | null> {
    const [fingerprint, at] = [await this.#fingerprint(), currentTime()];
    const isRecent = Math.abs(at - backup.triedAt) < UNWATCHED_MS;
    // Each attempt fills the drive, only to give the room back.
    if (isRecent && backup.fault?.type === "full") return backup.fault;
    if (isRecent && isThere && backup.fault === null && fingerprint === backup.fingerprint) return null;
    // The daily verification reads every contest, so a stop leaves it to the next run.
    const options = this.#isStopping ? { verifies: false } : {};
    const fault = await (await import("./folder.ts"))[backup.refresh](this.#root, this.#running, options);
    Object.assign(backup, { fingerprint, triedAt: at });
    return fault;
  }

  async #unsavedBundleBytes(): Promise<number> {
    const savedAt = backupStateIn(localBackupFolder(this.#root)).savedAt ?? 0;
    let bytes = 0;
    for (const { directory } of contestsIn(this.#root)) {
      const folder = path.join(directory, "bundles");
      for (const name of await readdir(folder).catch(ifUnreadable([]))) {
        const found = await stat(path.join(folder, name)).catch(ifUnreadable(undefined));
        if (found !== undefined && found.ctimeMs > savedAt) bytes += found.size;
      }
    }
    return bytes;
  }

  /** The sizes and times of the contests' own files. A command can change a contest that is not open. */
  async #fingerprint(): Promise<string> {
    const folders = [
      ...contestsIn(this.#root).map(({ directory }) => directory),
      ...this.#running.runs.map(({ directory }) => path.join(directory, "store")),
    ];
    const lines: string[] = [];
    for (const folder of new Set([this.#root, ...folders])) {
      for (const name of await readdir(folder).catch(ifUnreadable([]))) {
        const found = IGNORED.test(name)
          ? undefined
          : await stat(path.join(folder, name)).catch(ifUnreadable(undefined));
        if (found !== undefined) lines.push(`${name} ${found.size} ${found.mtimeMs}`);
      }
    }
    return lines.join();
  }
}
