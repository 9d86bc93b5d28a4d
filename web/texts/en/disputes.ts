/** Disputing a verdict. */
import { translated } from "../translated.ts";

export const disputeTexts = translated("disputes", {
  notAllowed: "This verdict cannot be disputed here. If it seems wrong, ask the organizers.",
  open: "Dispute",
  title: "Dispute this verdict",
  more: "A randomly chosen panel of other machines will judge your submission again. Its verdict is final.",
  left: (count: number) => (count === 1 ? "You have 1 dispute left." : `You have ${count} disputes left.`),
  reason: "Reason",
  send: "Send dispute",
  sent: "Dispute sent. Your submission will be judged again.",
  states: {
    waiting: "Disputed: waiting for a panel",
    hearing: "Disputed: being judged again",
    upheld: "Disputed: verdict confirmed",
    overturned: "Disputed: verdict changed",
    undecided: "Disputed: the panel reached no decision",
  },
});
