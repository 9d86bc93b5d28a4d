/** What a terminal says when a node stops before it has delivered everything. */
import { counted } from "./words.ts";

export function undeliveredWarning(count: number): string {
  const them = count === 1 ? "it" : "them";
  return `${counted(count, "submission has", "submissions have")} not been delivered yet; dikast keeps ${them}, but must be running and online to send ${them} before the contest ends`;
}
