/**
 * What the judge of results checks: a page of the manual, and its sentences. Most are promises, and the others are
 * rules of the specification. A test finds each sentence on its page.
 */

export const PROMISES = {
  receipts: ["promises.md", "A submission with a receipt survives crashes and restarts, even of all machines at once."],
  outages: [
    "promises.md",
    "After a network split of any length, the submissions that either side logged count at their original times.",
  ],
  "true-times": [
    "promises.md",
    "Contestants cannot move a submission's time by more than five seconds, however many of them cheat.",
  ],
  "own-work": [
    "internals/protocol.md",
    "The receipt repeats the header, so no leader can file a submission under another team or problem.",
    "A device's submissions for one problem keep their order.",
  ],
  limits: [
    "internals/results.md",
    "A submission counts if the contest was open for its team and its login, or if a believed stamper thought so.",
    "Limits apply in the order of the believed times.",
  ],
  verdicts: ["promises.md", "No false verdict reaches the final scoreboard, however many contestants cheat."],
  decisions: ["internals/results.md", "The highest decision on a subject is in force."],
  "final-results": ["promises.md", "Contestants cannot change a finalized scoreboard."],
  secrets: [
    "promises.md",
    "At `evaluators: organizers`, contestants' machines cannot read hidden tests, rivals' sources or frozen verdicts before you release them.",
  ],
  "locking-out": ["internals/results.md", "A machine's facts count until its removal, which names the last ones."],
} as const;

export interface Finding {
  readonly promise: keyof typeof PROMISES;
  readonly what: string;
  /** For a promise that is not only about times. */
  readonly isAboutTime?: boolean;
}

/** How far a time that counts may be from the true one. */
export const TOLERANCE_MS = 5000;
/** A submission that overtakes the one that it names by up to this much takes that one along. */
export const OVERTAKING_MS = 15_000;
