/** Where a solution's files come from: the disk, or a commit. */
import { readdirSync, readFileSync, type Stats, statSync } from "node:fs";
import path from "node:path";
import { setTimeout } from "../../system/clock/index.ts";
import { attempt, ifUnreadable } from "../../system/files/index.ts";
import { CommandError } from "../support/output.ts";
import { isScratchName } from "./names.ts";

export interface Files {
  /** The names in a folder. A folder that is missing or unreadable has none. */
  list(folder: string): Promise<readonly string[]>;
  isFile(file: string): Promise<boolean>;
  /** @throws CommandError if it is missing, unreadable or larger than `bytesMax` */
  read(file: string, bytesMax: number): Promise<Uint8Array>;
}

// Loading the asynchronous functions would take longer than reading a source.
export const DISK: Files = {
  list: async (folder) => namesIn(folder),
  isFile: async (file) => statOf(file)?.isFile() === true,
  read: readInput,
};

/** Undefined for anything that cannot be examined, such as a broken link or a file that Windows is deleting. */
export function statOf(file: string): Stats | undefined {
  return attempt(() => statSync(file, { throwIfNoEntry: false }), ifUnreadable(undefined));
}

function namesIn(folder: string): readonly string[] {
  return attempt(() => readdirSync(folder), ifUnreadable([] as string[]));
}

/** The names of a folder's files, without those that editors keep beside them. */
export function filesIn(folder: string): readonly string[] {
  return namesIn(folder).filter((name) => !isScratchName(name) && statOf(path.join(folder, name))?.isFile() === true);
}

/** On Windows, an editor, a virus scanner or a sync client often holds a file for a moment after a save. */
const LOCKED = { codes: ["EBUSY", "EPERM"], waitsMs: [20, 80, 200, 700] };

/** @throws CommandError if the path is not a file, is too large, or is unreadable. */
export async function readInput(file: string, bytesMax: number): Promise<Uint8Array> {
  for (let retries = 0; ; retries += 1) {
    try {
      return readBounded(file, bytesMax);
    } catch (error) {
      if (error instanceof CommandError) throw error;
      const { code = "", message } = error as NodeJS.ErrnoException;
      const waitMs = LOCKED.codes.includes(code) ? LOCKED.waitsMs[retries] : undefined;
      if (waitMs === undefined) throw new CommandError("DIKAST_NO_FILE", `"${file}" cannot be read: ${message}`);
      await new Promise((resolve) => setTimeout(resolve, waitMs));
    }
  }
}

function readBounded(file: string, bytesMax: number): Uint8Array {
  const info = statSync(file, { throwIfNoEntry: false });
  if (info?.isDirectory() === true) throw new CommandError("DIKAST_NO_FILE", `"${file}" is a folder, not a file`);
  if (info?.isFile() !== true) throw new CommandError("DIKAST_NO_FILE", `the file "${file}" does not exist`);
  if (info.size > bytesMax)
    throw new CommandError("DIKAST_FILE_TOO_LARGE", `"${file}" is larger than ${bytesMax / 2 ** 20} MiB`);
  return new Uint8Array(readFileSync(file));
}
