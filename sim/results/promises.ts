/** The promises of docs/promises.md that the judge of results checks, and the conditions under which it does not. */

export const PROMISES = {
  receipts: "A submission that a node has accepted is never lost.",
  outages: "After a split of any length, submissions and commands count at their original times.",
  "true-times": "A submission counts within five seconds of when it was sent.",
  "own-work": "Only what a team has sent counts for it, in the order in which it was sent.",
  limits: "No team gets more submissions or more time than the rules give.",
  verdicts: "No false verdict reaches the final scoreboard, however many contestants cheat.",
  decisions: "What an organizer was told is done stays done, until an organizer changes it.",
  "final-results": "Contestants cannot change a finalized scoreboard.",
  secrets: "No one can read a frozen verdict or the final tests before the organizer allows it.",
  "locking-out": "A machine that was removed has no authority at any node that has heard of it.",
} as const;

export interface Finding {
  readonly promise: keyof typeof PROMISES;
  readonly what: string;
  /** For a promise that is not only about times. */
  readonly isAboutTime?: boolean;
}

/** How far a time that counts may be from the true one. */
export const TOLERANCE_MS = 5000;
