/** The state of a task at its cluster leader, its deputies and its evaluators (protocol.md §6). */
import type {
  Hash,
  Instant,
  JudgeResult,
  NodeId,
  SignedMessage,
  Statement,
  Submission,
  Task,
  TestResult,
  VerdictCertificate,
} from "../../protocol/model/index.ts";
import type { JudgingRequest } from "../../protocol/model/messages/evaluation.ts";
import type { MeterLimits } from "../../protocol/model/sealed-verdict.ts";
import type { Playable } from "./memory.ts";

/** At the leader of the cluster that a task was assigned to. */
export interface CoordinatedTask {
  readonly task: Task;
  readonly revision: number;
  readonly message: SignedMessage;
  readonly submission: Submission;
  readonly members: readonly NodeId[];
  /** The number of matching results needed. */
  readonly quorum: number;
  /** Members in the order in which they are asked. */
  readonly order: readonly NodeId[];
  readonly asked: Map<NodeId, AskedMember>;
  /** How long the first member to finish took. */
  fastestMs: number | null;
  /** How long a member may take before a spare is asked. It is known once half of them have finished. */
  allowedMs?: number | undefined;
  /** Commitments received; frozen once their results may be revealed (§6.5). */
  readonly commitments: Map<NodeId, { readonly commitment: Hash; frozen: boolean }>;
  /** Revealed results that match their commitments. */
  readonly results: Map<NodeId, SignedStatement>;
  /** The members that abstained, with their reasons and their signed messages. */
  readonly abstained: Map<NodeId, { readonly reason: string; readonly message: SignedMessage }>;
  /** The last reason for a missing verdict that was reported to the central leader, or an empty string. */
  noVerdictReason: string;
  certificate: VerdictCertificate | null;
  retries: number;
}

export interface AskedMember {
  readonly askedAt: Instant;
  heardAt: Instant;
  isOutpaced?: true;
  /** Whether it was asked without the submission, and has not requested it since. */
  isSourceOmitted: boolean;
}

export interface SignedStatement {
  readonly statement: Statement;
  readonly signature: Uint8Array;
}

/** A task at a deputy, which is a member that publishes the verdict if the cluster's leader does not (§6.6). */
export interface DeputyTask {
  readonly task: Task;
  readonly members: readonly NodeId[];
  readonly results: Map<NodeId, SignedStatement>;
  retries: number;
}

export interface Evaluator {
  /** Waiting jobs by task id, in order of arrival. */
  readonly queue: Map<string, EvaluationJob>;
  readonly running: Map<string, EvaluationJob>;
  /** The ids of waiting jobs by priority, and within that by participant, in the order of their turns. */
  readonly lanes: Map<NodeId, string[]>[];
  lastServed: NodeId | null;
  /** turns.ts: the waiting or running jobs that have paused, in the order of their first pause. */
  readonly paused: Map<string, EvaluationJob>;
  /** This node's results and the details for their submitters. Bounded; the oldest are dropped. */
  readonly done: Map<string, EvaluationDone>;
  /**
   * Requests to judge that arrived before the block with their assignment. The oldest are dropped when it is
   * full.
   */
  readonly summons: Map<string, { readonly signer: NodeId; readonly body: JudgingRequest }>;
  /** Results that are waiting for their assignment to appear in the log. The oldest are dropped when it is full. */
  readonly unsigned: Map<string, UnsignedResult>;
  /** deputy.ts: when this node revealed each result that has no verdict in the log yet, oldest first. */
  readonly revealed: Map<string, Instant>;
  /** signing.ts: the secret from which the nonces of commitments are derived. Null until the first one. */
  nonceKey: Uint8Array | null;
  /** At a leader (hung-judges.ts): when each member last showed work, and those that are overdue. */
  readonly workedAt: Map<NodeId, Instant>;
  /** When each member was last much slower than the others on the same task, and how long it took. */
  readonly outpaced: Map<NodeId, { readonly at: number; tookMs: number }>;
  readonly hung: Set<NodeId>;
  /** How long trusted judges have lately taken, by problem and language. */
  readonly tookMs: Map<string, number>;
  /** turns.ts: when this trusted judge last made room for a new task. */
  madeRoomAt?: Instant;
  /** idle.ts: the runs that use free slots, each with its start and last progress, and when a task last started. */
  readonly idle: Map<string, Playable & { readonly startedAt: Instant; aliveAt: Instant }>;
  taskStartedAt: number;
}

export interface UnsignedResult {
  readonly job: EvaluationJob;
  readonly result: JudgeResult;
  readonly limits: MeterLimits | undefined;
  /** The languages of the problem's own programs. */
  readonly languages: readonly string[];
}

export interface EvaluationJob extends Playable {
  readonly task: Task;
  readonly revision: number;
  readonly submission: Submission;
  readonly submitter: NodeId;
  /** The leader that asked most recently. */
  leader: NodeId;
  progressAt: Instant;
  run?: {
    /** The time that it has run in earlier turns, including those that were started over. */
    spentMs: number;
    readonly turnAt: Instant;
    readonly isQuick: boolean;
    /** When the sandbox last showed life. */
    aliveAt: Instant;
    restarts: number;
    /** How long the sandbox was silent in the runs that were started over. */
    wastedMs: number;
  };
  /** Its last pause, with the time and the interruptions of all turns before it. */
  pause?: {
    readonly at: Instant;
    readonly checkpoint: unknown;
    readonly usedMs: number;
    readonly interruptions: number;
  };
}

/** A result of this node. It is signed only when it is revealed. */
export interface OwnResult {
  readonly statement: Statement;
  /** The encoded statement. */
  readonly body: Uint8Array;
  readonly nonce: Uint8Array;
  readonly commitment: Hash;
}

export interface EvaluationDone extends OwnResult {
  readonly submitter: NodeId;
  /** The cluster leader that asked for it. */
  readonly leader: NodeId;
  readonly tests: readonly TestResult[];
  readonly compileLog: string;
}
