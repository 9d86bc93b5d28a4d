/** Keeps problems that the Docker sandbox cannot judge out of a contest that uses it. */
import type { Problem, ProblemEntry } from "../../../protocol/model/index.ts";
import { statementKeyOf, testsKeyOf } from "../../../protocol/model/secrecy.ts";
import { type Contest, dockerRefusal } from "../../../problems/packages/index.ts";
import { BundleFiles } from "../bundles/index.ts";
import type { PackedContest } from "./contest-source.ts";
import { OrganizerError } from "./errors.ts";
import { readSealedProblem } from "./sealed-problem.ts";

/** @throws OrganizerError */
export function requireDockerProblem(problem: Problem): void {
  const refusal = dockerRefusal(problem);
  if (refusal !== undefined) throw new OrganizerError("DIKAST_CONTEST_INVALID", refusal);
}

/** A packed contest's problems are opened for a moment in `dataDirectory`. @throws OrganizerError, BundleError */
export async function requireDockerContest(contest: Contest | PackedContest, dataDirectory: string): Promise<void> {
  if ("entries" in contest) for (const entry of contest.entries) await checkPacked(contest, entry, dataDirectory);
  else for (const { package: read } of contest.problems) requireDockerProblem(read.problem);
}

async function checkPacked({ bundles, keys }: PackedContest, entry: ProblemEntry, parent: string): Promise<void> {
  const tests = entry.finalTests ?? entry.secretTests;
  const [bundle, root] = [tests?.bundle ?? entry.sealedBundle, keys.get(entry.id)];
  if (bundle === null || root === undefined) return;
  const key = tests === undefined ? statementKeyOf(root, entry) : testsKeyOf(root, tests.content);
  requireDockerProblem(await readSealedProblem(new BundleFiles(bundles).chunks(bundle), key, parent));
}
