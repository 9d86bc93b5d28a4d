/**
 * The types of a node's read-only views, for pages, commands and tools. All are plain data that can be written as JSON.
 *
 * An attempt is one assignment of a submission to a cluster. The outbox holds this node's submissions until they are
 * settled. Scores whose names end in `Micros` are in millionths, and a cost is a run's executed instructions at fixed
 * prices.
 */
import type { Hash, Instant, Language, NodeId, TestResult, Verdict } from "../protocol/model/index.ts";
import type { NodeRole } from "./config.ts";
import type { OverrideView } from "../protocol/contest/index.ts";
import type { SecrecyStatus } from "./secrecy/status.ts";
import type { RepairView } from "./repair/state.ts";
import type { ClockWarning } from "./clock/state.ts";
import type { UpgradeStatus } from "./upgrades/state.ts";

/** A node is `joining` until it is admitted, and then `waiting` until it has the member list and the contest starts. */
export type Phase = "joining" | "waiting" | "running" | "ended";

/** A contestant's own time, in a contest where each one presses Start. */
export interface WindowView {
  /** With extra time. After the start it is shorter if the contest closes first. */
  readonly durationMs: number;
  /** Null until this contestant has pressed Start. */
  readonly startedAt: Instant | null;
  /** Whether statements and the scoreboard are still withheld from this viewer. */
  readonly isClosed: boolean;
  readonly mayStart: boolean;
}

export interface Status {
  readonly node: NodeId;
  readonly role: NodeRole;
  readonly phase: Phase;
  readonly contest: Hash;
  /** Null until the manifest is known. */
  readonly name: string | null;
  /** The planned start, until the member list fixes it. */
  readonly startsAt: Instant | null;
  /** Also null while the contest is paused. */
  readonly endsAt: Instant | null;
  /** The contest's length without pauses; null until the manifest is known. */
  readonly durationMs: number | null;
  /** Present if the contest has individual windows. Once a contestant has started, the times above are its own. */
  readonly window?: WindowView;
  /** Present while registration is open in a contest that already takes announcements, questions and a new start. */
  readonly hasLobby?: true;
  readonly paused: boolean;
  /** The public board hides the last submissions. */
  readonly frozen: boolean;
  /** The organizers have finalized the contest. */
  readonly final: boolean;
  /** The time of the finalization, or else of the last change that this node has heard of. Absent before the start. */
  readonly asOf?: Instant;
  /** Present if the scoreboard may have notes about its times or its revisions. */
  readonly mayHaveNotes?: true;
  /** Work has arrived that only another finalization can include. */
  readonly hasLateFacts?: true;
  /** The number of nodes. Before the start it is only as many as this node knows of. */
  readonly registered: number;
  /** The number of participants in browsers. Absent if there are none or it is not known yet. */
  readonly guests?: number;
  readonly isExam?: true;
  /** The ids of the problems that no longer count. */
  readonly withdrawn?: readonly string[];
  /** Absent if the contest keeps nothing secret. */
  readonly secrecy?: SecrecyStatus;
  readonly session: number | null;
  readonly sessionEndsAt: Instant | null;
  /** This node's cluster in the current session, or null if it is in none. */
  readonly cluster: {
    readonly index: number;
    readonly members: readonly NodeId[];
    readonly leader: NodeId | null;
    /** True if the cluster has no leader, or has abandoned the one named here. */
    readonly isElecting: boolean;
  } | null;
  /** The number of clusters. */
  readonly clusters: number;
  /** The central leader, and the number of its term of office. */
  readonly central: { readonly leader: NodeId; readonly term: number } | null;
  readonly council: readonly NodeId[];
  /** Committed blocks. */
  readonly blocks: number;
  /** The hash of the last committed block. */
  readonly head: Hash | null;
  /** The number of receipts without a verdict in the whole contest, according to the log. */
  readonly pending: number;
  readonly judged: number;
  /** The number of disputed verdicts that a dispute panel has not heard yet. */
  readonly disputed: number;
  /** Forks of the log that this node has seen since it started, by their first block. Absent if there were none. */
  readonly forks?: readonly number[];
  /** Present while the node catches up after losing data. What it shows may be incomplete. */
  readonly repair?: RepairView;
  /** The number of this node's submissions that are not settled yet. */
  readonly outbox: number;
  /** While one of this node's submissions waits for machines: a sentence that says why. */
  readonly waits?: string;
  /** How many of those in the outbox have no receipt yet. */
  readonly undelivered: number;
  /** At this node: running and waiting evaluations. */
  readonly evaluating: number;
  readonly queued: number;
  readonly isClusterLeader: boolean;
  readonly isCentralLeader: boolean;
  /**
   * The offset that the node adds to its machine's clock, and how closely it agrees with half of the others. Null
   * before any reply.
   */
  readonly clock: { readonly offsetMs: number; readonly uncertaintyMs: number | null };
  /** Present while this node's sandbox is not the one that the contest is judged with. */
  readonly upgrade?: UpgradeStatus;
  readonly clockWarning?: ClockWarning;
  /** This node's uplink cannot keep up with what it has to send. */
  readonly isConnectionSlow?: true;
}

