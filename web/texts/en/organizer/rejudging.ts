/** The rejudging views. */
import { translated } from "../../translated.ts";

export const rejudgingTexts = translated("organizer/rejudging", {
  title: "Rejudging",
  lead: "Rejudging runs at a lower priority than new submissions. The old verdicts count until you review the changes and apply them.",
  all: "All",
  verdict: "Current verdict",
  reasonExample: "test 7 was wrong",
  start: (count: number) => (count === 1 ? "Rejudge 1 submission" : `Rejudge ${count} submissions`),
  nothing: "No submissions match.",
  none: "No rejudgings yet.",
  columns: { what: "Selection", state: "Status", changes: "Changes", before: "Before", after: "After" },
  everything: "All submissions",
  one: "One submission",
  back: "All rejudgings",
  states: {
    judging: "In progress",
    judged: "Ready for review",
    applied: "Applied",
    cancelled: "Cancelled",
  },
  progress: (judged: number, total: number) => `${judged} of ${total} judged`,
  summary: (changed: number, total: number) =>
    changed === 0 ? `None of the ${total} verdicts changed.` : `${changed} of ${total} verdicts changed.`,
  gained: (count: number) => (count === 1 ? "1 contestant moves up" : `${count} contestants move up`),
  lost: (count: number) => (count === 1 ? "1 contestant moves down" : `${count} contestants move down`),
  apply: "Apply",
  applyMore: (changed: number) =>
    `This changes ${changed === 1 ? "1 verdict" : `${changed} verdicts`} and updates the scoreboard. This cannot be undone.`,
  finish: "Done",
  cancel: "Keep the old verdicts",
  cancelMore: "The new verdicts will be discarded. You can start another rejudging later.",
  scoreboard: "Scoreboard",
  noRows: "The scoreboard does not change.",
  offBoard: "unranked",
  standing: (rank: string, solved: number, minutes: number) => `rank ${rank}: ${solved} solved, ${minutes} min`,
  standingPoints: (rank: string, points: string) => `rank ${rank}: ${points} points`,
  matrix: "Verdicts before and after",
  matrixCell: (before: string, after: string, count: number) => `${before} to ${after}: ${count}`,
  verdicts: "Changed verdicts",
  filtered: "Show all",
  failed: (count: number) =>
    count === 1
      ? "1 submission could not be rejudged and keeps its old verdict."
      : `${count} submissions could not be rejudged and keep their old verdicts.`,
  sources: "Source",
  compare: "Compare source code",
  left: "Left",
  right: "Right",
  choose: "Choose a submission",
});
