/**
 * Packs one problem of a contest into encrypted bundles, and returns its entry for the manifest (the signed rules).
 *
 * A problem has up to three parts: the shared one that every contestant opens at the start, the secret tests that only
 * trusted judges get, and the final tests that run after the end. Their keys are derived from one root key. Points and
 * scores are in millionths (micros), because nothing signed may hold a fraction.
 */
import type { Manifest, Problem, ProblemEntry } from "../../../protocol/model/index.ts";
import { LANGUAGES } from "../../../protocol/model/language.ts";
import { BALLOON_COLOUR, type PublicBundle } from "../../../protocol/model/messages/manifest.ts";
import { type BundlePlan, NO_WORST_SCORE, PackageError } from "../../../problems/packages/bundle/index.ts";
import type { ContestProblem } from "../../../problems/packages/index.ts";
import { type BundleSink, packLocked, type PackOptions, packProblem, planOf } from "./packing.ts";
import { hashOf } from "../../../protocol/model/hashing.ts";
import {
  isSecretLevel,
  namedSourceKeys,
  SEALING_OVERHEAD_BYTES,
  statementKeyOf,
} from "../../../protocol/model/secrecy.ts";
import { partsOf, type ProblemPart, withoutHiddenTests } from "./secret-parts.ts";
import { SOURCE_BYTES_MAX, SUBMITTED_BYTES_MAX } from "../../../protocol/model/messages/evaluation.ts";
import { answerGroupSizes } from "../../../protocol/model/answers.ts";
import { neutralTitle, sealTitle } from "../../../protocol/model/hidden-titles.ts";

/**
 * The organizer's parsed form of a package. It is in every sealed bundle, so that all nodes judge by the same
 * `Problem`.
 */
export const PROBLEM_FILE = ".dikast/problem.json";
/** Names the audience for which a bundle's files were chosen. Bundles of 0.7.0 and earlier lack it. */
export const AUDIENCE_FILE = ".dikast/audience";
/** A pass-fail problem is worth 100 points; its verdict's score for that is 1,000,000. */
const PASS_POINTS_MICROS = 100_000_000;
const PASS_SCORE_MICROS = 1_000_000;
const EXPECTED_COST_MS_MAX = 3_600_000;

export interface ContestPackOptions extends Pick<PackOptions, "signal" | "onProgress" | "findTests"> {
  /** Who may judge. That decides whether the hidden tests get a key of their own. The default is `all`. */
  readonly evaluators?: Manifest["evaluators"] | undefined;
  /** Encrypts the title like the statement. A contest that has yet to start needs that. */
  readonly hidesTitle?: boolean | undefined;
  /** For a replacement of a problem whose title the manifest hides. */
  readonly hiddenTitle?: string | undefined;
  /** For replaced tests: a new key for the bundle that everyone opens. */
  readonly statementKey?: Uint8Array;
  /** For a replacement: finds an earlier bundle with the same public tests, which are then not packed. */
  readonly findPublicTests?: (plan: BundlePlan) => Promise<PublicBundle | undefined>;
}

/** Equal packages, settings and keys give equal entries. `key` is the problem's root key. @throws as `packProblem`. */
export async function packContestProblem(
  problem: ContestProblem,
  key: Uint8Array,
  sink: BundleSink,
  { evaluators, statementKey, hidesTitle = false, hiddenTitle, findPublicTests, ...options }: ContestPackOptions = {},
): Promise<ProblemEntry & { readonly publicTests?: PublicBundle }> {
  const { id, label, package: problemPackage, finalTests = [] } = problem;
  const { limits, languages, optimization, outputOnly } = problemPackage.problem;
  await checkFunctionTests(problem);
  const title = problem.name.slice(0, 200);
  const name = hidesTitle ? neutralTitle(label) : title;
  const packOptionsFor = async (part: ProblemPart): Promise<PackOptions> => ({
    ...options,
    id,
    name,
    directory: problemPackage.directory,
    key,
    ...(await contentsOf(problemPackage.directory, part)),
  });

  // If not everyone may judge, the secret tests get a bundle of their own, and submitted sources are encrypted too.
  const isSecret = isSecretLevel({ evaluators });
  const { shared, secret, final } = partsOf(problem, isSecret);
  const secrets = {
    ...(isSecret || finalTests.length > 0 ? { rootKeyHash: hashOf(key) } : {}),
    ...(isSecret ? namedSourceKeys(key) : {}),
    ...(secret && { secretTests: await packLocked(await packOptionsFor(secret), sink) }),
    ...(final && { finalTests: await packLocked(await packOptionsFor(final), sink) }),
  };
  // Encryption makes a source longer, and it must still fit into a message.
  const overhead = isSecret ? SEALING_OVERHEAD_BYTES : 0;

  // Nodes of 0.9.0 cannot open the manifest's title, but they show a bundle's.
  const newTitle = hidesTitle ? title : hiddenTitle;
  const titled = { ...shared, problem: { ...shared.problem, ...(newTitle !== undefined && { newTitle }) } };
  const wholeOptions = await packOptionsFor(titled);
  const publicTests = isSecret ? undefined : await findPublicTests?.(await planOf(wholeOptions));
  const sharedOptions = publicTests === undefined ? wholeOptions : await packOptionsFor(withoutHiddenTests(titled));
  const packed = await packProblem({ ...sharedOptions, key: statementKey ?? statementKeyOf(key, secrets) }, sink);

  return {
    id,
    label,
    name,
    ...(hidesTitle && { sealedTitle: sealTitle(title, statementKeyOf(key, secrets)) }),
    ...balloonOf(problem),
    openBundle: packed.openBundle,
    sealedBundle: packed.sealedBundle,
    package: packed.contentHash,
    ...pointsOf(problem),
    ...(problem.scorePrecision !== undefined && { scorePrecision: problem.scorePrecision }),
    ...(languages === undefined ? {} : { languages: LANGUAGES.filter((language) => languages.includes(language)) }),
    submissionsMax: problem.submissionsMax ?? null,
    sourceBytesMax: Math.min(limits.codeKiB * 1024, SOURCE_BYTES_MAX - overhead),
    expectedCostMs: Math.max(1, Math.min(EXPECTED_COST_MS_MAX, limits.timeMs)),
    ...(optimization && { optimization: optimization.objective }),
    // In an output-only problem, contestants submit the answers as text, so this overrides two fields above.
    ...(outputOnly && {
      languages: ["text" as const],
      outputOnly: { groups: optimization === undefined ? answerGroupSizes(problemPackage.problem) : [] },
      sourceBytesMax: SUBMITTED_BYTES_MAX - overhead,
    }),
    ...secrets,
    ...(publicTests && { publicTests }),
  };
}

