/** Writes a problem's tests into a folder, once the organizer has released them. */
import { mkdir, writeFile } from "node:fs/promises";
import path from "node:path";
import { testsOf } from "../../../protocol/model/problem.ts";
import { readPackageFile } from "../../../sandbox/judging/index.ts";
import type { ServiceNode } from "./node-info.ts";
import { testsHidden } from "./test-detail.ts";

/** Writes `sample/1.in`, `secret/1.ans` and so on, and returns the number of tests. @throws ApiError */
export async function exportTests(
  { practice }: ServiceNode,
  problem: string,
  directory: string,
  signal: AbortSignal,
): Promise<number> {
  if (!practice.areTestsReleased()) throw testsHidden();
  const opened = await practice.judge.use(problem, signal);
  try {
    const tests = testsOf(opened.problem.root);
    for (const { id, inputFile, answerFile } of tests) {
      // The id comes from the organizer, so it must not be able to name another folder.
      const stem = path.join(directory, ...id.split("/").map((part) => part.replaceAll(/^\.|[\\:]/g, "_")));
      await mkdir(path.dirname(stem), { recursive: true });
      for (const [extension, file] of Object.entries({ in: inputFile, ans: answerFile })) {
        signal.throwIfAborted();
        if (file !== "") await writeFile(`${stem}.${extension}`, await readPackageFile(opened.directory, file));
      }
    }
    return tests.length;
  } finally {
    opened.release?.();
  }
}
