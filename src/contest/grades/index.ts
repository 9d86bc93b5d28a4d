/** Tables for spreadsheets: the grades of one contest, and the standings of several contests added up. */
export { combinedSheet } from "./combined.ts";
export { gradeSheet } from "./grades.ts";
export type { ContestResults, ListedTeam, Sheet } from "./sheet.ts";
