/** The programs that judge submissions must compile. */
import { compileJudgingPrograms, type GenerationOptions } from "../../generate/index.ts";
import type { ProblemPackage } from "../../model.ts";
import { type Finding, Findings } from "../finding.ts";
import type { CheckOptions } from "../subject.ts";

/** `prefix` is prepended to the findings' file names. */
export async function checkCompiling(
  read: ProblemPackage,
  generation: GenerationOptions,
  { sandbox }: CheckOptions,
  prefix: string,
): Promise<readonly Finding[]> {
  // The fake sandbox has scripts instead of programs.
  if (sandbox === "fake") return [];
  const found = new Findings(prefix);
  for (const { severity, message, ...position } of await compileJudgingPrograms(read, generation)) {
    if (sandbox !== "docker") found.report(severity, "checker-compile", position, message);
    else
      found.report(
        "warning",
        "checker-compile",
        position,
        `in the embedded sandbox, ${message}; --verify tries it in Docker`,
      );
  }
  return found.list();
}
