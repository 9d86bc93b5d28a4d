/**
 * Problem packages and contest folders on disk.
 *
 * ```ts
 * const { problem, submissions, warnings } = await readPackage("problems/hello");
 * const contest = await readContest("contests/spring");
 * contest.problems.map(({ label, package: { problem } }) => `${label} ${problem.name}`);
 * ```
 *
 * Everything read is bounded (`bounds.ts`), names cannot lead out of the folder, and every complaint names file and
 * line.
 */
export { dockerRefusal } from "./docker-support.ts";
export { CONTEST_PROBLEMS_MAX } from "./bounds.ts";
export { asJudgedIn, labelAt, readContest, readContestSettings } from "./contest.ts";
export { type AddedProblem, addToProblemList, currentProblems, lostLabels } from "./listing.ts";
export { readContestFile } from "./contest-files.ts";
export type { Contest, ContestNetwork, ContestPlan, ContestProblem, ContestStart } from "./contest-model.ts";
export { packSettings, unpackSettings } from "./packed-settings.ts";
export { parseDurationMs } from "../../protocol/model/duration-text.ts";
export {
  ContestError,
  formatPosition,
  formatWarning,
  NO_WORST_SCORE,
  PackageError,
  type Position,
  type Warning,
} from "./errors.ts";
export { parseInstantMs, parseTypedInstant } from "./instants.ts";
export { DEFAULT_LIMITS, secondsToMs, TIME_LIMIT_DEFAULT_MS, TIME_LIMIT_MS_MAX, timeLimitFrom } from "./limits.ts";
export type {
  Expectation,
  PackageFormat,
  PackageSubmission,
  Person,
  ProblemPackage,
  Sample,
  Statement,
  TimeBound,
  TimeMultipliers,
} from "./model.ts";
export { readLibraryFolder } from "./libraries.ts";
export { readPackage } from "./package.ts";
export { validatePath, PathSet } from "./paths.ts";
export { brokenTestRule, globMatches } from "./submissions-yaml.ts";
export { IMAGE, type Move, straySolutions, strayStatement } from "./strays.ts";
export { IMPORT_NOTES, importNoteLines } from "./import-notes.ts";
export { isPackageWithoutYaml } from "./without-yaml.ts";
export { scanPackage } from "./tree.ts";
export { contestIgnoresPrompts, withContestPrompts } from "./ignored-prompts.ts";
export { CHECKER_ABSENT } from "./validators.ts";
export { withFeedback } from "./final-tests.ts";
export { hasPointsPerTest } from "./points-per-test.ts";
export { folderNamesOf, withPublicIds } from "./public-ids.ts";
export { freeLabel } from "./labels.ts";
export { sharedLatexIn } from "./preambles.ts";
export { problemYamlOf } from "./domjudge-ini.ts";
export { intendedEntry, subjectOfEntry } from "./intended.ts";
export { isUntouchedSample, SAMPLE_ID } from "./template/untouched.ts";
export { FOLDER_ID_FILE, folderIdIn, writeFolderId } from "./folder-id.ts";
export { TEST_FAILURES } from "./verdicts.ts";
