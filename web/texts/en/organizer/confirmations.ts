/** The organizer's machines run the contestants' verdicts again. */
import { counted } from "../../plural.ts";
import { translated } from "../../translated.ts";

export const confirmationTexts = translated("organizer/confirmations", {
  progress: "Confirmed verdicts",
  count: (confirmed: number, verdicts: number) =>
    `Your machines have confirmed ${confirmed} of ${counted(verdicts, "verdict")}.`,
  corrected: (count: number) => `${counted(count, "verdict was", "verdicts were")} corrected.`,
  waiting: {
    runs: (time: string) => `Finalizing waits for the rest, which will take about ${time}.`,
    "other-machines": (time: string) => `Only your other machines can run the rest, which will take about ${time}.`,
    sources: (_time: string) => "Finalizing waits for the remaining sources to arrive from the contestants' machines.",
    log: (time: string) =>
      `The contestants' machines that record the results do not answer. This machine takes over in about ${time}.`,
  },
  checking: (done: number, total: number) => `Checking the final results: ${done} of ${counted(total, "team")}.`,
  stuck: "These cannot be confirmed at the moment:",
  skip: "Finalize without the remaining confirmations. A false verdict could then become final.",
  corrections: "Corrected verdicts",
  correctionsMore: "One of your machines ran these submissions again and got a different result, which now counts.",
  signedBy: (names: string) => `The false verdict was signed by ${names}.`,
  noLiars: "The results came from different sandboxes or measured times, so no one is accused.",
  toReview: (count: number) => (count === 1 ? "corrected verdict" : "corrected verdicts"),
});
