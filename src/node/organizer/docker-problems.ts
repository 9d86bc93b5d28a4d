/** Keeps problems that the Docker sandbox cannot judge out of a contest that uses it. */
import { mkdtemp, readFile, rm } from "node:fs/promises";
import path from "node:path";
import type { Problem, ProblemEntry } from "../../model/index.ts";
import { statementKeyOf, testsKeyOf } from "../../model/secrecy.ts";
import { type Contest, dockerRefusal } from "../../packages/index.ts";
import { BundleFiles } from "../bundles/index.ts";
import { openSealed, PROBLEM_FILE } from "../packing/index.ts";
import type { PackedContest } from "./contest-source.ts";
import { OrganizerError } from "./errors.ts";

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
  const work = await mkdtemp(path.join(parent, ".checked-"));
  try {
    const folder = path.join(work, "problem");
    await openSealed(new BundleFiles(bundles).chunks(bundle), key, folder);
    requireDockerProblem(JSON.parse(await readFile(path.join(folder, PROBLEM_FILE), "utf8")) as Problem);
  } finally {
    await rm(work, { recursive: true, force: true });
  }
}
