/**
 * Invariant 7: with a majority of the council and of each cluster connected and no more faults, every election ends and
 * every task settles.
 *
 * Each function here describes the first thing that is still unsettled, or returns undefined.
 *
 * In an organized contest, simulated organizers follow an agenda of commands, so a submission may rightly be refused.
 * `excuses(name, condition)` says whether a named exemption applies, and counts its use.
 *
 * A host is a simulated machine. A fact is something signed that the log must get.
 */
import {
  holdsDroppedFacts,
  isBehindAcknowledged,
  type ParticipantState,
  statusOf,
  submissionOf,
  unloggedOf,
  refusalOf,
} from "../../sessions/index.ts";
import { mayHaveDisputePanel } from "../../protocol/ledger/disputes/panel.ts";
import { HEARINGS_MAX } from "../../protocol/ledger/disputes/state.ts";
import type { Host } from "../world/host.ts";
import { type CheckerContext, type CheckerMaker, Violation } from "./checker.ts";
import { divergence } from "./one-log.ts";

const NAME = "7-liveness";
/**
 * How many sessions a dispute may take: the one in which it is logged, the next one if its beacon is already known, and
 * one for each panel.
 */
const DISPUTE_SESSIONS = 2 + HEARINGS_MAX;

export const liveness: CheckerMaker = (context) => ({
  name: NAME,
  survivesForks: true,
  settled() {
    const missing = unsettled(context, true);
    if (missing !== undefined) throw new Violation(NAME, missing);
  },
});

/**
 * Describes what has not settled yet, or returns undefined. Unless `isTimeUp`, a dispute may stay open until it has had
 * its sessions, because a liar can start one at any time.
 */
export function unsettled(context: CheckerContext, isTimeUp = false): string | undefined {
  const { contest, isHonest, excuses } = context;
  const isOrganized = contest.scenario.agenda !== undefined;
  const guestsMissing = isOrganized ? untakenFromGuests(context) : contest.guests.unsettled();
  if (guestsMissing !== undefined) return guestsMissing;
  if (!contest.secrets.isDone) return "an order of the organizer is not logged";

  // The honest nodes that are up must agree on the log, and have nothing left to do.
  const watched = contest.world.hosts.filter((host) => isHonest(host.index) && host.status === "up");
  const split = divergence(contest, watched);
  if (split !== undefined) return split;
  const heads = new Set(watched.map((host) => contest.stateOf(host)?.live?.chain.committed.head.index));
  if (heads.size > 1 && !isTimeUp) return "some nodes are still catching up";
  for (const host of watched) {
    const state = contest.stateOf(host);
    const missing = isOrganized ? state && unfinishedAt(state, context) : unsettledAt(host, context, isTimeUp);
    if (missing !== undefined) return `node ${host.index}: ${missing}`;
  }
  if (isOrganized) return contest.organizer.unfinished();

  // Without an agenda, every planned submission of those nodes must have been accepted and judged.
  for (const { submission, planned } of contest.taken) {
    const host = contest.world.hosts[planned.node];
    if (host === undefined || !watched.includes(host)) continue;
    const state = contest.stateOf(host);
    const view = state === undefined ? undefined : submissionOf(state, submission);
    if (view === undefined) return `node ${planned.node} does not know its own submission`;
    if (view.phase !== "settled" && !excuses("dead-letter", view.phase === "dead-letter")) {
      return `a submission of node ${planned.node} is ${view.phase}${view.refusal === null ? "" : ` (${view.refusal})`}`;
    }
  }
  const expected = contest.scenario.workload.filter(({ node }) => isWatched(node, watched));
  if (contest.taken.length < expected.length) {
    return `only ${contest.taken.length} of ${contest.scenario.workload.length} submissions were taken on`;
  }
  return undefined;
}

/**
 * In an organized contest, some host must take each guest's submission. From there, the checker of results follows it.
 */
function untakenFromGuests({ contest, history, excuses }: CheckerContext): string | undefined {
  const { signed, refusals } = contest.guests;
  for (const { guest, submission } of signed) {
    const refusal = refusals.get(submission) ?? null;
    if (history.submissions.has(submission) || excuses("refused", LASTING_REFUSALS.has(refusal))) continue;
    return `no host has taken a submission of guest ${guest}${refusal === null ? "" : ` (${refusal})`}`;
  }
  return undefined;
}

function isWatched(node: number, watched: readonly Host[]): boolean {
  return watched.some((host) => host.index === node);
}

