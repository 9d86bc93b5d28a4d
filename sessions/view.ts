/**
 * Builds the read-only views of a node that `views.ts` declares: its status, the scoreboard, its peers and submissions.
 *
 * `m` is this node's whole state, and `live` is the part that exists once the member list is known.
 *
 * The outbox holds the submissions that have no verdict yet. From the freeze on, the public scoreboard hides new
 * results. `isClosed` means that the viewer has not pressed Start yet, in a contest where each team has its own time.
 */
import {
  type Board,
  type Ranking,
  type Standings,
  rankingOf as rankingOfStandings,
  wholeBoardOf,
  endOf,
  isOver,
  isPaused,
  ownTimeline,
} from "../protocol/contest/index.ts";
import { earlyDurationOf, hasLobby, plannedStartOf } from "./lobby/ledger.ts";
import { lastHeardAt } from "./effects.ts";
import {
  type Hash,
  type Instant,
  type LogHead,
  type NodeId,
  termOfCertificate,
  type TestResult,
} from "../protocol/model/index.ts";
import { displayNameOf } from "../protocol/ledger/clusters/history.ts";
import { sessionStart } from "../protocol/ledger/clusters/session-clock.ts";
import { isQuarantined } from "../protocol/ledger/disputes/quarantine.ts";
import { sagesOf } from "./joining/joining.ts";
import { currentRole } from "./joining/mandate.ts";
import { readsAsOrganizer, seesOnlyOwnResults, visibleSubmissions } from "./administration/reading.ts";
import { hiddenFrom } from "../protocol/ledger/administration/orders.ts";
import type { Ledger } from "../protocol/ledger/state.ts";
import { resultsAgeOf } from "../protocol/ledger/results-age.ts";
import { uncertaintyMs } from "./liveness/clock.ts";
import { leaderOf } from "./election/first-clusters.ts";
import { leadsCluster } from "./liveness/heartbeats.ts";
import type { Live, Machine } from "./state.ts";
import { ownOutbox } from "./submissions/outbox.ts";
import { submissionView, waitingReason } from "./submissions/view.ts";
import type { PeerView, Phase, Status, SubmissionView } from "./views.ts";
import { readableLedger } from "./secrecy/readable.ts";
import { secrecyStatus } from "./secrecy/view.ts";
import { currentTests, type Report } from "./submissions/details.ts";
import { isClosed, timelineUntilEnd, windowView } from "./administration/windows.ts";
import { repairView } from "./repair/view.ts";
import { upgradeStatus } from "./upgrades/switching.ts";
import { mayHaveNotes } from "../protocol/ledger/facts/notes.ts";

const SUBMISSIONS_SHOWN_MAX = 10_000;

export function statusOf(m: Machine): Status {
  const { live } = m;
  const sessionView = live?.sessions[0];
  const waits = waitingReason(m);
  const outbox = ownOutbox(m);
  const secrecy = secrecyStatus(m);
  const upgrade = upgradeStatus(m);
  const window = windowView(m);
  const withdrawn = live?.ledger.standings.rules.withdrawn;
  return {
    node: m.self,
    role: currentRole(m),
    phase: phaseOf(m),
    contest: m.contest,
    name: m.manifest?.name ?? null,
    ...scheduleOf(m),
    ...(hasLobby(m) && { hasLobby: true as const }),
    ...(window === undefined ? {} : { window }),
    paused: live !== null && isPaused(live.ledger.administration.timeline, m.now),
    frozen: live !== null && hiddenFrom(live.ledger, m.now) !== null,
    ...(live === null || live.chain.committed.head.index < 0 ? { final: false } : resultsAgeOf(live.ledger)),
    ...(live !== null && mayHaveNotes(live.ledger, m.now) && { mayHaveNotes: true as const }),
    registered: live?.ledger.maps.members.size ?? m.registered,
    ...((live?.ledger.maps.guests.size ?? 0) === 0 ? {} : { guests: live?.ledger.maps.guests.size ?? 0 }),
    ...(m.manifest?.registration.exam === true && { isExam: true as const }),
    ...(withdrawn && { withdrawn }),
    ...(secrecy === undefined ? {} : { secrecy }),

    // The current session, and who leads in it.
    session: sessionView?.session ?? null,
    sessionEndsAt:
      live === null || sessionView === undefined ? null : sessionStart(live.basis, sessionView.session + 1),
    cluster: ownClusterOf(live),
    clusters: sessionView?.drawn.map.clusters.length ?? 0,
    central: live?.leader ? { leader: live.leader.leader, term: termOfCertificate(live.leader) } : null,
    council: live?.chain.committed.councils.at(-1) ?? [],

    // The log.
    blocks: (live?.chain.committed.head.index ?? -1) + 1,
    head: live?.chain.committed.head.hash ?? null,
    pending: live?.ledger.pending.size ?? 0,
    judged: live?.ledger.judged ?? 0,
    disputed: live?.ledger.disputes.open.size ?? 0,
    ...(live === null || live.forks.seen.length === 0 ? {} : { forks: [...live.forks.seen] }),
    ...repairView(m),

    // This node's own submissions and duties.
    outbox: outbox.length,
    ...(waits === undefined ? {} : { waits }),
    undelivered: outbox.filter((id) => !live?.ledger.submissions.has(id)).length,
    evaluating: live?.evaluator.running.size ?? 0,
    queued: live?.evaluator.queue.size ?? 0,
    isClusterLeader: live !== null && leadsCluster(m, live),
    isCentralLeader: live?.leading?.status === "active",

    // Its clock, its sandbox and its uplink.
    clock: { offsetMs: Math.round(m.clock.offsetMs), uncertaintyMs: uncertaintyMs(m) },
    ...(upgrade === undefined ? {} : { upgrade }),
    ...(m.line.isSlow && { isConnectionSlow: true }),
    ...(m.clock.warning === null ? {} : { clockWarning: m.clock.warning }),
  };
}

