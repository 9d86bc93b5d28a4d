/** Mutants that only organized contests expose: the merge after a fork, and teams' mandates. */
const MERGE = "protocol/ledger/legacy/merge/fold.ts";
const MANDATES = "protocol/ledger/clusters/mandates.ts";

export const ORGANIZED_MUTANTS: readonly (readonly [
  name: string,
  what: string,
  file: string,
  find: string,
  replace: string,
])[] = [
  [
    "merge-drops-commands",
    "a merge leaves out admin commands",
    MERGE,
    "return mergeCommand(ledger, draft, fact);",
    "return [];",
  ],
  ["merge-drops-timeline", "merged pauses and extensions do not move the clock", MERGE, "mergeTimeline(ledger);", ""],
  ["merge-drops-freeze", "a merged freeze hides nothing", MERGE, "mergeFreeze(ledger, [", "void (ledger, ["],
  [
    "merge-drops-overrides",
    "merged commands that wait for verdicts are forgotten",
    "protocol/ledger/legacy/merge/commands.ts",
    "administration.deferred = [...deferred, { fork: draft.fork, order }];",
    "",
  ],
  [
    "merge-drops-starts",
    "a merge leaves out the starts of windows",
    MERGE,
    "return mergeStart(ledger, draft, fact);",
    "return [];",
  ],
  [
    "merge-gives-up",
    "a merged submission becomes a judging error instead of being judged again",
    MERGE,
    "draft.submissions.push(submission.id);",
    `draft.submissions.push(submission.id); submission.phase = "dead-letter"; ledger.pending.delete(submission.id);
    ledger.administration.waiting.delete(submission.id); ledger.administration.deadLetters.set(submission.id, submission);`,
  ],
  [
    "merge-wipes-scoreboard",
    "a merge takes every judged submission off the scoreboard",
    "protocol/ledger/legacy/merge/consequences.ts",
    "const { at, submitter, practice } = submission;",
    "const { at, submitter, practice } = submission; if (submission.verdict) forget(standings, judged(submission));",
  ],
  [
    "merge-invents-reason",
    "a merge refuses commands, and claims that the final tests have begun",
    "protocol/ledger/legacy/merge/commands.ts",
    "const fault = isTooLate ?",
    'const fault = ["extend", "override", "disqualify"].includes(action.type) ? "final-tests-begun" : isTooLate ?',
  ],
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
    "(mandate.holder === node || missingSince(ledger, mandate.holder) === undefined)",
    "(isKnown && !ledger.attendance.absent.has(node))",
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
