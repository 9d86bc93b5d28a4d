/** Judges a file as if a submission had printed it. */
import type { TestReport } from "../../sandbox/index.ts";
import { REPLY, REPLY_MARK } from "../../protocol/model/functions/grader-contract.ts";
import { PASS_FAIL_SCORING, type TestCase } from "../../protocol/model/problem.ts";
import type { JudgeResult } from "../../protocol/model/verdict.ts";
import { readInput } from "../../problems/packages/check/index.ts";
import type { ProblemPackage } from "../../problems/packages/index.ts";
import type { Judge } from "./judge.ts";

/** Prints the file that it is given. */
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
  const { includes: _includes, fileIo: _fileIo, languages: _languages, ...rest } = problem;
  // In a container a submission gets no files from a test, but it can read its own sources.
  const asSource = sandbox.profile.sandbox === "docker" && {
    name: "output",
    bytes: await readInput(directory, outputFile),
  };
  const { extraFiles: _extraFiles, ...plain } = test;
  const printed = asSource ? { ...plain, args: [asSource.name] } : { ...plain, args: [name], extraFiles: [outputFile] };
  const limits = asSource ? { ...problem.limits, codeKiB: Number.MAX_SAFE_INTEGER } : problem.limits;
  const root = { id: "", scoring: PASS_FAIL_SCORING, children: [{ type: "test", test: printed }] } as const;
  const returner = problem.function && returnerOf(problem.function.signature.name);
  const source = { name: returner ? "return.py" : "print.js", bytes: new TextEncoder().encode(returner ?? PRINTER) };
  let report: TestReport | undefined;
  const result = await sandbox.judge(
    {
      language: returner ? "python3" : "javascript",
      sources: [source, ...(asSource ? [asSource] : [])],
      problem: { ...rest, limits, type: "pass-fail", root },
      packageDirectory: directory,
      tests: "all",
      verifies: true,
    },
    { signal, onTest: (each) => (report = each) },
  );
  return { result, report };
}

/** A Python function that replies in its grader's place, so that the judge reads the file as it would an answer. */
function returnerOf(name: string): string {
  return `import sys
def ${name}(*_):
    text = open(sys.argv[1], "rb").read()
    sys.stdout.buffer.write(bytes([${[...REPLY_MARK, REPLY.json].join(", ")}]) + len(text).to_bytes(4, "little") + text)
    sys.exit()
`;
}
