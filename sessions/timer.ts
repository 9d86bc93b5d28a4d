/**
 * Dispatches each timer that fires to its module. A timer is known by its name, and a timer for one task has the task's
 * id after a prefix.
 *
 * `m` is this node's whole state, and `live` is the part that exists once the member list is known.
 */
import type { Hash } from "../protocol/model/index.ts";
import { CYCLE_TIMER } from "./batching/load.ts";
import { endCycle } from "./batching/cycle.ts";
import { onClockTimer } from "./clock/checking.ts";
import { CLOCK_TIMER } from "./clock/state.ts";
import { CONFIRMATION_TIMER, onConfirmationTimer } from "./confirmation/duties.ts";
import { reportMissingSources } from "./confirmation/rulings.ts";
import { ANNOUNCE_TIMER, announcePending } from "./council/announcing.ts";
import { CENSORSHIP_TIMER, onCensorshipTimer } from "./council/censorship.ts";
import { APPEND_TIMER, BATCH_TIMER, onAppendTimer, onPrepareTimer, PREPARE_TIMER, pump } from "./council/leading.ts";
import { onCentralElectionTimer } from "./election/central-election.ts";
import { CENTRAL_ELECTION_TIMER } from "./election/central-scope.ts";
import { onClusterElectionTimer } from "./election/cluster-election.ts";
import { CLUSTER_ELECTION_TIMER } from "./election/cluster-scope.ts";
import { onHedgeTimer, onTaskTimer } from "./evaluation/coordinator.ts";
import { HEDGE_TIMER_PREFIX, TASK_TIMER_PREFIX } from "./evaluation/task.ts";
import { onAssignmentTimer, resendOldAssignments } from "./evaluation/dispatch.ts";
import { EVALUATION_TIMER_PREFIX, onEvaluationTimer, resumeHeldJobs } from "./evaluation/evaluator.ts";
import { REPLAY_TIMER_PREFIX } from "./evaluation/running.ts";
import { onReplayTimer } from "./sandbox-events.ts";
import { onGuardTimer } from "./administration/command.ts";
import { askWitnesses } from "./guard/restored.ts";
import { GUARD_TIMER } from "./guard/waiting.ts";
import { onCarryingTimer } from "./guests/carrying.ts";
import { CARRYING_TIMER, HOSTING_TIMER, onHostingTimer } from "./guests/hosts.ts";
import { continueJoining, JOIN_TIMER } from "./joining/joining.ts";
import { KEYS_TIMER, onKeysTimer } from "./joining/requests.ts";
import { continueHandOver, HAND_OVER_TIMER } from "./stopping/hand-over.ts";
import {
  HEARTBEAT_TIMER,
  onHeartbeatTimer,
  onDiscoveryTimer,
  DISCOVERY_TIMER,
  PREPARATION_TIMER,
  prepareForStart,
} from "./liveness/heartbeats.ts";
import { BULK_TIMER, followGathered } from "./log/bulk.ts";
import { CATCH_UP_TIMER, onCatchUpTimer } from "./log/catch-up.ts";
import { BACKGROUND_TIMER, pumpBackground } from "./administration/background.ts";
import { COLLECT_TIMER, onCollectTimer } from "./administration/collecting.ts";
import { IGNORED_TIMER, onIgnoredTimer } from "./council/ignored.ts";
import { onShortageTimer, SHORTAGE_TIMER } from "./evaluation/shortage.ts";
import { DEPUTY_TIMER_PREFIX, LATE_VERDICTS_TIMER, onDeputyTimer, onLateVerdictsTimer } from "./evaluation/deputy.ts";
import { onRollTimer, PRESENCE_TIMER, reportPresence, ROLL_TIMER } from "./liveness/attendance.ts";
import { endProbe, FORK_TIMER } from "./log/forks.ts";
import { onLobbyTimer } from "./lobby/carrying.ts";
import { LOBBY_TIMER } from "./lobby/state.ts";
import type { Live, Machine } from "./state.ts";
import { MEMBER_RECOVERY_TIMER, onMemberPoll } from "./recovery/by-members.ts";
import { RECOVERY_TIMER } from "./recovery/councils.ts";
import { onClosingTimer, onRecoveryTimer } from "./recovery/recovery.ts";
import { END_TIMER, followClock, MAP_TIMER, onMapTimer, SESSION_TIMER } from "./session.ts";
import { deliver, OUTBOX_TIMER } from "./submissions/outbox.ts";
import { onSecrecyTimer, SECRECY_TIMER } from "./secrecy/duties.ts";
import { HELD_JOBS_TIMER, tickHeldJobs } from "./secrecy/held-jobs.ts";
import { ATTESTED_TIMER, deliverAttested } from "./submissions/attesting.ts";
import { requestStatements, STATEMENTS_TIMER } from "./administration/windows.ts";
import { onRepairTimer, REPAIR_TIMER, SUSPENDED_TIMERS } from "./repair/repair.ts";
import { onUpgradeTimer, UPGRADE_TIMER } from "./upgrades/switching.ts";
import { deliverFacts } from "./unlogged/delivery.ts";
import { UNLOGGED_TIMER } from "./unlogged/set.ts";
import { callRoll } from "./review/roll-call.ts";
import { onContactTimer } from "./stamps/contact.ts";
import { signItems } from "./stamps/signing.ts";
import { CONTACT_TIMER, STAMP_TIMER } from "./stamps/state.ts";
import { CLOSING_TIMER } from "./recovery/closing.ts";
import { ASSIGNMENT_TIMER_PREFIX } from "./council/state.ts";

