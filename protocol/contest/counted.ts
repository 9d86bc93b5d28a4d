/** Which submissions count. Whatever lists submissions beside a scoreboard takes them from here. */
import { countedOf } from "./cell.ts";
import type { JudgedSubmission, Ranked } from "./rules.ts";

/** Each team's submissions in the order of their times. Hidden and disqualified teams are included. */
export function countedSubmissions({ rules, submissions }: Ranked): readonly JudgedSubmission[] {
  return [...submissions.values()].flatMap((made) => countedOf(rules, made));
}
