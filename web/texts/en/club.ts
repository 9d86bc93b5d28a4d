/** What a club's contestants read about its rounds and its standings. */
import { translated } from "../translated.ts";

export const clubTexts = translated("club", {
  standings: "Season standings",
  title: (club: string) => `${club}: season standings`,
  rounds: "Your rounds",
  programs: "Your programs",
  goTo: (round: string) => `Go to ${round}`,
  joinWithLink: (round: string) => `Join ${round} with its link`,
  isOver: "This round is over.",
  rank: "Rank",
  member: "Member",
  solved: "Solved",
  points: "Points",
  penalty: "Penalty",
  ratings: "Ratings",
  rating: "Rating",
  curve: "Over the rounds",
  ratingsMore: "Everyone starts at 1500. A team's place counts for its members, and a missed round costs nothing.",
  noRounds: "The standings appear when the first round is over.",
  unavailable: "The standings come from the organizer's machine, and only a club's rounds have them.",
  best: (count: number) =>
    count === 1 ? "Each member's best round counts." : `Each member's best ${count} rounds count.`,
  hidden: (round: string) => `${round} will count when its scoreboard is revealed.`,
  cut: (count: number) => `Only the leaders of ${count} members are shown.`,
  lead: "Members sign in with their name and password. If you have forgotten yours, ask the organizer.",
});