/**
 * A submission is `queued` until its receipt is committed, then `accepted`, `assigned` to judges, and `settled` with a
 * verdict. It is a `dead-letter`, with the verdict JE, if every attempt to judge it has failed.
 */
export type SubmissionPhase = "queued" | "accepted" | "assigned" | "settled" | "dead-letter";

export interface SubmissionView {
  readonly submission: Hash;
  readonly phase: SubmissionPhase;
  readonly submitter: NodeId;
  readonly problem: string;
  readonly language: Language;
  /** When the submitter signed it; null for others' submissions. */
  readonly sentAt: Instant | null;
  /** The receipt's time. */
  readonly receivedAt: Instant | null;
  /** There is no receipt yet, but a sage or the council has attested this time, and it will count. */
  readonly attestedAt?: Instant;
  /** True while a guest's client keeps it, because the host has no room for it yet. */
  readonly isHostBusy?: boolean;
  /** The submitter's own, earlier time. No one attested it, so it counts only if an organizer accepts it. */
  readonly claimedAt?: Instant;
  readonly settledAt: Instant | null;
  /** True if it was received after the end. It is judged but not scored. */
  readonly practice: boolean;
  /** Why it is practice although it was made in time. */
  readonly heldOut?: "not-started" | "too-many" | "old-login" | "not-finalized";
  /** Present if the freeze hides its result from this viewer. It then looks as if it were still being judged. */
  readonly isHidden?: true;
  /** The jury's answer to the earlier time that it claimed. Only its team and the organizers get this. */
  readonly timeRuling?: { readonly isAccepted: boolean; readonly reason: string };
  /** Present if the jury has taken it out of the scoring. */
  readonly dismissed?: { readonly reason: string };
  /** By how much its time differs from the council's, if that is more than honest clocks differ. Positive is later. */
  readonly movedMs?: number;
  /** Present if it is practice, but the deadline has been extended since. It then counts in the grades. */
  readonly isPunctual?: true;
  /** Present if this machine judged it alone, after the contest. It is not in the log and has no certificate. */
  readonly local?: true;
  /** True while it is being rejudged or retried. An existing verdict stands meanwhile. */
  readonly rejudging: boolean;
  readonly cluster: number | null;
  readonly attempt: number;
  /** How many of its tests have run. */
  readonly progress: { readonly done: number; readonly total: number } | null;
  readonly verdict: Verdict | null;
  readonly scoreMicros: number | null;
  /** Present if the jury has overridden the result. `verdict` and `scoreMicros` then follow its ruling. */
  readonly override?: OverrideView;
  /** Whether an organizer's machine has checked the peers' verdict. Absent if such a machine signed it. */
  readonly confirmation?: "unconfirmed" | "confirmed" | "corrected";
  /** The score of each subtask, if the problem has any. */
  readonly groupScoresMicros?: readonly number[];
  /** Output-only and optimization problems: each hidden test's points or value, or null if it was not accepted. */
  readonly testValues?: readonly (number | null)[];
  /** The highest cost and memory of all tests. */
  readonly costMax: number | null;
  readonly memoryBytesMax: number | null;
  readonly testsDone: number | null;
  /** The hash of the result on which the evaluators agreed. */
  readonly digest: Hash | null;
  /** The evaluators whose signatures are in the verdict certificate. */
  readonly voters: readonly NodeId[];
  /** Only available for own submissions. */
  readonly tests: readonly TestResult[] | null;
  readonly compileLog: string | null;
  /** Why the last delivery was refused, while undelivered. */
  readonly refusal: string | null;
  /**
   * For a guest in a contest with secret tests: its frozen verdict and its test details, encrypted and in hex. The
   * browser decrypts them.
   */
  readonly sealedVerdict?: string;
  readonly sealedDetail?: string;
  /** A guest's page gets this in lists and events instead, and reads the submission when it shows the detail. */
  readonly detailId?: string;
  /** The jury's ruling on a frozen verdict, encrypted in `box`. */
  readonly sealedOverride?: { readonly at: Instant; readonly box: string };
  /**
   * For this node's submissions, while too few machines are available to receive or judge it: a sentence that says so.
   */
  readonly waits?: string;
  /** Its approximate place in the contest's queue, while earlier submissions are waiting too. */
  readonly place?: number;
}

export interface PeerView {
  readonly peer: NodeId;
  readonly displayName: string;
  /** The name of an organizer's machine. Only the organizer's other machines know it. */
  readonly machineName?: string;
  readonly role: "participant" | "juror" | "sage" | "unknown";
  /** The team that has signed in on this node. The node does not compete itself. */
  readonly team?: NodeId;
  /** As its owner has declared it. */
  readonly region?: string;
  readonly connected: boolean;
  readonly lastHeardAt: Instant | null;
  readonly cluster: number | null;
  readonly isClusterLeader: boolean;
  readonly isCentralLeader: boolean;
  readonly onCouncil: boolean;
  /** Expected judging time that it has given to others, and that its submissions have used. Absent if none. */
  readonly work?: { readonly givenMs: number; readonly usedMs: number };
  /**
   * `quarantined`: its results do not count until it passes probation. `excluded`: proved to have lied (protocol.md
   * §9).
   */
  readonly standing: "good" | "quarantined" | "excluded";
}
