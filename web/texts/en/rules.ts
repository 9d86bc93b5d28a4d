/** The Rules view. */
import { translated } from "../translated.ts";

export const rulesTexts = translated("rules", {
  icpc: "The ranking is by problems solved, then by penalty time.",
  penalty: (minutes: number) =>
    `A solved problem's penalty is the minute it was solved, plus ${minutes} min for each rejected submission before it.`,
  compileCosts: "A compilation error counts as a rejected submission.",
  compileFree: "A compilation error costs no penalty.",
  ioi: "The ranking is by total points.",
  bestSubmission: "Your best submission to each problem counts.",
  lastSubmission: "Your last submission to each problem counts, even if an earlier one was better.",
  lastCompiled: "Your last submission that compiles counts for each problem, even if an earlier one was better.",
  feedback: {
    verdict: "You see the verdict, but not which hidden test failed.",
    samples: "During the contest, programs run on the samples only. The hidden tests decide after the end.",
  },
  bestGroups: "Your best result in each subtask counts, over all submissions.",
  noFreeze: "The scoreboard does not freeze.",
  freeze: (minutes: number) => `The scoreboard freezes ${minutes} min before the end.`,
  interval: (seconds: number) => `You must wait ${seconds} s between submissions.`,
  language: "Language",
  compiler: "Compiler and flags",
  limits: "Limits",
  time: "Time",
  memory: "Memory",
  source: "Code size",
  submissions: "Submissions",
  unlimited: "Unlimited",
  judging: "Who judges",
  levels: {
    solvers:
      "The organizers' machines judge a problem until three contestants who run dikast have solved it. Then its solvers' machines judge it too. Other contestants can read your code only for problems that they have solved.",
    organizers:
      "Only the organizers' machines judge. Other contestants cannot read your code or the hidden tests during the contest.",
    open: "This contest keeps nothing secret: other contestants' machines receive your code and the hidden tests. Looking at them is cheating.",
  },
  rounded: "You see the results of the samples only, and time and memory are rounded up to a tenth of the limit.",
  finalTests: (labels: string) =>
    `These problems are judged on pretests, and final tests decide after the end: ${labels}.`,
});
