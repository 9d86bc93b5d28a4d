/**
 * Mutants whose nodes report something twice between two restarts.
 *
 * A mutant is a deliberate bug: a replacement in a source file, made while it is loaded. Simulation testing must catch
 * each one, which shows that its checkers work.
 */

/** Name, what is wrong, file, the text to find, and its replacement. */
export const NOTICE_MUTANTS: readonly (readonly [string, string, string, string, string])[] = [
  [
    "verdict-reported-twice",
    "a node reports each verdict twice",
    "sessions/log/notifications.ts",
    '{ type: "verdict-settled", ...about },',
    '{ type: "verdict-settled", ...about }, { type: "verdict-settled", ...about },',
  ],
  [
    "block-reported-twice",
    "a node reports each block twice",
    "sessions/log/following.ts",
    "m.effects.push(effect);",
    "m.effects.push(effect, effect);",
  ],
];
