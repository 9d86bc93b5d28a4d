/**
 * A data directory's bank of problems: its packages, the clubs' practice lists, and where each problem has been used
 * (docs/guides/clubs.md).
 *
 * ```ts
 * const bank = await updateBank(root);
 * for (const { problems } of roundsOf(bank, club)) problems.map(({ id }) => packageFolder(root, problemIn(bank, id)));
 * ```
 */
export { latestVersions, type Round, roundsOf, updateBank } from "./contests.ts";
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
export { type Appearance, appearancesOf, hasGivenOutTests, knownTestsOf } from "./history.ts";
export {
  copyPackage,
  editProblem,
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
} from "./practice-lists.ts";
export { type Fingerprint, fingerprintOf, stampOf, type Summary, summaryIn, summarySchema } from "./summary.ts";
