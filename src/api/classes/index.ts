/** What the host and the setup page use of a contest's grades and class, outside of its operations. */
export { classOfFolder } from "../../classroom/store/index.ts";
export { Devices } from "../handlers/devices.ts";
export { gradesAt } from "../handlers/grades.ts";
export { assertComplete } from "../handlers/machine.ts";
export { eraseNotes, gradesRevision } from "../handlers/marks.ts";
export { eraseWork } from "../handlers/erase-work.ts";
export { areFinalTestsFree, nextEndOf } from "../handlers/outages.ts";
