/**
 * The state of one node, which other files call `m`. Its part `live` exists once the member list is known. Each field
 * has an owner, which is a folder or a file of sessions/. Other modules read the field, and change it only through the
 * owner's functions. `npm run check` enforces that (scripts/state-owners.ts).
 *
 * A fact is something signed that the log must get, such as a submission or a command. A body is a submission with its
 * source. A task is one attempt to judge it.
 */
import type { LineReport } from "../protocol/model/machine.ts";
import type { Council } from "../protocol/ledger/attestation.ts";
import type {
  Admission,
  Block,
  Committed,
  ContestId,
  Effect,
  Event,
  Evidence,
  Hash,
  Instant,
  LeaderCertificate,
  LogHead,
  Manifest,
  MemberList,
  MemberListCertificate,
  NodeId,
  RandomState,
  Reveal,
  SignedMessage,
  StoredRecord,
  Vote,
} from "../protocol/model/index.ts";
import type { SessionMap } from "../protocol/ledger/clusters/history.ts";
import type { ParticipantCommand, ParticipantReply } from "./commands.ts";
import type { Batching } from "./batching/load.ts";
import type { ClockState } from "./clock/state.ts";
import type { ParticipantConfig } from "./config.ts";
import type { Confirming } from "./confirmation/state.ts";
import type { Distrust, Presented } from "./council/deadlines.ts";
import type { Leading } from "./council/state.ts";
import type { InternalEvent } from "./event-types.ts";
import type { Joining } from "./joining/state.ts";
import type { BranchRest, CatchUp, ForkProbe, RecentLog, Rival } from "./log/fetched.ts";
import type { RecoveryState } from "./recovery/watch.ts";
import type { Election } from "./election/state.ts";
import type { CoordinatedTask, Evaluator, DeputyTask } from "./evaluation/state.ts";
import type { Chain } from "../protocol/ledger/chain.ts";
import type { LogRules } from "../protocol/ledger/linked-block.ts";
import type { Stopping } from "./stopping/state.ts";
import type { Ledger, LedgerBasis } from "../protocol/ledger/state.ts";
import type { Guard } from "./guard/state.ts";
import type { Lobby } from "./lobby/state.ts";
import type { Guests } from "./guests/state.ts";
import type { Folding } from "./log/folding.ts";
import type { Notice } from "./notices.ts";
import type { Repair, Start } from "./repair/state.ts";
import type { Timing } from "./timing.ts";
import type { Secrets } from "./secrecy/state.ts";

export type { ClockState } from "./clock/state.ts";
export type { Distrust, Presented } from "./council/deadlines.ts";
export type { InternalEvent } from "./event-types.ts";
export type { BranchRest, CatchUp, ForkProbe, RecentLog, Rival } from "./log/fetched.ts";
export type { RecoveryState } from "./recovery/watch.ts";
export type { InFlight, Leading, Proposal } from "./council/state.ts";
export type { CastVote, Election, ElectionRole } from "./election/state.ts";
export type {
  CoordinatedTask,
  EvaluationDone,
  EvaluationJob,
  Evaluator,
  SignedStatement,
  DeputyTask,
} from "./evaluation/state.ts";
import type { Outbox, SubmissionDetail, DetailUsage, Attested, Upload } from "./submissions/state.ts";
import type { Backlog } from "./submissions/backlog.ts";
import type { Stamping } from "./stamps/state.ts";
import type { RunMemory } from "./evaluation/memory.ts";
import type { Upgrades } from "./upgrades/state.ts";
import type { UnloggedFacts } from "./unlogged/state.ts";
import type { Review } from "./review/state.ts";

export type ParticipantEvent = Event<ParticipantCommand>;
export type ParticipantEffect = Effect<Notice, ParticipantReply>;

