/** What the organizer's pages say about a club. */
import { counted } from "../../plural.ts";
import { translated } from "../../translated.ts";
import { peopleTexts } from "./people.ts";

export const memberTexts = translated("organizer/members", {
  count: (count: number) => counted(count, "member"),
  rounds: "Rounds",
  problems: "Problems",
  round: (number: number) => `Round ${number}`,
  noRounds: "This club has no rounds yet.",
  hasNode: "joins with a node",
  people: "Members",
  rename: "Rename the club",
  delete: "Delete the club",
  deleteMore: "The list is deleted, with the logins of everyone who is in no other club or class.",
  takePart: (count: number) => `${counted(count, "member")} will take part. Their logins work in every round.`,
  noPeople: "Everyone who takes part in a round becomes a member. You can also import a list.",
  peopleMore:
    "Changes apply to all rounds. Newcomers appear here when their first round ends. If someone has forgotten their password, show it to them, or reset it.",
  resetMore:
    "The old password stops working in every round, and the member must sign in again with the new one. Their results stay.",
  moveMore: "The member keeps their login, their results, and their place in rounds that have started.",
  moveTo: "New club or class",
  counted: "Rounds that count",
  searchRatings: "Search for a member",
  noRatings: "Ratings appear when a round with at least two teams is over, and its scoreboard is not frozen.",
  noMatch: "No rated member matches the search.",
  noContests: "No round has started yet.",
  bookMore: "Members see a round in their standings once it is over and its scoreboard is not frozen.",
});

/** A club's pages speak of rounds and members. */
export function groupTexts(kind: "class" | "club"): ReturnType<typeof peopleTexts> {
  return kind === "club" ? { ...peopleTexts(), ...memberTexts() } : peopleTexts();
}
