/** Mutants of the rules that keep solvers at work and times in place while machines are out of reach. */

/** Name, what is wrong, file, the text to find, and its replacement. */
export const RULE_MUTANTS: readonly (readonly [string, string, string, string, string])[] = [
  [
    "guest-grant-ignored",
    "a solver does not take a browser's own grant",
    "sessions/secrecy/grants.ts",
    "submitter, body.oneTimeKey]",
    "submitter]",
  ],
  [
    "three-shares-needed",
    "the first task needs all three solvers",
    "protocol/model/key-shares.ts",
    "SHARES_NEEDED = 2",
    "SHARES_NEEDED = 3",
  ],
  [
    "shares-for-two",
    "two solvers get their shares before there is a third",
    "sessions/secrecy/shares.ts",
    "  return [];\n}\n\nfunction ownShare",
    "  return nodes;\n}\n\nfunction ownShare",
  ],
  [
    "absent-solver-blocks",
    "two of three solvers get no task while the third is absent",
    "protocol/ledger/scheduling/placement.ts",
    "absentSolvers(ledger, task).slice(0, 1)",
    "[]",
  ],
  [
    "answer-without-leader",
    "a council that has lost its leader bounds the time of that leader's last block",
    "sessions/stamps/answers.ts",
    "if (!poll.isLed) return;",
    "",
  ],
  [
    "window-runs-again",
    "a window from before the prevailing start opens with that start",
    "protocol/result/outcomes.ts",
    "fact.startsAt ?? startsAt",
    "startsAt",
  ],
];
