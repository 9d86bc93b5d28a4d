/**
 * The part of `protocol/contest` that the page's first view needs. The whole index would add the ceremony to its
 * script.
 */
export { hasMaximum, isFull, pointsOf, scoreFor } from "../cell.ts";
export { packedOne, unpacked } from "../packed.ts";
export { boardOf, newStandings, record, type Standings } from "../standings.ts";
export { unhidden } from "../team-details.ts";
export { elapsedMs, type Timeline } from "../timeline.ts";
export { ownTimeline, ownTimelineAt } from "../windows.ts";
export { type BoardPart, partOf } from "../board-part.ts";
export { formatAdjustment } from "../row-text.ts";
