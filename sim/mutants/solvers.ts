/** Mutants of the rules that say which solvers judge a task. */

const PLACEMENT = "protocol/ledger/scheduling/placement.ts";

/** Name, what is wrong, file, the text to find, and its replacement. */
export const SOLVER_MUTANTS: readonly (readonly [string, string, string, string, string])[] = [
  [
    "two-solvers-judge",
    "two solvers are enough to judge a task",
    PLACEMENT,
    "jury.length >= SOLVERS_MIN ?",
    "jury.length >= 2 ?",
  ],
  [
    "author-among-solvers",
    "a solver is given its own submission",
    PLACEMENT,
    "const jury = presentJudges(ledger, members, task).filter(",
    "const jury = members.filter(",
  ],
  [
    "solvers-judge-frozen",
    "solvers get the submissions of the freeze",
    PLACEMENT,
    "sealed !== true && !mayBeFrozen &&",
    "",
  ],
  [
    "solver-load-ignored",
    "a solver's work does not count in its clusters",
    "protocol/ledger/scheduling/scheduler.ts",
    "if (cluster !== undefined) addLoad(division, cluster, cost);",
    "",
  ],
  [
    "confirmed-solve-ignored",
    "a confirmation makes no solver",
    "protocol/ledger/secrecy/solvers.ts",
    "of confirmedIn(ledger, changes, block))",
    "of [])",
  ],
  [
    "submissions-signed-away",
    "a node that has submitted gives up its row for a team",
    "protocol/ledger/clusters/mandates.ts",
    "submissionsBy(ledger, node).length === 0 && ",
    "",
  ],
];
