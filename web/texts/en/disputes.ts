/** Disputing a verdict. */
import { translated } from "../translated.ts";

export const disputeTexts = translated("disputes", {
  notAllowed: "This verdict cannot be disputed here. If it seems wrong, ask the organizers.",
  open: "Dispute",
  title: "Dispute this verdict",
  more: "Your submission will be judged again, by one of the organizer's machines or by a randomly chosen panel.",
  left: (count: number) => (count === 1 ? "You have 1 dispute left." : `You have ${count} disputes left.`),
  reason: "Reason",
  send: "Send dispute",
  sent: "Dispute sent. Your submission will be judged again.",
  confirmation: {
    unconfirmed: "Not confirmed by the organizer's machines so far.",
    confirmed: "Confirmed by one of the organizer's machines.",
    corrected: "One of the organizer's machines ran this submission again and corrected the verdict.",
  },
  states: {
    waiting: "Disputed: waiting for a panel",
    hearing: "Disputed: being judged again",
    upheld: "Disputed: verdict confirmed",
    overturned: "Disputed: verdict changed",
    undecided: "Disputed: the panel reached no decision",
  },
});
