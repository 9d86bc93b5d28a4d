/** Replaces a problem's test data during a contest by sealing a fixed package. */
import { randomBytes } from "node:crypto";
import path from "node:path";
import { isFolder } from "../../../system/files/index.ts";
import { codec, fromHex, type Hash, manifest, MANIFEST_BYTES_MAX, toHex } from "../../../protocol/model/index.ts";
import { type ContestProblem, readContest, withFeedback } from "../../../problems/packages/index.ts";
import { BundleFiles } from "../bundles/index.ts";
import { packContestProblem } from "../packing/index.ts";
import { requireDockerProblem } from "./docker-problems.ts";
import { OrganizerError } from "./errors.ts";
import type { LockedBundle } from "../../../protocol/model/messages/manifest.ts";
import { withKeptGraders } from "./kept-graders.ts";
import { readSealedProblem } from "./sealed-problem.ts";
import { loadOrganized, type OrganizedContest } from "./organizer.ts";
import { revisedKeyOf, statementKeyOf } from "../../../protocol/model/secrecy.ts";
import type { Manifest, ProblemEntry } from "../../../protocol/model/messages/manifest.ts";
import { PLAIN_JAVASCRIPT_TIME_FACTOR, type Problem } from "../../../protocol/model/problem.ts";
import { supports } from "../../../protocol/model/protocol-versions.ts";

export interface Replacement {
  readonly label: string;
  /** The admin command that applies it to the contest. */
  readonly wish: {
    readonly type: "replace";
    readonly problem: string;
    readonly sealedBundle: Hash;
    readonly package: Hash | null;
    readonly key: string;
    readonly isEarly?: true;
    readonly secretTests?: LockedBundle;
    readonly finalTests?: LockedBundle;
    readonly reason: string;
  };
}

/** Reads the fixed package from the contest folder. `named` is its short name or label. @throws OrganizerError */
export async function replacementOf(
  directory: string,
  named: string,
  reason: string,
  files: BundleFiles,
  /** The sage's data directory. A contest with secret tests needs the root keys that are stored there. */
  dataDirectory?: string,
  /** True before the start, when the command must not give the problem away. */
  isBeforeStart = false,
): Promise<Replacement> {
  const key = toHex(new Uint8Array(randomBytes(32)));
  const organized = dataDirectory === undefined ? undefined : await loadOrganized(dataDirectory);
  const running = organized && codec.decode(manifest, organized.manifest.body, MANIFEST_BYTES_MAX);
  const found = await problemIn(directory, named, running);
  if (running?.deterministic === false) requireDockerProblem(found.package.problem);
  const problem = withTimeLimit(
    withFeedback(found, running?.rules.feedback),
    running?.problems.find(({ id }) => id === found.id)?.expectedCostMs,
  );
  const entry = running?.problems.find(({ id }) => id === problem.id) ?? { rootKeyHash: undefined };
  const hasSecrets = entry.rootKeyHash !== undefined;
  const firstKey = organized?.problemKeys.find((each) => each.problem === problem.id)?.key;
  const root = hasSecrets ? firstKey : undefined;
  const isEarly = isBeforeStart && supports(running ?? {}, "facts");
  if (root === undefined && problem.finalTests !== undefined)
    throw new OrganizerError(
      "DIKAST_CONTEST_INVALID",
      `${problem.label} started without final tests, so it cannot get any now`,
    );
  const before = running?.problems.find(({ id }) => id === problem.id);
  const { function: task, ignoresPrompts } = problem.package.problem;
  const original =
    (task ?? ignoresPrompts) && dataDirectory !== undefined
      ? await originalOf(before, organized, dataDirectory)
      : undefined;
  const kept = withKeptGraders(problem, original, running === undefined || supports(running, "declaredFunctions"));
  // The running contest's level applies, even if the folder now has another.
  const statementKey = revisedKeyOf(running ?? {}, fromHex(key), firstKey && statementKeyOf(firstKey, entry), isEarly);
  if (statementKey === undefined) throw new OrganizerError("DIKAST_FAILURE", "this machine lacks the problem's key");
  const options = { evaluators: running?.evaluators, statementKey };
  const packed = await packContestProblem(kept, root ?? statementKey, files, options);
  const { id, sealedBundle, package: content, secretTests, finalTests } = packed;
  if (before !== undefined && kindOf(before) !== kindOf(packed))
    throw new OrganizerError(
      "DIKAST_CONTEST_INVALID",
      `${problem.label} must keep its kind: whether it is output-only, with how many tests in each group, and its "optimization"`,
    );
  if (sealedBundle === null) throw new OrganizerError("DIKAST_FAILURE", "the package could not be sealed");
  const wish = {
    type: "replace",
    problem: id,
    sealedBundle,
    package: content,
    key,
    reason,
    ...(isEarly && { isEarly }),
    ...(secretTests && { secretTests }),
    ...(finalTests && { finalTests }),
  } as const;
  return { label: problem.label, wish };
}

/** Undefined if it cannot be read: replacing a problem is also the way to repair its bundle. */
async function originalOf(
  entry: ProblemEntry | undefined,
  organized: OrganizedContest | undefined,
  dataDirectory: string,
): Promise<Problem | undefined> {
  const root = organized?.problemKeys.find(({ problem }) => problem === entry?.id)?.key;
  if (entry?.sealedBundle == null || root === undefined) return undefined;
  const chunks = new BundleFiles(path.join(dataDirectory, "bundles")).chunks(entry.sealedBundle);
  return await readSealedProblem(chunks, statementKeyOf(root, entry), dataDirectory).catch(() => undefined);
}

/** The manifest says how the scoreboard reads a problem's verdicts, and it cannot change. */
function kindOf({ outputOnly, optimization }: ProblemEntry): string {
  return JSON.stringify([outputOnly?.groups, optimization]);
}

/** A running contest keeps the default time factors that it started with. */
function factorsOf(running: Manifest | undefined): Parameters<typeof readContest>[1] {
  if (running === undefined) return {};
  if (!supports(running, "defaultFactors") || !running.deterministic) return { defaultFactors: false };
  return supports(running, "nodePrices") ? {} : { javascriptFactor: PLAIN_JAVASCRIPT_TIME_FACTOR };
}

async function problemIn(directory: string, named: string, running: Manifest | undefined): Promise<ContestProblem> {
  if (!(await isFolder(directory)))
    throw new OrganizerError("DIKAST_NO_CONTEST", `the folder ${directory} does not exist`);
  const { problems } = await readContest(path.resolve(directory), factorsOf(running));
  const found = problems.find(({ id, label }) => id === named || label.toLowerCase() === named.toLowerCase());
  if (found === undefined) throw new OrganizerError("DIKAST_NOT_FOUND", `there is no problem ${named} in ${directory}`);
  return found;
}

/**
 * A package without a time limit keeps the one that was measured for the contest, which the manifest records as the
 * expected cost. Measuring again could change it.
 */
function withTimeLimit(found: ContestProblem, measuredMs: number | undefined): ContestProblem {
  const { problem, timeLimitSource } = found.package;
  if (timeLimitSource === "package") return found;
  if (measuredMs === undefined)
    throw new OrganizerError(
      "DIKAST_NO_TIME_LIMIT",
      "this machine does not know the measured time limit; state it in problem.yaml (limits: time_limit)",
    );
  const limited = { ...problem, limits: { ...problem.limits, timeMs: measuredMs } };
  return { ...found, package: { ...found.package, timeLimitSource: "package", problem: limited } };
}
