/** What can keep a contest from being finalized, and what settling it does. */
export const SETTLEMENTS = {
  running: "end the contest in five seconds",
  "extra-time": "end all extra time in five seconds",
  unjudged: "dismiss the submissions that have no verdict",
  "judge-errors": "dismiss the submissions that could not be judged",
  questions: 'answer the open questions with "No comment."',
  rejudgings: "cancel the unfinished rejudgings",
  "new-verdicts": "apply the finished rejudgings",
  disputes: "close the disputes, so that their verdicts stand",
  "final-tests-due": "start the final tests now",
  "final-test-errors": "count the pretests' results instead, or no points in an optimization problem",
  "final-tests-running": "stop the final tests, and apply the results so far",
} as const;

export type SettledType = keyof typeof SETTLEMENTS;
export const SETTLED_TYPES = Object.keys(SETTLEMENTS) as SettledType[];

/** `delivering`: this machine holds submissions or a merge that the log is about to take. */
export type BlockerType = SettledType | "delivering";
