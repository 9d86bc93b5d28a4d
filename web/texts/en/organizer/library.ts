/** Picking shipped problems, and those of earlier contests. */
import { translated } from "../../translated.ts";

export const libraryTexts = translated("organizer/library", {
  title: "Problem library",
  add: "Add",
  read: "Read",
  added: "Added",
  nothingFound: "No problem matches the search.",
  search: "Search by name or topic",
  more: (count: number) => `${count} more. Search to find them.`,
  difficulties: { easy: "Easy", medium: "Medium", hard: "Hard" },
  uses: { planned: (contest: string) => `${contest} (planned)`, list: (list: string) => `${list} (practice)` },
  moreUses: (count: number) => `${count} more`,
  knownTests: "Tests not secret",
  groups: { earlier: "Your earlier problems", exercises: "Exercises for beginners", examples: "Contest problems" },
});
