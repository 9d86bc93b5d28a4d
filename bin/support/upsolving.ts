/** Prints a submission's source, and one of its tests once those are released. */
import type { SubmissionView } from "../../sessions/index.ts";
import type { ApiClient } from "../../src/api/client/index.ts";
import type { ReplyOf } from "../../src/api/operations/index.ts";
import { explanationText } from "../commands/judging/explanation.ts";
import { beginning, printFailed } from "../commands/judging/tried.ts";
import { print, printable, styled, verdictText } from "./output.ts";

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
  const { test, verdict, input, checkerMessage, explanation } = detail;
  const label = `${printable(test)}: `;
  print(`\n${styled("bold", label)}${verdictText(verdict)}\n\n${label}input\n${beginning(input)}`.trimEnd());
  const { explanation: _explanation, ...run } = detail;
  printFailed({ ...run, sample: null, cut: detail.truncated, remark: checkerMessage || null }, label);
  const sources = files.map(({ filename, text }) => ({ name: filename, bytes: Buffer.from(text ?? "") }));
  if (explanation?.cause != null) print(`\n${explanationText(explanation, sources).trimEnd()}`);
}

/** Prints the source, and the first test that failed. It prints nothing until the tests are released. */
export async function printForUpsolving(
  api: ApiClient,
  { submission, tests, language }: SubmissionView,
): Promise<void> {
  if (!(await api.call("practice", {})).testsReleased || language === "text") return;
  const { files } = await api.call("source", { submission });
  printSource(files);
  const test = tests?.find(({ verdict }) => verdict !== "AC")?.id;
  if (test === undefined) return;
  printTestDetail((await api.call("test-detail", { submission, test, explain: true })).detail, files);
  print("\nFor the whole of every test, run: dikast problems --download DIR --all-tests");
}
