/**
 * One submission according to the log, with its verdict and its entry on the scoreboard.
 *
 * - Its receipt is the log entry that records its arrival.
 * - An assignment gives it to a cluster, a group of members that judge together. Each assignment is one attempt.
 * - A dead letter is a submission that no one could judge.
 * - A verdict's figures are the values that the scoreboard reads, such as its score and its time.
 * - After a fork the log has two branches. One of them loses, and its submissions are carried into the other.
 * - Sealed means encrypted. At a secret level, where only trusted machines see the tests, a freeze seals the verdicts.
 */
import { type JudgedSubmission, measuredIn, record, type Standings } from "../contest/index.ts";
import {
  type Block,
  type Hash,
  type Instant,
  type Language,
  memo,
  type NodeId,
  type Statement,
  type Verdict,
  VERDICTS,
  type VerdictCertificate,
} from "../model/index.ts";
import { isConcealed, openFinding } from "../model/sealed-verdict.ts";
import type { RerunResult } from "../model/majority-counts.ts";
import type { Figures } from "../model/messages/facts.ts";
import type { Measure } from "../model/messages/manifest.ts";
import type { Reputations } from "./study-rules.ts";

export interface LedgerSubmission {
  readonly id: Hash;
  /** These three change only if the receipt was false (`confirmation/amendment.ts`). */
  submitter: NodeId;
  problem: string;
  language: Language;
  /** The time that counts: the receipt's, or an earlier one that was attested or accepted. */
  at: Instant;
  /** The time of the block that holds its receipt. */
  readonly loggedAt: Instant;
  /** The submitter's own time, if that is much earlier than the receipt. */
  claimedAt: Instant | undefined;
  /** The login key that countersigned it, if the team's login was reset before. */
  readonly login?: NodeId;
  /** The figure of its verdict that the scoreboard needs, if the contest ranks by one. */
  readonly measure?: Measure;
  /** Order of receipts in the log. */
  readonly index: number;
  /** The block that holds its receipt. */
  readonly block: number;
  phase: "accepted" | "assigned" | "settled" | "dead-letter";
  /**
   * The logged assignments, by attempt. The array is replaced on change, because V8 reserves 16 spare slots when it
   * grows.
   */
  assignments: readonly {
    readonly session: number;
    readonly cluster: number;
    readonly at: Instant;
    /** Revision of the problem's test data. */
    readonly revision: number;
    /** Index of the block that logged it. */
    readonly index: number;
    /** The dispute panel, or the solvers if `cluster` is `PANEL`. Otherwise null. */
    readonly jury: readonly NodeId[] | null;
    /** Which of the problem's clusters of solvers they belonged to. */
    readonly solverCluster?: number;
    /** The cluster's members at the time, since a session's clusters can be drawn again. */
    readonly members?: readonly NodeId[] | undefined;
    /** Present if the loads decided among several clusters. */
    readonly choice?: Choice | undefined;
  }[];
  verdict: LedgerVerdict | null;
  /** True if it was received after the end. It is judged but not scored. */
  practice: boolean;
  /** The nodes that surely have its source: the council that acknowledged the receipt. */
  readonly council: readonly NodeId[];
  /** No organizer's machine has its source: one has said so, or it was logged from its header. False once one does. */
  lacksSource?: boolean;
  /** This many assignments do not count towards the manifest's `attemptsMax`, for example those before a rejudging. */
  triesFrom: number;
  /** Verdicts of attempts up to this number no longer settle it, because it has been rejudged since. */
  validFrom: number;
  /** The id of the rejudging in progress. `verdict` is still the old one. */
  rejudging: Hash | null;
  /** Whether the organizer has dismissed it, which keeps it off the scoreboard. */
  dismissed: boolean;
  /** Why a dead letter has no verdict, as far as the leader knew. Empty if it did not know. */
  noVerdictReason: string;
  /** How often it was retried automatically as a dead letter. */
  retries: number;
  /** It was received during a freeze at a secret level, so evaluators encrypt its results. */
  sealed?: boolean;
  /** The problem's source key at the time of the receipt, unless it was the first. It protects the results. */
  keyIndex?: number;
  /** Opens those results. It is logged when the freeze ends. */
  resultKey?: Uint8Array;
  /** It had a verdict on the losing branch of a fork, from this revision of the tests. It gets the same tests again. */
  revision?: number;
  /** It counts although it came after the end, because the end was moved on the other side of a fork. */
  afterEnd?: boolean | undefined;
  /**
   * Why it is practice although it came in time. `not-finalized` means that it arrived after the
   * finalization, and that another one would include it.
   */
  heldOut?: "not-started" | "too-many" | "old-login" | "not-finalized" | undefined;
  /** The verdict that the finalization names. It counts even if a fork has lost the certificate. */
  finalFigures?: Figures | undefined;
  /** The decision behind `override` or `sealedOverride`. */
  ruledBy?: Hash | undefined;
  /** The last verdict that an organizer's machine confirmed, and the false one that it replaced, if any. */
  confirmation?: { readonly attempt: number; readonly by: NodeId; readonly replaced: LedgerVerdict | undefined };
  /** What the members found when they reran a verdict of an organizer's machine. It is replaced on change. */
  reruns?: Reruns;
  /** The attempt whose verdict was in force when the receipt was amended. */
  misfiledAttempt?: number | undefined;
  /** Who signed what in its disputes, until an organizer's machine has decided who was right. */
  testimony?: readonly { readonly node: NodeId; readonly statement: Statement }[] | undefined;
  /** The last attempt that was heard again because its signers were excluded. */
  reopenedAttempt?: number;
  /** The jury's ruling, which counts instead of `verdict`. */
  override?: Override | undefined;
  /** The jury's last ruling, until the result key opens it. */
  sealedOverride?: (Pick<Override, "id" | "by" | "at"> & { readonly box: Uint8Array }) | undefined;
  /** Only in a study that keeps reputations: those at each attempt's assignment, until there is a verdict. */
  reputations?: Readonly<Record<number, Reputations | undefined>> | undefined;
}

