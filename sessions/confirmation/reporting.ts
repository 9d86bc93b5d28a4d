/** Gets the findings of an organizer's machine, or a member's votes, into the log. The leader's side is here too. */
import { isOverForAll } from "../../protocol/contest/index.ts";
import { effectiveParts, isEffective } from "../../protocol/ledger/confirmation/fold.ts";
import { isTrustedJudge } from "../../protocol/ledger/secrecy/judges.ts";
import type { LedgerSubmission } from "../../protocol/ledger/submission.ts";
import {
  type Hash,
  type NodeId,
  requestIdOf,
  RESULT_KIND,
  sessionOfTerm,
  type SignedMessage,
  TRUSTED,
  type VerdictCertificate,
} from "../../protocol/model/index.ts";
import {
  type CheckedVerdict,
  CONFIRMATION_KIND,
  CONFIRMED_AT_ONCE_MAX,
  openConfirmation,
} from "../../protocol/model/messages/confirmation.ts";
import { ATTEMPTS_MAX } from "../../protocol/model/messages/evaluation.ts";
import { watchRequest } from "../council/ignored.ts";
import { enqueueOnce } from "../council/leading.ts";
import { backOff, forward, signed } from "../effects.ts";
import { ACCEPT, ignore, type Validity } from "../routing.ts";
import type { Leading, Live, Machine } from "../state.ts";
import { profileField } from "../upgrades/own-sandbox.ts";
import { recordFailure } from "./backlog.ts";
import { stillDue } from "./reruns.ts";
import type { Finding } from "./state.ts";
import { voteFor, voteGatheringMs } from "./votes.ts";

/** Results that change nothing are gathered for this long, because every message may cost a block. */
const GATHER_MS = 2000;
/** After this many unanswered tries the council hears of it too, since the leader may be one of the liars. */
const TRIES_ALONE = 3;

export function reportFindings(m: Machine, live: Live): void {
  const { confirming, chain, leader } = live;
  // This is called after every run, and only a block outdates anything.
  if (confirming.prunedAt !== chain.committed.head.hash) dropOutdated(m, live);
  if (confirming.report === null && isTimeToReport(m, live)) signReport(m, live);
  const { report } = confirming;
  if (report === null || report.retryAt > m.now) return;
  if (leader !== null) forward(m, leader.leader, report.message);
  // Replacing a leader or a council is worth it only for a correction, or for the final results.
  if (report.tries >= TRIES_ALONE) {
    if (isUrgent(live)) watchRequest(m, live, report.message);
    for (const node of watchersOf(m, live)) if (node !== m.self) forward(m, node, report.message);
  }
  report.tries += 1;
  report.retryAt = m.now + backOff(m, report.tries);
}

function dropOutdated(m: Machine, live: Live): void {
  const { confirming, ledger } = live;
  const { head } = live.chain.committed;
  confirming.prunedAt = head.hash;
  for (const [id, finding] of confirming.findings)
    if (isFindingOutdated(m, live, id, finding)) confirming.findings.delete(id);
  if (confirming.report !== null && effectiveParts(ledger, confirming.report.message, head).length === 0)
    confirming.report = null;
}

export function isReportUnanswered({ confirming }: Live): boolean {
  return (confirming.report?.tries ?? 0) >= TRIES_ALONE;
}

/** The nodes that are asked to see to it that an ignored report is logged. */
function watchersOf(m: Machine, live: Live): ReadonlySet<NodeId> {
  const { council, administration } = live.ledger;
  const sages = administration.seats.holders();
  if (isUrgent(live)) return new Set([...council, ...sages]);
  // No one waits for a vote that agrees.
  if (!live.confirming.isTrusted) return new Set();
  // This machine cannot tell whether the organizer is waiting to finalize on another one.
  return new Set(isOverForAll(administration.timeline, m.now) ? sages : []);
}

function isFindingOutdated(m: Machine, live: Live, id: Hash, { statement }: Finding): boolean {
  return stillDue(m, live, id, statement.attempt) === undefined;
}

function isUrgent({ confirming }: Live): boolean {
  return confirming.isAwaited || [...confirming.findings.values()].some(({ agrees }) => !agrees);
}

