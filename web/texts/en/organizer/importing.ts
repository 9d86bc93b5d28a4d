/** The summary of an import, which the setup page shows before saving. */
import { translated } from "../../translated.ts";

export const importTexts = translated("organizer/importing", {
  title: "Check before adding",
  more: "Nothing is saved yet. Compare the tests, points and limits with the original.",
  leftOut: "These problems cannot be imported:",
  unused: (names: string) => `Not part of any problem: ${names}`,
  add: (count: number) => (count === 1 ? "Add the problem" : `Add ${count} problems`),
});
