/** All checkers: one file per invariant of protocol.md. */
import { hasFacts, type Scenario } from "../contest/scenario.ts";
import { anyOneMachine } from "./any-one-machine.ts";
import { assignments } from "./assignments.ts";
import { centralLeader } from "./central-leader.ts";
import { certifiedVerdict } from "./certified-verdict.ts";
import type { CheckerMaker } from "./checker.ts";
import { clusterMaps } from "./cluster-maps.ts";
import { clustersLed } from "./clusters-led.ts";
import { committedOrder } from "./committed-order.ts";
import { disputes } from "./disputes.ts";
import { draws } from "./draws.ts";
import { electionsEnd } from "./elections-end.ts";
import { equalBoards } from "./equal-boards.ts";
import { feedback } from "./feedback.ts";
import { finalTests } from "./final-tests.ts";
import { guardedSteps } from "./guarded-steps.ts";
import { guestsApart } from "./guests-apart.ts";
import { keptPromises } from "./kept-promises.ts";
import { leastLoaded } from "./least-loaded.ts";
import { liveness } from "./liveness.ts";
import { cleanStops } from "./clean-stops.ts";
import { lots } from "./lots.ts";
import { nobodyFramed } from "./no-false-accusation.ts";
import { oneLeader } from "./one-leader.ts";
import { oneLog } from "./one-log.ts";
import { oneMandate } from "./one-mandate.ts";
import { oneSpeaker } from "./one-speaker.ts";
import { quarantine } from "./quarantine.ts";
import { quorums } from "./quorums.ts";
import { removalEndsAuthority } from "./removal.ts";
import { results } from "./results.ts";
import { rightVerdict } from "./right-verdict.ts";
import { settledOnce } from "./settled-once.ts";
import { sourcesHeld } from "./sources-held.ts";
import { staysCommitted } from "./stays-committed.ts";
import { steadyLeader } from "./steady-leader.ts";
import { secrecyAcrossForks } from "./secrecy-across-forks.ts";
import { secrecy } from "./secrecy.ts";
import { scores } from "./scores.ts";
import { submissionOrder } from "./submission-order.ts";
import { verdictProofs } from "./verdict-proofs.ts";

export const CHECKERS: readonly CheckerMaker[] = [
  oneLeader,
  committedOrder,
  settledOnce,
  sourcesHeld,
  certifiedVerdict,
  rightVerdict,
  equalBoards,
  clusterMaps,
  keptPromises,
  nobodyFramed,
  oneSpeaker,
  disputes,
  quarantine,
  assignments,
  leastLoaded,
  electionsEnd,
  centralLeader,
  clustersLed,
  steadyLeader,
  cleanStops,
  guestsApart,
  verdictProofs,
  secrecy,
  secrecyAcrossForks,
  finalTests,
  feedback,
  lots,
  draws,
  quorums,
  oneMandate,
  staysCommitted,
  guardedSteps,
  removalEndsAuthority,
  oneLog,
  scores,
  submissionOrder,
  liveness,
  anyOneMachine,
  results,
];

/** These describe merges and the log's times. From protocol 7 on, the judge of results checks the promises instead. */
const BEFORE_FACTS: ReadonlySet<CheckerMaker> = new Set([
  staysCommitted,
  guardedSteps,
  removalEndsAuthority,
  submissionOrder,
]);

/** These hold even if cheaters write the log. The others are about how an honest council schedules the work. */
const DESPITE_CARTEL: ReadonlySet<CheckerMaker> = new Set([
  results,
  scores,
  equalBoards,
  keptPromises,
  secrecyAcrossForks,
  finalTests,
  liveness,
]);

export function checkersFor(scenario: Scenario): readonly CheckerMaker[] {
  if (scenario.cartel !== undefined) return CHECKERS.filter((each) => DESPITE_CARTEL.has(each));
  return CHECKERS.filter((each) => (hasFacts(scenario) ? !BEFORE_FACTS.has(each) : each !== results));
}