export interface Reruns {
  readonly attempt: number;
  /** Once it is decided, these are the majority's. */
  readonly votes: readonly RerunVote[];
  readonly isDecided: boolean;
}

export interface RerunVote {
  readonly node: NodeId;
  /** Whether it ran with the verdict's deterministic sandbox. */
  readonly exact: boolean;
  /** Undefined if it agrees. */
  readonly found: RerunResult | undefined;
}

/** The loads behind an assignment: a cluster's pending work for its capacity, before it got the task. */
export interface Choice {
  readonly loadMs: number;
  /** The cluster that the lot alone gives, and its load. */
  readonly home: number;
  readonly homeLoadMs: number;
}

export interface Override {
  /** The command's id, signer and time. */
  readonly id: Hash;
  readonly by: NodeId;
  readonly at: Instant;
  readonly verdict: Verdict;
  /** Null under ICPC rules. */
  readonly pointsMicros: number | null;
  readonly reason: string;
}

/** Whether the submission's verdict, if it has one, cannot be read from the log yet. */
export function isSealed({ sealed, resultKey }: LedgerSubmission): boolean {
  return sealed === true && resultKey === undefined;
}

/** Whether the jury has ruled on a submission that cannot be judged here, such as one from a dropped branch. */
export function restsOnRuling({ lacksSource, verdict, override, sealedOverride }: LedgerSubmission): boolean {
  return lacksSource === true && verdict === null && (override ?? sealedOverride) !== undefined;
}

/** The verdict with its encrypted fields filled in. If they do not decrypt, it remains a judge error. */
export function openedVerdict(verdict: LedgerVerdict, resultKey: Uint8Array): LedgerVerdict {
  const { statement } = verdict;
  if (statement.sealed === undefined || !isConcealed(statement)) return verdict;
  return { ...verdict, statement: { ...statement, ...openFinding(statement.sealed, resultKey) } };
}

export interface LedgerVerdict {
  /** The result, as the judges in `voters` signed it. */
  readonly statement: Statement;
  readonly voters: readonly NodeId[];
  readonly at: Instant;
  /** The block that holds its certificate. */
  readonly block: number;
}

/**
 * The part of a valid certificate that is stored for the whole contest. Decoding allocates new strings and lists, with
 * verification notes attached, so only the values are copied, reusing existing strings.
 */
