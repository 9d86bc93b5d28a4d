/** Keeps the files of a contest folder that the page replaces or deletes. */
import { copyFile, mkdir, mkdtemp } from "node:fs/promises";
import path from "node:path";
import { isFile } from "../../system/files/index.ts";
import { REPLACED_FOLDER } from "./drafts/index.ts";

export async function backupFolderIn(contest: string, name: string): Promise<string> {
  await mkdir(path.join(contest, REPLACED_FOLDER), { recursive: true });
  return await mkdtemp(path.join(contest, REPLACED_FOLDER, `${name}-`));
}

/** `name` is a file at the top of the folder. It need not exist. */
export async function keepCopyOf(contest: string, name: string): Promise<void> {
  const file = path.join(contest, name);
  if (await isFile(file)) await copyFile(file, path.join(await backupFolderIn(contest, name), name));
}
