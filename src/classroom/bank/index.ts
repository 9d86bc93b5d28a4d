/**
 * A data directory's bank of problems: its packages, the clubs' practice lists, and where each problem has been used
 * (docs/guides/clubs.md).
 *
 * ```ts
 * const bank = await updateBank(root);
 * for (const { problems } of roundsOf(bank, club)) problems.map(({ id }) => packageFolder(root, problemIn(bank, id)));
 * ```
 */
export { type ContestPlace, latestVersions, type Round, roundsOf, updateBank } from "./contests.ts";
export {
  type Bank,
  BankError,
  type BankProblem,
  cacheFolder,
  editBank,
  packageFolder,
  type PracticeList,
  problemIn,
  readBank,
  withWorkFolder,
} from "./file.ts";
export { problemsInFolders, reservedIn } from "./folders.ts";
export { type Appearance, appearancesOf, knownTestsOf } from "./history.ts";
export { currentBank, knownProblemsOf, knownTestsIn } from "./known-tests.ts";
export {
  copyPackage,
  editProblems,
  freeId,
  placePackages,
  type ProblemEdit,
  ProblemFinder,
  problemsInUse,
  type ReadyPackage,
  removeProblems,
  rereadPackages,
} from "./packages.ts";
export {
  deletePracticeList,
  editPracticeList,
  type ListEdit,
  noteSent,
  practiceListNamed,
  practiceListsOf,
  sentTo,
  unknownList,
} from "./practice-lists.ts";
export { type Fingerprint, fingerprintOf, type Summary, summaryIn, TestIndex } from "./summary.ts";
