/** Finds the tests of a package that do not fit its function's signature. */
import { readFile } from "node:fs/promises";
import { join } from "node:path";
import { mistakesInTest } from "../../../protocol/model/functions/test-mistakes.ts";
import { testsOf } from "../../../protocol/model/problem.ts";
import type { Warning } from "../errors.ts";
import type { ProblemPackage } from "../model.ts";

export async function mistakesInTests({ directory, problem }: ProblemPackage): Promise<readonly Warning[]> {
  const read = (file: string): Promise<Uint8Array> => readFile(join(directory, file));
  const mistakes: Warning[] = [];
  for (const test of testsOf(problem.root))
    mistakes.push(...mistakesInTest(problem, test, await read(test.inputFile), await read(test.answerFile)));
  return mistakes;
}
