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
} from "../../src/model/index.ts";
import type { LinkedBlock } from "../../src/ledger/linked-block.ts";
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
  /** Members of the cluster at work that cannot judge, by submission (evaluation/abstentions). */
  readonly abstained: Map<Hash, Abstained>;
  /** The reasons that cluster leaders reported for missing verdicts, by submission (evaluation/no-verdict-reason). */
  readonly noVerdictReasons: Map<Hash, string>;
  /** Verdicts in the queue or in flight. */
  readonly settling: Set<Hash>;
  inFlight: InFlight | null;
  /** When the last block was cut. */
  cutAt: Instant;
  /** Council members that promised themselves to a higher term of this session, and to which. */
  readonly refusals: Map<NodeId, number>;
  readonly buckets: Map<NodeId, Bucket>;
  /** The bucket of all submitters together. */
  readonly overall: Bucket;
  /** evaluation/shortage: its timer runs. */
  watchesMachines: boolean;
  /** Submissions that waited for machines. */
  readonly waited: Set<Hash>;
  /** When this council began: its members are given time from then on. */
  openedAt: Instant;
  /** Sessions whose map inputs were proposed. */
  mapProposed: number;
  /** How many heartbeats were sent so far to the cluster leaders that receive them in rotation. */
  beaten: number;
  /** Rounds of the cluster leaders that were queued for the log. */
  readonly leadersQueued: Map<number, number>;
  /** announcing */
  readonly unsaid: Unsaid;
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
  /** Submissions whose cluster reports trouble but still has a member at work on them. */
  readonly stillJudged: Set<Hash>;
  /** administration/background: when a submission of that lane was queued; sources asked for. */
  readonly backgroundQueued: Map<Hash, Instant>;
  readonly bodiesAsked: Map<Hash, { readonly at: Instant; readonly attempt: number }>;
}

/** Committed blocks that only the council holds so far, with the proof of the last one. */
export interface Unsaid {
  readonly blocks: SignedMessage[];
  acks: Committed["acks"];
  bytes: number;
  /** The last of them. */
  end: number;
}

export interface Abstained {
  readonly attempt: number;
  /** Their signed abstentions. */
  readonly members: Map<NodeId, SignedMessage>;
  /** One of them is merely overloaded. */
  isBusy: boolean;
  /** The task was moved on because of it. */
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
  | { readonly type: "assign"; readonly id: Hash; readonly after?: number }
  | { readonly type: "attested"; readonly id: Hash }
  | { readonly type: "council"; readonly council: readonly NodeId[] }
  | { readonly type: "verdict"; readonly certificate: VerdictCertificate }
  | { readonly type: "entry"; readonly entry: LogEntry };

export interface InFlight {
  readonly since: Instant;
  readonly end: LinkedBlock;
  readonly acks: Map<NodeId, Uint8Array>;
  readonly message: SignedMessage;
}
