/** Holding a round against a real contest's scoreboard. */
import { translated } from "../../translated.ts";

export const ghostsTexts = translated("organizer/ghosts", {
  add: "Add a real scoreboard",
  title: "Hold the round against a real contest",
  lead: "Its teams appear as grey rows, and solve at their original times. They change no rank, rating or export.",
  formats: "Choose a CLICS event feed, a Standard Ranklist, a Codeforces ghost file or a dikast archive.",
  choose: "Choose a file",
  replace: "Choose another file",
  remove: "Remove the ghosts",
  summary: (teams: number, name: string) => `${teams} ${teams === 1 ? "ghost" : "ghosts"} of ${name}`,
  own: "In this round",
  theirs: "In their contest",
  none: "Not in their contest",
  done: "Done",
});