function isTimeToReport(m: Machine, live: Live): boolean {
  const { findings } = live.confirming;
  const [oldest] = findings.values();
  if (oldest === undefined) return false;
  const gatherMs = live.confirming.isTrusted ? GATHER_MS : Math.max(GATHER_MS, voteGatheringMs(live));
  return findings.size >= CONFIRMED_AT_ONCE_MAX || m.now - oldest.at >= gatherMs || isUrgent(live);
}

function signReport(m: Machine, live: Live): void {
  const { confirming, ledger, chain } = live;
  const verdicts: CheckedVerdict[] = [];
  for (const [id, finding] of [...confirming.findings].slice(0, CONFIRMED_AT_ONCE_MAX)) {
    const submission = ledger.submissions.get(id) as LedgerSubmission;
    // A correction is a new attempt, and only a few are reserved for corrections.
    if (confirming.isTrusted && !finding.agrees && submission.assignments.length >= ATTEMPTS_MAX) {
      recordFailure(m, live, id, "this machine found another result, but the log has no attempt left to correct it");
      continue;
    }
    const change = confirming.isTrusted ? changeFor(m, live, submission, finding) : voteFor(m, submission, finding);
    const checked = { submission: id, attempt: finding.statement.attempt, exact: finding.isExact, ...change };
    if (isEffective(ledger, m.self, checked)) verdicts.push(checked);
    else recordFailure(m, live, id, "this machine's result does not fit the problem");
  }
  if (verdicts.length === 0) return;
  const message = signed(m, CONFIRMATION_KIND, { head: chain.committed.head, verdicts });
  confirming.report = { message, tries: 0, retryAt: 0 };
}

export function changeFor(
  m: Machine,
  live: Live,
  submission: LedgerSubmission,
  finding: Finding,
): Pick<CheckedVerdict, "correction"> {
  return finding.agrees ? {} : { correction: signCorrection(m, live, submission, finding) };
}

function signCorrection(m: Machine, live: Live, submission: LedgerSubmission, finding: Finding): VerdictCertificate {
  const { id, assignments, language } = submission;
  const session = sessionOfTerm(live.ledger.term);
  const task = { submission: id, attempt: assignments.length + 1, session, cluster: TRUSTED };
  const statement = {
    ...finding.statement,
    ...task,
    ...profileField(m, live, task, language, finding.languages),
    witness: null,
    // That block assigns no such attempt, so no one can present the correction as the result of another task.
    block: live.chain.committed.head.hash,
  };
  return { statement, votes: [{ evaluator: m.self, signature: signed(m, RESULT_KIND, statement).signature }] };
}

/** The leader queues a confirmation, and the council and the sages see to it that it does. */
export function onConfirmation(m: Machine, live: Live, message: SignedMessage): Validity {
  const { ledger, chain, leading } = live;
  const parts = effectiveParts(ledger, message, chain.committed.head);
  if (parts.length === 0) return ignore("nothing-to-confirm");
  if (leading === null) {
    watchRequest(m, live, message);
    return ACCEPT;
  }
  const id = requestIdOf(message);
  if (leading.queued.has(id) || areVotesQueued(live, leading, message.signer, parts)) return ignore("known");
  enqueueOnce(m, live, id, { type: "entry", entry: { type: "confirmation", message } });
  return ACCEPT;
}

/** A member could otherwise fill the queue with many messages that all carry one vote. */
function areVotesQueued(
  { ledger }: Live,
  { queue }: Leading,
  signer: NodeId,
  parts: readonly CheckedVerdict[],
): boolean {
  if (isTrustedJudge(ledger, signer)) return false;
  const queued = new Set<Hash>();
  for (const proposal of queue) {
    if (proposal.type !== "entry" || proposal.entry.type !== "confirmation") continue;
    const { message } = proposal.entry;
    const votes = message.signer === signer ? (openConfirmation(message)?.verdicts ?? []) : [];
    for (const { submission } of votes) queued.add(submission);
  }
  return parts.every(({ submission }) => queued.has(submission));
}