export interface Machine {
  /** @owner machine.ts */
  readonly config: ParticipantConfig;
  /** @owner machine.ts */
  readonly timing: Timing;
  /** @owner machine.ts */
  readonly contest: ContestId;
  /** This node's id. @owner machine.ts */
  readonly self: NodeId;
  /** The seeded generator, which makes every step repeatable. @owner everyone */
  readonly random: RandomState;
  /**
   * The time of the event being handled, on the corrected clock. Only a step of the clock sets it back.
   * @owner clock/
   */
  now: Instant;
  /** @owner clock/ */
  readonly clock: ClockState;
  /** What the current step asks the driver to do, in order. @owner everyone */
  effects: ParticipantEffect[];
  /** Messages to oneself, handled before the step ends. @owner everyone */
  readonly local: SignedMessage[];
  /** Events between submodules, handled before the step ends. @owner everyone */
  readonly pending: InternalEvent[];
  /** The load on this node, which decides how long it collects messages to send them together. @owner batching/ */
  readonly batching: Batching;
  /** The state of registering, and which machines are sages. @owner joining/ */
  readonly joining: Joining;
  /** @owner joining/ */
  manifest: Manifest | null;
  /** The manifest as it was signed. @owner joining/ */
  manifestMessage: SignedMessage | null;
  /** A sage's confirmation that this node is registered. @owner joining/ */
  admission: Admission | null;
  /** The number of registrations that a sage last reported. @owner joining/ */
  registered: number;
  /** The member list, with the sages' signatures. @owner joining/ */
  rosterCertificate: MemberListCertificate | null;
  /** The message with the keys that decrypt the problems. @owner joining/ */
  problemKeys: SignedMessage | null;
  /** The peers that this node has heard from recently. @owner liveness/ */
  readonly peers: Map<NodeId, Peer>;
  /** This node's and its guests' submissions that have no verdict yet. @owner submissions/ */
  readonly outbox: Outbox;
  /** Signed commands, questions and other facts that are resent until the log has them. @owner unlogged/ */
  readonly requests: UnloggedFacts;
  /** The local callers that are watching each submission. @owner submissions/ */
  readonly watches: Map<Hash, Set<string>>;
  /** The uplink's latest report. @owner congestion.ts */
  line: LineReport;
  /** @owner congestion.ts */
  readonly congestion: Congestion;
  /** Details of this node's submissions that are not in the log. @owner submissions/ */
  readonly details: Map<Hash, SubmissionDetail>;
  /** The running totals of those details, in number and in bytes. @owner submissions/ */
  readonly detailUsage: DetailUsage;
  /** The last vote in this node's own cluster. @owner election/promise.ts */
  castVote: Vote | null;
  /** Set while this node catches up after losing data. @owner repair/ */
  repair: Repair | null;
  /** What this node may have signed before its start, and forgotten. @owner repair/ */
  readonly start: Start;
  /** The highest term in which this node may have signed something that it forgot, or −1. @owner repair/ */
  fence: number;
  /** The session in which this node last began a new term for each council member. @owner repair/ */
  readonly fencesPassed: Map<NodeId, number>;
  /** At a sage: the fence that each council member last reported. @owner repair/ */
  readonly fencesSeen: Map<NodeId, number>;
  /** The commands that reveal a secret, and wait until the log is known to be current. @owner guard/ */
  readonly guard: Guard;
  /** Set once this node has been asked to stop. @owner stopping/ */
  stopping: Stopping | null;
  /** The guests and their hosts. @owner guests/ */
  readonly guests: Guests;
  /** How many submissions it judges at once: as registered, unless its user has changed that. @owner evaluation/ */
  slots: number;
  /** The keys to secret tests and frozen verdicts that this node holds. @owner secrecy/ */
  readonly secrets: Secrets;
  /** At a sage: what it remembers in order to tell its owner about the results. @owner review/ */
  readonly review: Review;
  /** Announcements, questions and decisions from before the start. @owner lobby/ */
  readonly lobby: Lobby;
  /** At a sage: its record of when it saw each submission, and of its outages. @owner stamps/ */
  readonly stamping: Stamping;
  /** What is known about other machines' sandboxes during an upgrade. @owner upgrades/ */
  readonly upgrades: Upgrades;
  /** The results of this machine's own runs. They outlast a fork. @owner evaluation/ */
  readonly memory: RunMemory;
  /** Null until the member list is known. @owner joining/ */
  live: Live | null;
}

/** How this node and its leaders cope with a slow uplink, which is called a line. */
interface Congestion {
  /** When this node last gave up leading because of its own line. */
  handedOverAt: number;
  /** For how long its short messages have been late, as of `measuredAt`. This fades while they are not. */
  lateMs: number;
  measuredAt: number;
  /** At a voter: its leaders that are slow now, and when it next tells each one. */
  readonly slowLeaders: Map<NodeId, number>;
  /** For each of this node's leaders: when each voter last found it slow. */
  readonly complaints: Map<NodeId, Map<NodeId, number>>;
  /** The leaders that were lately replaced for being slow. */
  readonly votedOutAt: Map<NodeId, number>;
  /** How many were replaced in a row, and when a leader was last slow. */
  replacements: number;
  slowAt: number;
}

