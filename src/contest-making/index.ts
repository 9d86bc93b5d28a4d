/**
 * Makes a contest's folder for people who would rather click than edit files: takes packages, changes `contest.yaml`
 * and keeps its comments, reports and fixes mistakes, judges the reference solutions, and rehearses.
 *
 * ```ts
 * const maker = new ContestMaker(tools);
 * await maker.make({ name: "Spring Contest" });
 * await answerMaking(maker, "making", {});
 * ```
 *
 * Commands read and write the same folder; what checks, converts and judges packages is `src/packages` and `sandbox`.
 */
export { MakingError } from "./errors.ts";
export { ContestMaker } from "./maker.ts";
export { answerMaking, isMakingOperation } from "./service.ts";
export type { JudgingHooks, MakingTools, Registration, RehearsalHooks, RehearsalNews } from "./tools.ts";
