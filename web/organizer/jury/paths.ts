/** The addresses of the jury's views. */
import { labelOf, status } from "../../state/contest.ts";

/** A sage does not submit, so its Submissions view is the jury's. A contestant who organizes keeps their own. */
export function juryPath(submission?: string): string {
  const base = status.value?.role === "sage" ? "/submissions" : "/jury";
  return submission === undefined ? base : `${base}/${submission}`;
}

export function teamPath(team: string): string {
  return `${juryPath()}/team/${team}`;
}

export function problemPath(problem: string): string {
  return `${juryPath()}/problem/${encodeURIComponent(labelOf(problem))}`;
}
