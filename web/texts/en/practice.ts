/** Upsolving and virtual participation. */
import { translated } from "../translated.ts";

export const practiceTexts = translated("practice", {
  title: "Practice",
  intro: "This is an archived contest. Your submissions are judged on this machine, without a network.",
  virtual: "Virtual participation",
  virtualMore: (duration: string) =>
    `You get ${duration}. The real teams appear on the scoreboard at their original times, with your row among them.`,
  name: "Your name on the scoreboard",
  start: "Start virtual participation",
  startAgain: "Start again",
  running: "Your virtual participation is running. Tests, solutions and editorials are hidden until it ends.",
  finished: "Your virtual participation is over. The scoreboard shows your place among the real teams.",
  end: "End now",
  endQuestion: "End your virtual participation?",
  endMore: "Later submissions count as practice. You cannot resume it.",
  upsolve: "Upsolving",
  upsolveMore: "Solve the problems without a clock. A failed test shows its input and the expected answer.",
  solve: "Solve",
  solutions: "Solutions",
  editorial: "Editorial",
  noEditorial: "The organizer did not publish an editorial for this problem.",
  noSolutions: "The organizer did not publish any solutions to this problem.",
  unreachable: "The editorial and the reference solutions are on the organizer's computer, which cannot be reached.",
  omitted: (count: number) => `Slower solutions that are not listed: ${count}.`,
  author: "Author",
  reference: "Reference solution",
  expected: "Expected answer",
  loadingTest: "Running this test again…",
  truncated: "Only the beginning of long texts is shown.",
});
