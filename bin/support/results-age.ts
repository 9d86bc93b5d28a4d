/** The line that says whether the results are final, and how old they are. */
import type { Status } from "../../sessions/index.ts";
import { formatDuration } from "../../protocol/model/format.ts";
import { resultsAgeText } from "../../protocol/model/results-age.ts";

/** Results that are younger than this are current for all practical purposes. */
const OLD_MS = 60_000;

/** A node of an earlier release does not report `asOf`. */
export function ageLine({ final, asOf }: Pick<Status, "final" | "asOf">, now = Date.now()): string {
  if (asOf === undefined) return `these results are ${final ? "final" : "not final"}`;
  const ageMs = Math.floor((now - asOf) / OLD_MS) * OLD_MS;
  const ago = final || ageMs < OLD_MS ? "" : ` (${formatDuration(ageMs)} ago)`;
  return `these results are ${resultsAgeText({ final, asOf })}${ago}`;
}
