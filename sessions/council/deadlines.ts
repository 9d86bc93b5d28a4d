/** What a council member remembers in order to replace a leader that does not do its job. */
import type { Hash, Instant, NodeId, SignedMessage } from "../../protocol/model/index.ts";

export interface Distrust {
  /** Council members, each with the last term whose leader it abandoned. */
  readonly by: Map<NodeId, number>;
  /** The last term whose leader a majority of a council abandoned, or −1. */
  abandonedTerm: number;
  /**
   * The first of the leader's consecutive terms in this session. Its deadlines run for the whole tenure, or it could
   * escape them all by having itself elected again every few seconds.
   */
  tenure: number;
  /** When this node last gave a leader up. */
  givenUpAt: number;
  commits: CommitTimes | null;
  /** When to look for overdue verdicts next, and which leader was last given up over them, when and how often. */
  readonly verdicts: { tenure: number; lookAt: number; blamed: NodeId | null; blamedAt: number; objections: number };
  /** When the council was last the one that the lot gives, or this term began. */
  readonly lot: { tenure: number; followedAt: Instant };
  /** The end of the log that the leader has not committed, and since when this node holds it. */
  stuck: { readonly tenure: number; readonly term: number; readonly end: Hash; readonly since: Instant } | null;
}

export interface Presented {
  readonly message: SignedMessage;
  readonly since: Instant;
  /** How many receipts the log held then. */
  readonly after: number;
  readonly term: number;
  reminders: number;
}

export interface CommitTimes {
  readonly leader: NodeId;
  /** The newest block, when a heartbeat first found it here, and whether none has shown it committed yet. */
  index: number;
  since: number;
  isOpen: boolean;
  /** What the last commits took, and the least of that under the previous leader. */
  tookMs: readonly number[];
  readonly predecessorMs: number;
}
