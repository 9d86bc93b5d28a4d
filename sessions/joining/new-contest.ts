/**
 * Creates `live`, the part of a node's state (`m`) that exists once the member list has opened the contest. The
 * manifest is the contest's signed rules. The ledger is the state that folding the log gives, and the basis is what is
 * fixed before its first block.
 */
import { memberListHashOf } from "../../protocol/ledger/certificates/member-list.ts";
import { cachingVerifier } from "../../protocol/ledger/certificates/caching-verifier.ts";
import { genesisOf } from "../../protocol/ledger/genesis.ts";
import type { Instant, Manifest, MemberList, MemberListCertificate } from "../../protocol/model/index.ts";
import { OWN_LEDGER } from "../log/folding.ts";
import type { Live, Machine } from "../state.ts";
import { Backlog } from "../submissions/backlog.ts";
import { newConfirming } from "../confirmation/state.ts";
import { newElection } from "../election/state.ts";
import { newRecovery } from "../recovery/state.ts";
import { newAttendance } from "../liveness/state.ts";
import { newDistrust } from "../council/watches.ts";
import { newCatchUp, newForks } from "../log/state.ts";

/**
 * The contest's state at one node before its first block. `certificate` is the member list with the organizers'
 * signatures, and `folding` is how this node gets its ledger, by default by folding the log itself. `Live` describes
 * each field. A term is one leader's time in office, and −1 means none.
 */
export function newLive(
  m: Machine,
  manifest: Manifest,
  certificate: MemberListCertificate,
  memberList: MemberList,
  folding = m.config.folding ?? OWN_LEDGER,
): Live {
  const basis = {
    contest: m.contest,
    manifest,
    roster: memberList,
    rosterHash: memberListHashOf(certificate),
    startsAt: memberList.startsAt as Instant,
    ...(m.config.studyRules && { studyRules: m.config.studyRules }),
  };
  const ledger = folding.begin(basis);

  return {
    basis,
    roster: memberList,
    // The empty log, with its ledger and the rules by which its blocks are checked.
    ...genesisOf(
      basis,
      cachingVerifier(m.config.verifier),
      () => m.joining.seats,
      ledger,
      () => m.live?.ledger ?? ledger,
    ),
    // The log and its branches.
    storedTail: new Set(),
    folding,
    forks: newForks(),
    acknowledged: null,
    justification: null,

    // What is on its way into the log.
    uploads: new Map(),
    newcomers: new Map(),
    attested: new Backlog(({ submission }) => submission),
    watched: new Map(),

    // Who is present, and who leads.
    attendance: newAttendance(),
    recovery: newRecovery(),
    sessions: [],
    clusterElection: null,
    centralElection: newElection(),
    leader: null,
    promised: -1,
    castVote: null,
    leading: null,
    forNextLeader: [],

    // Judging: the sources, the tasks that this node coordinates, and its own work as a judge.
    bodies: new Map(),
    tasks: new Map(),
    deputyTasks: new Map(),
    evaluator: {
      queue: new Map(),
      running: new Map(),
      lanes: [],
      paused: new Map(),
      lastServed: null,
      done: new Map(),
      unsigned: new Map(),
      revealed: new Map(),
      nonceKey: null,
      summons: new Map(),
      workedAt: new Map(),
      outpaced: new Map(),
      hung: new Set(),
      tookMs: new Map(),
      idle: new Map(),
      taskStartedAt: 0,
    },
    confirming: newConfirming(),

    // Fetching missed blocks, and serving recent ones.
    catchUp: newCatchUp(),
    recent: { groups: [], bytes: 0 },

    // Heartbeats and silent nodes.
    suspects: new Set(),
    dead: new Set(),
    heardLeaderAt: 0 as Instant,
    reportedDead: new Map(),
    clusterNotified: new Map(),
    reportedAt: 0 as Instant,

    reveals: new Map(),

    // Watching the leader, and evidence of lies.
    presented: new Map(),
    distrustedTerm: -1,
    distrust: newDistrust(),
    accused: new Map(),

    ended: false,
    // At an organizer's machine: the sources that it still has to fetch.
    uncollected: new Map(),
    awaitedSources: 0,
  };
}

/**
 * Switches to the state that another branch of the log gives. The reveals, which are the organizers' shares of each
 * session's random number, are valid on every branch.
 */
export function replaceLive(m: Machine, old: Live, fresh: Live): void {
  for (const [key, reveal] of old.reveals) fresh.reveals.set(key, reveal);
  m.live = fresh;
}

/** Call this once the log of the old member list has been put aside. The caller stores the new one. */
export function replaceMemberList(m: Machine, certificate: MemberListCertificate): void {
  m.rosterCertificate = certificate;
}
