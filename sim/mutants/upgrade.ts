/** Mutants that leave a contest of 0.11.0 under its old rules. */

/** Name, what is wrong, file, the text to find, and its replacement. */
export const UPGRADE_MUTANTS: readonly (readonly [string, string, string, string, string])[] = [
  [
    "upgrade-unnamed",
    "a leader does not move an older contest to today's rules",
    "protocol/ledger/linked-block.ts",
    "return protocol < PROTOCOL ? { protocol: PROTOCOL } : {};",
    "return {};",
  ],
  [
    "old-rules-acknowledged",
    "the council commits a term that keeps the old rules",
    "sessions/council/member.ts",
    'if (end.view.protocol < PROTOCOL) return reject("old-rules");',
    "",
  ],
];
