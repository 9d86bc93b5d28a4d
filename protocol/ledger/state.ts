/**
 * The ledger, which is the contest's state according to the committed log, and the changes that entries make to it.
 * `fold.ts` applies the entries.
 *
 * - A member is a machine that takes part.
 * - The sages' reveals are the randomness for each session's draw of clusters.
 * - A void entry is an invalid one, which every node skips.
 */
import { scorePrecisionOf, versionOf } from "../model/messages/manifest.ts";
import { newStandings, type ScoringRules, type Standings, type Timeline } from "../contest/index.ts";
import {
  type ContestId,
  type Hash,
  type Instant,
  type Language,
  type LeaderCertificate,
  type ListedGuest,
  type ListedMember,
  type LogEntry,
  type Manifest,
  type MemberList,
  type NodeId,
  type Offence,
  type Reveal,
  rule,
  type Rulebook,
  type SignedMessage,
  supports,
} from "../model/index.ts";
import {
  newQuarantineBook,
  type QuarantineBook,
  type DisputeBook,
  type Heard,
  type Hearing,
  type DisputePanel,
  newDisputeBook,
} from "./disputes/state.ts";
import { expectedCost, newScheduler, type Scheduler } from "./scheduling/scheduler.ts";
import type { Reputations, StudyRules } from "./study-rules.ts";
import { competes, type MapHistory, newMapHistory } from "./clusters/history.ts";
import {
  type LoggedAdminCommand,
  type AdminCommandError,
  type ContestAdministration,
  type LoggedQuestion,
  newAdministration,
} from "./administration/state.ts";
import { type FactBook, newFactBook } from "./facts/state.ts";
import { type LogHistory, newLogHistory } from "./forks.ts";
import { type Limits, newLimits } from "./scheduling/limits.ts";
import { type LedgerSubmission, type LedgerVerdict } from "./submission.ts";
import { newSecrecyBook, type SecrecyBook } from "./secrecy/state.ts";
import type { Merge } from "./earlier/merge/state.ts";

export type { LedgerSubmission, LedgerVerdict } from "./submission.ts";

/** What is fixed before the first block. `roster` is the member list that the sages signed. */
export interface LedgerBasis {
  readonly contest: ContestId;
  readonly manifest: Manifest;
  readonly roster: MemberList;
  readonly rosterHash: Hash;
  readonly startsAt: Instant;
  /** Only the simulator sets this. */
  readonly studyRules?: StudyRules;
}

export interface Ledger {
  readonly basis: LedgerBasis;
  /** The version whose rules are in force: the manifest's, until a term names a later one (`upgrade.ts`). */
  protocol: number;
  /** The block that began that term. */
  upgradedIn: number | null;
  /** The functions that this version replaces. It is empty for the current one. */
  rulebook: Rulebook<"ledger">;
  /** The rulebook of any version. It is passed in because the rulebooks import the fold. */
  readonly rulebookOf: (version: { readonly protocol: number }) => Rulebook<"ledger">;
  /** The term of the last block, or −1 before the first. */
  term: number;
  /** The votes that elected the central leader. */
  central: LeaderCertificate | null;
  /** The council that is in force after the last block. */
  council: readonly NodeId[];
  /** Leaders of the clusters of the term's session. */
  readonly leaders: Map<number, LeaderCertificate>;
  /** The members and guests, and each session's map, which is its division into clusters. */
  readonly maps: MapHistory;
  /** Nodes that were proved to have lied. They cannot lead or count towards a quorum. */
  readonly excluded: Set<NodeId>;
  readonly submissions: Map<Hash, LedgerSubmission>;
  /** Receipts without a verdict, in the order of their receipts. */
  readonly pending: Map<Hash, LedgerSubmission>;
  readonly scheduler: Scheduler;
  readonly standings: Standings;
  /** The place of each submitter's last receipt in the order of all receipts. */
  readonly lastReceipts: Map<NodeId, number>;
  /** The number of receipts so far. */
  receipts: number;
  readonly limits: Limits;
  /** The time of the last block. */
  blockAt: number;
  /** The number of submissions that have got a verdict. */
  judged: number;
  /** Every verdict in the order in which it took effect. A checkpoint is a signed Merkle root over this list. */
  readonly verdicts: LedgerVerdict[];
  /** Maintained by `administration/`. */
  readonly administration: ContestAdministration;
  /**
   * The signed facts that the log carries. The submissions' times, `administration` and `standings` follow from them.
   */
  readonly facts: FactBook;
  /** Maintained by `disputes/`. */
  readonly disputes: DisputeBook;
  /** The judges that have contradicted verdicts, and those whose results do not count. */
  readonly quarantine: QuarantineBook;
  /** Maintained by `secrecy/`: who may see the tests, and which results are encrypted. */
  readonly secrecy: SecrecyBook;
  readonly attendance: Attendance;
  readonly work: Map<NodeId, Work>;
  readonly history: LogHistory;
  nextDraw: NextDraw;
  /** Only in a study that keeps them. */
  reputations?: Reputations;
}

