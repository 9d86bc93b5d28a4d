/** Mutants that break the secrecy of tests, sources or frozen verdicts. */

/** Name, what is wrong, file, the text to find, and its replacement. */
export const SECRECY_MUTANTS: readonly (readonly [string, string, string, string, string])[] = [
  [
    "keys-for-all",
    "a holder sends keys to any member that asks",
    "sessions/secrecy/key-exchange.ts",
    "keysDueTo(m, live, signer, problem)",
    "keysDueTo(m, live, m.self, problem)",
  ],
  [
    "root-key-published",
    "the sages publish the root keys at the start",
    "sage/registration.ts",
    "statementKeyOf(key, entry ?? {})",
    "key",
  ],
  [
    "source-in-plain",
    "a submitter does not encrypt its source",
    "sessions/secrecy/judging.ts",
    "{ ...plain, ...sealProgram(channel, plain.nonce, plain) }",
    '{ ...plain, filename: "sealed" }',
  ],
  [
    "panel-makes-solver",
    "a panel's verdict earns the keys without a trusted judge's confirmation",
    "src/ledger/secrecy/solvers.ts",
    "verdict === null || !isSignedByTrustedJudge(verdict) ||",
    "verdict === null ||",
  ],
  [
    "attempt-makes-solver",
    "a rejected submission earns the keys",
    "src/ledger/secrecy/solvers.ts",
    'return verdict?.statement.verdict === "AC" && verdict.statement.scoreMicros >= full;',
    "return verdict !== null && full > 0;",
  ],
  [
    "freeze-in-plain",
    "verdicts of the freeze are logged in plain text",
    "src/ledger/secrecy/freeze.ts",
    "if (hiddenFrom === null ||",
    "if (hiddenFrom !== -1 ||",
  ],
  [
    "exact-cost",
    "a verdict shows the exact cost",
    "src/model/sealed-verdict.ts",
    "roundedUp(statement.costMax, limits?.cost)",
    "statement.costMax",
  ],
  [
    "digest-not-keyed",
    "a submitter can search the digest for exact costs",
    "src/model/sealed-verdict.ts",
    "digest: keyedDigest(sourceKey, submission, digest),",
    "digest,",
  ],
  [
    "hidden-tests-detailed",
    "the submitter gets the figures of every hidden test",
    "sessions/secrecy/judging.ts",
    'id.startsWith("sample/")',
    'id !== ""',
  ],
  [
    "removed-judge-stays",
    "a trusted judge keeps judging after its removal",
    "src/ledger/secrecy/orders.ts",
    "trusted: action.trusted }",
    "trusted: true }",
  ],
];