function ownClusterOf(live: Live | null): Status["cluster"] {
  const sessionView = live?.sessions[0];
  if (sessionView === undefined || sessionView.cluster === null) return null;
  const leader = sessionView.leaders.get(sessionView.cluster)?.leader ?? null;
  return { index: sessionView.cluster, members: sessionView.members, leader, isElecting: isElecting(live) };
}

/**
 * The start and the end for this node's team, with its own start and extra time. Until the member list is known, they
 * are as planned.
 */
function scheduleOf(m: Machine): Pick<Status, "startsAt" | "endsAt" | "durationMs"> {
  // The organizer may have changed the duration before the start, and the log may not have that yet.
  const earlyMs = earlyDurationOf(m);
  if (m.live !== null) {
    const { timeline } = m.live.ledger.administration;
    const ownTime = ownTimeline(earlyMs === undefined ? timeline : { ...timeline, durationMs: earlyMs }, m.self);
    return { startsAt: ownTime.startsAt, endsAt: endOf(ownTime), durationMs: ownTime.durationMs };
  }

  const startsAt = plannedStartOf(m);
  const durationMs = earlyMs ?? m.manifest?.durationMs ?? null;
  return { startsAt, endsAt: startsAt === null ? null : ((startsAt + (durationMs ?? 0)) as Instant), durationMs };
}

/** Whether its cluster has no leader that this node knows of. */
export function isElecting(live: Live | null): boolean {
  const role = live?.clusterElection?.role.type;
  return role === "waiting" || role === "candidate" || role === "voter";
}

function phaseOf(m: Machine): Phase {
  const { live } = m;
  const awaitsAdmission = m.admission === null && currentRole(m) !== "observer" && m.config.role !== "sage";
  if (live === null) return awaitsAdmission ? "joining" : "waiting";
  if (m.now < live.basis.startsAt) return "waiting";
  return isOver(timelineUntilEnd(m, live), m.now) ? "ended" : "running";
}

/**
 * The scoreboard, which stays the same object until it changes. It is null before the member list is known, and before
 * the viewer's own time has started. With `full`, organizers see behind the freeze.
 */
export function boardOf(m: Machine, full = false): Board | null {
  const ranking = rankingOf(m, full);
  return ranking && wholeBoardOf(ranking);
}

/** The same scoreboard, for a reader of some rows or of the totals. */
export function rankingOf(m: Machine, full = false): Ranking | null {
  const { live } = m;
  if (live === null || isClosed(m)) return null;
  const isPublic = !full || !readsAsOrganizer(m, live.ledger);
  const { standings } = isPublic ? live.ledger : readableLedger(m, live);
  const visible = seesOnlyOwnResults(m, live.ledger) ? standingsOfTeam(standings, m.self) : standings;
  return rankingOfStandings(visible, isPublic ? hiddenFrom(live.ledger, m.now) : null);
}

function standingsOfTeam({ rules, teams, submissions }: Standings, team: NodeId): Standings {
  const only = <T>(all: ReadonlyMap<NodeId, T>): Map<NodeId, T> => {
    const own = all.get(team);
    return new Map(own === undefined ? [] : [[team, own]]);
  };
  return { rules, teams: only(teams), submissions: only(submissions), shown: undefined };
}

