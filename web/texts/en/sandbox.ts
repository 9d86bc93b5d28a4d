/** Running programs in the browser. */
import { translated } from "../translated.ts";

export const sandboxTexts = translated("sandbox", {
  downloading: (language: string, done: string, total: string) => `Downloading ${language}: ${done} of ${total}`,
  meanwhile: "Meanwhile, the host runs your code.",
  here: "Your code runs in this browser.",
  cannotFinish: (reason: string) =>
    `This browser cannot finish the run exactly (${reason}), and the host is not available. This says nothing about your code.`,
  tooDeep: "the recursion is too deep for it",
});
