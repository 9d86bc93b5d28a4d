/**
 * The details of this node's submissions, and of those of its guests: each test's result and the compiler's output. The
 * log has only the verdict, so a judge, or evaluator, sends these in a report. A report counts only if its judge has
 * signed the verdict, and one that comes before the verdict is buffered as early.
 *
 * Memory holds the recent details, and the driver stores them all. `m` is this node's whole state. A rejudging runs
 * submissions again, and changes no verdict until it is applied.
 */
import type { Hash, NodeId } from "../../protocol/model/index.ts";
import type { LedgerVerdict } from "../../protocol/ledger/submission.ts";
import { isFullHost } from "../guests/carrying.ts";
import type { Machine } from "../state.ts";
import type { DetailUsage, SubmissionDetail, EvaluatorReport } from "./state.ts";

/** The number of own submissions, and separately of guests', whose test results and compiler output are in memory. */
const DETAILS_MAX = 1000;
/** Enough for a class's contest on a node that serves guests. */
const GUEST_DETAILS_MAX = 5000;
/** The memory limit for each of those two groups. The newest submission is always kept. */
const DETAILS_BYTES_MAX = 16 * 1024 * 1024;
/** Memory for one test's result: its id, its verdict, two numbers. */
const TEST_BYTES = 128;
/** The number of evaluators' reports that are buffered per submission before its verdict is known. */
const EARLY_MAX = 4;
/** The memory limit for all buffered reports. Under load most reports are faster than the log. */
const EARLY_BYTES_MAX = 64 * 1024 * 1024;
/** Memory for a report without tests or messages. */
const REPORT_BYTES = 1024;
const NO_REPORTS: ReadonlyMap<NodeId, EvaluatorReport> = new Map();

export function newDetailUsage(): DetailUsage {
  return { own: { count: 0, bytes: 0 }, guests: { count: 0, bytes: 0 }, earlyBytes: 0, unsaved: null };
}

/** Starts to keep a submission's details. This node's own and its guests' have separate limits. */
export function beginDetail(m: Machine, id: Hash, submitter: NodeId): void {
  if (m.details.has(id)) return;
  const isGuests = submitter !== m.self;
  restoreDetail(m, id, isGuests, { tests: null, compileLog: null });
  const usage = usageOf(m, isGuests);
  // The progress of a submission in the outbox is still being reported.
  forgetOldest(
    m,
    isGuests,
    () => usage.count > (isGuests ? GUEST_DETAILS_MAX : DETAILS_MAX),
    (old) => old === id || m.outbox.has(old),
  );
}

/** Puts a stored report into memory. Call this for the oldest submission first, because the oldest is dropped first. */
export function restoreDetail(m: Machine, id: Hash, isGuests: boolean, report: Report): void {
  forgetDetail(m, id);
  m.details.set(id, newDetail(isGuests, report));
  const usage = usageOf(m, isGuests);
  usage.count += 1;
  usage.bytes += bytesOf(report);
}

/**
 * Handles an evaluator's report on one of this node's submissions. It counts once that evaluator has signed the
 * verdict. The leader knows the verdict before the submitter does, and a rejudging is applied only later, so an early
 * report waits. Returns false if it does not concern this node.
 */
export function heardDetail(
  m: Machine,
  id: Hash,
  verdict: LedgerVerdict | null,
  from: NodeId,
  report: EvaluatorReport,
): boolean {
  const detail = m.details.get(id) ?? resumeDetail(m, id);
  if (detail === undefined) return false;
  if (verdict !== null && explains(verdict, from, report)) {
    acceptReport(m, id, detail, report);
    return true;
  }

  const explainsRejudging = rejudgedVerdictsOf(m, id).some((rejudged) => explains(rejudged, from, report));
  if (explainsRejudging && queueForStore(m, id, detail, report) && isCrowded(m)) return true;

  const isLate = report.attempt <= (verdict?.statement.attempt ?? 0);
  const isFull = detail.early.size >= EARLY_MAX && !detail.early.has(from);
  if (isLate || isFull || m.detailUsage.earlyBytes >= EARLY_BYTES_MAX) return false;
  setEarly(m, detail, new Map(detail.early).set(from, report));
  return true;
}

/** A submission can be judged long after its receipt, or again, when newer ones have taken its place in memory. */
function resumeDetail(m: Machine, id: Hash): SubmissionDetail | undefined {
  const submitter = m.live?.ledger.submissions.get(id)?.submitter;
  if (submitter === undefined || !keepsDetailsOf(m, submitter)) return undefined;
  beginDetail(m, id, submitter);
  return m.details.get(id);
}

function keepsDetailsOf(m: Machine, submitter: NodeId): boolean {
  // A team's own node is a host too, although it announces no page.
  const isHost = isFullHost(m) || m.detailUsage.guests.count > 0;
  return submitter === m.self || (isHost && m.live?.ledger.maps.guests.has(submitter) === true);
}

/** The verdicts that the open rejudgings would apply. */
function rejudgedVerdictsOf({ live }: Machine, id: Hash): readonly LedgerVerdict[] {
  return [...(live?.ledger.administration.rejudgings.values() ?? [])]
    .filter(({ status }) => status === "judging" || status === "judged")
    .flatMap(({ results }) => results.get(id) ?? []);
}

/**
 * Call this when a rejudging has a submission's new verdict. The jury may apply it hours later, so the report is stored
 * now. It also waits in memory, unless a large rejudging would then leave no room for the reports on new submissions.
 */
