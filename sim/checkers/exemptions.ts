/**
 * Everything that the checkers let pass. A checker finds the fault first, and then asks
 * `excuses` with a name from this file, so a campaign reports how many runs needed each one.
 *
 * Conditions that only say "this node is honest and running" or "this world lacks the feature" are not listed, and nor
 * are tolerances for clocks and rounding.
 */

/**
 * A checker demands less than its promise or invariant says. Each has a mutant that must still be caught, in a world of
 * the kind that the exemption is meant for (`test/sim/results/exemptions.ts`).
 */
export const EXEMPTIONS = {
  // The judge of results.
  refused: "The rules may refuse or hold up a team that is banned, has an old login, has no window or is at its limit.",
  "unheard-end": "A room that has not heard of an early end may continue to submit.",
  "unheard-freeze": "A room that has not heard of a freeze may read its verdicts.",
  "concurrent-decisions": "Of decisions that did not know of each other, or were never reported done, any may win.",
  "disowned-decisions": "A removal or a reclaimed seat may take back decisions and times that its signer had not seen.",
  "unlogged-removal": "A removed machine's decision may show until the log has the removal.",
  "hidden-source": "A cheater that hides its source may get any rejection.",
  "final-practice": "Practice is not confirmed once the contest is final.",
  // The checkers of the log.
  "two-councils": "After a takeover or a double signature, different voters may elect two leaders for one round.",
  "sage-forgets-branch": "A sage that leaves a branch may forget the blocks and the term that it had there.",
  "old-copy": "A sage that runs from an old copy, with no one to tell it what it has signed, may contradict itself.",
  twin: "An identity that runs twice may keep a contest with one cluster from electing a central leader.",
  "perjured-panel": "A dispute panel without any honest signer may exclude an honest evaluator for a while.",
  "missed-reveal": "A draw may lack a reveal if there are faults, several liars, short sessions or unusual timeouts.",
  cartel: "If cheaters hold the council, the checkers of the log and of scheduling do not run.",
} as const;

/** The manual itself makes the promise or the rule depend on these. A test finds each quotation on its page. */
export const PREMISES = {
  "one-copy": ["promises.md", "One copy must survive"],
  "reached-no-one": ["promises.md", "counts from when it is accepted"],
  "in-touch": ["promises.md", "must stay in touch with the council"],
  "times-corrected": ["internals/results.md", "One decision rejects the marked times"],
  "right-clock": ["internals/results.md", "its times stand until the organizer corrects them"],
  paused: ["internals/threat-model.md", "waits until the log has the `resume`"],
  uncheckable: ["internals/threat-model.md", "no sandbox can check stands until finalizing"],
  "off-the-board": ["promises.md", "final scoreboard"],
  reruns: ["promises.md", "must run every verdict again"],
  overruled: ["promises.md", "asks before it starts the final tests"],
  "no-sign": ["promises.md", "a sign of what it missed"],
  "one-machine": ["promises.md", "the loss of any one machine"],
  "no-successor": ["promises.md", "able to take over the work"],
  "faults-continue": ["internals/simulator.md", "Everything settles once the faults end"],
  "no-majority": ["internals/protocol.md", "A certificate needs a strict majority"],
  "dropped-vote": ["internals/protocol.md", "which exempts it"],
  "dead-letter": ["internals/protocol.md", "attempts it becomes a **dead letter**"],
  probation: ["internals/protocol.md", "the quarantined members count"],
  "no-panel": ["internals/threat-model.md", "needs at least three uninvolved evaluators"],
  "no-next-session": ["internals/protocol.md", "is drawn with the next session's beacon"],
  "final-before-check": ["internals/threat-model.md", "Finalizing does not wait for checks"],
} as const;

export type Excuse = keyof typeof EXEMPTIONS | keyof typeof PREMISES;
