/** The scoreboard. The few words that other views share with it are in `main.ts`. */
import { ordinal } from "../../../protocol/model/format.ts";
import { counted } from "../plural.ts";
import { translated } from "../translated.ts";

export const boardTexts = translated("board", {
  hiddenBoard: "The scoreboard is hidden until the organizers reveal it.",
  ownResults: "See your own results",
  provisional: "These results are provisional. Final tests run after the contest ends.",
  title: "Scoreboard",
  name: "Name",
  searchName: "Find a name",
  favourites: "Favourites",
  favourite: (team: string) => `Favourite: ${team}`,
  wall: "Projector",
  rank: "Rank",
  points: "Points",

  nobody: "No matches.",
  first: "First to solve",
  solved: "Solved",
  upsolved: "upsolved",
  after: (time: string) => `at ${time},`,
  tries: (count: number) => (count === 1 ? "1 attempt" : `${count} attempts`),
  pending: (count: number) => `${count} pending`,
  legendSolved: "Solved after 1 rejected attempt",
  legendTried: "2 rejected attempts",
  legendNoPoints: "Attempted, no points",
  legendPending: "Pending or hidden",
  frozen: "The scoreboard is frozen. Later results stay hidden until the organizers reveal them.",
  mayChange: "The final results may change, because work has arrived that they do not include.",
  majority: {
    contestants: (confirmed: number, verdicts: number) =>
      `A majority of contestants has confirmed ${confirmed} of ${counted(verdicts, "verdict")}.`,
    jurors: (confirmed: number, verdicts: number) =>
      `A majority of the jurors has confirmed ${confirmed} of ${counted(verdicts, "verdict")}.`,
    rest: "Their machines rerun the rest once the tests are public.",
    split: (count: number) =>
      `Verdicts on which the reruns are split, with no majority: ${count}. This changes no result, and accuses no one.`,
    differing: (count: number) =>
      `Verdicts for which the majority got another result than the organizer's machine: ${count}. This changes no result, and accuses no one.`,
  },
  leftOpen: (what: string) => `The results were finalized while this was still open: ${what}.`,
  revised: (times: string) => `The organizers have revised the final results: ${times}.`,
  wasAsleep: "The organizer's machine was asleep or off for a while, so the other machines kept the time.",
  wasOutOfReach: "The organizer's machine was out of reach for a while, so the other machines kept the time.",
  dismissed: "The jury dismissed this submission, so it does not count.",
  moved: (from: string, to: string) => `The organizers moved this submission from ${from} to ${to}.`,
  heldOut: {
    "not-finalized":
      "This submission arrived after the results were final. It counts if the organizers finalize them again.",
    "not-started": "This submission does not count, because your time had not started.",
    "too-many": "This submission does not count, because you had reached the limit for this problem.",
    "old-login": "This submission does not count, because it was made with a login that had been reset.",
  },
  notFinal: "Not final. Last update:",
  final: "These results are final. Thank you for taking part!",
  check: "How to verify them",
  behind: "Show hidden results",
  behindMore: "You are viewing the hidden results. Don't let contestants see this screen.",
  moment: "Contest time",
  at: (time: string) => `At ${time}`,
  backToNow: "Back to live",
  play: "Replay the contest",
  stop: "Stop",
  attempts: "Attempts",
  noAttempts: "No submissions yet.",
  summary: (rank: number, solved: number, minutes: string) => `Rank ${rank} · ${solved} solved · penalty ${minutes}`,
  summaryPoints: (rank: number, points: string) => `Rank ${rank} · ${points} points`,
  proof: "Proof",
  penalty: "Penalty",
  frozenSince: (time: string) =>
    `The scoreboard was frozen at ${time}. Later results stay hidden until the organizers reveal them.`,
  ghosts: {
    show: (name: string) => `Show the teams of ${name}`,
    place: (rank: number, teams: number) => `With them, you are ${ordinal(rank)} of ${teams}`,
    ghost: "Ghost",
  },
  teams: {
    division: "Division",
    category: "Category",
    organization: "Organization",
    all: { division: "All divisions", category: "All categories", organization: "All organizations" },
    overall: "Overall rank",
    overallShort: "all",
    noDivision: "No division",
    unofficial: "Unofficial",
    revealed: (team: string, problem: string) => `${team}: problem ${problem} (unofficial)`,
  },
});
