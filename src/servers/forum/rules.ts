/** What the forum's owner has decided. Only the owner's commands write the file, and a running forum follows it. */
import { statSync } from "node:fs";
import { mkdir } from "node:fs/promises";
import path from "node:path";
import * as v from "valibot";
import { decodeState, readStateText, stateFile } from "../../../system/files/index.ts";
import { DirectoryError } from "../../node/directory/index.ts";

const rules = v.object({
  title: v.string(),
  /** Whether anyone may post. */
  isOpen: v.boolean(),
  /** The keys whose contests may be posted, each with the owner's note. */
  allowed: v.record(v.string(), v.string()),
  /** The keys that may not post, even if anyone else may. */
  denied: v.array(v.string()),
  /** The contests that are not listed. Their sages would otherwise post them again. */
  removed: v.array(v.string()),
});
export type ForumRules = v.InferOutput<typeof rules>;

const FILE = stateFile("forum.json", rules, {
  damaged: (file) => new DirectoryError(`${file} is damaged; delete it and its spare, and allow the organizers again`),
});
const DEFAULTS: ForumRules = { title: "Programming contests", isOpen: false, allowed: {}, denied: [], removed: [] };

export function readRules(folder: string, onEdited?: (file: string, reason: string) => void): ForumRules {
  const file = path.join(folder, FILE.name);
  if (onEdited !== undefined && decodeState(readStateText(file) ?? "{}", file) === undefined)
    onEdited(
      file,
      "it was edited or damaged, so its spare copy counts; change it with `dikast forum allow`, `deny` or `serve --title`",
    );
  return FILE.read(folder) ?? DEFAULTS;
}

export async function changeRules(folder: string, change: (rules: ForumRules) => Partial<ForumRules>): Promise<void> {
  await mkdir(folder, { recursive: true });
  const before = readRules(folder);
  await FILE.write(folder, { ...before, ...change(before) });
}

/** Differs after every change, because the file is replaced. */
export function versionOfRules(folder: string): string {
  const { ino, mtimeNs } = statSync(path.join(folder, FILE.name), { bigint: true, throwIfNoEntry: false }) ?? {};
  return `${ino} ${mtimeNs}`;
}

export function mayPost({ isOpen, allowed, denied }: ForumRules, creator: string): boolean {
  return !denied.includes(creator) && (isOpen || Object.hasOwn(allowed, creator));
}
