/** Mutants of what nodes keep and report around outages. */
const NOTIFICATIONS = "sessions/log/notifications.ts";

export const UNLOGGED_MUTANTS: readonly (readonly [
  name: string,
  what: string,
  file: string,
  find: string,
  replace: string,
])[] = [
  [
    "branch-forgotten",
    "a node keeps nothing of a branch that it leaves",
    "sessions/log/switching.ts",
    "keepDropped(m, left);",
    "{}",
  ],
  [
    "branch-cut-short",
    "only the first part of a dropped branch is kept",
    "sessions/log/dropped.ts",
    "withinQuota(m, left.groups), bytesMax);",
    "withinQuota(m, left.groups), bytesMax).slice(0, 1);",
  ],
  [
    "admission-redated",
    "a renewed admission has the date of its renewal",
    "sage/registration.ts",
    "at: admissionTime(s, previous),",
    "at: s.now,",
  ],
  [
    "unlogged-verdict-reported",
    "nodes report a verdict that the log does not have",
    NOTIFICATIONS,
    '{ type: "verdict-settled", ...about },',
    '{ type: "verdict-settled", ...about, verdict: "AC" },',
  ],
  [
    "unlogged-time-reported",
    "nodes report a time that no receipt has",
    NOTIFICATIONS,
    "submitter, problem, at }];",
    "submitter, problem, at: at - 1 }];",
  ],
  ["fork-unreported", "no one is told of a fork", "sessions/log/forks.ts", "if (isNew || switched)", "if (false)"],
  [
    "merge-unseals",
    "a merged submission is judged in plain, although it was frozen",
    "protocol/ledger/secrecy/freeze.ts",
    "if (submission.sealed === true || !keepsSecrets(ledger)) return;",
    "return;",
  ],
];
