/** Mutants of the reruns by majority, and of a machine's memory of its runs. */

/** Name, what is wrong, file, the text to find, and its replacement. */
export const RERUN_MUTANTS: readonly (readonly [string, string, string, string, string])[] = [
  [
    "vote-always-agrees",
    "a member agrees with the organizer's verdict whatever it found",
    "sessions/confirmation/votes.ts",
    "if (finding.agrees) return {};",
    "return {};",
  ],
  [
    "one-vote-decides",
    "one member's rerun counts as a majority's",
    "protocol/ledger/confirmation/majority.ts",
    "Math.max(QUORUM_MIN, majorityOf(members.length))",
    "1",
  ],
  [
    "judges-as-majority",
    "two trusted judges' signatures pass for a majority of contestants",
    "protocol/ledger/disputes/fold.ts",
    "quorum === 1 && certificate.votes.length > 1",
    "false",
  ],
  [
    "split-unnamed",
    "a split vote is reported as a rerun that is under way",
    "protocol/ledger/confirmation/majority.ts",
    "if (sides.size < 2) return false;",
    "return false;",
  ],
  [
    "publication-unnoticed",
    "members do not look for earlier verdicts when the tests are published",
    "sessions/confirmation/votes.ts",
    "  return mayShift;",
    "  return false;",
  ],
  [
    "runs-forgotten",
    "a machine runs an equal source again",
    "sessions/evaluation/running.ts",
    "if (isUsable && known.startedAt >= since",
    "if (false && known.startedAt >= since",
  ],
  [
    "replay-at-once",
    "an answer from memory comes at once",
    "sessions/evaluation/running.ts",
    "const slowdown = 1 + SLOWDOWN_MAX * nextFraction(m.random);",
    "const slowdown = 0.001;",
  ],
];
