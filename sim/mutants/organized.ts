const MANDATES = "protocol/ledger/clusters/mandates.ts";

export const ORGANIZED_MUTANTS: readonly (readonly [
  name: string,
  what: string,
  file: string,
  find: string,
  replace: string,
])[] = [
  [
    "rival-term-unpassed",
    "after a fork, the leader stays in a term in which the other branch's council cannot vote",
    "sessions/council/leading.ts",
    "if (isOutage) passTerm(m, live, isPlausible ? openTerm : term);",
    "",
  ],
  [
    "freeze-backdated",
    "an early end moves the scheduled freeze into the past",
    "protocol/result/freeze.ts",
    "return isDue ?",
    "return false ?",
  ],
  [
    "scheduled-freeze-lost",
    "lifting a manual freeze cancels the scheduled one",
    "protocol/result/freeze.ts",
    "if (!hasSchedule ||",
    "if (true ||",
  ],
  [
    "seat-for-every-node",
    "a team's second node takes the mandate while the first is present",
    MANDATES,
    "(holder === node || missingSince(ledger, holder) === undefined)",
    "(ledger.maps.members.has(node) && !ledger.attendance.absent.has(node))",
  ],
  [
    "lock-out-ends-removal",
    "a new recovery key lets a removed judge return with the next invite",
    "protocol/ledger/secrecy/judges.ts",
    "if (!trusted) continue;",
    "",
  ],
  [
    "reset-keeps-seat",
    "a node with an old login keeps the mandate",
    "protocol/ledger/administration/teams.ts",
    "?.login) endMandate(ledger, id);",
    "?.login) {}",
  ],
];
