/** Adds a contest folder's reference solutions and editorials to an archive. */
import { MATERIAL_FILE_BYTES_MAX, setMaterials } from "../../src/archive/index.ts";
import { readContest, scanPackage } from "../../src/packages/index.ts";
import { CommandError } from "./output.ts";
import { withPackageFolder } from "./package-source.ts";

/** The folders of a package that become public. The legacy format has its editorial beside the statement. */
const PUBLISHED = ["submissions/accepted", "solution"];
const LEGACY_EDITORIAL = /^problem_statement\/solution(\.[\w-]+)?\.(tex|md|pdf)$/;

/** Returns the archive's new size in bytes. @throws CommandError, PackageError */
export async function publishSolutions(archive: string, contest: string): Promise<number> {
  return await withPackageFolder(contest, async (folder) => {
    const { problems } = await readContest(folder);
    return await setMaterials(archive, async function* (id) {
      const directory = problems.find((problem) => problem.id === id)?.package.directory;
      if (directory === undefined)
        throw new CommandError(
          "DIKAST_UNKNOWN_PROBLEM",
          `${contest} has no problem "${id}", so the archive was written without solutions`,
        );
      const tree = await scanPackage(directory);
      const editorials = tree.below("problem_statement").filter(({ path }) => LEGACY_EDITORIAL.test(path));
      for (const { path } of [...PUBLISHED.flatMap((each) => tree.below(each)), ...editorials]) {
        const published = path.replace(/^problem_statement\//, "solution/");
        yield { path: published, bytes: await tree.read(path, MATERIAL_FILE_BYTES_MAX) };
      }
    });
  });
}
