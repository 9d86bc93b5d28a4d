/** The checkers of protocols 1 to 6, where the log decides the results. They allow more, and get no new rules. */
import type { CheckerMaker } from "../checker.ts";
import { assignments } from "./assignments.ts";
import { noFalseVerdictLasts } from "./false-verdicts.ts";
import { guardedFinalization } from "./guarded-steps.ts";
import { guestsJudged, timesSurviveForks, timesSurviveMishap } from "./logged-times.ts";
import { removalEndsAuthority } from "./removal.ts";
import { loggedScores } from "./scores.ts";
import { receivedAndSettledOnce } from "./settled-once.ts";
import { staysCommitted } from "./stays-committed.ts";
import { submissionOrder } from "./submission-order.ts";

export const OLDER_CHECKERS: readonly CheckerMaker[] = [
  receivedAndSettledOnce,
  noFalseVerdictLasts,
  assignments,
  guestsJudged,
  staysCommitted,
  guardedFinalization,
  removalEndsAuthority,
  timesSurviveForks,
  loggedScores,
  submissionOrder,
  timesSurviveMishap,
];
