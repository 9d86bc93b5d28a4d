/** What the host and the setup page use of a contest's grades and class, outside of its operations. */
export { classOfFolder } from "../../classroom/store/index.ts";
export { Devices } from "../handlers/devices.ts";
export { gradesAt } from "../handlers/grades.ts";
export { hasDrafts } from "../handlers/guest-drafts.ts";
export { hasComments, maskName } from "../handlers/masks.ts";
export { assertComplete } from "../handlers/machine.ts";
export { gradesRevision } from "../handlers/marks.ts";
export { eraseWork } from "../handlers/erase-work.ts";
export { scoreDrafts } from "../handlers/draft-scores.ts";
export { areFinalTestsFree } from "../handlers/open-items/final-tests.ts";
export { openItemsAt } from "../handlers/open-items/list.ts";
export { nextEndOf } from "../handlers/outages.ts";
export type { ClubPractice } from "../handlers/club-practice.ts";
export { renderPage } from "../handlers/problem-page.ts";
export { sourceFiles } from "../handlers/source.ts";
export { sourceReply } from "../handlers/source-reply.ts";
