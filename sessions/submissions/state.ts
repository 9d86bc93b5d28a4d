/** What a node keeps about its own and its guests' submissions, beside the log. */
import type { Hash, Instant, NodeId, SignedMessage, Submission, TestResult } from "../../protocol/model/index.ts";
import { Backlog } from "./backlog.ts";
import { type Progress, UNASKED, UNSENT } from "./delivery.ts";

export const OUTBOX_TIMER = "outbox";

export interface OutboxItem extends Progress {
  readonly message: SignedMessage;
  readonly submission: Submission;
  /** When this node got it, or null if it has restarted since. */
  readonly keptAt: Instant | null;
  /** When this node got it or restarted, or when the one before it got its receipt. */
  since: Instant;
  /** The next attempt, which may ask for an attestation before the leader's next copy is due. */
  retryAt: Instant;
  attempts: number;
  /** When the sages may get another copy, while it waits for a merge. */
  showAgainAt: Instant;
  /** Whether its header has been sent ahead. See `uploads.ts`. */
  isAnnounced: boolean;
  /** Whether a later submission has been held back for it. See `ordering.ts`. */
  isAwaited: boolean;
}

export function outboxItem(message: SignedMessage, submission: Submission, now: Instant): OutboxItem {
  return {
    message,
    submission,
    delivery: UNSENT,
    attestation: UNASKED,
    keptAt: now,
    since: now,
    retryAt: now,
    attempts: 0,
    showAgainAt: now,
    isAnnounced: false,
    isAwaited: false,
  };
}

/** See `window.ts`. */
export interface SendWindow {
  /** Guests' submissions that the leader has not been sent, oldest first. */
  readonly waiting: Set<Hash>;
  /** Those that fill the window, and when each one's receipt was seen. */
  readonly underWay: Map<Hash, Instant | null>;
  /** A count of verdicts that fades with time, as of `verdictAt`. */
  verdicts: number;
  verdictAt: number;
}

export class Outbox extends Backlog<OutboxItem> {
  /** When a sage last attested one of these, and whether a request has gone unanswered since. */
  sage = { answeredAt: Number.NEGATIVE_INFINITY, isSilent: false };
  /** Since when everything has been held back for the freeze of a dropped branch. */
  mergingSince: Instant | null = null;
  /** The longest wait in each of the last two blocks with receipts, and the time of the later block. */
  receiptWaits = { earlierMs: 0, lastMs: 0, at: 0 };
  /** How long this node's submissions, and those that it has attested, had waited for receipts at the last sweep. */
  readonly openWaitsMs = { own: 0, attested: 0 };
  /** See `repeats.ts`. They outlast the verdict. */
  readonly fingerprints = new Map<Hash, { readonly submission: Hash; readonly serial: number }>();
  readonly window: SendWindow = { waiting: new Set(), underWay: new Map(), verdicts: 0, verdictAt: 0 };

  constructor() {
    super(({ message }) => message);
  }

  override delete(id: Hash): boolean {
    this.window.waiting.delete(id);
    this.window.underWay.delete(id);
    return super.delete(id);
  }
}

/** evaluation/shortage: machines that could judge a submission. */
export interface Shortage {
  readonly there: number;
  readonly needed: number;
  /** The missing machine is a trusted judge. */
  readonly trusted?: true;
}

export interface SubmissionDetail {
  /** True if the signer is a guest that this node may serve. */
  readonly isGuests: boolean;
  /** The leader's last shortage report, valid until `until`. */
  shortage: (Shortage & { readonly until: number }) | null;
  progress: { readonly done: number; readonly total: number } | null;
  tests: readonly TestResult[] | null;
  compileLog: string | null;
  /** For a guest at a secret level: the test results and compiler output, which only its browser can decrypt. */
  sealed?: Uint8Array | undefined;
  /** Its length with the padding, if that is missing. */
  sealedBytes?: number | undefined;
  /** The attempt that `tests` belongs to. */
  attempt?: number | undefined;
  /** Reports from evaluators that knew the verdict before this node did. details.ts bounds them. */
  early: ReadonlyMap<NodeId, EvaluatorReport>;
}

/** Running totals, because a host hears of every guest's submission. */
export interface DetailUsage {
  readonly own: { count: number; bytes: number };
  readonly guests: { count: number; bytes: number };
  earlyBytes: number;
  /** The reports that explain a verdict. Only a driver that stores them sets this, and it empties it. */
  unsaved: { readonly id: Hash; readonly isGuests: boolean; readonly report: EvaluatorReport }[] | null;
}

/** The details that an evaluator sends to the submitter beside the verdict. */
export interface EvaluatorReport {
  readonly attempt: number;
  readonly tests: readonly TestResult[] | null;
  readonly compileLog: string | null;
  readonly sealed?: Uint8Array;
  readonly sealedBytes?: number;
}

/** Attestations of one submission that the log does not reflect yet. */
export interface Attested {
  /** Null if this node does not have it, or has it in its outbox. */
  submission: SignedMessage | null;
  readonly attestations: Map<NodeId, SignedMessage>;
  readonly since: Instant;
  retryAt: Instant;
  attempts: number;
  /** How often the attestations were sent without the submission. */
  offers: number;
  /** Its time in the log at the last sweep. */
  loggedAt?: Instant | undefined;
}

/** A header whose source may still be on its way. See `uploads.ts`. */
export interface Upload {
  readonly id: Hash;
  readonly signedAt: number;
  /** When it arrived, or its source if the header's time does not count, on this machine's uncorrected clock. */
  localMs: number;
  /** The time that this node has given to the complete submission. */
  datedAt?: Instant;
}
