/** Running programs in the browser. */
import { translated } from "../translated.ts";

export const sandboxTexts = translated("sandbox", {
  downloading: (language: string, done: string, total: string) => `Downloading ${language}: ${done} of ${total}`,
  sameRandom:
    "Random numbers are the same in every run here, so that a program always gets the same result. For other numbers, call random.seed with a number of your own.",
  noWindows:
    "Programs cannot open windows here, so turtle, tkinter and pygame are not available. They can read and print text.",
  meanwhile: "Meanwhile, the host runs your code.",
  here: "Your code runs in this browser.",
  cannotFinish: (reason: string) =>
    `This browser cannot finish the run exactly (${reason}), and the host is not available. This says nothing about your code.`,
  tooDeep: "the recursion is too deep for it",
});
