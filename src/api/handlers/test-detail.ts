/** One test of a submission, with its input and answer. Browsers load this file too. */
import type { SubmissionView } from "../../../sessions/index.ts";
import type { SourceFile } from "../../../protocol/model/index.ts";
import { inspectTest, type LocalJudge, type TestDetail } from "../../node/practice/queue/index.ts";
import { ApiError } from "../client/errors.ts";

export interface TestDetailReply {
  readonly type: "test-detail";
  readonly detail: TestDetail;
}

export function testsHidden(): ApiError {
  return new ApiError("DIKAST_TESTS_HIDDEN", "the tests are hidden until the contest is over and they are released");
}

/**
 * Runs the submission again on this machine. The caller has checked that the user may see the test. @throws ApiError
 */
export async function testDetailOf(
  judge: LocalJudge,
  { problem, language }: Pick<SubmissionView, "problem" | "language">,
  files: readonly SourceFile[],
  test: string,
  signal: AbortSignal,
  explains = false,
): Promise<TestDetailReply> {
  const sources = files.map(({ filename, source }) => ({ name: filename, bytes: source }));
  const opened = await judge.use(problem, signal);
  try {
    const detail = await inspectTest(await judge.sandbox(), opened, { language, sources }, test, signal, explains);
    if (detail === undefined) throw new ApiError("DIKAST_NOT_FOUND", "the submission cannot be run on that test");
    return { type: "test-detail", detail };
  } finally {
    opened.release?.();
  }
}