/** What is still open at one node, in a contest without an agenda. */
function unsettledAt(host: Host, { contest, excuses }: CheckerContext, isTimeUp: boolean): string | undefined {
  const state = contest.stateOf(host);
  if (state === undefined) return undefined;
  const status = statusOf(state);
  if (status.phase === "joining" || status.phase === "waiting") return `still ${status.phase}`;
  // Final tests replace the pretests after the end. They wait for open disputes, and those wait for the next session,
  // which may come only after the run is over.
  const awaitsSession = status.disputed > 0 && contest.scenario.sessionMs >= contest.scenario.livenessMs;
  if ((status.secrecy?.pretests.length ?? 0) > 0 && !excuses("no-next-session", awaitsSession))
    return "the final tests have not decided";

  // "Sessions continue after the contest ends, until nothing is pending" (protocol.md §3).
  const needsLeaders = status.phase !== "ended" || contest.scenario.finalTests === true;
  if (needsLeaders && status.central === null) return "knows no central leader";
  if (needsLeaders && status.cluster !== null && status.cluster.leader === null)
    return `knows no leader of cluster ${status.cluster.index}`;

  // A host may not have heard of the receipt yet.
  const guestSubmissions = [...state.outbox.values()].filter(({ message }) => message.signer !== host.id).length;
  if (guestSubmissions > 0) return `${guestSubmissions} submissions of guests have no verdict there`;
  const isAbsent = state.live?.ledger.attendance.absent.has(host.id) === true;
  if (needsLeaders && isAbsent) return "is recorded as absent";
  if ((state.live?.attested.size ?? 0) > 0 && awaitsLog(state)) return "holds attestations that the log lacks";
  if (status.pending > 0) return `${status.pending} submissions pending`;

  const { sessionMs, livenessMs } = contest.scenario;
  const { ledger } = state.live ?? {};
  if (!status.frozen && (ledger?.secrecy.sealed.size ?? 0) > 0) return "frozen verdicts are still encrypted";

  // A dispute waits for a later session to draw its panel. If nearly every node was involved, none is left to hear it.
  const hearable = [...(ledger?.disputes.open.values() ?? [])].filter(
    (hearing) => ledger && !excuses("no-panel", !mayHaveDisputePanel(ledger, hearing)),
  );
  const overdue = hearable.filter(({ at }) => !isTimeUp || state.now - at > DISPUTE_SESSIONS * sessionMs);
  if (overdue.length > 0 && !excuses("no-next-session", sessionMs >= livenessMs))
    return `${overdue.length} disputes are open`;
  return undefined;
}

/** Refusals that only the organizer can lift. */
export const LASTING_REFUSALS: ReadonlySet<string | null> = new Set([
  "disqualified",
  "login-reset",
  "not-started",
  "too-many",
]);

/** In an organized contest, everything that a node has accepted must be judged, or refused for a lasting reason. */
function unfinishedAt(state: ParticipantState, { excuses }: CheckerContext): string | undefined {
  if (state.live === null) return "has not joined";
  const { ledger } = state.live;
  const [fact] = (["request", "admission", "transfers", "evidence"] as const).flatMap((type) =>
    unloggedOf(state, type),
  );
  if (fact !== undefined) return `a fact (${fact.message.kind}) is not logged`;

  if (holdsDroppedFacts(state, state.live)) return "a dropped branch has facts that the log lacks";

  for (const [id, item] of state.outbox) {
    const refusal = refusalOf(item);
    if (!ledger.submissions.has(id) && !excuses("refused", LASTING_REFUSALS.has(refusal)))
      return `submission ${id.slice(0, 6)} has no receipt${refusal === null ? "" : ` (${refusal})`}`;
  }

  const status = statusOf(state);
  if (status.pending > 0) return `${status.pending} submissions pending`;
  // A node that acknowledged a block on a losing branch must not stay recorded as absent for that reason.
  const isKeptOut = ledger.attendance.absent.has(state.self) && isBehindAcknowledged(state.live);
  if (isKeptOut && status.phase === "running") return "stays absent after a fork";
  return !status.frozen && ledger.secrecy.sealed.size > 0 ? "frozen verdicts are still encrypted" : undefined;
}

/** Whether the node holds an attestation, a signed time of a submission, that it must still get into the log. */
function awaitsLog({ live, self }: ParticipantState): boolean {
  const isSage = live?.ledger.administration.seats.isHolder(self) === true;
  // If the log has the submission, only a sage still has a time to add. If not, any node that holds it must deliver it.
  return [...(live?.attested ?? [])].some(([id, { submission }]) =>
    live?.ledger.submissions.has(id) ? isSage : submission !== null,
  );
}
