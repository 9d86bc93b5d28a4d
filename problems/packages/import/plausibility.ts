/** Looks for signs that a problem was misread, whatever its format. */
import { stat } from "node:fs/promises";
import { formatMs } from "../../../protocol/model/format.ts";
import type { Problem } from "../../../protocol/model/problem.ts";
import { listed } from "../leftovers.ts";
import { type Content, type Draft, unsupported } from "./draft.ts";
import { bytesOf } from "./write.ts";

/** Limits outside these ranges are usually in another unit than the format's. */
const USUAL_TIME_MS = { min: 50, max: 60_000 };
const USUAL_MEMORY_MIB = { min: 8, max: 16_384 };
/** A shorter limit was usually fitted closely to the jury's solution on the jury's machine. */
const PORTABLE_TIME_MS_MIN = 200;
/** A longer file is not just a line end or two. */
const BLANK_BYTES_MAX = 16;

const SAYS_INTERACTIVE =
  /this is an interactive (?:problem|task)|это интерактивная задача|[為为是道](?:互動題|交互题)/i;

/** For a problem without an interactor. Juries often add theirs to the judge by hand, so a repository lacks it. */
export function missingInteractor(file: string, statement: string): string[] {
  if (!SAYS_INTERACTIVE.test(statement)) return [];
  return [`${file} says that the problem is interactive, but it has no interactor`];
}

export function hasInteractor({ validator, communication }: Problem): boolean {
  return validator.type === "interactive" || communication !== undefined;
}

/** @throws PackageError if the problem cannot give the scores that it gives in its own judge. */
export async function checkPlausibility(draft: Draft, position: string): Promise<void> {
  const { timeMs, memoryMiB } = draft;
  if (timeMs !== undefined && (timeMs < USUAL_TIME_MS.min || timeMs > USUAL_TIME_MS.max))
    draft.warn(`the time limit of ${formatMs(timeMs)} is implausible; check its unit, and correct it in problem.yaml`);
  else if (timeMs !== undefined && timeMs < PORTABLE_TIME_MS_MIN)
    draft.warn(
      `correct solutions may exceed the short time limit of ${formatMs(timeMs)} here; put one in submissions/accepted/ and run "dikast verify"`,
    );
  if (memoryMiB !== undefined && (memoryMiB < USUAL_MEMORY_MIB.min || memoryMiB > USUAL_MEMORY_MIB.max))
    draft.warn(
      `the memory limit of ${Math.ceil(memoryMiB)} MiB is implausible; check its unit, and correct it in problem.yaml`,
    );
  for (const { name, points, tests } of draft.subtasks) {
    if (tests.length > 0) continue;
    if (points > 0) unsupported(`the subtask "${name}" is worth ${points} points but has no tests`, position);
    draft.warn(`the subtask "${name}" is left out: it has no tests`);
  }
  if (draft.subtasks.length > 0 && draft.subtasks.every(({ points }) => points === 0))
    draft.warn("no test is worth any points; set max_score in the test_group.yaml files below data/secret");
  await checkAnswers(draft, position);
}

async function checkAnswers(draft: Draft, position: string): Promise<void> {
  const tests = draft.allTests;
  if (draft.checker !== undefined || draft.communication !== undefined || tests.length === 0) return;
  const blank: string[] = [];
  for (const { name, answer } of tests) if (await isBlank(answer)) blank.push(name);
  if (blank.length === tests.length)
    unsupported(
      "every answer is empty and there is no checker, so a program that prints nothing would be accepted",
      position,
    );
  if (blank.length > 0) draft.warn(`these tests have an empty answer: ${listed([...new Set(blank)])}`);
}

async function isBlank(content: Content): Promise<boolean> {
  const isFile = typeof content === "object" && "tree" in content;
  if (isFile && (await stat(await content.tree.fileToImport(content.path))).size > BLANK_BYTES_MAX) return false;
  return (await bytesOf(content)).toString("latin1").trim() === "";
}
