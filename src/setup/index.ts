/**
 * Contest setup for the page: imports packages, edits `contest.yaml` without losing its comments, reports and fixes
 * mistakes, judges the reference solutions, and runs a rehearsal.
 *
 * ```ts
 * const setup = new ContestSetup(tools);
 * await setup.make({ name: "Spring Contest" });
 * await callSetupOperation(setup, "making", {});
 * ```
 *
 * The commands work on the same folder. Packages are checked and converted by `problems/packages`, and judged by
 * `sandbox`.
 */
export { copyContest } from "./copy.ts";
export { copiedFolder, draftsIn } from "./folders.ts";
export { ghostsIn, type GivenMatch, saveGhosts } from "./ghosts.ts";
export { HostedContest, type HostedOperations } from "./hosted-contest.ts";
export { SetupError } from "./errors.ts";
export { fixOf } from "./advice.ts";
export { type FixInput, fixPackage } from "./fixes.ts";
export { ContestSetup } from "./contest-setup.ts";
export { callSetupOperation, isSetupOperation, type SetupOperations } from "./operations.ts";
export type {
  LanguageTools,
  GatedDraft,
  JudgingHooks,
  SetupTools,
  Registration,
  RehearsalHooks,
  RehearsalEvent,
} from "./tools.ts";
export { clubNamed, removeFromBank, searchBank } from "./bank-operations.ts";
export { absentFrom, Library, type LibraryProblem, writePackage } from "./library.ts";
export { freeId } from "./write-problem.ts";
export { addToBank } from "./library-import.ts";
export { saveOmitted, saveSetting } from "./settings.ts";
