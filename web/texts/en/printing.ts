/** A contestant's print requests. */
import { translated } from "../translated.ts";

export const printingTexts = translated("printing", {
  title: "Print",
  more: "The organizers will print it and bring it to you.",
  what: "What to print",
  text: "Text to print",
  submission: (problem: string, time: string) => `Submission to ${problem}, ${time}`,
  tooLong: (count: number, limit: number) =>
    `The text has ${count} characters, and the limit is ${limit}. Print it in parts, or print a submission.`,
  send: "Request printout",
  sent: "Print request sent.",
  waiting: "Pending",
  printed: "Printed",
});
