/** Finds the contest folders that a data directory uses but does not contain, so that a backup can take them along. */
import { existsSync } from "node:fs";
import path from "node:path";
import { exists, ifUnreadable } from "../../../system/files/index.ts";
import { DRAFTS_FILE } from "../../setup/drafts/index.ts";
import { contestsIn } from "../../node/config/index.ts";

/** Where the setup page keeps its folders. */
export const MADE_FOLDER = "made";

export interface Outside {
  /** The name that each folder or packed contest has in the backup, by its path. */
  readonly names: Readonly<Record<string, string>>;
  /** The folders of hosted contests that no longer exist. */
  readonly missing: readonly string[];
}

export async function outsideOf(root: string): Promise<Outside> {
  const isOutside = (folder: string): boolean => !`${folder}${path.sep}`.startsWith(`${root}${path.sep}`);
  const sources = [...new Set(contestsIn(root).flatMap(({ source }) => source ?? []))].filter(isOutside).sort();
  const names = new Map<string, string>();
  const taken = new Set<string>();
  for (const folder of new Set([...sources, ...(DRAFTS_FILE.read(root) ?? []).filter(isOutside)])) {
    // A folder that cannot be reached stays in the backup.
    if (!(await exists(folder).catch(ifUnreadable(true)))) continue;
    const { name: stem, ext } = path.parse(folder);
    let name = `${MADE_FOLDER}/${stem}${ext}`;
    // The other machine may ignore letter case.
    for (let number = 2; taken.has(name.toLowerCase()) || existsSync(path.join(root, name)); number += 1)
      name = `${MADE_FOLDER}/${stem}-${number}${ext}`;
    taken.add(name.toLowerCase());
    names.set(folder, name);
  }
  return { names: Object.fromEntries(names), missing: sources.filter((folder) => !names.has(folder)) };
}
