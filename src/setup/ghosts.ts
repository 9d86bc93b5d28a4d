/** Gives a contest's folder the ghosts of a real contest. */
import { readFile, stat } from "node:fs/promises";
import path from "node:path";
import { readContest } from "../../problems/packages/index.ts";
import { isArchive, readStandings, STANDINGS_BYTES_MAX, StandingsError } from "../../problems/standings/index.ts";
import { ifMissing } from "../../system/files/index.ts";
import {
  GhostsError,
  type GhostsFile,
  ghostsFileOf,
  type GhostsReport,
  readGhostsFile,
  reportOn,
  withMatch,
  writeGhostsFile,
} from "../ghosts/index.ts";

/** Reads a file of any format. @throws GhostsError */
export async function ghostsIn(file: string): Promise<GhostsFile> {
  const name = path.basename(file);
  try {
    const found = await stat(file).catch(ifMissing(undefined));
    if (found?.isFile() !== true) throw new StandingsError(found ? "it is not a file" : "there is no such file");
    if (found.size > STANDINGS_BYTES_MAX)
      throw new StandingsError(`it is larger than ${STANDINGS_BYTES_MAX / 2 ** 20} MiB`);
    const bytes = await readFile(file);
    if (!isArchive(bytes)) return ghostsFileOf(readStandings(bytes), name);
    const { standingsOfArchive } = await import("../archive/index.ts");
    return ghostsFileOf(await standingsOfArchive(bytes), name);
  } catch (error) {
    if (!(error instanceof StandingsError)) throw error;
    throw new GhostsError(`${name}: ${error.message}`, { cause: error });
  }
}

/** A problem of the round, and its label in the real contest or null. */
export type GivenMatch = readonly [problem: string, label: string | null];

/** Without `ghosts`, the matches apply to those that the folder has. @throws GhostsError, ContestError */
export async function saveGhosts(
  folder: string,
  ghosts: GhostsFile | undefined,
  matches: readonly GivenMatch[],
): Promise<GhostsReport> {
  const contest = await readContest(folder);
  const before = ghosts ?? (await readGhostsFile(folder));
  if (before === undefined) throw new GhostsError("this contest has no ghosts; import a contest's standings first");
  const file = matches.reduce((each, [problem, label]) => withMatch(each, contest.problems, problem, label), before);
  await writeGhostsFile(folder, file);
  return reportOn(file, contest);
}

/** Null if the folder has none. @throws GhostsError, ContestError */
export async function ghostsOfFolder(folder: string): Promise<GhostsReport | null> {
  const file = await readGhostsFile(folder);
  return file === undefined ? null : reportOn(file, await readContest(folder));
}
