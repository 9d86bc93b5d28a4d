/**
 * Tracks what a start creates in a data directory, so that a failed start (a mistyped invite) leaves nothing behind.
 */
import { mkdir, readdir, rm, rmdir } from "node:fs/promises";
import path from "node:path";
import { logRoutine, SYSTEM_ERRORS } from "../../system/errors/index.ts";
import { ifMissing } from "../../system/files/index.ts";

/** The node's files. Anything else in a data directory belongs to the user. */
const OURS =
  /^(?:key(?:\.spare)?|store|bundles|problems|log|contest-source|for-guests|api\.sock|roster\.csv|page\.json|dikast-page-.*\.html|(?:membership|contest|resume|schedule|history|guests|appearance|initial-roster|initial-ghosts|last-import|initial-class|due-date|grades)\.json(?:\..*)?)$/;

export class StartupFiles {
  readonly #directory: string;
  /** The first folder that had to be created, if any. */
  readonly #made: string | undefined;
  readonly #before: ReadonlySet<string>;

  private constructor(directory: string, made: string | undefined, before: readonly string[]) {
    this.#directory = directory;
    this.#made = made;
    this.#before = new Set(before);
  }

  /** Creates the directory, and records what it already contained. */
  static async in(directory: string): Promise<StartupFiles> {
    const made = await mkdir(directory, { recursive: true, mode: 0o700 });
    return new StartupFiles(directory, made, await readdir(directory));
  }

  /**
   * Removes what the node has created since. The caller must hold the lock, because another node may have started here.
   */
  async remove(): Promise<void> {
    const now = await readdir(this.#directory).catch(ifMissing<string[]>([]));
    // Other contests of this directory have the same key.
    const isShared = now.includes("contests");
    for (const name of now) {
      if (this.#before.has(name) || !OURS.test(name) || (name.startsWith("key") && isShared)) continue;
      await rm(path.join(this.#directory, name), { recursive: true, force: true });
    }
  }

  /** Removes the folders created for the node, after the lock is released. Folders that are not empty are kept. */
  async removeFolders(): Promise<void> {
    if (this.#made === undefined) return;
    // On Windows, `mkdir` returns the path with the prefix for long names.
    const made = path.toNamespacedPath(this.#made);
    for (let folder = path.toNamespacedPath(this.#directory); folder.startsWith(made); folder = path.dirname(folder)) {
      const isEmpty = await rmdir(folder).then(() => true, logRoutine(SYSTEM_ERRORS, "remove an empty folder", false));
      if (!isEmpty) return;
    }
  }
}
