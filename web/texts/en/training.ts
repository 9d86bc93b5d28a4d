/** What a club's members read about practice. */
import { translated } from "../translated.ts";

export const trainingTexts = translated("training", {
  title: (club: string) => `${club}: practice`,
  seen: "The organizer sees your practice, with your programs.",
  seenOnNode:
    "This machine judges at once, also offline. At the next contact, the organizer's machine gets your programs and judges them again.",
  unavailable:
    "Practice is for a club's members, and comes from the organizer's machine. You become a member when your first round ends.",
  search: "Search",
  unsolvedOnly: "Unsolved only",
  progress: (solved: number, count: number) => `${solved} of ${count} solved`,
  none: "No problems to show. They come from finished rounds and from the organizer's practice lists.",
  from: "From",
  states: {
    solved: "Solved in a round",
    upsolved: "Solved in practice",
    waiting: "Waiting for a verdict",
    tried: "Tried",
  },
  previous: "Previous",
  next: "Next",
  all: "All problems",
  onTest: (test: number) => `on test ${test}`,
  partial: "(partially correct)",
  local: "not yet judged by the organizer",
});
