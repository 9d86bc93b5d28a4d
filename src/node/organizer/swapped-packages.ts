/** Finds the packages that a contest's editorials and reference solutions come from. */
import { type Contest, type ContestProblem, readContest } from "../../../problems/packages/index.ts";
import { withSignedIds } from "../../../protocol/model/swapped-problems.ts";
import { isFolder } from "../../../system/files/index.ts";
import { OrganizerError } from "./errors.ts";
import { hostedProblems } from "./hosted-problems.ts";
import { REPLACED_FILE } from "./swapping.ts";

/**
 * A folder's problems as the contest has them now. If a package was swapped in from elsewhere, the folder still holds
 * the old one, whose editorial does not fit. @throws OrganizerError
 */
export async function withSwappedPackages(folder: Contest, dataDirectory: string): Promise<Contest> {
  const replaced = new Map(Object.entries(REPLACED_FILE.read(dataDirectory) ?? {}));
  const problems: ContestProblem[] = [];
  for (const problem of withSignedIds(folder.problems, await hostedProblems(dataDirectory))) {
    const { shortName, directory } = replaced.get(problem.id) ?? {};
    if (directory === undefined || shortName === problem.package.problem.id) {
      problems.push(problem);
      continue;
    }
    const [swapped] = (await isFolder(directory)) ? (await readContest(directory)).problems : [];
    if (swapped === undefined)
      throw new OrganizerError(
        "DIKAST_NOT_FOUND",
        `problem ${problem.label} was swapped for ${directory}, which is gone; put that package in its place in ${folder.directory}`,
      );
    problems.push({ ...swapped, id: problem.id, label: problem.label });
  }
  return { ...folder, problems };
}
