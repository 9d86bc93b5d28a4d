/** Decides which contest in a data directory a sage serves, and in which folder. */
import path from "node:path";
import { statOf } from "../../../system/files/index.ts";
import { CONTEST_SETTINGS } from "../../../protocol/contest/settings/index.ts";
import { openManifest } from "../../../protocol/model/index.ts";
import { contestsIn, contestsNamed, freePlace, type Invite, placeOfContest } from "../../../src/node/config/index.ts";
import { fastVerifier } from "../../../src/node/identity/index.ts";
import { loadOrganized } from "../../../src/node/organizer/index.ts";
import { readContest } from "../../../problems/packages/index.ts";
import { contestNamed, contestToResume } from "../../support/contests.ts";

export interface SageFolder {
  readonly directory: string;
  /** The absolute path of the contest's source. Null if none was given, or if the contest was chosen by name. */
  readonly source: string | null;
}

export interface SageChoice {
  /** A folder or file; or a contest of this data directory, by name or id. */
  readonly contest: string | undefined;
  readonly joined: Invite | undefined;
  /** Create another contest from a folder that already has one. */
  readonly isNew: boolean;
}

export async function sageFolder(root: string, { contest, joined, isNew }: SageChoice): Promise<SageFolder> {
  if (joined !== undefined) return { directory: placeOfContest(root, joined.contest), source: null };
  const served = contestsIn(root).filter(({ role }) => role === "sage");
  if (contest === undefined) return { directory: contestToResume(served)?.directory ?? root, source: null };
  const source = path.resolve(contest);
  const found = await statOf(source);
  if (found === undefined) {
    const [named, other] = contestsNamed(root, contest).filter(({ role }) => role === "sage");
    // This throws, and lists the contests that have the name.
    if (other !== undefined) contestNamed(root, contest);
    if (named !== undefined) return { directory: named.directory, source: null };
  }
  const fresh = { directory: freePlace(root, path.parse(source).name), source };
  if (isNew) return fresh;
  const same = served.find((each) => each.source === source);
  if (same !== undefined) return { directory: same.directory, source };
  // The folder may have been moved or copied, or an older version may not have recorded it.
  const name = found?.isDirectory() === true ? await nameIn(source) : undefined;
  for (const { directory, source: from } of served) {
    const isIt = name === undefined ? from === null : (await nameOf(directory)) === name;
    if (isIt && !(await isNamesake(name, source, from ?? null))) return { directory, source };
  }
  return fresh;
}

/**
 * `contest new` gives every contest the same name. So `week2` is not a copy of `week1` just because neither has been
 * renamed. If `week1` is gone, it may have been moved.
 */
async function isNamesake(name: string | undefined, source: string, from: string | null): Promise<boolean> {
  if (name !== CONTEST_SETTINGS.name.initial || from === null) return false;
  return path.basename(from) !== path.basename(source) && (await statOf(from)) !== undefined;
}

async function nameIn(folder: string): Promise<string | undefined> {
  return await readContest(folder).then(
    ({ name }) => name,
    () => undefined,
  );
}

async function nameOf(directory: string): Promise<string | undefined> {
  const organized = await loadOrganized(directory).catch(() => undefined);
  return organized && openManifest(fastVerifier, organized.contest, organized.manifest)?.name;
}
