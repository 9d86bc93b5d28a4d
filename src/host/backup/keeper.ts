/** Refreshes the backup in the chosen folder while the process runs, and once more when it has stopped. */
import { readdir, stat } from "node:fs/promises";
import path from "node:path";
import { currentTime, monotonicTime, setTimeout } from "../../../system/clock/index.ts";
import { ifUnreadable } from "../../../system/files/index.ts";
import { BACKUP_FOLDER_FILE, type BackupFault, contestsIn, keptBackupIn } from "../../node/config/index.ts";
import { holderOf } from "../../node/store/index.ts";
import { processFolder } from "../control-client.ts";
import type { OpenContests } from "./sources.ts";

const CHECK_MS = 5_000;
/** After a backup the keeper rests this many times as long as it took, so a large one or a slow drive costs little. */
const REST_FACTOR = 20;
/** Changes in drafts and contest folders are not watched, so they wait this long at most. */
const UNWATCHED_MS = 600_000;
/** These change without anything to back up. */
const IGNORED = /^(?:backup-|lock|log$|LOG|process$|contests$|downloads$|store$)|\.(?:sock|partial)$/;

/** For commands. A running process notices their changes itself. */
export async function refreshIfStopped(root: string): Promise<BackupFault | null> {
  if ((await holderOf(processFolder(root))) !== undefined) return null;
  return await (await import("./folder.ts")).refreshBackup(root, undefined, { verifies: false });
}

export class BackupKeeper {
  readonly #root: string;
  readonly #running: OpenContests;
  readonly #warn: (text: string) => void;
  #timer: NodeJS.Timeout | undefined;
  #checking: Promise<void> = Promise.resolve();
  #saved = { fingerprint: "", at: 0 };
  #warning: string | undefined;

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
    this.#saved.at = 0;
    await this.#check();
  }

  #schedule(inMs: number): void {
    this.#timer = setTimeout(() => {
      const began = monotonicTime();
      const restMs = (): number => Math.min(UNWATCHED_MS, Math.max(CHECK_MS, REST_FACTOR * (monotonicTime() - began)));
      this.#checking = this.#check().then(() => this.#schedule(restMs()));
    }, inMs).unref();
  }

  async #check(): Promise<void> {
    // The store of a contest that is starting or stopping can be read neither in place nor from its files.
    if (this.#running.runs.some(({ store, isEnding }) => store === undefined || isEnding)) return;
    const warning = await this.#refreshIfChanged().catch((error: unknown) => (error as Error).message);
    if (warning !== undefined && warning !== this.#warning) this.#warn(`the backup is not current: ${warning}`);
    this.#warning = warning;
  }

  /** Returns why the backup is not current. */
  async #refreshIfChanged(): Promise<string | undefined> {
    const folder = BACKUP_FOLDER_FILE.read(this.#root)?.folder;
    if (folder === undefined) return undefined;
    const { refreshBackup } = await import("./folder.ts");
    const [fingerprint, at] = [await this.#fingerprint(), currentTime()];
    const isThere = keptBackupIn(this.#root)?.fault === null;
    const isSame = fingerprint === this.#saved.fingerprint && Math.abs(at - this.#saved.at) < UNWATCHED_MS;
    if (isThere && isSame && this.#warning === undefined) return undefined;
    const fault = await refreshBackup(this.#root, this.#running);
    if (fault !== null) return fault.message;
    if (this.#warning !== undefined) this.#warn("the backup is current again");
    this.#saved = { fingerprint, at };
    return undefined;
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
