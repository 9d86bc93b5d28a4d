/** Whether the contest takes a submission now. The leader, the council and the sages all apply the same rules. */
import { isOverFor, isPaused } from "../../protocol/contest/index.ts";
import { limitFault } from "../../protocol/ledger/scheduling/limits.ts";
import {
  countersignatureHolds,
  hasDistinctNames,
  type NodeId,
  type Refusal,
  sourceBytesOf,
  type Submission,
  submission,
} from "../../protocol/model/index.ts";
import { keyIndexOf, sentBytesMax, sourceKeysOf } from "../../protocol/model/secrecy.ts";
import { START_KIND } from "../../protocol/model/messages/jury.ts";
import { unloggedOf } from "../unlogged/set.ts";
import type { Live, Machine } from "../state.ts";
import { isCurrentLogin } from "../../protocol/ledger/administration/teams.ts";
import { cachingVerifierOf } from "../routing.ts";
import { isBeforeWindow, isContestant } from "../../protocol/ledger/administration/windows.ts";
import { isHeaderSigned } from "../../protocol/ledger/facts/entries.ts";
import { hasMatchingHeader } from "../../protocol/model/messages/evaluation.ts";

/** The maximum number of submissions without a verdict. Beyond it, submitters are told to retry later. */
export const PENDING_MAX = 20_000;
export const RETRY_OVERLOADED_MS = 2000;
/** The maximum number of waiting practice submissions. */
const PRACTICE_MAX = 2000;

export function isPracticeFull({ ledger }: Live): boolean {
  return ledger.administration.waiting.size >= PRACTICE_MAX;
}

interface Circumstances {
  readonly at?: number;
  /** It arrives after the end, but has an attested time within the contest. */
  readonly isPunctual?: boolean;
  /**
   * Someone took it earlier, perhaps on the other side of a fork. The result decides whether it
   * counts, so the checks that are only a courtesy to its submitter do not apply.
   */
  readonly isStamped?: boolean;
  /** A sage has admitted the submitter as a contestant, although the log does not show that yet. */
  readonly isAdmitted?: boolean;
}

/** `retryMs` is null if waiting will not help. */
export function validateSubmission(
  m: Machine,
  live: Live,
  body: Submission,
  submitter: NodeId,
  { at = m.now, isPunctual = false, isStamped = false, isAdmitted = false }: Circumstances = {},
): { readonly code: Refusal; readonly retryMs: number | null } | undefined {
  // It keeps its time, but no one gets a verdict while the clock stands.
  const pause = isPaused(live.ledger.administration.timeline, at) ? "paused" : undefined;
  const code =
    (isStamped ? pause : refusalAt(live, body, submitter, at)) ?? refusalOf(m, live, body, submitter, isAdmitted);
  if (code !== undefined) return { code, retryMs: TEMPORARY.has(code) ? RETRY_OVERLOADED_MS : null };
  if (isStamped) return undefined;
  if (isOverFor(live.ledger.administration.timeline, submitter, at))
    return isPracticeFull(live) && !isPunctual ? { code: "overloaded", retryMs: RETRY_OVERLOADED_MS } : undefined;
  const limit = limitFault(live.ledger.limits, live.basis.manifest, { submitter, problem: body.problem, at });
  return limit && { code: limit.code, retryMs: limit.waitMs === null ? null : Math.min(3_600_000, limit.waitMs) };
}

/** A submitter hears of a pause a little late, and its clock is not exact. */
const PAUSE_SLACK_MS = 2000;

/**
 * Whether a valid submission was on its way when the current pause began. It is attested during the pause, or the queue
 * after the pause could make it late. A false claim gains nothing, because the contest's clock is paused.
 */
export function isOvertakenByPause(m: Machine, live: Live, body: Submission, submitter: NodeId): boolean {
  const pause = live.ledger.administration.timeline.pauses?.at(-1);
  if (pause?.until !== null) return false;
  if (body.at > pause.from + PAUSE_SLACK_MS) return false;
  const refusal = validateSubmission(m, live, body, submitter, { at: pause.from - 1 });
  return refusal === undefined || refusal.code === "overloaded";
}

/** Whether only the log is behind: it is full, or it lacks a start that this node carries from another branch. */
export function waitsForLog(m: Machine, code: Refusal, submitter: NodeId): boolean {
  if (code !== "not-started") return code === "overloaded";
  return unloggedOf(m, "request", submitter).some(
    ({ message, clearance }) => message.kind === START_KIND && clearance?.type === "forced",
  );
}

const TEMPORARY: ReadonlySet<Refusal> = new Set(["overloaded", "not-started", "paused"]);

/** The reasons that depend on the time and on the organizer's commands. */
function refusalAt({ basis, ledger }: Live, body: Submission, signer: NodeId, at: number): Refusal | undefined {
  const { timeline, disqualified } = ledger.administration;
  if (at < basis.startsAt) return "not-started";
  if (isPaused(timeline, at)) return "paused";
  if (disqualified.has(signer)) return "disqualified";
  if (!isCurrentLogin(ledger, signer, body.login?.key)) return "login-reset";
  return isBeforeWindow(timeline, signer, at) ? "not-started" : undefined;
}

function refusalOf(m: Machine, live: Live, body: Submission, signer: NodeId, isAdmitted: boolean): Refusal | undefined {
  const { manifest } = live.basis;
  if (!countersignatureHolds(cachingVerifierOf(m), m.contest, submission, body)) return "malformed";
  if (!hasRightHeader(m, live, body, signer)) return "malformed";
  if (!isAdmitted && !isContestant(live.ledger, signer)) return "not-in-roster";
  const problem = manifest.problems.find((each) => each.id === body.problem);
  if (problem === undefined) return "unknown-problem";
  if (!(problem.languages ?? manifest.languages).includes(body.language)) return "language-not-allowed";
  if (sourceBytesOf(body) > sentBytesMax(problem)) return "source-too-large";
  if (problem.sourceKey !== undefined && sourceKeysOf(problem)[keyIndexOf(body) ?? -1] === undefined)
    return "malformed";
  if (!hasDistinctNames(body)) return "malformed";
  if (live.ledger.pending.size + (live.leading?.queue.length ?? 0) >= PENDING_MAX) return "overloaded";
  return undefined;
}

function hasRightHeader(m: Machine, { ledger }: Live, body: Submission, signer: NodeId): boolean {
  const { header } = body;
  if (header === undefined) return false;
  return hasMatchingHeader(body, signer) && isHeaderSigned(cachingVerifierOf(m), ledger, header);
}
