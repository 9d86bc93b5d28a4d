/**
 * Which checkers watch a simulated contest. A checker tests one invariant of protocol.md while the contest runs, and
 * has a file of its own.
 */
import type { Scenario } from "../contest/scenario.ts";
import { anyOneMachine } from "./any-one-machine.ts";
import { centralLeader } from "./central-leader.ts";
import { certifiedVerdict } from "./certified-verdict.ts";
import type { CheckerMaker } from "./checker.ts";
import { clusterMaps } from "./cluster-maps.ts";
import { clustersLed } from "./clusters-led.ts";
import { committedOrder } from "./committed-order.ts";
import { councilLimits } from "./council-limits.ts";
import { disputes } from "./disputes.ts";
import { draws } from "./draws.ts";
import { electionsEnd } from "./elections-end.ts";
import { equalBoards } from "./equal-boards.ts";
import { feedback } from "./feedback.ts";
import { finalTests } from "./final-tests.ts";
import { forkErasesNothing } from "./fork-erases-nothing.ts";
import { guardedSteps } from "./guarded-steps.ts";
import { guestsApart } from "./guests-apart.ts";
import { keptPromises } from "./kept-promises.ts";
import { leastLoaded } from "./least-loaded.ts";
import { solverClusters } from "./solver-clusters.ts";
import { liveness } from "./liveness.ts";
import { cleanStops } from "./clean-stops.ts";
import { lots } from "./lots.ts";
import { majorityReruns } from "./majority-reruns.ts";
import { repeatedRuns } from "./repeated-runs.ts";
import { nobodyFramed } from "./no-false-accusation.ts";
import { openItems } from "./open-items.ts";
import { oneLeader } from "./one-leader.ts";
import { oneLog } from "./one-log.ts";
import { oneMandate } from "./one-mandate.ts";
import { oneSpeaker } from "./one-speaker.ts";
import { organizerNotAccused } from "./organizer-not-accused.ts";
import { quarantine } from "./quarantine.ts";
import { quorums } from "./quorums.ts";
import { results } from "./results.ts";
import { rightVerdict } from "./right-verdict.ts";
import { settledOnce } from "./settled-once.ts";
import { slowLines } from "./slow-lines.ts";
import { sourcesHeld } from "./sources-held.ts";
import { steadyLeader } from "./steady-leader.ts";
import { secrecyAcrossForks } from "./secrecy-across-forks.ts";
import { secrecy } from "./secrecy.ts";
import { scores } from "./scores.ts";
import { verdictProofs } from "./verdict-proofs.ts";

export const CHECKERS: readonly CheckerMaker[] = [
  oneLeader,
  committedOrder,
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
  leastLoaded,
  solverClusters,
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
  oneLog,
  liveness,
  anyOneMachine,
  slowLines,
  settledOnce,
  guardedSteps,
  scores,
  results,
  organizerNotAccused,
  majorityReruns,
  repeatedRuns,
  councilLimits,
  forkErasesNothing,
  openItems,
];

/** These hold even against a cartel: cheaters who control the leader and the council, and so write the log. */
const DESPITE_CARTEL: readonly CheckerMaker[] = [
  equalBoards,
  keptPromises,
  oneSpeaker,
  guestsApart,
  verdictProofs,
  secrecyAcrossForks,
  finalTests,
  feedback,
  oneLog,
  liveness,
  guardedSteps,
  scores,
  results,
  organizerNotAccused,
  councilLimits,
  forkErasesNothing,
  openItems,
];

export function checkersFor(scenario: Scenario): readonly CheckerMaker[] {
  return scenario.cartel === undefined ? CHECKERS : DESPITE_CARTEL;
}
