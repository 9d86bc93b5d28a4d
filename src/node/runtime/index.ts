/**
 * A node put together: logs and the running node.
 *
 * ```ts
 * const node = await startNode({ settings, secretKey, store, logger, contest, role: "participant", … });
 * node.subscribe((notice) => console.log(notice));
 * await node.stop();
 * ```
 */
export type { ForumChanged, ForumStatus } from "./forum-poster.ts";
export { LOG_FILE, type Log, type Logger, openLog } from "./logging.ts";
export { type NodeMachine, nodeMachine } from "../../../sessions/core/index.ts";
export {
  type NodeCounters,
  type NodeNotice,
  type NodeOptions,
  type NoticeListener,
  RunningNode,
} from "./node.ts";
export { rememberedPeers, rememberPeer, startNode } from "./start.ts";
export { type ProblemText, problemTextOf, type ProblemView, StatementError } from "./problem-text.ts";
export type { ProblemStatus } from "./problem-library.ts";
export { type TestRunRequest, type TestRunHooks } from "../test-runs/index.ts";
export type { AuthorityReply } from "./authority.ts";
export type { OtherRounds } from "./other-rounds.ts";
export { openSandbox } from "./sandboxes.ts";
export { slotsFor } from "./slots.ts";
export type { NetworkChanged } from "./network-watch.ts";
export { DAMAGED_FOLDER, type Finding, FINDINGS_FILE, REPAIR_ADVICE } from "./damage.ts";
export { isListedSolution } from "./published-solutions.ts";
export { resultRecordsOf, RESULTS_PREFIX, storedReport } from "./stored-results.ts";
export { type ForecastStatus, isWorkExpected, servesOthers, WorkForecast } from "./work-forecast.ts";
export type { LoadChanged } from "./load-watch.ts";
export { type StatementSource, statementSourcesOf } from "./statement-sources.ts";
export { ghostsTimeOf, keepInitialGhosts } from "./ghosts.ts";
export { privateClarificationsOf } from "./carried-over.ts";
export { readProblem } from "./unpacked-problem.ts";
