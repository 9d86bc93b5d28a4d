/** Mutants that tell more than `feedback: verdict` allows. */

/** Name, what is wrong, file, the text to find, and its replacement. */
export const FEEDBACK_MUTANTS: readonly (readonly [string, string, string, string, string])[] = [
  ["failing-test-logged", "a result says how many tests ran", "protocol/model/feedback.ts", "testsDone: 0,", ""],
  [
    "failing-test-reported",
    "the submitter gets the result of each hidden test",
    "sessions/secrecy/judging.ts",
    "hidesTests(ledger) ? samples : detail",
    "detail",
  ],
  [
    "progress-counts-tests",
    "the submitter can watch how far the tests get",
    "sessions/evaluation/evaluator.ts",
    "if (hidesTests(live.ledger))",
    "if (false)",
  ],
];
