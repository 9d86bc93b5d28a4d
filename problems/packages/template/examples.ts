/** The example problems that come with dikast, one of each kind. */
import { randomUUID } from "node:crypto";
import { readdir, readFile } from "node:fs/promises";
import path from "node:path";
import { ContestError } from "../errors.ts";

/** What an example needs in contest.yaml to show its point. */
const SETTINGS: Readonly<Record<string, Readonly<Record<string, string>>>> = {
  optimization: { final_tests: "final_tests: [final]" },
  fastest: { rank_by: "rank_by: time" },
  all: { final_tests: "final_tests: [final]", tie_break: "tie_break: time" },
};

export interface Example {
  /** Lines of contest.yaml, by key. */
  readonly settings: Readonly<Record<string, string>>;
  readonly files: readonly (readonly [path: string, content: string | Uint8Array])[];
}

/** `name` is one of the folders in `directory`, or `all`. @throws ContestError if there is no such example. */
export async function readExample(directory: string, name: string): Promise<Example> {
  const folders = (await readdir(directory, { withFileTypes: true })).filter((entry) => entry.isDirectory());
  const known = folders.map((entry) => entry.name).toSorted();
  const ids = known.filter((id) => name === "all" || id === name);
  if (ids.length === 0)
    throw new ContestError(
      "DIKAST_CONTEST_PROBLEM_MISSING",
      `there is no such example; choose ${known.join(", ")} or all`,
      { file: name },
    );
  const files: [string, string | Uint8Array][] = [];
  for (const id of ids)
    for (const entry of await readdir(path.join(directory, id), { recursive: true, withFileTypes: true })) {
      if (!entry.isFile()) continue;
      const file = path.join(entry.parentPath, entry.name);
      const bytes = await readFile(file);
      // The copy becomes a problem of its own.
      const content =
        entry.name === "problem.yaml" ? String(bytes).replace(/^uuid: .*/m, `uuid: ${randomUUID()}`) : bytes;
      files.push([path.relative(directory, file).replaceAll(path.sep, "/"), content]);
    }
  const problems = ids.map((id, index) => `\n  - id: ${id}\n    label: ${String.fromCharCode(65 + index)}`).join("");
  return { settings: { ...SETTINGS[name], problems: `problems:${problems}` }, files };
}
