/** Saved work and collected drafts. */
import { counted } from "../../plural.ts";
import { translated } from "../../translated.ts";

export const rescueTexts = translated("organizer/rescue", {
  unheard: "not heard since before the end",
  importWork: "Import saved work",
  tooLarge: "This file is too large to be a pupil's saved work.",
  imported: (names: string, submissions: number, drafts: number) =>
    `${names}: imported ${counted(submissions, "submission")} and ${counted(drafts, "draft")}.`,
  notImported: (file: string, reason: string) => `${file}: ${reason}`,
  testsChanged: "tests changed",
  testsChangedMore: "The tests changed after you gave this mark. The attempts show what the programs earn now.",
  keepMark: "Keep this mark",
  draft: "draft",
  draftTitle: (time: string) => `Last draft, not submitted (${time})`,
  lateDraft: (time: string) =>
    `It arrived after the end, at ${time}. Only the pupil's browser says that it was written in time.`,
  judgingDraft: "Running the tests on this draft…",
  draftPoints: (points: string) => `This draft would get ${points} points.`,
  countDraft: "Count this draft",
});
