/** `feedback: verdict`. Judges leave out of a result what contestants may not learn, so no log ever has it. */
import type { Statement } from "./messages/evaluation.ts";
import type { ContestRules, Measure } from "./messages/manifest.ts";

/** The scoreboard still needs the points, and the figure named by `ranked`. */
export function verdictAlone(statement: Statement, rules: ContestRules, ranked: Measure | undefined): Statement {
  const addsSubtasks = rules.type === "ioi" && rules.scoreMode === "max_subtask";
  return {
    ...statement,
    testsDone: 0,
    costMax: ranked === "time" ? statement.costMax : 0,
    memoryBytesMax: ranked === "memory" ? statement.memoryBytesMax : 0,
    groupScoresMicros: addsSubtasks ? statement.groupScoresMicros : [],
  };
}