export interface Peer {
  connected: boolean;
  /** `NEVER` at first. */
  heardAt: Instant;
  /** When part of a long message last came from it. */
  arrivingAt: Instant;
  /** When one of its heartbeats was last echoed. */
  echoedAt: Instant;
  /** Smoothed round trip, in ms; null until measured. */
  rttMs: number | null;
}

/** The state of a contest whose member list is known. */
export interface Live {
  /** What is fixed before the first block, such as the manifest and the start. @owner joining/ */
  readonly basis: LedgerBasis;
  /** The member list. @owner joining/ */
  readonly roster: MemberList;
  /** The meaning of the committed log. Each fold replaces it. @owner log/ */
  ledger: Ledger;
  /** The last committed block, and the uncommitted ones after it. @owner log/ */
  readonly chain: Chain;
  /** Indexes of the uncommitted blocks in the store. @owner log/ */
  readonly storedTail: Set<number>;
  /** The checks that a block must pass to join the log. @owner log/ */
  readonly rules: LogRules;
  /** How blocks are applied to the ledger. A driver may supply a faster way. @owner log/ */
  readonly folding: Folding;
  /** @owner log/ */
  readonly forks: Forks;
  /** The highest block that this node may have acknowledged. @owner election/promise.ts */
  acknowledged: LogHead | null;
  /** The proof of another node's lie, which explains why an acknowledged block was dropped. @owner evidence/ */
  justification: Evidence | null;
  /** Signed proofs of submissions' times that this node holds for the log. @owner submissions/ */
  readonly attested: Backlog<Attested>;
  /** The long submissions that were announced ahead, by team and problem. @owner submissions/ */
  readonly uploads: Map<string, readonly Upload[]>;
  /** At an attestor: the admissions that late joiners have shown, until the log has them. @owner submissions/ */
  readonly newcomers: Map<NodeId, SignedMessage>;
  /** At a council member: the requests that it expects the leader to log. @owner council/ */
  readonly watched: Map<
    Hash,
    {
      readonly message: SignedMessage;
      readonly since: Instant;
      /** The leader's time in office in which it was last forwarded, and how often it was repeated in that time. */
      term: number;
      reminders: number;
      expiresAt?: number | undefined;
    }
  >;
  /** The roll calls that decide which members the log records as absent. @owner liveness/ */
  readonly attendance: {
    /** At a council member: the suspects that it is contacting. */
    roll: { readonly term: number; readonly nodes: readonly NodeId[]; readonly since: Instant } | null;
    /** How often in this term most of the leader's suspects turned out to be alive. */
    falseReports: { readonly term: number; readonly count: number };
    /** How often this node has reported that it is back while the log has it as absent. */
    presenceTries: number;
  };
  /** The watch over the council, and the votes to replace a lost one. @owner recovery/ */
  readonly recovery: RecoveryState;
  /** The current session and the ones whose tasks may still be at work, newest first. @owner session-views.ts */
  sessions: SessionView[];
  /** Null while this node belongs to no cluster. @owner election/ */
  clusterElection: Election | null;
  /** @owner election/ */
  centralElection: Election;
  /**
   * The newest central leader whose certificate was checked; its term block may not be committed yet.
   * @owner election/
   */
  leader: LeaderCertificate | null;
  /** The highest term this node promised to. @owner election/promise.ts */
  promised: number;
  /** The last central vote: one for each term. @owner election/promise.ts */
  castVote: Vote | null;
  /** Set while this node is the central leader. @owner council/ */
  leading: Leading | null;
  /** Submissions that arrived after this node stopped leading, to be forwarded to the next leader. @owner council/ */
  readonly forNextLeader: SignedMessage[];
  /**
   * Bodies of pending submissions. Council members have all of them, and other nodes only those that they work on.
   * @owner council/
   */
  readonly bodies: Map<Hash, SignedMessage>;
  /** Tasks this node leads. @owner evaluation/ */
  readonly tasks: Map<string, CoordinatedTask>;
  /** The tasks for which this node is a deputy. @owner evaluation/ */
  readonly deputyTasks: Map<string, DeputyTask>;
  /** This node's work as a judge. @owner evaluation/ */
  readonly evaluator: Evaluator;
  /** The organizer's reruns, which confirm or correct verdicts. @owner confirmation/ */
  confirming: Confirming;
  /** The requests for blocks that this node has missed. @owner log/ */
  readonly catchUp: CatchUp;
  /** The last committed messages, for those who ask. @owner log/ */
  readonly recent: RecentLog;
  /** The silent members of this node's scope. @owner liveness/ */
  readonly suspects: Set<NodeId>;
  /** The members that were silent for so long that their work is reassigned. @owner liveness/ */
  readonly dead: Set<NodeId>;
  /** When this node last heard from any of its leaders. @owner election/ */
  heardLeaderAt: Instant;
  /** When this node last told the central leader that it leads its cluster. @owner election/ */
  reportedAt: Instant;
  /** On the central leader: the nodes that cluster leaders reported dead, and when. @owner liveness/ */
  readonly reportedDead: Map<NodeId, Instant>;
  /** When each cluster leader last reported its silent members. @owner liveness/ */
  readonly clusterNotified: Map<NodeId, Instant>;
  /** The sages' random values for drawing the coming sessions' clusters, as gossiped. @owner joining/ */
  readonly reveals: Map<string, Reveal>;
  /**
   * For each submitter, one submission that it presented to this council member because the leader did not answer.
   * @owner council/
   */
  readonly presented: Map<NodeId, Presented>;
  /** The term of a leader that this node no longer follows, or −1. @owner council/ */
  distrustedTerm: number;
  /** @owner council/ */
  readonly distrust: Distrust;
  /** Evidence against nodes that is not logged yet. @owner evidence/ */
  readonly accused: Map<NodeId, Evidence>;
  /** Whether the contest's end has been announced. An extension clears it. @owner session.ts */
  ended: boolean;
  /** At sages: the missing sources, each with the number of requests so far. @owner administration/ */
  readonly uncollected: Map<Hash, number>;
  /**
   * At a new sage that the log does not name yet: the sources in its store, such as those from a backup.
   * @owner administration/
   */
  storedSources?: Set<string>;
  /** How many of the most recently requested sources have not arrived. @owner administration/ */
  awaitedSources: number;
}

