/** Grades, copying a contest, and combining standings. */
import { translated } from "../../translated.ts";

export const nextTexts = translated("organizer/next", {
  grades: "Grades",
  gradesMore: "A row for each contestant with the points for each problem, including results that are still hidden.",
  download: "Download grades",
  xlsx: "Download as a spreadsheet",
  csv: "CSV",
  warning: (text: string) => `Check these before you use the figures: ${text}.`,
  next: "The next contest",
  nextMore: "A copy has the same settings and the same roster, so printed login cards keep working.",
  roundMore: "Everyone keeps their name and password, and the standings add up. You choose the problems and the time.",
  keepPeople: "Keep everyone who took part, and add up the standings",
  copy: "Copy",
  copyThis: "Copy this contest",
  copyTitle: (name: string) => `Copy ${name}`,
  copyName: "Name of the new contest",
  keep: "Keep the problems",
  copied: "The copy is saved. You can find it among the drafts on the home page.",
  combine: "Combine the standings of several contests",
  drop: "Drop contest archives here",
  dropMore: "Save each archive from the Results page of its contest. A class's grade book needs no archives.",
  choose: "Choose archives",
  best: "Contests that count for each contestant",
  all: "All",
  bestOf: (count: number) => (count === 1 ? "The best one" : `The best ${count}`),
  noArchives: "There is no .dikast-archive file among these files.",
  clear: "Start again",
  cut: (shown: number, count: number) =>
    `The first ${shown} of ${count} rows are shown. The spreadsheet has all of them.`,
});
