/**
 * Ghosts: the teams of a real contest, who solve at their original times on a round's scoreboard
 * (docs/guides/clubs.md). They never enter the log, so they cannot change a result.
 */
export { ghostBoardOf, withGhosts } from "./board.ts";
export { GHOSTS_FILE, GhostsError, readGhostsFile, removeGhostsFile, writeGhostsFile } from "./file.ts";
export { type Ghosts, ghostsSchema, visibleAt } from "./ghosts.ts";
export { ghostsFor, withMatch } from "./matching.ts";
export { type GhostsFile, ghostsFileOf } from "./recorded.ts";
export { type GhostsReport, reportLines, reportOn } from "./report.ts";
