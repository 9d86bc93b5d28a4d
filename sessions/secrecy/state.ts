/** The keys that a node holds, and the central leader's view of the trusted judges (docs/guides/secrecy.md). */
import type { BodyOf, Hash, Instant, NodeId, TaskId } from "../../protocol/model/index.ts";
import type { Grant } from "../../protocol/model/messages/secrecy.ts";
import type { EvaluationJob } from "../evaluation/state.ts";
import type { Ledger } from "../../protocol/ledger/state.ts";
import type { LedgerVerdict } from "../../protocol/ledger/submission.ts";
import type { Standings } from "../../protocol/contest/index.ts";
import type { WaitingLine } from "./waiting-line.ts";

export interface Secrets {
  /** By problem. Only sages have them, from their configuration. */
  readonly rootKeys: Map<string, Uint8Array>;
  /** Keys that this node was sent as a trusted judge or a solver, by their hash. Bounded by what the log names. */
  readonly keys: Map<Hash, Uint8Array>;
  /** At a solver: its own share and those that it has been shown, by the key's hash and the contestant. */
  readonly shares: Map<Hash, Map<NodeId, Uint8Array>>;
  /** Grants that have not been checked against their source yet, by submission and giver. */
  readonly offers: Map<string, Grant>;
  readonly grants: Map<Hash, CheckedGrant>;
  /** Jobs that wait for a grant or the tests. They count toward the length of the evaluator's queue. */
  readonly held: Map<TaskId, { readonly job: EvaluationJob; ticks: number }>;
  /** At a sage: the secret behind the judges' invite, if the problems' keys become public at the start. */
  inviteSecret: Uint8Array | undefined;
  /** At the organizer's machines: the secret behind that invite once the recovery key has been replaced. */
  recoverySecret?: Uint8Array;
  /** Whether the timer of `duties.ts` is running. */
  isTicking: boolean;
  /** At a sage: the names of invited judges whose approval it has put off. They keep asking. */
  readonly applicants: Map<NodeId, string>;
  /** Counts requests for keys, so that each goes to another holder. */
  keyRequests: number;
  /** The same for the statement keys of a contest with individual windows. */
  statementRequests: number;
  /** When an automatic order first became due, or null if none is. */
  orderDueSince: Instant | null;
  /** Null unless the program around this machine has a say in when the final tests start. */
  finalTestsAllowedUntil: number | null;
  /** When the final tests of each problem were last ordered. */
  readonly finalTestsOrderedAt: Map<string, Instant>;
  /** The last report of each trusted judge. */
  readonly judges: Map<NodeId, JudgeReport>;
  /** Exists while this node leads. */
  queue: JudgeQueue | null;
  /** Frozen verdicts that this node has decrypted for its own user. */
  readonly opened: WeakMap<LedgerVerdict, LedgerVerdict>;
  /** The last result of `readableLedger`, and the head of the log at that time. */
  readable: {
    readonly head: Hash;
    readonly ledger: Ledger;
    /** The copy is kept for as long as the node has the same ledger and can read the same verdicts. */
    readonly source: Ledger;
    readonly access: string;
    readonly copy: StandingsCopy;
  } | null;
}

export interface CheckedGrant {
  readonly channel: Uint8Array;
  readonly reportKey: Uint8Array;
}

/** A sage's standings with the frozen verdicts, and the ledger's lists that they were made from. */
export interface StandingsCopy {
  readonly standings: Standings;
  readonly lists: Standings["submissions"];
  /** How many changes of the table of teams it has followed. */
  teamChanges: number;
}

export interface JudgeReport extends BodyOf<"judge-status"> {
  readonly at: Instant;
}

export interface JudgeQueue {
  readonly term: number;
  /** By task id. Tasks that no judge has been asked for yet have no entry. */
  readonly tasks: Map<string, QueuedTask>;
  readonly line: WaitingLine;
  /** When each judge's latest verdicts arrived, oldest first. */
  readonly verdictTimes: Map<NodeId, Instant[]>;
  /** When submitters were last told that no judge is online. */
  warnedAt: Instant;
}

export interface QueuedTask {
  /** The judge that holds it, or null if it waits. */
  judge: NodeId | null;
  askedAt: Instant;
  /** Judges that could not decide it. */
  readonly declined: Set<NodeId>;
  /** Judges that still have it, but have taken too long, with the time when each was asked. */
  readonly overdue: Map<NodeId, Instant>;
  /** Whether a judge has paused it. */
  isLong: boolean;
  /** Whether its next attempt has been proposed. */
  isGivenUp: boolean;
}

export function newSecrets(): Secrets {
  return {
    rootKeys: new Map(),
    keys: new Map(),
    shares: new Map(),
    offers: new Map(),
    grants: new Map(),
    held: new Map(),
    inviteSecret: undefined,
    isTicking: false,
    applicants: new Map(),
    keyRequests: 0,
    statementRequests: 0,
    orderDueSince: null,
    finalTestsAllowedUntil: null,
    finalTestsOrderedAt: new Map(),
    judges: new Map(),
    queue: null,
    opened: new WeakMap(),
    readable: null,
  };
}

/** The clock has stepped. Trusted judges report again, and automatic commands wait for their turn again. */
export function restartSecrecy(secrets: Secrets): void {
  secrets.orderDueSince = null;
  secrets.queue = null;
  secrets.finalTestsOrderedAt.clear();
  secrets.judges.clear();
}

/** Returns how many requests for the statement keys came before this one. */
export function countStatementRequest(secrets: Secrets): number {
  secrets.statementRequests += 1;
  return secrets.statementRequests - 1;
}
