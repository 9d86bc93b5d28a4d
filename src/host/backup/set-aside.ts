import path from "node:path";
import { exists, replaceFile, statOf } from "../../../system/files/index.ts";

/** Keeps a file that is in the way of the automatic backup, because it may be the only one with some data. */
export async function setAside(file: string): Promise<void> {
  const found = await statOf(file);
  if (found === undefined) return;
  const named = (time: number): string => path.join(path.dirname(file), `found-${time}.dikast-backup`);
  let time = Math.floor(found.mtimeMs);
  while (await exists(named(time))) time += 1;
  await replaceFile(file, named(time));
}
