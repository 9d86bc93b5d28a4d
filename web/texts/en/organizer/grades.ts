/** What may still change the grades, and the buttons that settle it. */
import { counted } from "../../plural.ts";
import { translated } from "../../translated.ts";

export const gradeTexts = translated("organizer/grades", {
  mayChange: "These results may still change:",
  settled: "Nothing is open that could change these results.",
  running: "The contest is still running.",
  unjudged: (count: number) => `${counted(count, "submission is", "submissions are")} still being judged.`,
  judgeErrors: (count: number) => `${counted(count, "submission")} could not be judged.`,
  retry: "Judge again",
  delayed: (count: number) => `${counted(count, "submission")} arrived late because of a connection problem.`,
  review: "Review",
  acceptTimes: (count: number): string => (count === 1 ? "Accept the claimed time" : "Accept the claimed times"),
  judgeHere: "Judge here and download",
  disputes: (count: number) => `${counted(count, "dispute is", "disputes are")} still being decided.`,
  keepVerdicts: (count: number): string => (count === 1 ? "Keep the verdict" : "Keep the verdicts"),
  keepMore:
    "The disputed verdicts will count as they are, whatever the dispute panel finds. This is logged as an override, which you can remove.",
  keepByHand: "This verdict has no fixed points. Press Review, and override it.",
  keptReason: "The organizers confirmed this verdict.",
  rejudging: (judged: number, count: number) => `A rejudging is running: ${judged} of ${count} submissions are done.`,
  unapplied: (count: number) => `The rejudging of ${counted(count, "submission")} is finished, but does not count yet.`,
  apply: "Apply",
  replaced: (count: number, problem: string) =>
    `Problem ${problem}: ${counted(count, "verdict comes", "verdicts come")} from tests that you have replaced.`,
  staleLateWork: (count: number, problem: string) =>
    `Problem ${problem}: ${counted(count, "late submission")} cannot be judged on the current tests. Give a mark instead.`,
  weights: "Weights",
  weightsMore: "Points and their maximum are multiplied by the weight. With 0, the work is shown but does not count.",
  wholeWeight: "The whole assignment, in the grade book",
  weight: (weight: number) => `weight ${weight}`,
  changeProblems: "Change the problems",
  changeProblemsMore:
    "This returns to the draft. Logins and their cards keep working. Invites, the entry code, standbys, assistants' links, the public address, weights, excusals and the rule for late work have to be set up again.",
  withdraw: "Withdraw",
  withdrawMore: "The problem will no longer count on the scoreboard or in the grades. You can restore it.",
  restore: "Restore",
  endsForGood:
    "The contest will end in five seconds. The hidden tests start within a minute, and then it cannot be reopened for everyone.",
  sitting: "A later sitting is still running.",
  laterSitting: "Later sitting",
  laterSittingMore:
    "The exam opens now for this pupil alone, under the same rules. The result goes into the same column of the grade book.",
  noLaterSitting: "After this, no one can take the exam later.",
  tooOldToRejudge: "A contest of dikast 0.5.0 or earlier cannot rejudge late work.",
  rejudge: "Rejudge and apply",
  finalTests: (problem: string) => `Problem ${problem}: the final tests have not finished.`,
  runFinalTests: "Run them now",
  downloaded: "The file shows the results as they are now. See the list above for what may still change them.",
  finalizeAnyway: "The verdicts and times that are listed under Grades will stay as they are.",
  publishesNow: "This also publishes the hidden tests and every contestant's programs to all contestants.",
  publishesLater:
    "Once the scoreboard is revealed, the hidden tests and every contestant's programs are published to all contestants.",
  staysSecret: "The hidden tests and the programs stay secret.",
  reveal: "Show the scoreboard",
  revealMore: "Everyone will see everyone's points. This cannot be undone.",
  other: "Scoreboard, exports and finalizing",
});
