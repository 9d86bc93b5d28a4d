/** Copies a contest's settings, problems and roster for the next contest. */
import { constants } from "node:fs";
import { cp, mkdir, writeFile } from "node:fs/promises";
import path from "node:path";
import { ROSTER_FILE } from "../classroom/rules/roster/index.ts";
import { ifMissing, writeAtomic } from "../../system/files/index.ts";
import { CONTEST_KEYS } from "../../problems/packages/contest-yaml/index.ts";
import { readContest, readContestFile, sharedLatexIn, writeFolderId } from "../../problems/packages/index.ts";
import { GHOSTS_FILE } from "../ghosts/index.ts";
import { withProblems } from "./problem-list.ts";
import { withValue, writtenIn } from "./yaml-edit.ts";

export interface CopyOptions {
  readonly name: string;
  readonly keepsProblems: boolean;
  /** The text of roster.csv. If it is undefined, the folder's own roster.csv is copied, if there is one. */
  readonly roster: string | undefined;
  /** The class that the contest has joined, if its contest.yaml does not say. */
  readonly classId?: string | undefined;
}

/** These belong to one occasion. Another sage's beacon must never be used twice. */
const NOT_COPIED = [
  "id",
  "formalName",
  "start",
  "end",
  "due",
  "freezeTime",
  "registrationOpens",
  "registrationCloses",
  "sages",
] as const;
const COPY = { recursive: true, dereference: true, mode: constants.COPYFILE_FICLONE };

/** `to` is a new or empty folder. @throws ContestError, PackageError */
export async function copyContest(from: string, to: string, options: CopyOptions): Promise<void> {
  const { name, keepsProblems, roster } = options;
  const contest = await readContest(from);
  await mkdir(to, { recursive: true });
  await writeFolderId(to);
  const original = (await readContestFile(from, "contest", () => undefined))?.text ?? "";
  let text = NOT_COPIED.reduce((rest, key) => withValue(rest, CONTEST_KEYS[key], null), original);
  text = withValue(text, CONTEST_KEYS.name, name);
  // The file may have stated these as dates, which are gone now.
  if (writtenIn(original, CONTEST_KEYS.end) !== undefined)
    text = withValue(text, CONTEST_KEYS.duration, `${contest.settings.duration / 1000}s`);
  if (writtenIn(original, CONTEST_KEYS.freezeTime) !== undefined && !contest.settings.hideScoreboard)
    text = withValue(text, CONTEST_KEYS.freezeDuration, `${(contest.freezeDurationMs ?? 0) / 1000}s`);
  if (keepsProblems) {
    for (const { id, package: read } of contest.problems) await cp(read.directory, path.join(to, id), COPY);
    await cp(path.join(from, GHOSTS_FILE), path.join(to, GHOSTS_FILE)).catch(ifMissing(undefined));
    // The booklet and the preamble give the problems their letters and macros.
    for (const folder of [from, path.join(from, "problems")])
      for (const { file } of await sharedLatexIn(folder)) await cp(path.join(folder, file), path.join(to, file));
    for (const list of ["problems", "problemset"] as const) {
      const found = await readContestFile(from, list, () => undefined);
      if (found !== undefined) await writeFile(path.join(to, found.file), found.text);
    }
  } else {
    text = withProblems(withValue(text, CONTEST_KEYS.finalTests, null), [], (list) => {
      for (const id of list.ids) list.change(id, { type: "leave-out" });
    });
  }
  const libraries = writtenIn(text, CONTEST_KEYS.libraries);
  if (typeof libraries === "string") await cp(path.join(from, libraries), path.join(to, libraries), COPY);
  const rosterFile = path.join(to, ROSTER_FILE);
  const classId = options.classId ?? contest.settings.class;
  if (classId !== undefined) text = withValue(text, CONTEST_KEYS.class, classId);
  else if (roster !== undefined) await writeFile(rosterFile, roster, { mode: 0o600 });
  else await cp(path.join(from, ROSTER_FILE), rosterFile).catch(ifMissing(undefined));
  await writeAtomic(path.join(to, "contest.yaml"), text);
}