/** Who is present, and may therefore be drawn. Maintained by `clusters/attendance.ts`. */
export interface Attendance {
  /** Members and sages that no draw includes, each with the block that recorded its absence (−1: the member list). */
  readonly absent: Map<NodeId, number>;
  /** The block that recorded each member's last return. */
  readonly returned: Map<NodeId, number>;
  /** The absent nodes that stopped cleanly, each with the block that recorded it. */
  readonly departed: Map<NodeId, number>;
  /** How many members were present when the current clusters were drawn, less those that have departed since. */
  presentAtDraw: number;
  /** Nodes that are excluded only because they are disqualified. That can be undone; proof of a lie cannot. */
  readonly barred: Set<NodeId>;
  /** By team. Maintained by `clusters/mandates.ts`. */
  readonly mandates: Map<NodeId, Mandate>;
}

/** A team's one place among the members. Several of its nodes may sign in, but only the holder votes and judges. */
export interface Mandate {
  /** Null from a reset until a node signs in with the new login. */
  readonly holder: NodeId | null;
  /** How often it has been claimed. A claim must name this number, so that an old one cannot be replayed. */
  readonly serial: number;
  /** Every node that has held it. */
  readonly nodes: readonly NodeId[];
  /** How many of them came before the last reset. */
  readonly formerNodes: number;
  /** The block that confirmed the holder's silence, if too few members were left to record it as absent. */
  readonly silentSince?: number | undefined;
}

/** The inputs of the next draw, which are fixed before its randomness is known (`clusters/next-draw.ts`). */
export interface NextDraw {
  readonly session: number;
  readonly absent: readonly NodeId[];
  /** Absent nodes whose team's mandate has moved on. Unlike the others, they are not drawn again if the log stalls. */
  readonly withoutMandate?: readonly NodeId[];
  /** The members that were admitted after the start. */
  readonly latecomers: readonly ListedMember[];
  readonly work: ReadonlyMap<NodeId, Work>;
  readonly reputations?: Reputations | undefined;
  /** The reveals logged so far, sorted by sage. Null until a map is logged. */
  readonly reveals: readonly Reveal[] | null;
}

/** How much judging a member has done for others, and has used itself, in expected judging time. */
export interface Work {
  readonly givenMs: number;
  readonly usedMs: number;
  /** 100 is as fast as the average. */
  readonly speedPercent: number;
}

/**
 * The effect of an entry, for code that reacts to committed entries. Blocks are folded in groups, so `submission` and
 * `hearing` show the state after the last block; the entry's own values are in the other fields.
 */