type TimerHandler = (m: Machine, live: Live) => void;

/** These timers do nothing until the member list is known. */
const LIVE_HANDLERS: Readonly<Record<string, TimerHandler>> = {
  [SESSION_TIMER]: (m, live) => followClock(m, live, false),
  [END_TIMER]: (m, live) => followClock(m, live, false),
  [MAP_TIMER]: onMapTimer,
  [CLUSTER_ELECTION_TIMER]: onClusterElectionTimer,
  [CENTRAL_ELECTION_TIMER]: onCentralElectionTimer,
  [APPEND_TIMER]: onAppendTimer,
  [CONFIRMATION_TIMER]: onConfirmationTimer,
  [BATCH_TIMER]: pump,
  [ANNOUNCE_TIMER]: announcePending,
  [PREPARE_TIMER]: onPrepareTimer,
  [HEARTBEAT_TIMER]: onHeartbeatTimer,
  [DISCOVERY_TIMER]: onDiscoveryTimer,
  [PREPARATION_TIMER]: prepareForStart,
  [BULK_TIMER]: followGathered,
  [CATCH_UP_TIMER]: onCatchUpTimer,
  [OUTBOX_TIMER]: (m) => deliver(m),
  [RECOVERY_TIMER](m, live) {
    onRecoveryTimer(m, live);
    askWitnesses(m, live);
  },
  [CLOSING_TIMER]: onClosingTimer,
  [MEMBER_RECOVERY_TIMER]: onMemberPoll,
  [CENSORSHIP_TIMER]: onCensorshipTimer,
  [UNLOGGED_TIMER]: deliverFacts,
  [BACKGROUND_TIMER]: pumpBackground,
  [COLLECT_TIMER](m, live) {
    onCollectTimer(m, live);
    // The last unanswered request makes a source withheld, and a quiet log brings no other occasion to say so.
    reportMissingSources(m, live);
  },
  [SHORTAGE_TIMER](m, live) {
    onShortageTimer(m, live);
    resendOldAssignments(m, live);
  },
  [LATE_VERDICTS_TIMER]: onLateVerdictsTimer,
  [GUARD_TIMER]: onGuardTimer,
  [ROLL_TIMER]: onRollTimer,
  [PRESENCE_TIMER]: reportPresence,
  [IGNORED_TIMER]: onIgnoredTimer,
  [ATTESTED_TIMER]: (m, live) => deliverAttested(m, live),
  [CONTACT_TIMER]: (m, live) => {
    onContactTimer(m, live);
    callRoll(m, live);
  },
  [STAMP_TIMER]: signItems,
  [UPGRADE_TIMER]: onUpgradeTimer,
  [FORK_TIMER]: endProbe,
  [KEYS_TIMER]: onKeysTimer,
  [STATEMENTS_TIMER]: requestStatements,
  [HELD_JOBS_TIMER](m, live) {
    resumeHeldJobs(m, live);
    tickHeldJobs(m, live);
  },
};

const PREFIX_HANDLERS: readonly (readonly [string, (m: Machine, live: Live, id: string) => void])[] = [
  [TASK_TIMER_PREFIX, onTaskTimer],
  [HEDGE_TIMER_PREFIX, onHedgeTimer],
  [DEPUTY_TIMER_PREFIX, onDeputyTimer],
  [ASSIGNMENT_TIMER_PREFIX, (m, live, id) => onAssignmentTimer(m, live, id as Hash)],
  [EVALUATION_TIMER_PREFIX, onEvaluationTimer],
  [REPLAY_TIMER_PREFIX, onReplayTimer],
];

export function onTimer(m: Machine, timer: string): void {
  // These timers run at any time.
  if (timer === CYCLE_TIMER) return endCycle(m);
  if (timer === JOIN_TIMER) return continueJoining(m);
  if (timer === CLOCK_TIMER) return onClockTimer(m);
  if (timer === CARRYING_TIMER) return onCarryingTimer(m);
  if (timer === HOSTING_TIMER) return onHostingTimer(m);
  if (timer === SECRECY_TIMER) return onSecrecyTimer(m);
  if (timer === LOBBY_TIMER) return onLobbyTimer(m);
  if (timer === HAND_OVER_TIMER) return continueHandOver(m);
  if (timer === REPAIR_TIMER) return onRepairTimer(m);

  // A node that has lost data suspends some duties until it has caught up.
  if (m.repair !== null && SUSPENDED_TIMERS.has(timer)) return;
  const { live } = m;
  if (live === null) return;

  const handler = LIVE_HANDLERS[timer];
  if (handler !== undefined) return handler(m, live);

  for (const [prefix, onPrefixedTimer] of PREFIX_HANDLERS)
    if (timer.startsWith(prefix)) return onPrefixedTimer(m, live, timer.slice(prefix.length));
}
