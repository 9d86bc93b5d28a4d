/** A digest of what decides a package's verdicts. It ignores the statement, and the names of the tests. */
import { createHash } from "node:crypto";
import { createReadStream } from "node:fs";
import path from "node:path";
import type { TestGroup } from "../../protocol/model/problem.ts";
import type { ProblemPackage } from "../../problems/packages/index.ts";

export async function judgingDigestOf({ directory, problem }: ProblemPackage): Promise<string> {
  const hash = createHash("sha256").update(
    JSON.stringify([
      problem.type,
      problem.limits,
      problem.validator,
      ...(problem.function ? [problem.function.signature] : []),
      ...(problem.communication ? [problem.communication] : []),
    ]),
  );
  const digestOf = async (file: string): Promise<string> => {
    const own = createHash("sha256");
    for await (const chunk of createReadStream(path.join(directory, file))) own.update(chunk as Buffer);
    return own.digest("hex");
  };
  for (const file of "program" in problem.validator ? problem.validator.program.files : [])
    hash.update(await digestOf(file));
  const add = async ({ scoring, children }: TestGroup): Promise<void> => {
    hash.update(JSON.stringify([scoring, children.length]));
    for (const child of children) {
      if (child.type === "group") await add(child.group);
      else
        for (const file of [child.test.inputFile, child.test.answerFile])
          hash.update(JSON.stringify([await digestOf(file), child.test.validatorArgs]));
    }
  };
  await add(problem.root);
  return hash.digest("hex");
}
