/** Prints a submission's source, and one of its tests once those are released. */
import type { SubmissionView } from "../../sessions/index.ts";
import type { ApiClient } from "../../src/api/client/index.ts";
import type { ReplyOf } from "../../src/api/operations/index.ts";
import { runOfDetail } from "../../protocol/model/run-description.ts";
import { runText } from "../commands/judging/tried.ts";
import { print, printable, styled } from "./output.ts";
import { noteIfSlow } from "./slow.ts";
import { hinted } from "./command-scope.ts";

type SourceFiles = ReplyOf<"source">["files"];

export function printSource(files: SourceFiles): void {
  for (const { filename, text } of files) {
    print(`\n${styled("bold", printable(filename))}`);
    const lines = printable((text ?? "(not a text file)").replaceAll("\r\n", "\n"))
      .trimEnd()
      .split("\n");
    for (const [index, line] of lines.entries())
      print(`${styled("dim", `${index + 1}`.padStart(4))}  ${line}`.trimEnd());
  }
}

export function printTestDetail(detail: ReplyOf<"test-detail">["detail"], files: SourceFiles): void {
  const sources = files.map(({ filename, text }) => ({ name: filename, bytes: Buffer.from(text ?? "") }));
  print(`\n${runText(runOfDetail(detail), { name: printable(detail.test), sources })}`);
}

/** Prints the source, and the first test that failed. It prints nothing until the tests are released. */
export async function printForUpsolving(api: ApiClient, view: SubmissionView): Promise<void> {
  if (!(await api.call("practice", {})).testsReleased || view.language === "text") return;
  const { files } = await api.call("source", { submission: view.submission });
  printSource(files);
  const detail = await failedTestOf(api, view);
  if (detail === undefined) return;
  printTestDetail(detail, files);
  print(hinted("\nFor the whole of every test, run: dikast problems --download DIR --all-tests"));
}

async function failedTestOf(
  api: ApiClient,
  { submission, verdict, tests }: SubmissionView,
): Promise<ReplyOf<"test-detail">["detail"] | undefined> {
  const test = tests?.find((each) => each.verdict !== "AC")?.id;
  if (test !== undefined) return (await api.call("test-detail", { submission, test, explain: true })).detail;
  // An accepted solution may have failed a subtask, unless its list shows that it passed the hidden tests.
  const isListed = tests?.some(({ id }) => !id.startsWith("sample/")) === true;
  if (verdict === null || verdict === "CE" || verdict === "JE" || (verdict === "AC" && isListed)) return undefined;
  // At a secret level only the samples are listed, so the node runs the tests again.
  const search = api.call("failed-test", { submission });
  const { failed } = await noteIfSlow("looking for the first failed test …", search);
  return failed === null ? undefined : { ...failed.detail, test: failed.detail.test || `test ${failed.number}` };
}
