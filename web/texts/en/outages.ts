/** Forks, delayed submissions and judging work. */
import { translated } from "../translated.ts";

export const outageTexts = translated("outages", {
  damaged: "Some data on this machine was damaged.",
  repairing: "This machine is recovering lost data. Submissions and results may be missing until it has finished.",
  damagedKept: (folder: string) => `The damaged files are kept in ${folder}.`,
  acceptLoss: "Continue without the missing data",
  acceptLossMore:
    "Submissions and results that no running machine has will not count. Start the other machines or use a backup first, if you can.",
  close: "Got it",
  ownDelayed: (claimed: string, received: string) =>
    `You submitted at ${claimed}, but no one could confirm that time, so the submission counts at ${received}. The organizers can accept the earlier time.`,
  given: "Work given",
  used: "Work used",
  ownWork: (given: string, used: string) =>
    `Your machine has given ${given} of judging, and your submissions have used ${used}. Under load, those who give as much as they use are judged first. Scores are not affected.`,
});
