/** Mutants that break the scoreboard. */

/** Name, what is wrong, file, the text to find, and its replacement. */
export const SCORE_MUTANTS: readonly (readonly [string, string, string, string, string])[] = [
  [
    "fold-differs",
    "each node's fold gives a submission another time on the scoreboard",
    "protocol/ledger/submission.ts",
    "const entry = boardEntryOf(submission);",
    `submission.noise ??= globalThis.noise = ((globalThis.noise ?? 0) + 70_001) % 600_000;
     const entry = { ...boardEntryOf(submission), at: submission.at + submission.noise };`,
  ],
  [
    "late-joiner-unlisted",
    "a contestant who joins a running contest gets no row",
    "protocol/ledger/administration/late-admission.ts",
    "if (ledger.administration.finalized === null) addRow",
    "if (false) addRow",
  ],
  [
    "penalty-forgotten",
    "wrong attempts cost no penalty",
    "protocol/contest/cell.ts",
    "penalized += 1;",
    "penalized += 0;",
  ],
  [
    "penalty-unranked",
    "the penalty does not affect the ranks",
    "protocol/contest/rows.ts",
    "a.penaltyMinutes - b.penaltyMinutes ||",
    "",
  ],
  [
    "last-score-counts",
    "a worse submission replaces a better one",
    "protocol/contest/cell.ts",
    "if (score > best) {",
    "{",
  ],
  [
    "best-beats-last",
    "an earlier, better submission counts instead of the last",
    "protocol/contest/cell.ts",
    "tries.slice(-1)",
    "tries",
  ],
  [
    "frozen-last-shown",
    "the last submission counts while the freeze hides it",
    "protocol/contest/cell.ts",
    "!isPending(each) && !isHidden(each)",
    "!isPending(each)",
  ],
  [
    "frozen-sets-best",
    "a submission that the freeze hides changes the other teams' relative points",
    "protocol/contest/relative.ts",
    "(hiddenFrom === null || each.at < hiddenFrom)",
    "hiddenFrom !== -1",
  ],
  [
    "others-not-rescored",
    "a new best value does not lower the other teams' points",
    "protocol/contest/ranking.ts",
    "ranked, problem)) stale.add(team);",
    "ranked, problem)) if (changedTeams.has(team)) stale.add(team);",
  ],
  [
    "answers-not-combined",
    "an answer is forgotten when a later submission leaves it out",
    "protocol/contest/cell.ts",
    "Math.max(best[index] ?? 0, points ?? 0)",
    "points ?? 0",
  ],
  [
    "first-time-counts",
    "a faster solution does not replace the first one",
    "protocol/contest/cell.ts",
    "Math.min(...figures)",
    "figures[0]",
  ],
];
