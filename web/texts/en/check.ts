/** The check of the final results. The terminal prints the same sentences. */
import { BASIS_TEXTS, CHECK_TEXTS, DIFFERENCE_TEXTS } from "../../../protocol/contest/index.ts";
import { translated } from "../translated.ts";

export const checkTexts = translated("check", {
  ...CHECK_TEXTS,
  byBrowser: "Your browser checked its receipts against the final results.",
  byArchive: "These results were compared with the signed log.",
  open: "See the list",
  title: "What the organizers changed",
  lead: "The scoreboard was worked out again from the signed submissions and verdicts, without the organizers.",
  none: "The official results are the same.",
  rank: "Rank after all changes:",
  signer: "Signed by",
  save: "Save my receipts",
  saveMore: "Anyone can check a published archive against this file:",
  types: DIFFERENCE_TEXTS,
  bases: BASIS_TEXTS,
});
