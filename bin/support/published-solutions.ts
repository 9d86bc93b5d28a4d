/** Adds a contest folder's reference solutions and editorials to an archive. */
import { packageMaterials, setMaterials } from "../../src/archive/index.ts";
import { readContest } from "../../problems/packages/index.ts";
import { CommandError } from "./output.ts";
import { withPackageFolder } from "./package-source.ts";
import { withSignedIds } from "../../protocol/model/swapped-problems.ts";
import { withSwappedPackages } from "../../src/node/organizer/index.ts";

/** Returns the archive's new size in bytes. @throws CommandError, PackageError */
export async function publishSolutions(archive: string, contest: string, dataDirectory?: string): Promise<number> {
  return await withPackageFolder(contest, async (folder) => {
    const read = await readContest(folder);
    const { problems } = dataDirectory === undefined ? read : await withSwappedPackages(read, dataDirectory);
    return await setMaterials(archive, async function* (id, signed) {
      const directory = withSignedIds(problems, signed).find((problem) => problem.id === id)?.package.directory;
      if (directory === undefined)
        throw new CommandError(
          "DIKAST_UNKNOWN_PROBLEM",
          `${contest} has no problem "${id}", so the archive was written without solutions`,
        );
      yield* packageMaterials(directory);
    });
  });
}