export function saveRejudgedDetail(m: Machine, id: Hash, verdict: LedgerVerdict | null): void {
  const detail = m.details.get(id);
  if (detail === undefined || verdict === null) return;
  for (const [from, report] of detail.early)
    if (explains(verdict, from, report) && queueForStore(m, id, detail, report) && isCrowded(m))
      setEarly(m, detail, NO_REPORTS);
}

function isCrowded({ detailUsage }: Machine): boolean {
  return detailUsage.earlyBytes >= EARLY_BYTES_MAX / 4;
}

/** Returns false if the driver stores no reports. */
function queueForStore(
  { detailUsage: { unsaved } }: Machine,
  id: Hash,
  { isGuests }: SubmissionDetail,
  report: EvaluatorReport,
): boolean {
  unsaved?.push({ id, isGuests, report });
  return unsaved !== null;
}

/** Call this when a verdict takes effect or is confirmed. It determines whose report counts. */
export function settleDetail(m: Machine, id: Hash, verdict: LedgerVerdict | null): void {
  const detail = m.details.get(id);
  if (detail === undefined || detail.early.size === 0) return;
  for (const [from, report] of detail.early)
    if (verdict !== null && explains(verdict, from, report)) acceptReport(m, id, detail, report);
  setEarly(m, detail, NO_REPORTS);
}

/** Whether the report belongs to this verdict: it is about the same attempt, and its judge is among the signers. */
function explains({ voters, statement }: LedgerVerdict, from: NodeId, report: EvaluatorReport): boolean {
  return report.attempt === statement.attempt && voters.includes(from);
}

/** The details from the driver's store if it has any, or else those in memory. */
export function detailOf(m: Machine, id: Hash, stored: Report | undefined): SubmissionDetail | undefined {
  return stored === undefined ? m.details.get(id) : newDetail(false, stored);
}

function newDetail(isGuests: boolean, report: Report): SubmissionDetail {
  return { isGuests, shortage: null, progress: null, early: NO_REPORTS, ...report };
}

/** The test results, unless they belong to a verdict that has been replaced. */
export function currentTests(
  detail: SubmissionDetail | undefined,
  verdict: LedgerVerdict | null,
): SubmissionDetail["tests"] {
  const isStale = detail?.attempt !== undefined && detail.attempt !== verdict?.statement.attempt;
  return isStale ? null : (detail?.tests ?? null);
}

function setEarly({ detailUsage }: Machine, detail: SubmissionDetail, early: SubmissionDetail["early"]): void {
  for (const report of detail.early.values()) detailUsage.earlyBytes -= REPORT_BYTES + bytesOf(report);
  for (const report of early.values()) detailUsage.earlyBytes += REPORT_BYTES + bytesOf(report);
  detail.early = early;
}

function acceptReport(m: Machine, id: Hash, detail: SubmissionDetail, report: EvaluatorReport): void {
  const usage = usageOf(m, detail.isGuests);
  usage.bytes += bytesOf(report) - bytesOf(detail);
  detail.tests = report.tests;
  detail.compileLog = report.compileLog;
  detail.sealed = report.sealed;
  detail.sealedBytes = report.sealedBytes;
  detail.attempt = report.attempt;
  queueForStore(m, id, detail, report);
  forgetOldest(
    m,
    detail.isGuests,
    () => usage.bytes > DETAILS_BYTES_MAX,
    (old) => old === id,
  );
}

function forgetOldest(m: Machine, isGuests: boolean, isOverLimit: () => boolean, isKept: (id: Hash) => boolean): void {
  for (const [id, detail] of m.details) {
    if (!isOverLimit()) return;
    // A buffered report is not stored yet.
    const awaitsVerdict = detail.early.size > 0 && m.live?.ledger.pending.has(id) === true;
    if (detail.isGuests === isGuests && !awaitsVerdict && !isKept(id)) forget(m, id, detail);
  }
}

/** Returns whether it advanced. Several evaluators report on one submission, and the furthest one is shown. */
export function noteProgress(m: Machine, id: Hash, done: number, total: number): boolean {
  const detail = m.details.get(id);
  if (detail === undefined || total === 0 || done <= (detail.progress?.done ?? -1)) return false;
  detail.progress = { done, total };
  return true;
}

export function noteShortage(detail: SubmissionDetail, shortage: NonNullable<SubmissionDetail["shortage"]>): void {
  detail.shortage = shortage;
}

export function forgetDetail(m: Machine, id: Hash): void {
  const detail = m.details.get(id);
  if (detail !== undefined) forget(m, id, detail);
}

function forget(m: Machine, id: Hash, detail: SubmissionDetail): void {
  const usage = usageOf(m, detail.isGuests);
  usage.count -= 1;
  usage.bytes -= bytesOf(detail);
  setEarly(m, detail, NO_REPORTS);
  m.details.delete(id);
}

function usageOf({ detailUsage }: Machine, isGuests: boolean): DetailUsage["own"] {
  return isGuests ? detailUsage.guests : detailUsage.own;
}

export type Report = Pick<SubmissionDetail, "tests" | "compileLog" | "sealed" | "sealedBytes" | "attempt">;

function bytesOf({ tests, compileLog, sealed }: Report): number {
  let bytes = (tests?.length ?? 0) * TEST_BYTES + (compileLog?.length ?? 0) + (sealed?.length ?? 0);
  for (const test of tests ?? []) bytes += test.id.length;
  return bytes;
}
