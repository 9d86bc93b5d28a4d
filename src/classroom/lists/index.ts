/**
 * Reads rosters: class lists as spreadsheets save them (CSV, xlsx, ods), and DOMjudge's TSV and JSON files.
 *
 * ```ts
 * const { rows, notes, table } = await readRoster([{ name: "9b.csv", bytes }]);
 * ```
 */
export { readingsOf } from "./code-pages.ts";
export { RosterError } from "./errors.ts";
export { readRoster, type ReadRoster, type RosterFile, type RosterOptions } from "./read.ts";
export { detailsIn } from "./people.ts";
export { columnsOfHeadings } from "./headings.ts";
