/**
 * The verdicts that this node runs again in idle time (protocol.md §7, "Confirmation"). Only `withheld` is stored,
 * because the log says what is left to do.
 */
import type {
  Hash,
  Instant,
  JudgeResult,
  NodeId,
  SignedMessage,
  Statement,
  Submission,
} from "../../protocol/model/index.ts";

export interface Confirming {
  /** Whether this node confirms as one of the organizer's machines. Otherwise it checks as a member. */
  isTrusted: boolean;
  /** The submissions whose verdicts may need a run. */
  readonly backlog: Map<Hash, Waiting>;
  /** The next ones of those, the most urgent last. */
  plan: Hash[];
  plannedAt: number;
  readonly reruns: Map<Hash, Rerun>;
  /** Results that the log does not have yet. */
  readonly findings: Map<Hash, Finding>;
  /** The confirmation that is on its way into the log. */
  report: { readonly message: SignedMessage; tries: number; retryAt: number } | null;
  /** The end of the log that the findings and the report were last compared with. */
  prunedAt: Hash | null;
  /** When each of the organizer's machines last had a confirmation logged. */
  readonly activeAt: Map<NodeId, Instant>;
  /** When an organizer's machine last confirmed something, or a rush last kept it from that. */
  deferredAt: number;
  /** At a member: whether the log has verdicts that one machine gave, and whether to look for its share of them. */
  hasLoneVerdicts: boolean;
  isShareStale: boolean;
  /** At a sage: the sources that it has asked for without success (`withheld.ts`). */
  readonly withheld: Set<Hash>;
  /** At a sage: how often it has asked for each missing source while it could hear the council. */
  readonly refusals: Map<Hash, number>;
  /** The same, counted only while the team's own machine was heard. */
  readonly ownRefusals: Map<Hash, number>;
  /** The submissions that the jury has overridden because their source is withheld (`rulings.ts`). */
  readonly rulings: Set<Hash>;
  /** When work last arrived or was confirmed. While the organizer finalizes, only the work that is awaited counts. */
  changedAt: number;
  /** The moving average of this machine's runs, or null before the first. */
  runMs: number | null;
  /** Set while every run fails: when the first and the last one did, and why. */
  failing: { readonly since: Instant; readonly until: Instant; readonly reason: string } | null;
  /** True once the organizer has tried to finalize on this machine. */
  isAwaited: boolean;
  /** Finalizing waits for the late submissions among the first `receipts`. `askedAt` is the organizer's last try. */
  lateWork: { readonly receipts: number; readonly askedAt: Instant } | null;
  /** When the timer fires, or null if it is not set. */
  wakesAt: number | null;
}

export interface Waiting {
  readonly since: Instant;
  /** Unlike `since`, a dispute or a merge does not renew this. */
  readonly firstSeenAt: Instant;
  /** How often this machine could not run it, and why not the last time. */
  failures: number;
  reason: string;
  retryAt: number;
}

export type Rerun =
  | { readonly status: "fetching"; readonly attempt: number; requests: number; askedAt: number }
  /** It waits for a slot, or runs. `first` is a result that differed from the verdict, and is being repeated. */
  | { readonly status: "ready"; readonly attempt: number; readonly source: Submission; first?: Statement };

export interface Finding {
  /** This node's result, as if it had been asked in the verdict's attempt. */
  readonly statement: Statement;
  readonly agrees: boolean;
  /** Whether an honest evaluator of that attempt must have found exactly the same. */
  readonly isExact: boolean;
  /** The languages of the problem's own programs. */
  readonly languages: readonly string[];
  readonly details: Pick<JudgeResult, "tests" | "compileLog">;
  readonly at: Instant;
}

export function newConfirming(): Confirming {
  return {
    isTrusted: false,
    backlog: new Map(),
    plan: [],
    plannedAt: 0,
    reruns: new Map(),
    findings: new Map(),
    report: null,
    prunedAt: null,
    activeAt: new Map(),
    deferredAt: 0,
    hasLoneVerdicts: false,
    isShareStale: false,
    withheld: new Set(),
    ownRefusals: new Map(),
    refusals: new Map(),
    rulings: new Set(),
    changedAt: 0,
    runMs: null,
    failing: null,
    isAwaited: false,
    lateWork: null,
    wakesAt: null,
  };
}

/** Whether an organizer's machine is about to confirm something. One whose runs keep failing may never do so. */
export function hasWorkInHand({ isTrusted, reruns, findings, failing }: Confirming): boolean {
  if (!isTrusted) return false;
  return findings.size > 0 || (failing === null && [...reruns.values()].some(({ status }) => status === "ready"));
}
