/** Imported checkers and graders in the real sandbox. */
import assert from "node:assert/strict";
import { readFile } from "node:fs/promises";
import path from "node:path";
import { after, test } from "node:test";
import { createWasmSandbox } from "../../../sandbox/wasm/evaluator/index.ts";
import { importProblems } from "../../../src/packages/import/index.ts";
import { readPackage } from "../../../src/packages/index.ts";
import { temporaryDirectory } from "../../support/directories.ts";
import { writeTree } from "../../support/trees.ts";
import { CMS, DMOJ, FPS, HYDRO, TPS } from "./sources.ts";

const sandbox = await createWasmSandbox();
after(async () => await sandbox.close());

const CASES = [
  ["CMS", CMS, ["solution.py AC 100", "half.cpp AC 80"]],
  ["TPS", TPS, ["sum.py AC 100", "small.py WA 40"]],
  ["DMOJ", DMOJ, ["solution.cpp AC 95"]],
  ["Hydro", HYDRO, ["half.py AC 90"]],
  ["FPS", FPS, ["solution1.py AC 1", "solution2.py WA 0"]],
] as const;

for (const [format, files, expected] of CASES) {
  test(`import: ${format}: the solutions get the verdicts and points of the original`, async (t) => {
    const root = await temporaryDirectory(t);
    const { imported } = await importProblems(
      await writeTree(path.join(root, "sum"), files),
      path.join(root, "contest"),
    );
    const { problem, submissions, directory } = await readPackage(imported[0]!.directory);
    const [found, logs]: [string[], string[]] = [[], []];
    for (const {
      files: [file = ""],
      language,
    } of submissions) {
      const name = path.basename(file);
      const sources = [{ name, bytes: new Uint8Array(await readFile(path.join(directory, file))) }];
      const result = await sandbox.judge({
        language: language!,
        sources,
        problem,
        packageDirectory: directory,
        tests: "all",
      });
      found.push(`${name} ${result.verdict} ${result.scoreMicros / 1e6}`);
      logs.push(result.compileLog);
    }
    assert.deepEqual(found, expected, `${found.join(", ")}\n${logs.join("\n")}`);
  });
}
