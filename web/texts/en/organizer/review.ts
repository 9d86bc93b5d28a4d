/** What the results may lack, and which of their times the organizer's machines do not vouch for. */
import { counted } from "../../plural.ts";
import { translated } from "../../translated.ts";

export const reviewTexts = translated("organizer/review", {
  canRevise: "If more work arrives later, you will be told, and can finalize again.",
  lateArrived: "Work has arrived that the final results do not include.",
  times: "Recorded times",
  finalizeMore:
    "You will sign the final scoreboard. After that, it changes only if you include work that arrives later.",
  finalizeAgain: "Finalize again",
  finalizeAgainMore: "The scoreboard changes for everyone, and says that it was revised.",
  submissions: (count: number) => counted(count, "submission"),
  outage: (machine: string, from: string, until: string) =>
    `“${machine}” was out of touch from ${from} to ${until}. Only contestants' machines vouch for the times of these submissions.`,
  rejected: (machine: string, from: string, until: string) =>
    `“${machine}” was out of touch from ${from} to ${until}. You have rejected the times that contestants' machines recorded.`,
  lockedOut: (machine: string, isRejected: boolean) =>
    isRejected
      ? `“${machine}” is locked out. You have rejected the times that it recorded.`
      : `“${machine}” is locked out. Only that machine vouches for the times of these submissions.`,
  reject: "Reject these times",
  rejectMore:
    "These submissions will count from five seconds before your machines got them. If that is after the end, they become practice. Do this only if you suspect cheating.",
  disagreement: (machine: string, time: string, isLater: boolean) =>
    `“${machine}” timed these submissions ${time} ${isLater ? "later" : "earlier"} than the contestants' machines did. Its times count.`,
  correct: "Correct its clock",
  correctMore:
    "These submissions will count at the times that the contestants' machines recorded. Do this only if you know that the clock was wrong, because cheating looks the same.",
  corrected: (machine: string, time: string, isBack: boolean) =>
    `The times of “${machine}” are moved ${isBack ? "back" : "forward"} by ${time}.`,
  undo: "Undo",
});
