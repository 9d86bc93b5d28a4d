/** The state that only the central leader has (protocol.md §5). */
import type {
  Assignment,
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
  readonly certificate: LeaderCertificate;
  readonly term: number;
  /** preparing: bodies of pending submissions are being fetched · opening: the term block is not committed · active. */
  status: "preparing" | "opening" | "active";
  readonly missingBodies: Set<Hash>;
  /** To be logged, in order. */
  readonly queue: Proposal[];
  /** Submissions in the queue or in the block in flight. */
  readonly queued: Set<Hash>;
  /** The assignments made in this step. They are sent when it ends (evaluation/dispatch). */
  readonly assignmentsToSend: { readonly to: NodeId; readonly given: Assignment }[];
  /** For each submission, the members of its cluster that cannot judge it (evaluation/abstentions). */
  readonly abstained: Map<Hash, Abstained>;
  /** The reasons that cluster leaders reported for missing verdicts, by submission (evaluation/no-verdict-reason). */
  readonly noVerdictReasons: Map<Hash, string>;
  /** Verdicts in the queue or in flight. */
  readonly settling: Set<Hash>;
  inFlight: InFlight | null;
  /** When the last block was cut. */
  cutAt: Instant;
  /** Council members that have promised a higher term in this session, with that term. */
  readonly refusals: Map<NodeId, number>;
  readonly buckets: Map<NodeId, Bucket>;
  /** The rate limit for all submitters together. */
  readonly overall: Bucket;
  /** True while the timer of evaluation/shortage is running. */
  watchesMachines: boolean;
  /** Submissions that waited for machines. */
  readonly waited: Set<Hash>;
  /** When this council took office. Its members' timeouts count from then. */
  openedAt: Instant;
  /** Sessions whose map inputs were proposed. */
  mapProposed: number;
  /** How many heartbeats were sent so far to the cluster leaders that receive them in rotation. */
  beaten: number;
  /** Rounds of the cluster leaders that were queued for the log. */
  readonly leadersQueued: Map<number, number>;
  /** Maintained by `announcing.ts`. */
  readonly pendingAnnouncements: PendingAnnouncements;
  readonly evidenceQueued: Set<NodeId>;
  /** council/upkeep and liveness/attendance */
  readonly roll: {
    lookedAt: Instant;
    /** When the silent members of the next council were last greeted. */
    invitedAt: Instant;
    /** Silent members, with the time of the first greeting. */
    readonly greeted: Map<NodeId, Instant>;
    /** The latest `absence` report of each council member. */
    readonly reports: Map<NodeId, SignedMessage>;
  };
  /** stopping/departures */
  readonly departures: Departures;
  /** secrecy/judge-roll: since when each trusted judge has not been at work. */
  readonly offlineJudges: Map<NodeId, Instant>;
  /** Submissions whose cluster reports trouble but still has a member at work on them. */
  readonly stillJudged: Set<Hash>;
  /** When each background submission was queued (administration/background). */
  readonly backgroundQueued: Map<Hash, Instant>;
  readonly bodiesAsked: Map<Hash, { readonly at: Instant; readonly attempt: number }>;
}

/** Committed blocks that only the council holds so far, with the proof of the last one. */
export interface PendingAnnouncements {
  readonly blocks: SignedMessage[];
  acks: Committed["acks"];
  bytes: number;
  /** The index of the last one. */
  end: number;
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
