/** Mutants of the promise that no false verdict reaches the final scoreboard. */

/** Name, what is wrong, file, the text to find, and its replacement. */
export const CONFIRMATION_MUTANTS: readonly (readonly [string, string, string, string, string])[] = [
  [
    "confirmed-unseen",
    "a sage confirms a verdict whatever its own run found",
    "sessions/confirmation/comparing.ts",
    "const agrees = matches(m, submission, { statement, isExact }, signed);",
    "const agrees = true;",
  ],
  [
    "rejections-unconfirmed",
    "only verdicts that give points are confirmed",
    "src/ledger/confirmation/status.ts",
    "if (!isConfirmed(submission)) return true;",
    "if (!isConfirmed(submission)) return mayScore(submission);",
  ],
  [
    "backlog-forgotten",
    "a sage that restarts does not look for unconfirmed verdicts",
    "sessions/confirmation/duties.ts",
    "const since = isTrusted ? 0 :",
    "const since = isTrusted ? Infinity :",
  ],
  [
    "finalized-unconfirmed",
    "finalizing does not wait for the confirmations",
    "sessions/confirmation/progress.ts",
    "if (isConfirming(m, live)) {",
    "if (false) {",
  ],
  [
    "framed-stays-out",
    "an honest node that a panel of liars excluded is not cleared",
    "src/ledger/disputes/convictions.ts",
    "ledger.excluded.delete(node);",
    "",
  ],
  [
    "correction-undone",
    "finalizing brings back the verdicts that corrections replaced",
    "src/ledger/administration/orders.ts",
    "ledger.disputes.open.clear();",
    "ledger.disputes.open.clear(); for (const s of ledger.submissions.values()) s.verdict = s.confirmation?.replaced ?? s.verdict;",
  ],
  [
    "right-verdict-corrected",
    "a sage replaces a right verdict with a false one, which invariant 15 takes for a correction",
    "sessions/confirmation/comparing.ts",
    "...statementOf(task, result, digest, deterministic),",
    '...statementOf(task, result, digest, deterministic), verdict: "RE",',
  ],
  [
    "rejudgers-on-panel",
    "the signers of a rejudged verdict may sit on its panel",
    "src/ledger/disputes/panel.ts",
    "if (by !== null) involved.add(sideOf(by));",
    "if (by !== null) involved.add(sideOf(by)); if (submission.validFrom > 0) for (const each of voters) involved.delete(each);",
  ],
];
