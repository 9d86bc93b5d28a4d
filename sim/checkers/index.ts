/**
 * Which checkers watch a simulated contest. A checker tests one invariant of protocol.md while the contest runs, and
 * has a file of its own. The scenario's protocol version decides which invariants are promised.
 */
import { hasFacts, type Scenario } from "../contest/scenario.ts";
import { anyOneMachine } from "./any-one-machine.ts";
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
import { OLDER_CHECKERS } from "./legacy/index.ts";
import { liveness } from "./liveness.ts";
import { cleanStops } from "./clean-stops.ts";
import { lots } from "./lots.ts";
import { nobodyFramed } from "./no-false-accusation.ts";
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

const IN_EVERY_PROTOCOL: readonly CheckerMaker[] = [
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
];

/** From protocol 7 on, the result is a function of signed facts (`hasFacts`). These replace `OLDER_CHECKERS`. */
const FROM_PROTOCOL_7: readonly CheckerMaker[] = [settledOnce, guardedSteps, scores, results, organizerNotAccused];

/** Every checker, whichever scenarios it applies to. */
export const CHECKERS: readonly CheckerMaker[] = [...IN_EVERY_PROTOCOL, ...FROM_PROTOCOL_7, ...OLDER_CHECKERS];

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
];

export function checkersFor(scenario: Scenario): readonly CheckerMaker[] {
  if (scenario.cartel !== undefined) return DESPITE_CARTEL;
  return [...IN_EVERY_PROTOCOL, ...(hasFacts(scenario) ? FROM_PROTOCOL_7 : OLDER_CHECKERS)];
}