/**
 * In a problem that asks for a function, a test that does not fit the signature would give every submission a judge
 * error. @throws PackageError
 */
async function checkFunctionTests({ id, package: problemPackage }: ContestProblem): Promise<void> {
  if (problemPackage.problem.function === undefined) return;
  const { mistakesInTests } = await import("../../../problems/packages/functions/index.ts");
  const [mistake] = await mistakesInTests(problemPackage);
  if (mistake !== undefined)
    throw new PackageError("DIKAST_PACKAGE_BAD_VALUE", mistake.message, { file: `${id}/${mistake.file}` });
}

/** CSS writes "light blue" as one word. A name in another alphabet is left out. */
function balloonOf({ rgb, color }: ContestProblem): Pick<ProblemEntry, "balloon"> {
  const balloon = rgb ?? color?.replaceAll(/[ -]/g, "");
  return balloon !== undefined && BALLOON_COLOUR.test(balloon) ? { balloon } : {};
}

/** A scoring problem gets its points from its package, unless contest.yaml overrides them. */
function pointsOf({
  package: { problem, scoreRangeMicros, objective },
  pointsMicros,
}: ContestProblem): Pick<ProblemEntry, "pointsMicros" | "fullScoreMicros" | "worstScoreMicros"> {
  if (problem.optimization !== undefined)
    return { pointsMicros: pointsMicros ?? PASS_POINTS_MICROS, fullScoreMicros: null };
  if (problem.type === "pass-fail")
    return { pointsMicros: pointsMicros ?? PASS_POINTS_MICROS, fullScoreMicros: PASS_SCORE_MICROS };

  const { min, max } = scoreRangeMicros;
  if (objective === "min") {
    // Scores are clamped to the range, so that points are comparable between problems.
    if (min === undefined || max === undefined || max <= Math.max(0, min))
      throw new PackageError("DIKAST_PACKAGE_BAD_VALUE", NO_WORST_SCORE, { file: `${problem.id}/data/testdata.yaml` });
    const rangeMicros = max - Math.max(0, min);
    return { pointsMicros: pointsMicros ?? rangeMicros, fullScoreMicros: rangeMicros, worstScoreMicros: max };
  }
  const fullMicros = max !== undefined && max > 0 ? max : null;
  return { pointsMicros: pointsMicros ?? fullMicros ?? 0, fullScoreMicros: fullMicros };
}

/** The files that this part's audience may have, and the two files that dikast adds. */
async function contentsOf(
  directory: string,
  part: ProblemPart,
): Promise<Pick<PackOptions, "extra" | "needed" | "keeps">> {
  // Only an organizer packs, so other nodes do not load this.
  const { filesFor, judgingFiles, scanPackage, withoutUnused } = await import(
    "../../../problems/packages/audiences/index.ts"
  );
  const tree = await scanPackage(directory);
  const files = (await filesFor(tree, part)).filter(({ isTooLarge }) => !isTooLarge);
  const problem = await withoutUnused(tree, part.problem);
  const extra: Record<string, Uint8Array> = {
    [AUDIENCE_FILE]: new TextEncoder().encode(part.audience),
    [PROBLEM_FILE]: new TextEncoder().encode(problemJson(problem, new Set(judgingFiles(problem)))),
  };
  for (const { path, bytes } of files) if (bytes !== undefined) extra[path.normalize("NFC")] = bytes;
  // `needed` lists every file, so `keeps` declines the package's default selection.
  return { extra, needed: files.map(({ path }) => path), keeps: () => false };
}

/**
 * Names the files as the bundle does: with composed accents, whatever the disk has. Input validators run only at the
 * organizer's, so their arguments are left out.
 */
function problemJson(problem: Problem, files: ReadonlySet<unknown>): string {
  return JSON.stringify(problem, (key, value: unknown) => {
    if (key === "inputValidatorArgs") return undefined;
    return files.has(value) ? (value as string).normalize("NFC") : value;
  });
}
