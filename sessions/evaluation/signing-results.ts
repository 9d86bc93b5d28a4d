/**
 * What a judge does when a run has ended: it commits to the result as a statement, or abstains (protocol.md §6.5). A
 * signed wrong result is evidence of a lie, so the judge commits only once its own log confirms the task, which is one
 * attempt to judge a submission.
 *
 * A cluster's leader first gets a commitment, which is a hash of the result, so that no judge can copy another's. A
 * trusted judge of the organizer's decides alone.
 *
 * `m` is this node's whole state, and `live` is the part that exists once the member list is known.
 */
import {
  COMMITMENT_KIND,
  type JudgeResult,
  type NodeId,
  parseHash,
  type Statement,
  type Task,
} from "../../protocol/model/index.ts";
import type { LedgerSubmission } from "../../protocol/ledger/submission.ts";
import { addToBatch } from "../batching/lists.ts";
import { notify, send } from "../effects.ts";
import type { EvaluationJob, Live, Machine } from "../state.ts";
import { isDecidedAlone } from "../../protocol/ledger/secrecy/route.ts";
import { NO_KEY, protectStatement, publicReason } from "../secrecy/judging.ts";
import type { OwnResult, UnsignedResult } from "./state.ts";
import { hashIn } from "../../protocol/ledger/forks.ts";
import { commitTo } from "./signing.ts";
import { statementOf } from "./statement.ts";
import { mustAbstain, OTHER_SANDBOX, profileField } from "../upgrades/own-sandbox.ts";
import { FALSE_RECEIPT, matchesReceipt } from "./false-receipt.ts";

/** The number of results that are kept for the submitter, and for a new leader that asks again. */
const DONE_MAX = 4096;

/** Takes a finished run, and commits to its result. `id` is the task's. */
export function conclude(m: Machine, live: Live, id: string, judged: UnsignedResult): void {
  const statement = statementToSign(m, live, id, judged);
  if (statement === undefined) return;
  const { job, result } = judged;
  const own = commitTo(m, live, statement);
  rememberDone(live, id, own, job, result);
  notifyFinished(m, job.task, result.verdict, null);
  sendResult(m, live, own, job.leader);
}

/** Returns undefined if this node abstains, or has to wait for the log. */
function statementToSign(m: Machine, live: Live, id: string, judged: UnsignedResult): Statement | undefined {
  const { job, result, limits, languages } = judged;
  // The digest is the hash by which the results of different judges are compared.
  const digest = parseHash(result.digest);
  // A judge error is this machine's fault and not the contestant's, so the machine abstains.
  if (result.verdict === "JE" || digest === undefined) {
    abstain(m, job, digest === undefined ? "the sandbox gave no digest" : "the judge could not decide");
    return undefined;
  }

  // The log must have the task, and its receipt (the entry for the submission) must describe the source that was run.
  const logged = live.ledger.submissions.get(job.task.submission);
  const assigned = logged?.assignments[job.task.attempt - 1];
  if (logged === undefined || assigned === undefined) {
    postpone(live, id, judged);
    return undefined;
  }
  if (!matchesReceipt(m, logged, job.submitter, job.submission)) {
    abstain(m, job, FALSE_RECEIPT);
    return undefined;
  }
  // A leader that names other test data or another task than the log could make an honest evaluator sign a wrong
  // result.
  if (!isAssigned(job, assigned)) {
    abstain(m, job, "the log assigns another task");
    return undefined;
  }

  const { language } = job.submission;
  // This node's sandbox must be the contest's version, also for the languages of the problem's own programs.
  if (mustAbstain(m, live, job.task, [language, ...languages])) {
    abstain(m, job, OTHER_SANDBOX, true);
    return undefined;
  }
  const statement = {
    ...statementOf(job.task, result, digest, live.basis.manifest.deterministic),
    ...profileField(m, live, job.task, language, languages),
  };
  // A result that must stay secret is encrypted, which fails without the key.
  const protectedStatement = protectStatement(m, live, withAssigningBlock(live, statement, assigned), limits);
  if (protectedStatement === undefined) abstain(m, job, NO_KEY);
  return protectedStatement;
}

/** After a fork, the same task can be assigned again with other tests. The block tells the two results apart. */
function withAssigningBlock({ ledger, chain }: Live, statement: Statement, { index }: LoggedAssignment): Statement {
  const block = hashIn(ledger.history, index, chain.committed.head);
  return block === undefined ? statement : { ...statement, block };
}

type LoggedAssignment = LedgerSubmission["assignments"][number];

/** Whether the job is what the log assigns, including the revision, which is the version of the problem's tests. */
function isAssigned({ task, revision }: EvaluationJob, assigned: LoggedAssignment): boolean {
  return assigned.session === task.session && assigned.cluster === task.cluster && assigned.revision === revision;
}

/** Waits for the block with the assignment to arrive. */
function postpone(live: Live, id: string, waiting: UnsignedResult): void {
  const { unsigned } = live.evaluator;
  const [oldest] = unsigned.keys();
  if (unsigned.size >= DONE_MAX && oldest !== undefined) unsigned.delete(oldest);
  unsigned.set(id, waiting);
}

/** An evaluator first sends only a commitment (protocol.md §6.5). A trusted judge's signature is the certificate. */
export function sendResult(m: Machine, live: Live, own: OwnResult, leader: NodeId): void {
  const { submission, attempt, session, cluster } = own.statement;
  if (isDecidedAlone(live.ledger, cluster)) addToBatch(m, live.leader?.leader ?? leader, "own-verdict", own);
  else addToBatch(m, leader, COMMITMENT_KIND, { submission, attempt, session, cluster, commitment: own.commitment });
}

/** Keeps a result with its details, and drops the oldest one if there are too many. */
function rememberDone(live: Live, id: string, own: OwnResult, job: EvaluationJob, result: JudgeResult): void {
  const { done } = live.evaluator;
  const [oldest] = done.keys();
  if (done.size >= DONE_MAX && oldest !== undefined) done.delete(oldest);
  const { submitter, leader } = job;
  done.set(id, { ...own, submitter, leader, tests: result.tests, compileLog: result.compileLog });
}

/** Tells the leader that this judge gives no result. `isOverloaded` blames this machine's state, and not the task. */
export function abstain(m: Machine, job: EvaluationJob, reason: string, isOverloaded: boolean = false): void {
  const busy = isOverloaded ? ({ busy: true } as const) : {};
  notifyFinished(m, job.task, "abstained", reason);
  send(m, job.leader, "abstention", { ...job.task, reason: publicReason(m, reason).slice(0, 300), ...busy });
}

/** Tells this node's own user how a task has ended. */
export function notifyFinished(
  m: Machine,
  task: Task,
  verdict: JudgeResult["verdict"] | "abstained",
  reason: string | null,
): void {
  const { submission, attempt } = task;
  notify(m, { type: "evaluation-finished", submission, attempt, verdict, reason });
}
