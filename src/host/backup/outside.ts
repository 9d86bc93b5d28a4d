/** Finds the contest folders that a data directory uses but does not contain, so that a backup can take them along. */
import { existsSync } from "node:fs";
import { readFile } from "node:fs/promises";
import path from "node:path";
import { contestsIn } from "../../node/config/index.ts";

/** Where the setup page keeps its folders, and its list of drafts. */
const MADE_FOLDER = "made";
export const DRAFTS_FILE = "made.json";

export interface Outside {
  /** The name that each folder or packed contest has in the backup, by its path. */
  readonly names: Readonly<Record<string, string>>;
  /** The folders of hosted contests that no longer exist. */
  readonly missing: readonly string[];
}

/** A damaged list has no drafts, as in the setup page. */
export async function draftsListedIn(root: string): Promise<readonly string[]> {
  try {
    const listed = JSON.parse(await readFile(path.join(root, DRAFTS_FILE), "utf8")) as readonly unknown[];
    return listed.filter((each) => typeof each === "string");
  } catch {
    return [];
  }
}

export async function outsideOf(root: string): Promise<Outside> {
  const isOutside = (folder: string): boolean => !`${folder}${path.sep}`.startsWith(`${root}${path.sep}`);
  const sources = [...new Set(contestsIn(root).flatMap(({ source }) => source ?? []))].filter(isOutside);
  const names = new Map<string, string>();
  const taken = new Set<string>();
  for (const folder of new Set([...sources, ...(await draftsListedIn(root)).filter(isOutside)])) {
    if (!existsSync(folder)) continue;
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
