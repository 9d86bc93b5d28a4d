/** Which contests have been made here, and new folders for them. */
import { mkdir, readdir, readFile, realpath, stat } from "node:fs/promises";
import path from "node:path";
import { writeAtomic } from "../files/index.ts";
import { CONTEST_KEYS } from "../packages/contest-yaml/index.ts";
import { readContestFile } from "../packages/index.ts";
import { shortName } from "../packages/import/index.ts";
import { contestYaml } from "../packages/template/index.ts";
import { SetupError } from "./errors.ts";
import { withValue, writtenIn } from "./yaml-edit.ts";

const MADE_FOLDER = "made";
const LIST_FILE = "made.json";
const LISTED_MAX = 50;
const LIST_BYTES_MAX = 256 * 1024;
const NAME_CHARACTERS_MAX = 200;

export interface Draft {
  readonly folder: string;
  readonly name: string;
  readonly changedAt: number;
}

/** Newest first; folders that have gone are left out. */
export async function draftsIn(home: string): Promise<readonly Draft[]> {
  const drafts = await Promise.all((await listed(home)).map(draftOf));
  return drafts.flatMap((draft) => draft ?? []).toSorted((a, b) => b.changedAt - a.changedAt);
}

async function draftOf(folder: string): Promise<Draft | undefined> {
  try {
    const settings = await readContestFile(folder, "contest", () => undefined);
    const { mtimeMs } = await stat(settings === undefined ? folder : path.join(folder, settings.file));
    const name = writtenIn(settings?.text ?? "", CONTEST_KEYS.name);
    return { folder, name: typeof name === "string" ? name : path.basename(folder), changedAt: Math.round(mtimeMs) };
  } catch {
    return undefined;
  }
}

async function listed(home: string): Promise<readonly string[]> {
  const text = await readFile(path.join(home, LIST_FILE), "utf8").catch(() => "[]");
  try {
    const value = text.length <= LIST_BYTES_MAX ? (JSON.parse(text) as unknown) : [];
    return Array.isArray(value) ? value.filter((item) => typeof item === "string").slice(0, LISTED_MAX) : [];
  } catch {
    return [];
  }
}

async function remember(home: string, folder: string): Promise<void> {
  const folders = [folder, ...(await listed(home)).filter((each) => each !== folder)].slice(0, LISTED_MAX);
  await writeAtomic(path.join(home, LIST_FILE), `${JSON.stringify(folders)}\n`);
}

/** With a contest.yaml that explains every setting, and no problem yet. */
export async function newFolder(home: string, name: string): Promise<string> {
  const title = name.trim();
  if (title === "" || title.length > NAME_CHARACTERS_MAX || !title.isWellFormed())
    throw new SetupError("DIKAST_MAKING_NAME", `a name of 1 to ${NAME_CHARACTERS_MAX} characters is needed`);
  const id = shortName(title.toLowerCase()).replace(/^problem$/, "contest");
  const parent = path.join(home, MADE_FOLDER);
  await mkdir(parent, { recursive: true });
  for (let number = 1; ; number += 1) {
    const folder = path.join(parent, number === 1 ? id : `${id}-${number}`);
    try {
      await mkdir(folder);
    } catch (error) {
      if ((error as NodeJS.ErrnoException).code !== "EEXIST") throw error;
      continue;
    }
    await begin(folder, title);
    await remember(home, folder);
    return folder;
  }
}

async function begin(folder: string, name: string): Promise<void> {
  const text = contestYaml(path.basename(folder), "later");
  await writeAtomic(path.join(folder, "contest.yaml"), withValue(text, CONTEST_KEYS.name, name), { isNew: true });
}

/** One that people made by hand or by commands, or an empty one. @throws SetupError for everything else */
export async function existingFolder(home: string, given: string): Promise<string> {
  const wanted = given.trim();
  const folder = path.isAbsolute(wanted) ? await realpath(wanted).catch(() => undefined) : undefined;
  if (folder === undefined || !(await stat(folder)).isDirectory())
    throw new SetupError(
      "DIKAST_MAKING_FOLDER",
      `the folder ${wanted.slice(0, 200)} does not exist on this machine; enter its full path`,
    );
  const entries = (await readdir(folder, { withFileTypes: true })).filter(({ name }) => !name.startsWith("."));
  if (entries.some(({ name }) => name === "problem.yaml"))
    throw new SetupError(
      "DIKAST_MAKING_FOLDER",
      "this is one problem package: make a new contest, and drop the package there",
    );
  if (entries.length === 0) await begin(folder, path.basename(folder));
  else if (
    !(await isContest(
      folder,
      entries.map(({ name }) => name),
    ))
  )
    throw new SetupError("DIKAST_MAKING_FOLDER", "this folder contains neither a contest.yaml nor problem packages");
  await remember(home, folder);
  return folder;
}

async function isContest(folder: string, names: readonly string[]): Promise<boolean> {
  if (names.some((name) => /^(?:contest|problems|problemset)\.ya?ml$/i.test(name))) return true;
  for (const place of [...names, ...names.map((name) => path.join("problems", name))])
    if ((await stat(path.join(folder, place, "problem.yaml")).catch(() => undefined))?.isFile() === true) return true;
  return names.includes("problems");
}
