/** Checks the tests of a function problem. */
import { mistakesInTests } from "../../functions/index.ts";
import type { Report } from "../finding.ts";
import type { PackageSubject } from "../subject.ts";

export async function checkFunctionTests({ package: read, tests }: PackageSubject, report: Report): Promise<void> {
  for (const { file, message } of await mistakesInTests(read)) report("error", "function-test", { file }, message);
  const { problem } = read;
  const exact = tests.find(({ validatorArgs }) => !validatorArgs.some((arg) => arg.startsWith("float_")));
  if (problem.function?.signature.result.scalar === "float" && problem.validator.type === "default" && exact)
    report(
      "warning",
      "tolerance-missing",
      { file: exact.answerFile },
      "has a float, but there is no tolerance: a correct function that rounds differently gets no points",
    );
}
