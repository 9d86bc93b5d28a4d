/** The list of open items. The items' English words are shared with the commands and exports. */
import { OPEN_WORDS, type OpenKind } from "../../../../src/api/views/index.ts";
import { counted } from "../../plural.ts";
import { translated } from "../../translated.ts";

const kinds: Partial<Record<OpenKind, string>> = {
  outage: "Outages",
  "claimed-times": "Claimed times",
  absent: "Absences",
  drafts: "Drafts",
  "late-work": "Late work",
  marks: "Marks",
  reruns: "Differing reruns",
  mail: "Mail",
  "judge-errors": "Judging errors",
  questions: "Questions",
  conflicts: "Conflicting decisions",
  held: "Decisions of a removed machine",
};

export const openTexts = translated("organizer/decisions", {
  items: OPEN_WORDS,
  title: "Open items",
  summary: (count: number) => `${counted(count, "open item")} could still change these results`,
  settled: "Nothing is open that could change these results.",
  unknown: "This page cannot reach dikast, so it does not know what is open.",
  waiting: "Waiting",
  decide: "Decide",
  holds: (time: string) => `The hidden tests wait for this until ${time}.`,
  separately: (count: number) => `Decide its ${count} parts separately`,
  kinds,
  otherKind: "Similar items",
  all: { accept: "Accept all", decline: "Decline all" },
  effect: { accept: "If you accept:", decline: "If you decline:" },
  showAll: (count: number) => `Show all ${count}`,
  needs: { text: "Answer", points: "Points" },
  forWhom: "For",
  everyone: (count: number) => `All ${count}`,
  review: "Review",
  judgeHere: "Judge here and download",
  blocked: "Some of the open items above have to be settled first.",
  stayOpen: "This is still open, and the results will not include it:",
});
