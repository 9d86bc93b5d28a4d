/** Checks a contest that is judged in Docker, or that names a language which needs it. */
import { basename } from "node:path";
import { LANGUAGE_TABLE } from "../../../../protocol/model/language-table.ts";
import type { Contest } from "../../contest-model.ts";
import { dockerRefusal } from "../../docker-support.ts";
import type { Report } from "../finding.ts";
import type { CheckOptions } from "../subject.ts";

export function checkForDocker(
  contest: Contest,
  lineOf: (...keys: readonly string[]) => number | undefined,
  { sandbox }: CheckOptions,
  report: Report,
): void {
  const needing = contest.languages?.map((id) => LANGUAGE_TABLE[id]).find((each) => each.sandbox === "docker");
  const refuse = (file: string, line: number | undefined, message: string): void => {
    if (sandbox === "docker") report("error", "docker-unsupported", { file, line }, message);
    // The embedded sandbox would run the contest without that language.
    else if (needing)
      report("warning", "docker-unsupported", { file, line }, `${needing.name} needs Docker, but ${message}`);
  };
  const { rankBy, tieBreak } = contest.settings;
  const measured = rankBy !== "penalty" ? "rank_by" : tieBreak !== "none" ? "tie_break" : undefined;
  if (measured !== undefined) {
    const line = lineOf(measured, measured.replace("_", "-"));
    refuse("contest.yaml", line, `the Docker sandbox does not give the exact figures that "${measured}" needs`);
  }
  for (const { directory, problem } of contest.problems.map((each) => each.package)) {
    const refusal = dockerRefusal(problem);
    const folder = directory === contest.directory ? "" : `${basename(directory)}/`;
    if (refusal !== undefined) refuse(`${folder}problem.yaml`, undefined, refusal);
  }
}