export type LedgerChange =
  | { readonly type: "term"; readonly certificate: LeaderCertificate; readonly council: readonly NodeId[] }
  | { readonly type: "cluster-leader"; readonly certificate: LeaderCertificate }
  | { readonly type: "map"; readonly session: number }
  | { readonly type: "received"; readonly submission: LedgerSubmission; readonly wasStamped?: true }
  | { readonly type: "assigned"; readonly submission: LedgerSubmission; readonly attempt: number }
  | { readonly type: "settled"; readonly submission: LedgerSubmission; readonly verdict: LedgerVerdict }
  | { readonly type: "dead-letter"; readonly submission: LedgerSubmission }
  | { readonly type: "excluded"; readonly node: NodeId; readonly offence: Offence }
  /** The node contradicted verdicts too often, and is on probation. */
  | { readonly type: "quarantined"; readonly node: NodeId; readonly index: number }
  /** Its results count again. `acquitted`: a panel had excluded it, and an organizer's machine found no lie. */
  | { readonly type: "released"; readonly node: NodeId; readonly index: number; readonly acquitted?: true }
  /** An organizer's machine ran these again. Each correction among them comes before this change, as `heard`. */
  | { readonly type: "confirmed"; readonly request: Hash; readonly by: NodeId; readonly submissions: readonly Hash[] }
  /** A member has voted on verdicts that an organizer's machine gave alone. */
  | { readonly type: "voted"; readonly request: Hash; readonly by: NodeId }
  /** A signed result that contradicts a verdict was logged. A separate change says whether a panel reviews it. */
  | {
      readonly type: "contradicted";
      readonly submission: LedgerSubmission;
      readonly node: NodeId;
      readonly challenge: Hash;
    }
  /** A verdict is disputed. `challenge` is null for a spot check. */
  | { readonly type: "disputed"; readonly hearing: Hearing; readonly challenge: Hash | null }
  /** A dispute panel was drawn. */
  | { readonly type: "jury"; readonly hearing: Hearing; readonly jury: DisputePanel }
  /** The dispute has ended, with or without a result. An overturned verdict has already been replaced. */
  | { readonly type: "heard"; readonly submission: LedgerSubmission; readonly heard: Heard }
  /** A new verdict that is not applied yet, or null if no cluster could rejudge the submission. */
  | {
      readonly type: "rejudged";
      readonly submission: LedgerSubmission;
      readonly before: LedgerVerdict | null;
      readonly verdict: LedgerVerdict | null;
    }
  /** An admin command was logged. It is void if `fault` is set. */
  | { readonly type: "ordered"; readonly order: LoggedAdminCommand; readonly fault: AdminCommandError | null }
  /** A team's individual window has opened. */
  | { readonly type: "started"; readonly team: NodeId; readonly at: Instant; readonly fact?: Hash }
  | { readonly type: "asked"; readonly question: LoggedQuestion }
  /** An open question was encrypted again for the current seat holders. */
  | { readonly type: "resealed"; readonly request: Hash }
  | { readonly type: "authority"; readonly message: SignedMessage }
  /** A late joiner takes part from here on. */
  | { readonly type: "admitted"; readonly member: ListedGuest }
  /** The sages appointed this council, because a majority of the previous one was lost. */
  | { readonly type: "recovered"; readonly council: readonly NodeId[] }
  | { readonly type: "absent"; readonly nodes: readonly NodeId[]; readonly hadRow?: true }
  /** With `hadRow`, here and above, the node has given up its own row for a team. */
  | { readonly type: "present"; readonly node: NodeId; readonly hadRow?: true }
  /** The submission counts at this earlier time. */
  | { readonly type: "retimed"; readonly submission: LedgerSubmission; readonly at: Instant }
  /** A dead letter that may have been caused by load is in the queue again. */
  | { readonly type: "retried"; readonly submission: LedgerSubmission }
  /** Facts from the losing branch of a fork were merged. The changes that they made come before this one. */
  | { readonly type: "merged"; readonly request: Hash; readonly merge: Merge }
  /** An attestation was logged. A separate change says whether the submission's time has changed. */
  | { readonly type: "attested"; readonly submission: Hash }
  /** A stamp, a removal or a finalization may have changed any part of the result. */
  | {
      readonly type: "rederived";
      /** The problem whose replacement by a removed machine has been taken back. */
      readonly restored?: string;
    }
  | { readonly type: "void"; readonly entry: LogEntry["type"]; readonly fault: string };

