/** A replaced problem keeps the code that runs with its submissions, so a contest never mixes that of two releases. */
import { formatSignature } from "../../../protocol/model/functions/signature.ts";
import type { Problem } from "../../../protocol/model/index.ts";
import type { ContestProblem } from "../../../problems/packages/index.ts";
import { OrganizerError } from "./errors.ts";

/**
 * @param original the problem as the contest began with it.
 * @param knowsNewGraders whether every judge of the contest can use this release's graders.
 * @throws OrganizerError
 */
export function withKeptGraders(
  found: ContestProblem,
  original: Problem | undefined,
  knowsNewGraders: boolean,
): ContestProblem {
  const { endsWithInput, function: task, ...rest } = found.package.problem;
  const keepsLauncher = !knowsNewGraders || (original?.ignoresPrompts === true && original.endsWithInput !== true);
  const kept = original?.function;
  const keepsGraders =
    task !== undefined && (!knowsNewGraders || (kept !== undefined && kept.version !== task.version));
  if (keepsGraders && original === undefined)
    throw new OrganizerError(
      "DIKAST_FAILURE",
      `this machine cannot read the original ${found.label}, whose graders must be kept; run \`dikast repair\``,
    );
  if (keepsGraders && (kept === undefined || formatSignature(kept.signature) !== formatSignature(task.signature)))
    throw new OrganizerError(
      "DIKAST_CONTEST_INVALID",
      `${found.label} cannot ${kept === undefined ? "become a function problem" : "get another signature"}, because an earlier version of dikast created this contest`,
    );
  const used = keepsGraders ? kept : task;
  const problem = {
    ...rest,
    ...(used && { function: used }),
    ...(endsWithInput && !keepsLauncher && { endsWithInput }),
  };
  return { ...found, package: { ...found.package, problem } };
}
