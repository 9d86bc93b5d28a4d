/** The state of disputes in the log (protocol.md §7, §9). */
import type { Hash, Instant, NodeId, Statement } from "../../model/index.ts";
import type { LedgerSubmission, LedgerVerdict } from "../submission.ts";

/** Disputes that a member may lose: each costs a jury's work, and further ones are refused. */
export const DISPUTES_LOST_MAX = 3;
/** Hearings that wait or are under way: a jury is some ten evaluations. */
export const HEARINGS_OPEN_MAX = 64;
/** Checks by lot that one session begins with. */
export const CHECKS_MAX = 16;
/** Juries of one dispute, a session each: members may be away, or lie, and the leader that asks them too. */
export const HEARINGS_MAX = 3;

/** One disputed verdict, from the entry that disputes it to the jury's certificate. */
export interface Hearing {
  readonly submission: LedgerSubmission;
  /** The disputed verdict. It stays in force until a jury overturns it. */
  readonly before: LedgerVerdict;
  /**
   * The node that disputes without a result of its own, and pays if the verdict is right. Null for an outvoted
   * evaluator or a spot check.
   */
  readonly by: NodeId | null;
  readonly reason: string;
  /** Signed results of the same task that say something else. */
  readonly dissents: Map<NodeId, Statement>;
  readonly at: Instant;
  /** The first session whose beacon may draw the jury: it is unknown when the dispute is logged. */
  readonly from: number;
  /** Juries drawn so far. */
  heard: number;
  /** The jury of the present session; null: none is drawn yet. */
  jury: Jury | null;
}

export interface Jury {
  readonly session: number;
  /** Its number among the submission's assignments. */
  readonly attempt: number;
  /** Sorted by lot. */
  readonly members: readonly NodeId[];
  /** Equal results that decide. */
  readonly quorum: number;
}

/**
 * upheld: the jury found the same · overturned: something else, which is in force now · undecided: no jury came to a
 * result.
 */
export type Outcome = "upheld" | "overturned" | "undecided";

export interface Heard {
  readonly submission: Hash;
  readonly by: NodeId | null;
  readonly reason: string;
  readonly dissenters: readonly NodeId[];
  readonly openedAt: Instant;
  readonly at: Instant;
  readonly before: LedgerVerdict;
  /** The jury's; null when undecided. */
  readonly after: LedgerVerdict | null;
  readonly outcome: Outcome;
  /** Proved to have signed a wrong result. */
  readonly liars: readonly NodeId[];
}

export interface DisputeBook {
  /** By submission. A verdict has at most one open hearing. */
  readonly open: Map<Hash, Hearing>;
  /** In the order of their ends. */
  readonly heard: Heard[];
  /** Verdicts that were heard, or that a jury made: they cannot be disputed again. */
  readonly decided: WeakMap<LedgerVerdict, Heard>;
  /** Settled submissions that the lot has not passed over yet, in order. */
  readonly unchecked: Set<LedgerSubmission>;
  /** Disputes that members lost. */
  readonly lost: Map<NodeId, number>;
}

export function newDisputeBook(): DisputeBook {
  return { open: new Map(), heard: [], decided: new WeakMap(), unchecked: new Set(), lost: new Map() };
}

export interface QuarantineBook {
  /** Submissions whose verdict a node's signed result contradicts, while no jury has said who is right. */
  readonly faults: Map<NodeId, Set<Hash>>;
  /** Nodes whose votes do not count, with the block from which on: quarantined and excluded ones. */
  readonly suspended: Map<NodeId, number>;
  /** Submissions that quarantined nodes judged right on trial. */
  readonly trials: Map<NodeId, Set<Hash>>;
}

export function newQuarantineBook(): QuarantineBook {
  return { faults: new Map(), suspended: new Map(), trials: new Map() };
}