export function peersOf(m: Machine): readonly PeerView[] {
  const { live } = m;
  const sages = sagesOf(m);
  const ids = new Set<NodeId>([...(live?.ledger.maps.members.keys() ?? []), ...sages, ...m.peers.keys()]);
  ids.delete(m.self);
  // Judges and observers come and go, so they are listed only while they are connected.
  for (const [node, { connected }] of m.peers) {
    const isPermanent =
      live?.ledger.maps.members.has(node) === true || sages.includes(node) || m.joining.seats?.wasSage(node) === true;
    if (!connected && !isPermanent) ids.delete(node);
  }
  return [...ids].sort().map((peer) => peerView(m, live, peer, sages));
}

/** What one of the organizer's present or former machines is called, unless it has been given a name. */
export function sageTitleOf(m: Machine, node: NodeId): string {
  const standbys = m.joining.seats?.standbys() ?? [];
  const isStandby = standbys.includes(node);
  // Two machines of one kind are told apart by the ends of their ids.
  const hasNamesake = sagesOf(m).some((sage) => sage !== node && standbys.includes(sage) === isStandby);
  const title = `${isStandby ? "standby" : "sage"}${hasNamesake ? ` ${node.slice(-6)}` : ""}`;
  return (m.live && displayNameOf(m.live.ledger.maps, node)) ?? title;
}

function peerView(m: Machine, live: Live | null, peer: NodeId, sages: readonly NodeId[]): PeerView {
  const member = live?.ledger.maps.members.get(peer);
  const sessionView = live?.sessions[0];
  const cluster = sessionView?.drawn.map.clusterOf.get(peer) ?? null;
  const isSage = sages.includes(peer);
  const work = live?.ledger.work.get(peer);
  return {
    peer,
    displayName: (member && live && displayNameOf(live.ledger.maps, peer)) ?? (isSage ? sageTitleOf(m, peer) : ""),
    role: member?.role ?? (isSage ? "sage" : "unknown"),
    ...(member?.team === undefined ? {} : { team: member.team }),
    ...(member?.region ? { region: member.region } : {}),
    connected: m.peers.get(peer)?.connected ?? false,
    lastHeardAt: lastHeardAt(m, peer),
    cluster,
    isClusterLeader: live !== null && cluster !== null && leaderOf(live, cluster)?.leader === peer,
    isCentralLeader: live?.leader?.leader === peer,
    ...(work === undefined ? {} : { work: { givenMs: work.givenMs, usedMs: work.usedMs } }),
    onCouncil: live?.chain.committed.councils.at(-1)?.includes(peer) ?? false,
    standing: live === null ? "good" : standingOf(live, peer),
  };
}

function standingOf({ ledger }: Live, node: NodeId): PeerView["standing"] {
  if (ledger.excluded.has(node)) return "excluded";
  return isQuarantined(ledger, node) ? "quarantined" : "good";
}

/** The submissions of the team `of`, or everyone's if that is null, newest first. */
export function submissionsOf(m: Machine, of: NodeId | null, countMax: number): readonly SubmissionView[] {
  const views: SubmissionView[] = [];
  const limit = Math.min(countMax, SUBMISSIONS_SHOWN_MAX);
  const logged = isClosed(m) ? undefined : m.live?.ledger.submissions;

  // Those that the log does not have yet are the newest.
  for (const [id, { message }] of [...m.outbox].reverse()) {
    if (views.length >= limit) return views;
    const isOfTeam = message.signer === (of ?? m.self);
    const view = logged?.has(id) || !isOfTeam ? undefined : submissionView(m, id);
    if (view !== undefined) views.push(view);
  }

  const submissions = m.live === null || logged === undefined ? [] : visibleSubmissions(m, m.live.ledger, of);
  for (const submission of submissions.slice(Math.max(0, submissions.length - limit)).reverse()) {
    if (views.length >= limit) break;
    const view = submissionView(m, submission.id);
    if (view !== undefined) views.push(view);
  }
  return views;
}

/** `stored` is a judge's report on the single tests that the caller has read from the disk. */
export function submissionOf(m: Machine, submission: Hash, stored?: Report): SubmissionView | undefined {
  return submissionView(m, submission, stored);
}

/** The tests of one of this node's submissions, once an evaluator has reported them. */
export function testsOf({ details, live }: Machine, submission: Hash): readonly TestResult[] | null {
  return currentTests(details.get(submission), live?.ledger.submissions.get(submission)?.verdict ?? null);
}

/** Whether an organizers' node has the submission's source. */
export function isCollected({ live }: Machine, submission: Hash): boolean {
  return live !== null && live.ledger.submissions.has(submission) && !live.uncollected.has(submission);
}

/** The committed log, for readers that change nothing. Null before the member list is known. */
export function logOf(m: Machine): { readonly ledger: Ledger; readonly head: LogHead } | null {
  const { live } = m;
  return live === null ? null : { ledger: readableLedger(m, live), head: live.chain.committed.head };
}