/**
 * The search for forks, and the work on their branches. A rival is a peer's branch, and a replay rebuilds the state
 * along one. A replay has a `Live` of its own, so these types cannot be declared in `log/`.
 */
export interface Forks {
  /** The running search for the block at which a peer's log differs from this node's. */
  probe: ForkProbe | null;
  /** Until when each peer's branch is not examined again. */
  readonly pausedUntil: Map<NodeId, number>;
  /** While this is set the node is switching branches, and its log does not grow. */
  replay: Replay | null;
  /** The confirmed weight of the log that this node has switched to. It counts until this node has caught up. */
  listWeight?: number;
  /** The weights that members of another member list have reported for it. */
  reportedWeights?: Map<NodeId, { readonly list: Hash; readonly weight: number }>;
  /**
   * The losing branch that is being folded to see what it held, those that wait, and the last blocks of finished ones.
   */
  review: Replay | null;
  toReview: Rival[];
  readonly reviewed: Set<Hash>;
  /** The branches that are being fetched in parts, by the peer that has each. */
  readonly fetches: Map<NodeId, BranchFetch>;
  /** The councils of a losing branch, whose attestations are believed for a while. */
  droppedCouncils: { readonly until: number; readonly councils: readonly Council[] } | null;
  /** The first differing block of each fork that this node has verified. */
  readonly seen: number[];
}

/** A losing branch's valid blocks from the fork at `index` on, and the state that they lead to. */
export interface FoldedBranch {
  readonly index: number;
  readonly fresh: Live;
  readonly blocks: Block[];
}

/** A losing branch that is fetched from a peer in parts, and folded as they arrive. */
export interface BranchFetch extends FoldedBranch, BranchRest {
  /** The part that is awaited. */
  part: number;
  bytes: number;
  advancedAt: Instant;
}

/** Rebuilds the state along another branch, to switch to it or to review it. */
export interface Replay {
  readonly purpose: "switch" | "review";
  /** The prefix of its reads. */
  readonly name: string;
  readonly rival: Rival;
  /** The first of this node's own blocks that is not folded. */
  readonly until: number;
  /** The state that is being built. */
  readonly fresh: Live;
  /** Present if the other branch starts from another member list. */
  readonly certificate?: MemberListCertificate;
  /** The stored keys that mark groups of blocks with entries which the fold ignores. */
  readonly voids: Set<string>;
  /** This node's own groups of blocks from the fork on, and their keys in the store. */
  readonly own: Committed[];
  readonly ownKeys: string[];
}

/** One session as this node sees it. */
export interface SessionView {
  readonly session: number;
  /** All of the session's clusters. */
  readonly drawn: SessionMap;
  /** This node's cluster, if it has one, and that cluster's members. */
  readonly cluster: number | null;
  readonly members: readonly NodeId[];
  /** Checked certificates of cluster leaders. */
  readonly leaders: Map<number, LeaderCertificate>;
  readonly enteredAt: Instant;
}

export type Records = Iterable<StoredRecord>;
