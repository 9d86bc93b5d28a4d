/** How a node reacts to committed dispute entries. */
import type { Hash } from "../../protocol/model/index.ts";
import { notify } from "../effects.ts";
import { onTaskLogged, onSettledAtEvaluator } from "../evaluation/evaluator.ts";
import { onJudgedAgain } from "../evaluation/running.ts";
import { forget } from "../forgetting.ts";
import type { LedgerSubmission } from "../../protocol/ledger/submission.ts";
import type { Live, Machine } from "../state.ts";
import type { Heard, Hearing, DisputePanel } from "../../protocol/ledger/disputes/state.ts";
import { settleDetail } from "../submissions/details.ts";
import { readableVerdict } from "../secrecy/readable.ts";
import { dropFact } from "../unlogged/set.ts";

export function onDisputed(m: Machine, hearing: Hearing, challenge: Hash | null): void {
  const { submission, before, by, dissents, from, at } = hearing;
  if (challenge !== null) {
    const body = { type: "disputed", id: challenge, at, session: from } as const;
    for (const request of dropFact(m, challenge)) m.effects.push({ type: "reply", request, body, final: true });
  }
  notify(m, {
    type: "disputed",
    submission: submission.id,
    attempt: before.statement.attempt,
    by,
    dissenters: [...dissents.keys()],
    session: from,
  });
}

/** The request that reported it has reached the log. */
export function onContradicted(m: Machine, challenge: Hash): void {
  dropFact(m, challenge);
}

export function onDisputePanelDrawn(
  m: Machine,
  live: Live,
  { submission, before }: Hearing,
  disputePanel: DisputePanel,
): void {
  onTaskLogged(m, live, submission.id, disputePanel.attempt);
  const { attempt, session, members, quorum } = disputePanel;
  const disputed = before.statement.attempt;
  notify(m, { type: "jury-drawn", submission: submission.id, disputed, attempt, session, members, quorum });
}

export function onDisputeResolved(m: Machine, live: Live, submission: LedgerSubmission, heard: Heard): void {
  const { outcome, before, after, by, liars, confirmedBy } = heard;
  const isOverturned = outcome === "overturned";
  notify(m, {
    type: "dispute-heard",
    submission: submission.id,
    outcome,
    by,
    before: readableVerdict(m, submission, before).statement.verdict,
    after: readableVerdict(m, submission, (isOverturned ? after : null) ?? before).statement.verdict,
    liars,
    ...(confirmedBy === undefined ? {} : { confirmedBy }),
  });
  if (isOverturned) notify(m, { type: "board-changed", index: live.chain.committed.head.index });
  settleDetail(m, submission.id, submission.verdict);
  forget(m, live, submission);
  if (isOverturned) onJudgedAgain(m, live, submission, before, after);
  onSettledAtEvaluator(m, live, submission, isOverturned ? after : null);
}
