/** The closing page. */
import { translated } from "../translated.ts";

export const thanksTexts = translated("thanks", {
  more: "A page for the projector, with contest statistics and instructions for verifying the results.",
  open: "Open the closing page",
  title: "Thank you!",
  lead: (contest: string) => `${contest} was judged by the participants' own machines.`,
  teams: (count: number) => (count === 1 ? "team" : "teams"),
  submissions: (count: number) => (count === 1 ? "submission" : "submissions"),
  solved: (count: number) => (count === 1 ? "problem solved" : "problems solved"),
  machines: (count: number) => (count === 1 ? "judging machine" : "judging machines"),
  check: "Verify the results",
  checkMore: "Anyone with the archive can audit the contest offline:",
  winner: "First place",
  moreWinners: (count: number) => `${count} more ${count === 1 ? "shares" : "share"} first place.`,
  print: "Print",
  back: "Back",
});
