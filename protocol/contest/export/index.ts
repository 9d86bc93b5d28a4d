/**
 * Exports of a finished (or running) contest, as pure functions of a board.
 *
 * ```ts
 * const standings = { contestName: "Spring", board: boardOf(state, null) };
 * standingsCsv(standings); standingsTsv(standings); standingsJson(standings); standingsHtml(standings);
 * ```
 *
 * Names come from contestants: every format escapes what it must, and CSV cells cannot become formulas.
 */
export { csv, csvCell, csvFile, standingsCsv } from "./csv.ts";
export { htmlLine as escapeHtml, standingsHtml } from "./html.ts";
export { icpcResultsCsv, icpcResultsTsv } from "./icpc-results.ts";
export { officialFigures, standingsJson } from "./json.ts";
export type { ExportedStandings } from "./model.ts";
export {
  type ExportedSubmission,
  type SubmissionPlace,
  comparePlaces,
  submissionPlace,
  submissionPlaces,
  submissionsCsvLines,
  submissionsCsv,
} from "./submissions.ts";
export { teamColumns } from "./team-columns.ts";
export { standingsTsv } from "./tsv.ts";
export { archiveNameOf, fileNameOf } from "./names.ts";
export { measuredField } from "./model.ts";
export { addExternalIds, type ExternalIdOf } from "./external-ids.ts";