export function verdictOf(
  certificate: VerdictCertificate,
  submission: Pick<LedgerSubmission, "id" | "resultKey">,
  judges: readonly NodeId[],
  block: Pick<Block, "at" | "index">,
): LedgerVerdict {
  const { resultKey, id } = submission;
  if (resultKey !== undefined) return openedVerdict(verdictOf(certificate, { id }, judges, block), resultKey);
  const cached = verdicts.get(certificate);
  if (cached?.at === block.at && cached.block === block.index) return cached;
  const verdict = copyVerdict(certificate, submission, judges, block);
  verdicts.set(certificate, verdict);
  return verdict;
}

/** Ledgers in one process that fold the same block share their verdicts. */
const verdicts = memo<VerdictCertificate, LedgerVerdict>();

function copyVerdict(
  { statement, votes }: VerdictCertificate,
  submission: Pick<LedgerSubmission, "id">,
  judges: readonly NodeId[],
  block: Pick<Block, "at" | "index">,
): LedgerVerdict {
  const { groupScoresMicros: groups } = statement;
  return {
    statement: {
      submission: submission.id,
      attempt: statement.attempt,
      session: statement.session,
      cluster: statement.cluster,
      verdict: VERDICTS.find((name) => name === statement.verdict) ?? statement.verdict,
      scoreMicros: statement.scoreMicros,
      groupScoresMicros: groups.length === 0 ? NO_GROUPS : [...groups],
      costMax: statement.costMax,
      memoryBytesMax: statement.memoryBytesMax,
      testsDone: statement.testsDone,
      digest: statement.digest,
      witness: statement.witness,
      ...(statement.block === undefined ? {} : { block: statement.block }),
      ...(statement.profile === undefined ? {} : { profile: statement.profile }),
      ...(statement.testValues === undefined ? {} : { testValues: [...statement.testValues] }),
      ...(statement.sealed === undefined ? {} : { sealed: statement.sealed.slice() }),
    },
    voters: votes.map(({ evaluator }) => judges.find((judge) => judge === evaluator) ?? evaluator),
    at: block.at as Instant,
    block: block.index,
  };
}

const NO_GROUPS: readonly number[] = [];

/** The submission as the scoreboard sees it. */
export function judged(submission: LedgerSubmission): JudgedSubmission {
  const entry = boardEntryOf(submission);
  return submission.afterEnd === true ? { ...entry, afterEnd: true } : entry;
}

function boardEntryOf(submission: LedgerSubmission): JudgedSubmission {
  const { id, submitter, problem, at, index, verdict, override, finalFigures } = submission;
  const figures = finalFigures ?? verdict?.statement;
  // Without a readable verdict, the scoreboard shows it as pending.
  if (isSealed(submission)) return { id, submitter, problem, at, index };

  if (override !== undefined && (figures !== undefined || restsOnRuling(submission))) {
    const points = override.pointsMicros === null ? {} : { awardedMicros: override.pointsMicros };
    // A run that the judges stopped early has no figure that could be compared.
    const measured = figures && measuredIn(figures, submission.measure);
    return { id, submitter, problem, at, index, verdict: override.verdict, ...points, ...measured };
  }

  if (figures === undefined || (submission.lacksSource === true && finalFigures === undefined))
    return { id, submitter, problem, at, index };

  // A cached entry serves only while the submission's team, problem, time and place are unchanged.
  const cached = boardEntries.get(finalFigures ?? (verdict as LedgerVerdict));
  const isSameReceipt = cached?.id === id && cached.submitter === submitter && cached.problem === problem;
  if (isSameReceipt && cached.at === at && cached.index === index) return cached;

  const { verdict: outcome, scoreMicros, groupScoresMicros, testValues } = figures;
  const optionalFigures = { ...(testValues && { testValues }), ...measuredIn(figures, submission.measure) };
  const entry = {
    id,
    submitter,
    problem,
    at,
    index,
    verdict: outcome,
    scoreMicros,
    groupScoresMicros,
    ...optionalFigures,
  };
  boardEntries.set(finalFigures ?? (verdict as LedgerVerdict), entry);
  return entry;
}

/** A verdict's scoreboard entry, cached for as long as the verdict lives. */
const boardEntries = memo<LedgerVerdict | Figures, JudgedSubmission>();

/** Updates the scoreboard after a receipt or a verdict, if the submission counts. */
export function rescore(standings: Standings, submission: LedgerSubmission): void {
  if (!submission.practice && !submission.dismissed) record(standings, judged(submission));
}
