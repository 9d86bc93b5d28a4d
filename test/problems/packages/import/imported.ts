/** Imports a tree of files, and describes the result briefly. */
import { readFile } from "node:fs/promises";
import path from "node:path";
import type { TestContext } from "node:test";
import { importProblems } from "../../../../problems/packages/import/index.ts";
import { temporaryDirectory } from "../../../support/directories.ts";
import { type Tree, writeTree } from "../../../support/trees.ts";

export async function importTree(t: TestContext, files: Tree, options = {}) {
  const root = await temporaryDirectory(t);
  const source = await writeTree(path.join(root, "sum"), files);
  const result = await importProblems(source, path.join(root, "contest"), options);
  const first = result.imported[0]!;
  const summary = first.summary!;
  const numberOf = (name: string) => summary.groups.findIndex((group) => group.name === name) + 1;
  return {
    ...result,
    root,
    summary,
    directory: first.directory,
    /** `40/2>1` is a group of 40 points and 2 tests that requires group 1. A `+` marks tests that count alone. */
    groups: summary.groups
      .map(({ points, tests, scoring, requires }) =>
        [`${points}/${tests}${scoring === "sum" && tests > 1 ? "+" : ""}`, ...requires.map(numberOf)].join(">"),
      )
      .join(" "),
    warnings: first.warnings.join("\n"),
    text: async (file: string) => await readFile(path.join(first.directory, file), "utf8"),
  };
}

/** A test for each name. `#` in the two patterns stands for it. */
export function testsNamed(names: string, input = "#.in", answer = "#.out"): Record<string, string> {
  return Object.fromEntries(
    names.split(" ").flatMap((name, index) => [
      [input.replace("#", name), `${index} 1\n`],
      [answer.replace("#", name), `${index + 1}\n`],
    ]),
  );
}
