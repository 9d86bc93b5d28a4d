/** The clarifications page. The words that other views share with it are in `main.ts`. */
import { translated } from "../translated.ts";

export const questionTexts = translated("questions", {
  list: "Clarifications and announcements, newest first",
  none: "No clarifications yet",
  noneMore: "Announcements and answers from the organizers will appear here.",
  yours: "Your question",
  toSubmission: "Open the submission",
  waiting: "Not answered yet",
  ask: "Ask the organizers",
  private: "Others see your question only if the organizers publish it with their answer.",
  sending: "Sending",
  sent: "Your question was sent to the organizers.",
  queued: "Your question is saved, and will be sent when the connection is back.",
  away: "Your question could not be sent. The text is saved; try again when the connection is back.",
  closed: "The contest is over.",
});