/** Use `newLedger`, which chooses the rulebook. */
export const emptyLedger = rule((seed: Pick<Ledger, "basis" | "rulebook" | "rulebookOf">): Ledger => {
  const { basis, rulebook, rulebookOf } = seed;
  return {
    basis,
    protocol: versionOf(basis.manifest),
    upgradedIn: null,
    rulebook,
    rulebookOf,
    term: -1,
    central: null,
    council: [],
    leaders: new Map(),
    maps: newMapHistory(basis.contest, basis.manifest, basis.roster, basis.rosterHash, basis.studyRules?.clustering),
    excluded: new Set(),
    submissions: new Map(),
    pending: new Map(),
    scheduler: newScheduler(),
    standings: newStandings(scoringRules(basis), participantsOf(basis.roster)),
    lastReceipts: new Map(),
    receipts: 0,
    limits: newLimits(basis.manifest),
    blockAt: 0,
    judged: 0,
    verdicts: [],
    administration: newAdministration(plannedTimeline(basis), basis.manifest),
    facts: newFactBook(basis, rulebook),
    disputes: newDisputeBook(),
    quarantine: newQuarantineBook(),
    secrecy: newSecrecyBook(),
    attendance: {
      absent: new Map(basis.roster.absent.map((node) => [node, -1])),
      returned: new Map(),
      departed: new Map(),
      presentAtDraw: 0,
      barred: new Set(),
      mandates: mandatesInMemberList(basis.roster),
    },
    work: new Map(),
    history: newLogHistory(),
    nextDraw: { session: -1, absent: [], latecomers: [], work: new Map(), reveals: null },
  };
});

function mandatesInMemberList({ members }: MemberList): Map<NodeId, Mandate> {
  const mandates = new Map<NodeId, Mandate>();
  for (const { id, team } of members)
    if (team !== undefined) mandates.set(team, { holder: id, serial: 0, nodes: [id], formerNodes: 0 });
  return mandates;
}

/** Shared by all machines of a process that hold the same member list. */
const participants = new WeakMap<MemberList, readonly ListedGuest[]>();

function participantsOf(memberList: MemberList): readonly ListedGuest[] {
  const teams = participants.get(memberList) ?? [...memberList.members.filter(competes), ...(memberList.guests ?? [])];
  participants.set(memberList, teams);
  return teams;
}

/** The expected time to judge a submission, in ms. */
export function costOf(ledger: Ledger, submission: { readonly problem: string; readonly language: Language }): number {
  return expectedCost(ledger.scheduler, submission.problem, submission.language, firstGuess(ledger, submission));
}

/** The expected time to judge a submission before any has been measured, in ms. */
export function firstGuess(ledger: Ledger, submission: { readonly problem: string }): number {
  const problem = ledger.basis.manifest.problems.find(({ id }) => id === submission.problem);
  return problem?.expectedCostMs ?? 1000;
}

export function scoringRules(basis: LedgerBasis): ScoringRules {
  const { rules, problems } = basis.manifest;
  const scorePrecision = scorePrecisionOf(basis.manifest);
  return { ...rules, ...plannedTimeline(basis), problems, ...(scorePrecision !== undefined && { scorePrecision }) };
}

function plannedTimeline({ startsAt, manifest }: LedgerBasis): Timeline {
  const { durationMs, windowMs } = manifest;
  if (windowMs === undefined) return { startsAt, durationMs };
  return { startsAt, durationMs, windowMs, ...(supports(manifest, "pausedStarts") && { pausedStarts: true }) };
}

export function voided(entry: LogEntry["type"], fault: string): LedgerChange {
  return { type: "void", entry, fault };
}
