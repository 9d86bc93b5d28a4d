/** A random id that marks a folder as a new contest, even if it takes the path and the title of a deleted one. */
import { randomUUID } from "node:crypto";
import { readFileSync, statSync } from "node:fs";
import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import { attempt, ifUnreadable } from "../../system/files/index.ts";

export const FOLDER_ID_FILE = ".dikast-id";
/** An id has 36 characters. */
const FILE_BYTES_MAX = 100;

export async function writeFolderId(folder: string): Promise<void> {
  await writeFile(join(folder, FOLDER_ID_FILE), `${randomUUID()}\n`);
}

/** Null for a folder that was made by hand or by 0.8.0 or earlier, and for a file. */
export function folderIdIn(folder: string): string | null {
  const file = join(folder, FOLDER_ID_FILE);
  return attempt(
    () => (statSync(file).size > FILE_BYTES_MAX ? null : readFileSync(file, "utf8").trim()),
    ifUnreadable(null),
  );
}
