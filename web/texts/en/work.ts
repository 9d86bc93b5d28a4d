/** Reminders about a contestant's own work. */
import { translated } from "../translated.ts";

export const workTexts = translated("work", {
  codeKept: "Your code was kept.",
  openDraft: (language: string) => `Open your ${language} draft`,
  useTemplate: (language: string) => `Start from the ${language} template`,
  otherDevice: "This program was also changed on another device.",
  loadOther: "Load that version",
  keepMine: "Keep this one",
  passed: "Passed",
  notSubmitted: "This program is not submitted yet.",
  submitNow: "Submit it now",
  endsSoon: "Time is almost up.",
  unsubmitted: "You have work that is not submitted:",
  signOutAnyway: "Sign out anyway?",
  unreadComments: (count: number) => `Unread comments: ${count}`,
  punctuation: (line: number) => `Line ${line} has a curly quote or a long dash, which does not work in code.`,
  invisible: (line: number) => `Line ${line} has an invisible character or an unusual space.`,
  fixAll: (count: number) => `Fix all (${count})`,
});
