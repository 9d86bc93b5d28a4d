/** Weights, later sittings and what finalizing publishes. */
import { counted } from "../../plural.ts";
import { translated } from "../../translated.ts";

export const gradeTexts = translated("organizer/grades", {
  weights: "Weights",
  weightsMore: "Points and their maximum are multiplied by the weight. With 0, the work is shown but does not count.",
  wholeWeight: "The whole assignment, in the grade book",
  weight: (weight: number) => `weight ${weight}`,
  decideIn: (contest: string) => `Decide in ${contest}`,
  open: {
    running: (count: number) => `${counted(count, "contest has", "contests have")} not ended yet`,
    machines: () => "After a restore or a change of computer, the last work may be missing",
    unheard: () => "Some work may still be on someone's device",
    absent: (count: number) => `${counted(count, "absence")} to excuse or count as zero`,
    "late-work": (count: number) => `${counted(count, "late submission")} to count or decline`,
    drafts: (count: number) => `${counted(count, "unsubmitted draft")} to count or decline`,
    "claimed-times": (count: number) => `${counted(count, "delayed submission")} whose time you can accept`,
    marks: (count: number) => `${counted(count, "mark")} to check`,
    "judge-errors": (count: number) => `${counted(count, "judging error")} to judge again or dismiss`,
    questions: (count: number) => `${counted(count, "question")} to answer`,
  },
  changeProblems: "Change the problems",
  changeContestProblemsMore:
    "You can change the problems, the languages and the rules. Everyone keeps their link, name and password. Standbys, judges, helpers' links and announcements stay too.",
  changeProblemsMore:
    "You can change the problems, the languages and the rules. Everyone keeps their link, name and password. Weights and excusals have to be set up again.",
  withdraw: "Withdraw",
  withdrawMore: "The problem will no longer count on the scoreboard or in the grades. You can restore it.",
  restore: "Restore",
  endsForGood:
    "The contest will end in five seconds. The hidden tests start within a minute, and then it cannot be reopened for everyone.",
  laterSitting: "Later sitting",
  laterSittingMore:
    "The exam opens now for this pupil alone, under the same rules. The result goes into the same column of the grade book.",
  noLaterSitting: "After this, no one can take the exam later.",
  downloaded: "The file shows the results as they are now. See the list above for what may still change them.",
  publishesNow: "This also publishes the hidden tests and every contestant's programs to all contestants.",
  publishesLater:
    "Once the scoreboard is revealed, the hidden tests and every contestant's programs are published to all contestants.",
  publishesNothing: "No tests or programs are published.",
  staysSecret: "The hidden tests and the programs stay secret.",
  reveal: "Show the scoreboard",
  revealMore: "Everyone will see everyone's points. This cannot be undone.",
  other: "Scoreboard, exports and finalizing",
});
