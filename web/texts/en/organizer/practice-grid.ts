/** The Practice tab of a club's page. */
import { counted } from "../../plural.ts";
import { translated } from "../../translated.ts";

export const practiceGridTexts = translated("organizer/practice-grid", {
  member: "Member",
  findMember: "Find a member",
  findProblem: "Find a problem",
  group: "Round or list",
  allGroups: "All rounds and lists",
  topic: "Topic",
  allTopics: "All topics",
  solved: "Solved",
  upsolved: "Upsolved",
  strongest: "Strongest topics",
  strengths: "Solved problems by topic",
  noTopics: "The club's problems have no topics yet. You can add them under Problems.",
  members: (from: number, to: number, count: number) => `Members ${from} to ${to} of ${count}`,
  problems: (from: number, to: number, count: number) => `Problems ${from} to ${to} of ${count}`,
  none: "Nothing to show. A round's problems appear here when it is over, and so do those on your practice lists.",
  noMatch: "No member or problem matches.",
  cell: (member: string, problem: string, state: string) => `${member}, ${problem}: ${state}`,
  inPractice: "Practice",
  waiting: (count: number) => `Waiting for a verdict from this machine: ${counted(count, "problem")}.`,
  withheld: (count: number) =>
    `Kept back from your practice lists, because a draft or an unfinished round has them: ${counted(count, "problem")}.`,
  more: "Members practise under Practice in any round's page, or with dikast practice. What they solve offline appears when their node next joins a round. Press a cell to read the programs.",
});
