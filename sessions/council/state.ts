/** The state that only the central leader has (protocol.md §5). */
import type {
  Committed,
  Hash,
  Instant,
  LeaderCertificate,
  LogEntry,
  NodeId,
  SignedMessage,
  Submission,
  VerdictCertificate,
} from "../../protocol/model/index.ts";
import type { LinkedBlock } from "../../protocol/ledger/linked-block.ts";
import type { Departures } from "../stopping/state.ts";
import type { Bucket } from "../submissions/rate.ts";

/** The state that only the central leader has. */
export interface Leading {
  /** @owner council/ */
  readonly certificate: LeaderCertificate;
  /** @owner council/ */
  readonly term: number;
  /**
   * The leader is `preparing` while it fetches pending sources, and `opening` until its term block is committed.
   * @owner council/
   */
  status: "preparing" | "opening" | "active";
  /** @owner council/ */
  readonly missingBodies: Set<Hash>;
  /** To be logged, in order. @owner council/ */
  readonly queue: Proposal[];
  /** Submissions in the queue or in the block in flight. @owner council/ */
  readonly queued: Set<Hash>;
  /** The large sources of queued receipts. @owner council/ */
  readonly spreading: Map<Hash, Spreading>;
  /** For each submission, the members of its cluster that cannot judge it. @owner evaluation/ */
  readonly abstained: Map<Hash, Abstained>;
  /** The reasons that cluster leaders reported for missing verdicts, by submission. @owner evaluation/ */
  readonly noVerdictReasons: Map<Hash, string>;
  /** Verdicts in the queue or in flight. @owner evaluation/ */
  readonly settling: Set<Hash>;
  /** @owner council/ */
  inFlight: InFlight | null;
  /** When the last block was cut. @owner council/ */
  cutAt: Instant;
  /** Council members that have promised a higher term in this session, with that term. @owner council/ */
  readonly refusals: Map<NodeId, number>;
  /** @owner submissions/ */
  readonly buckets: Map<NodeId, Bucket>;
  /** The rate limit for all submitters together. @owner submissions/ */
  readonly overall: Bucket;
  /** True while the timer of evaluation/shortage is running. @owner evaluation/ */
  watchesMachines: boolean;
  /** Submissions that waited for machines. @owner evaluation/ */
  readonly waited: Set<Hash>;
  /** When this council took office. Its members' timeouts count from then. @owner council/ */
  openedAt: Instant;
  /** Sessions whose map inputs were proposed. @owner session.ts */
  mapProposed: number;
  /** How many heartbeats were sent so far to the cluster leaders that receive them in rotation. @owner liveness/ */
  beaten: number;
  /** Rounds of the cluster leaders that were queued for the log. @owner ledger-changes.ts */
  readonly leadersQueued: Map<number, number>;
  /** @owner council/ */
  readonly pendingAnnouncements: PendingAnnouncements;
  /** @owner internal-events.ts */
  readonly evidenceQueued: Set<NodeId>;
  /** @owner council/ */
  readonly upkeep: {
    lookedAt: Instant;
    /** When the silent members of the next council were last greeted. */
    invitedAt: Instant;
  };
  /** @owner liveness/ */
  readonly roll: {
    /** Silent members, with the time of the first greeting. */
    readonly greeted: Map<NodeId, Instant>;
    /** The latest `absence` report of each council member. */
    readonly reports: Map<NodeId, SignedMessage>;
  };
  /** @owner stopping/ */
  readonly departures: Departures;
  /** Since when each trusted judge has not been at work. @owner secrecy/ */
  readonly offlineJudges: Map<NodeId, Instant>;
  /** Submissions whose cluster reports trouble but still has a member at work on them. @owner evaluation/ */
  readonly stillJudged: Set<Hash>;
  /** When each background submission was queued. @owner administration/ */
  readonly backgroundQueued: Map<Hash, Instant>;
  /** @owner administration/ */
  readonly bodiesAsked: Map<Hash, { readonly at: Instant; readonly attempt: number }>;
}

/** Committed blocks that have not been published yet, with the proof of the last one. */
export interface PendingAnnouncements {
  readonly blocks: SignedMessage[];
  acks: Committed["acks"];
  bytes: number;
  /** The index of the last one. */
  end: number;
  /** When the first one was committed. */
  since: number;
  /** In a rush: the nodes that have been sent all of them. */
  readonly told: Set<NodeId>;
}

export interface Spreading {
  readonly message: SignedMessage;
  /** The council members that it has reached. */
  readonly holders: Set<NodeId>;
  sentAt: number;
}

export interface Abstained {
  readonly attempt: number;
  /** Their signed abstentions. */
  readonly members: Map<NodeId, SignedMessage>;
  /** One of them is merely overloaded. */
  isBusy: boolean;
  /** True if the task was reassigned because of it. */
  moved: boolean;
}

export const ASSIGNMENT_TIMER_PREFIX = "assignment/";

export type Proposal =
  | {
      readonly type: "receipt";
      readonly id: Hash;
      readonly message: SignedMessage;
      readonly submission: Submission;
      readonly at: Instant;
    }
  /** `after`: the attempts so far. The proposal is dropped if there has been another one since. */
  | { readonly type: "assign"; readonly id: Hash; readonly after?: number; readonly isStalled?: true }
  | { readonly type: "attested"; readonly id: Hash }
  | { readonly type: "council"; readonly council: readonly NodeId[] }
  | { readonly type: "verdict"; readonly certificate: VerdictCertificate }
  | { readonly type: "entry"; readonly entry: LogEntry; readonly expiresAt?: number | undefined };

export interface InFlight {
  readonly since: Instant;
  readonly end: LinkedBlock;
  readonly acks: Map<NodeId, Uint8Array>;
  readonly message: SignedMessage;
}

/** The log has answered this request, so the same one may be queued again. */
export function forgetRequest(leading: Leading, id: Hash): void {
  leading.queued.delete(id);
}

/** Queues another attempt without cutting a block, so that many can share one. */
export function queueReassignment(leading: Leading, id: Hash, after: number): void {
  leading.queue.push({ type: "assign", id, after });
}

/** Removes the request at that place of the queue. */
export function withdrawRequest(leading: Leading, place: number, id: Hash): void {
  leading.queue.splice(place, 1);
  forgetRequest(leading, id);
}

export function awaitBody(leading: Leading, id: Hash): void {
  leading.missingBodies.add(id);
}

export function stopAwaitingBody(leading: Leading, id: Hash): void {
  leading.missingBodies.delete(id);
}

/** The leader looks at the council, the clusters and their tasks with its next heartbeat. */
export function requestUpkeep({ upkeep }: Leading, longAgo: Instant): void {
  upkeep.lookedAt = longAgo;
}
