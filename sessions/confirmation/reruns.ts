/** Runs verdicts again in the sandbox's idle slots. */
import { judgedRevision } from "../../protocol/ledger/secrecy/tests.ts";
import type { LedgerSubmission, LedgerVerdict } from "../../protocol/ledger/submission.ts";
import type { EvaluationOutcome, Hash, TaskId } from "../../protocol/model/index.ts";
import { CONFIRMED_AT_ONCE_MAX } from "../../protocol/model/messages/confirmation.ts";
import { hasIdleSlot, startIdleRun, stopIdleRun } from "../evaluation/idle.ts";
import { usesSandbox } from "../evaluation/running.ts";
import { evaluationOf } from "../secrecy/judging.ts";
import type { Live, Machine } from "../state.ts";
import { isDue, isVote, recordFailure, takeNext } from "./backlog.ts";
import { findingOf, matches } from "./comparing.ts";
import { disputeDifference } from "./cross-check.ts";
import { readOwnCopy, requestSource } from "./sources.ts";

/** Sources that are fetched ahead, so that no slot waits for the network. */
const PREFETCHED = 1;
/** A machine that cannot reach the log stops once it has this many results. */
const FINDINGS_MAX = 4 * CONFIRMED_AT_ONCE_MAX;

const HUNG = "the sandbox did not respond";

function taskOf(id: Hash): TaskId {
  return `${id}/rerun`;
}

/** The submission, unless the verdict of this attempt has been replaced or needs no run any longer. */
export function stillDue(m: Machine, live: Live, id: Hash, attempt: number): LedgerSubmission | undefined {
  const submission = live.ledger.submissions.get(id);
  return submission?.verdict?.statement.attempt === attempt && isDue(m, live, submission) ? submission : undefined;
}

/** Moves every rerun on as far as it can go now, and takes up new ones. */
export function advanceReruns(m: Machine, live: Live): void {
  const { reruns, findings } = live.confirming;
  for (const [id, rerun] of reruns) {
    const task = taskOf(id);
    const submission = stillDue(m, live, id, rerun.attempt);
    const run = live.evaluator.idle.get(task);
    if (submission === undefined) {
      stopIdleRun(m, live, task);
      reruns.delete(id);
    } else if (rerun.status === "fetching") {
      if (m.now - rerun.askedAt >= m.timing.deadMs) requestSource(m, live, id);
    } else if (run === undefined) {
      if (hasIdleSlot(m, live)) start(m, live, submission);
    } else if (m.now - run.aliveAt >= m.timing.evaluationMaxMs) {
      stopIdleRun(m, live, task);
      live.confirming.failing = { since: run.aliveAt, until: m.now, reason: HUNG };
      recordFailure(m, live, id, HUNG);
    }
  }
  const replays = [...live.evaluator.idle.values()].filter((run) => !usesSandbox(run)).length;
  while (reruns.size < m.slots + PREFETCHED + Math.min(replays, FINDINGS_MAX) && findings.size < FINDINGS_MAX) {
    const next = takeNext(m, live);
    if (next === undefined) return;
    const { attempt } = (next.verdict as LedgerVerdict).statement;
    reruns.set(next.id, { status: "fetching", attempt, requests: 0, askedAt: m.now });
    readOwnCopy(m, next.id);
  }
}

function start(m: Machine, live: Live, submission: LedgerSubmission): void {
  const { id, submitter } = submission;
  const rerun = live.confirming.reruns.get(id);
  if (rerun?.status !== "ready") return;
  const job = { submission: rerun.source, submitter, revision: judgedRevision(submission) ?? 0 };
  const request = evaluationOf(m, live, taskOf(id), job);
  if ("type" in request) concludeRerun(m, live, id, request);
  else startIdleRun(m, live, rerun.first === undefined ? request : { ...request, selfTest: true });
}

export function concludeRerun(m: Machine, live: Live, id: Hash, outcome: EvaluationOutcome): void {
  const { confirming } = live;
  const rerun = confirming.reruns.get(id);
  if (rerun?.status !== "ready") return;
  const submission = stillDue(m, live, id, rerun.attempt);
  if (submission === undefined) return;
  const finding = findingOf(m, live, submission, outcome);
  if (typeof finding === "string") {
    confirming.failing = { since: confirming.failing?.since ?? m.now, until: m.now, reason: finding };
    return recordFailure(m, live, id, finding);
  }
  confirming.failing = null;
  if (!finding.agrees) {
    // A difference is a serious claim, so this machine first tests its own sandbox and repeats the run.
    if (rerun.first === undefined) {
      rerun.first = finding.statement;
      return;
    }
    if (!matches(m, submission, finding, rerun.first))
      return recordFailure(m, live, id, "two runs on this machine gave different results");
  }
  confirming.reruns.delete(id);
  if (confirming.isTrusted || isVote(live, submission)) {
    confirming.findings.set(id, finding);
    return;
  }
  confirming.backlog.delete(id);
  disputeDifference(m, live, submission, finding);
}
