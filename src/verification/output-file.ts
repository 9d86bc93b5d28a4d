/**
 * Judges a file as if a submission had printed it.
 *
 * A checker runs only as part of judging, so a small program that prints the file is judged on that one test. If the
 * problem asks for a function, a function takes that program's place.
 */
import type { TestReport } from "../../sandbox/index.ts";
import { REPLY, REPLY_MARK } from "../../protocol/model/functions/grader-contract.ts";
import { PASS_FAIL_SCORING, type TestCase } from "../../protocol/model/problem.ts";
import type { JudgeResult } from "../../protocol/model/verdict.ts";
import { readInput } from "../../problems/packages/check/index.ts";
import type { ProblemPackage } from "../../problems/packages/index.ts";
import type { Judge } from "./judge.ts";

/** A program that prints the file that its argument names. */
const PRINTER = 'process.stdout.write(require("fs").readFileSync(process.argv[2]));\n';

/** `outputFile` is relative to the package. There is no report if the checker fails. */
export async function judgeOutputFile(
  { problem, directory }: Pick<ProblemPackage, "problem" | "directory">,
  test: TestCase,
  outputFile: string,
  sandbox: Judge,
  signal: AbortSignal,
): Promise<{ readonly result: JudgeResult; readonly report: TestReport | undefined }> {
  const name = outputFile.slice(outputFile.lastIndexOf("/") + 1);
  // The printer must not be subject to the problem's included code, file input and output, or choice of languages.
  const { includes: _includes, fileIo: _fileIo, languages: _languages, ...plainProblem } = problem;

  // In a container a submission gets no files from a test, but it can read its own sources.
  const outputAsSource = sandbox.profile.sandbox === "docker" && {
    name: "output",
    bytes: await readInput(directory, outputFile),
  };
  const { extraFiles: _extraFiles, ...plainTest } = test;
  const printingTest = outputAsSource
    ? { ...plainTest, args: [outputAsSource.name] }
    : { ...plainTest, args: [name], extraFiles: [outputFile] };
  const limits = outputAsSource ? { ...problem.limits, codeKiB: Number.MAX_SAFE_INTEGER } : problem.limits;
  const root = { id: "", scoring: PASS_FAIL_SCORING, children: [{ type: "test", test: printingTest }] } as const;

  const returner = problem.function && returnerOf(problem.function.signature.name);
  const source = { name: returner ? "return.py" : "print.js", bytes: new TextEncoder().encode(returner ?? PRINTER) };
  let report: TestReport | undefined;
  const result = await sandbox.judge(
    {
      language: returner ? "python3" : "javascript",
      sources: [source, ...(outputAsSource ? [outputAsSource] : [])],
      problem: { ...plainProblem, limits, type: "pass-fail", root },
      packageDirectory: directory,
      tests: "all",
      verifies: true,
    },
    { signal, onTest: (testReport) => (report = testReport) },
  );
  return { result, report };
}

/**
 * A Python function that sends the file to the judge as its return value. It writes the reply that the grader (the code
 * that calls a contestant's function) would write: a mark, the type, the length and the JSON text.
 */
function returnerOf(name: string): string {
  return `import sys
def ${name}(*_):
    text = open(sys.argv[1], "rb").read()
    sys.stdout.buffer.write(bytes([${[...REPLY_MARK, REPLY.json].join(", ")}]) + len(text).to_bytes(4, "little") + text)
    sys.exit()
`;
}
