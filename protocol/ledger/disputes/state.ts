/** The state of disputes in the log (protocol.md §7, §9). */
import type { Hash, Instant, NodeId, Statement } from "../../model/index.ts";
import type { LedgerSubmission, LedgerVerdict } from "../submission.ts";

/** The number of disputes that a member may lose before further ones are refused. Each costs a panel's work. */
export const DISPUTES_LOST_MAX = 3;
/** The maximum number of open disputes. Each takes about ten evaluations. */
export const HEARINGS_OPEN_MAX = 64;
/** The maximum number of reopened verdicts that wait for a panel. They take no room from disputes. */
export const REOPENED_MAX = 128;
/** The maximum number of random spot checks per session. */
export const CHECKS_MAX = 16;
/** The maximum number of panels per dispute, one per session. Members may be absent or lie, and so may the leader. */
export const HEARINGS_MAX = 3;

/** One disputed verdict, from the entry that disputes it to the panel's certificate. */
export interface Hearing {
  readonly submission: LedgerSubmission;
  /** The disputed verdict. It stays in force until a panel overturns it. */
  readonly before: LedgerVerdict;
  /**
   * The node that disputes without a result of its own, and pays if the verdict is right. Null for an outvoted
   * evaluator or a spot check.
   */
  readonly by: NodeId | null;
  readonly reason: string;
  /** Present if it is heard because its signers were excluded. */
  readonly isReopened?: true;
  /** Signed results for the same task that disagree. */
  readonly dissents: Map<NodeId, Statement>;
  readonly at: Instant;
  /** The first session whose beacon may draw the panel. That beacon is still unknown when the dispute is logged. */
  readonly from: number;
  /** The number of panels drawn so far. */
  heard: number;
  /** The current session's panel, or null if none has been drawn. */
  jury: DisputePanel | null;
}

/** A hearing that no one has asked for, and that has no panel yet. */
export function newHearing(submission: LedgerSubmission, before: LedgerVerdict, at: Instant, from: number): Hearing {
  return { submission, before, by: null, reason: "", dissents: new Map(), at, from, heard: 0, jury: null };
}

export interface DisputePanel {
  readonly session: number;
  /** Its number among the submission's assignments. */
  readonly attempt: number;
  /** In the order of the draw. */
  readonly members: readonly NodeId[];
  /** The number of matching results that decides. */
  readonly quorum: number;
}

/**
 * `upheld`: the panel agreed. `overturned`: its result replaced the verdict. `undecided`: no panel reached a result.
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
  /** The panel's verdict, or null if undecided. */
  readonly after: LedgerVerdict | null;
  readonly outcome: Outcome;
  /** Proved to have signed a wrong result. */
  readonly liars: readonly NodeId[];
  /** The organizer's machine that decided it, if no panel did. */
  readonly confirmedBy?: NodeId;
}

export interface DisputeBook {
  /** By submission. A verdict has at most one open hearing. */
  readonly open: Map<Hash, Hearing>;
  /** Closed disputes, in the order in which they ended. */
  readonly heard: Heard[];
  /** Verdicts that a panel has reviewed or produced. They cannot be disputed again. */
  readonly decided: WeakMap<LedgerVerdict, Heard>;
  /** Settled submissions that have not been in a spot-check draw yet, in order. */
  readonly unchecked: Set<LedgerSubmission>;
  /** Disputes that members lost. */
  readonly lost: Map<NodeId, number>;
  /** Nodes that are excluded on the word of panels alone, each with the submissions that it was convicted over. */
  readonly provisional: Map<NodeId, readonly Hash[]>;
}

export function newDisputeBook(): DisputeBook {
  return {
    open: new Map(),
    heard: [],
    decided: new WeakMap(),
    unchecked: new Set(),
    lost: new Map(),
    provisional: new Map(),
  };
}

export function reopenedCount({ open }: DisputeBook): number {
  return [...open.values()].filter(({ isReopened }) => isReopened === true).length;
}

export interface QuarantineBook {
  /** For each node, the submissions whose verdict it has contradicted and that no panel has ruled on. */
  readonly faults: Map<NodeId, Set<Hash>>;
  /** Quarantined and excluded nodes, each with the block from which its votes do not count. */
  readonly suspended: Map<NodeId, number>;
  /** The submissions that each quarantined node judged correctly on probation. */
  readonly trials: Map<NodeId, Set<Hash>>;
}

export function newQuarantineBook(): QuarantineBook {
  return { faults: new Map(), suspended: new Map(), trials: new Map() };
}
