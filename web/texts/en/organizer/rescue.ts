/** Outages, saved work and collected drafts. */
import { counted } from "../../plural.ts";
import { translated } from "../../translated.ts";

export const rescueTexts = translated("organizer/rescue", {
  off: (length: string, from: string, until: string) => `dikast was off for ${length}, from ${from} to ${until}.`,
  offOften: (count: number, length: string, until: string) =>
    `dikast was off ${count} times, for ${length} in all. The last outage ended at ${until}.`,
  lost: (count: number, length: string) => `${counted(count, "person", "people")} lost up to ${length}.`,
  givenBack: "The lost time has been given back.",
  absences: {
    "not-back": "Not back since, so their work may be missing:",
    "other-device": "Back only on another device, so their work may be missing:",
    "never-seen": "Never connected, and may have been kept out:",
  },
  howToRescue: "Ask them to open the page again in the same browser, or to give you the file that it saved.",
  allBack: "Everyone has been back since, and has delivered their work.",
  held: "The hidden tests wait for your answer.",
  giveBack: "Give the time back",
  giveBackMore:
    "Everyone gets the time that they lost, on top of what they have left. If their time is over, it starts again now, so tell them first.",
  accept: "Keep the results as they are",
  acceptMore:
    "This warning goes away, and any hidden tests start. Work that arrives later is still shown to you, with the time that it claims.",
  notBack: "not back since the outage",
  importWork: "Import saved work",
  tooLarge: "This file is too large to be a pupil's saved work.",
  imported: (names: string, submissions: number, drafts: number) =>
    `${names}: imported ${counted(submissions, "submission")} and ${counted(drafts, "draft")}.`,
  notImported: (file: string, reason: string) => `${file}: ${reason}`,
  outdatedMarks: (count: number) =>
    `The tests changed after you gave ${counted(count, "mark")}. Look at ${count === 1 ? "it" : "them"} again.`,
  testsChanged: "tests changed",
  testsChangedMore: "The tests changed after you gave this mark. The attempts show what the programs earn now.",
  keepMark: "Keep this mark",
  draft: "draft",
  drafts: (count: number) =>
    `${counted(count, "draft was", "drafts were")} collected at the end. Press a cell that says “draft” to see it.`,
  draftTitle: (time: string) => `Last draft, not submitted (${time})`,
  lateDraft: (time: string) =>
    `It arrived after the end, at ${time}. Only the pupil's browser says that it was written in time.`,
  judgingDraft: "Running the tests on this draft…",
  draftPoints: (points: string) => `This draft would get ${points} points.`,
  countDraft: "Count this draft",
});
