/**
 * A club's practice between its rounds (docs/guides/clubs.md).
 *
 * The organizer's machine offers the problems of earlier rounds and of her practice lists. A member's browser submits
 * to it. A member's node keeps the problems, judges alone, and sends its signed work at the next contact. Either way,
 * the organizer's machine stores the work under the member's id and judges it. None of this enters a contest's log.
 */
export { outcomeOf } from "./catalog.ts";
export { gridOf, memberDetails, programOf } from "./grid.ts";
export { PracticeHub } from "./hub.ts";
export { Membership, membershipsIn } from "./membership.ts";
export { RoundPractice } from "./round-practice.ts";
export { hasRoundWork, saveRoundWork } from "./round-work.ts";
export { pageOf } from "./shelf.ts";
export { roundProblem } from "./work.ts";
export { erasePractice } from "./work-store.ts";
