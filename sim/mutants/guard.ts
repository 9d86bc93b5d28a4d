/** Mutants with which a machine does something irreversible on partial knowledge, or after its removal. */

/** Name, what is wrong, file, the text to find, and its replacement. */
export const GUARD_MUTANTS: readonly (readonly [string, string, string, string, string])[] = [
  [
    "commands-unguarded",
    "finalizing and unfreezing ask no other machine",
    "sessions/guard/waiting.ts",
    "if (doubtsAbout(m, live, step, m.now).length === 0) return false;",
    "return false;",
  ],
  [
    "final-tests-unguarded",
    "an unattended machine starts the final tests alone",
    "sessions/guard/waiting.ts",
    "if (live.ledger.secrecy.finalRuns.size > 0) return true;",
    "return true;",
  ],
  [
    "restore-forgotten",
    "a successor believes that its log is complete",
    "sessions/guard/restored.ts",
    "if (appointment === undefined) return;",
    "return;",
  ],
  [
    "emptier-final-wins",
    "two finalized branches are not compared by their submissions",
    "src/ledger/fork-choice.ts",
    "if (fuller !== undefined) return fuller;",
    "",
  ],
  [
    "removed-branch-wins",
    "a removed machine's branch counts like any other",
    "src/ledger/forks.ts",
    "if (departure === undefined) return false;",
    "return false;",
  ],
  [
    "removed-commands-merged",
    "a removed machine's commands take effect without a confirmation",
    "src/ledger/merge/commands.ts",
    "!isConfirmed && !wasAuthorized(ledger, by, body.at)",
    "false",
  ],
  [
    "live-council-replaced",
    "nodes accept the replacement of a council that they can hear",
    "sessions/recovery/recovery.ts",
    "&& hearsCouncil(m, live)",
    "&& false",
  ],
];
