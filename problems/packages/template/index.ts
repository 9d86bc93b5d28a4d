/**
 * A new contest to start from.
 *
 * ```ts
 * await createContest("my-contest"); // contest.yaml and the problem sum/
 * ```
 */
import { randomUUID } from "node:crypto";
import { mkdir, readdir, writeFile } from "node:fs/promises";
import { basename, dirname, join, resolve } from "node:path";
import { ContestError } from "../errors.ts";
import { contestYaml, presetLines } from "./contest-yaml.ts";
import { sampleProblem } from "./sample-problem.ts";
import type { Example } from "./examples.ts";
import type { Preset } from "../../../protocol/contest/settings/index.ts";
import { FOLDER_ID_FILE, writeFolderId } from "../folder-id.ts";

export { contestYaml, explainedContestYaml, presetLines } from "./contest-yaml.ts";
export { readExample } from "./examples.ts";

/**
 * Writes a commented contest.yaml and a sample problem into a new or empty folder, and returns the files. @throws
 * ContestError if the folder is not empty.
 */
export async function createContest(directory: string, example?: Example, preset?: Preset): Promise<readonly string[]> {
  const present = await readdir(directory).catch((error: NodeJS.ErrnoException) => {
    if (error.code === "ENOENT") return [];
    throw new ContestError(
      "DIKAST_CONTEST_NOT_A_FOLDER",
      "is not a folder that can be written to",
      { file: directory },
      { cause: error },
    );
  });
  if (present.some((name) => !name.startsWith(".git") && name !== FOLDER_ID_FILE)) {
    throw new ContestError("DIKAST_CONTEST_NOT_EMPTY", "the folder is not empty; choose a new one", {
      file: directory,
    });
  }
  const id = basename(resolve(directory))
    .replaceAll(/[^A-Za-z0-9_.-]/g, "-")
    .replace(/^[^A-Za-z0-9]+/, "")
    .slice(0, 64);
  const problem = Object.entries(sampleProblem(randomUUID())).map(([path, text]) => [`sum/${path}`, text] as const);
  const files = [
    [
      "contest.yaml",
      contestYaml(id || "contest", "sample", {
        balloons: "balloons: false",
        ...(preset && presetLines(preset)),
        ...example?.settings,
      }),
    ] as const,
    ...(example?.files ?? problem),
  ];
  for (const [path, text] of files) {
    const file = join(directory, ...path.split("/"));
    await mkdir(dirname(file), { recursive: true });
    await writeFile(file, text, { flag: "wx" });
  }
  await writeFolderId(directory);
  return files.map(([path]) => path);
}
