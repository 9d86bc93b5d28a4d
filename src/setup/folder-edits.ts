/** Changes to a contest's folder that several steps of the setup need. `reading` is what was last read from it. */
import { mkdtemp, readdir, rm } from "node:fs/promises";
import path from "node:path";
import { adoptRoster, adoptSettings, type Found, placePackages } from "./import-packages.ts";
import { namedProblems, type ProblemList, statedProblems, withProblems } from "./problem-list.ts";
import type { Reading } from "./reading.ts";
import { editSettings } from "./settings.ts";
import { CONTEST_PROBLEMS_MAX, lostLabels } from "../../problems/packages/index.ts";
import { presetOf } from "../../protocol/contest/settings/index.ts";
import { settingsIn } from "./settings.ts";
import { SetupError } from "./errors.ts";
import { type PackageSource, writePackage } from "./library.ts";
import { freeId } from "./write-problem.ts";

/** Short names are public from registration on, so they must not repeat the titles. */
export const NEUTRAL_NAME = "problem";

/** The ids of the problems, even if contest.yaml lists none or has errors. */
export function idsOf({ text, packages, contest }: Reading): readonly string[] {
  const listedIds = namedProblems(text)?.map(({ id }) => id);
  return (
    listedIds ?? contest?.problems.map(({ id }) => id) ?? packages.map(({ directory }) => path.basename(directory))
  );
}

/** Edits the list of problems in contest.yaml. */
export async function editProblemList(
  folder: string,
  reading: Reading,
  edit: (list: ProblemList) => void,
): Promise<void> {
  const ids = idsOf(reading);
  const stated = await statedProblems(folder);
  await editSettings(folder, (text) => withProblems(text, ids, edit, stated));
}

/** Adds copies of the library's packages to the contest. @throws SetupError */
export async function addCopies(folder: string, reading: Reading, sources: readonly PackageSource[]): Promise<void> {
  if (idsOf(reading).length + sources.length > CONTEST_PROBLEMS_MAX)
    throw new SetupError("DIKAST_TOO_MANY", `a contest has at most ${CONTEST_PROBLEMS_MAX} problems`);
  const taken = [...idsOf(reading), ...(await readdir(folder))];
  const packages = new Map<string, string>();
  const scratch = await mkdtemp(path.join(folder, ".work-"));
  try {
    for (const source of sources) {
      const id = freeId(NEUTRAL_NAME, [...taken, ...packages.keys()]);
      await writePackage(source, path.join(scratch, id));
      packages.set(id, path.join(scratch, id));
    }
    await placePackages({ packages }, folder);
  } finally {
    await rm(scratch, { recursive: true, force: true });
  }
  await editProblemList(folder, reading, (list) => {
    for (const id of packages.keys()) list.add(id);
  });
}

/** Moves an upload's packages into the contest, with its settings if the contest is new. Returns remarks. */
export async function addUpload(folder: string, reading: Reading, upload: Found): Promise<string[]> {
  const remarks = [...upload.remarks];
  // The upload has a contest.yaml of its own.
  if (upload.contest !== undefined) {
    // A contest with a preset, such as a lesson or an exam, is never new: it must not lose its class and its rules.
    const preset = presetOf(settingsIn(reading.text)?.settings ?? {});
    const isNew = reading.packages.length === 0 && namedProblems(reading.text) === undefined && preset === undefined;
    if (isNew) await adoptSettings(upload.contest, folder, reading.text);
    remarks.push(
      isNew
        ? "the settings were taken from the uploaded contest.yaml, except the name"
        : "the uploaded contest.yaml was ignored, because this contest already has its own settings",
      ...(await adoptRoster(upload.contest, folder)),
    );
  }

  await placePackages(upload, folder);
  await editProblemList(folder, reading, (list) => {
    for (const problem of upload.listed) list.add(problem.id, problem);
  });
  remarks.push(...(await lostLabels(folder, upload.listed)));
  return remarks;
}
