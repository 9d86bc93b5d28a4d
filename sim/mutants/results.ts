/** Mutants of the function that decides the result. `test/sim/results/exemptions.ts` has their worlds. */
const TIMES = "protocol/result/times.ts";
const AUTHORITY = "protocol/result/authority.ts";
const ENTRIES = "protocol/ledger/facts/entries.ts";

/** Name, what is wrong, file, the text to find, and its replacement. */
export const RESULT_MUTANTS: readonly (readonly [string, string, string, string, string])[] = [
  [
    "council-always-believed",
    "a council's stamp counts however late an organizer's machine saw the submission",
    TIMES,
    "const seenAt = Math.min(...marks.map((mark) => mark.at));",
    "const seenAt = Math.min(...[...marks, ...councilStamps].map((each) => each.at));",
  ],
  [
    "future-term-followed",
    "nodes take a block from a session that has not begun, and keep it",
    "sessions/log/future.ts",
    "return isInFuture(",
    "return false && isInFuture(",
  ],
  [
    "future-blocks-kept",
    "a sage keeps the blocks that it wrote while its clock was ahead",
    "sessions/recovery/recovery.ts",
    "leaveFutureBlocks(m, live);",
    "",
  ],
  [
    "overruled-council-followed",
    "a sage that is taking over still takes the old council's blocks",
    "sessions/log/following.ts",
    "from !== m.self && isOverruling(m, live)",
    "false",
  ],
  [
    "unreachable-council-excused",
    "a council that does not answer the sage can ignore it for good",
    "sessions/recovery/takeover.ts",
    "const EXCUSED_TIMEOUTS = 3;",
    "const EXCUSED_TIMEOUTS = 1000;",
  ],
  [
    "any-attempt-believed",
    "a thief can use up the numbers of the takeovers",
    "sessions/log/future.ts",
    "const SPARE_ATTEMPTS = 1000;",
    "const SPARE_ATTEMPTS = Infinity;",
  ],
  [
    "council-always-returned",
    "the lot gives cheaters the council back right after every takeover",
    "protocol/ledger/clusters/attendance.ts",
    "isKeptBySages(ledger, session) ? []",
    "false ? []",
  ],
  [
    "thief-takes-over",
    "a removed machine can take over until its removal is logged",
    "sessions/recovery/recovery.ts",
    "body.statement.byMembers !== true && seats.wasRemoved(sage)",
    "false",
  ],
  [
    "outage-ignored",
    "a council's stamp is dropped although an outage names it",
    TIMES,
    "const outage = outageNaming(decided, mark, marks);",
    "const outage = undefined;",
  ],
  [
    "rejection-ignored",
    "a council's stamp counts although the organizer has rejected its outage",
    TIMES,
    "return isRefused ? undefined : outageKey(by, outage.from);",
    "return outageKey(by, outage.from);",
  ],
  [
    "header-unchecked",
    "a receipt counts without the team's signature",
    ENTRIES,
    'if (!isHeaderSigned(verifier, ledger, header)) return [voided("receipt", "forged")];',
    "",
  ],
  [
    "removal-ignored",
    "a removed machine's decisions count",
    AUTHORITY,
    "if (departure === undefined) return true;",
    "return true;",
  ],
  [
    "removal-accepts-nothing",
    "a removal also takes back the decisions that its signer had seen",
    AUTHORITY,
    "return isAccepted(authority, fact);",
    "return false;",
  ],
  [
    "first-decision-stays",
    "a later decision does not replace an earlier one",
    "protocol/result/decisions.ts",
    "inForce.set(subject, decision);",
    "if (before === undefined) inForce.set(subject, decision);",
  ],
  [
    "always-open",
    "a submission counts whenever it was stamped",
    "protocol/result/outcomes.ts",
    "if (!time.wasOpen) {",
    "if (false) {",
  ],
  [
    "frozen-receipt-plain",
    "a frozen submission's verdict is not encrypted",
    ENTRIES,
    "protectReceipt(ledger, submission, hiddenFrom(ledger, Math.max(block.at, latestAt)));",
    "",
  ],
  [
    "late-facts-untold",
    "the organizer is not told of work that arrives after the finalization",
    "protocol/ledger/facts/finalizing.ts",
    "return facts.late.size > 0 || lateDecisions(facts).length > 0;",
    "return false;",
  ],
];
