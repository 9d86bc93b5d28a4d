/** What the results may lack, and which of their times the organizer's machines do not vouch for. */
import { counted } from "../../plural.ts";
import { translated } from "../../translated.ts";

export const reviewTexts = translated("organizer/review", {
  unheard: (names: string) => `Not heard since before the end: ${names}.`,
  canRevise: "If more work arrives later, you will be told, and can finalize again.",
  late: "The final results do not include this yet.",
  lateArrived: "Work has arrived that the final results do not include.",
  claims:
    "These submissions arrived after you finalized. They claim a time before the end, but only their teams vouch for it.",
  includeClaims: "Accept the times and finalize again",
  changes: { added: "arrived late", removed: "no longer counts", moved: "has another time" },
  finalizeMore:
    "You will sign the final scoreboard. After that, it changes only if you include work that arrives later.",
  finalizeAgain: "Finalize again",
  finalizeAgainMore: "The scoreboard changes for everyone, and says that it was revised.",
  toResults: "Review",
  submissions: (count: number) => counted(count, "submission"),
  more: (count: number) => `and ${count} more`,
  outage: (machine: string, from: string, until: string) =>
    `“${machine}” was out of touch from ${from} to ${until}. Only contestants' machines vouch for the times of these submissions.`,
  rejected: (machine: string, from: string, until: string) =>
    `“${machine}” was out of touch from ${from} to ${until}. You have rejected the times that contestants' machines recorded.`,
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
  conflict: "These decisions were made without knowing of each other.",
  inForce: "In force",
  overruled: "Overruled",
  alsoGiven: "Also given",
  keep: "Keep as it is",
  useOther: "Use the overruled one",
  held: "A removed machine made these decisions. They have no effect unless you confirm them.",
});
