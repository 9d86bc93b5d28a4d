/**
 * How a node reacts when the log commits an organizer's command, a contestant's question, or a transfer of a sage's
 * authority. It answers the local caller that was waiting, notifies its user, and starts any work that follows.
 *
 * The log's spelling of a command is `order`. One that turns out invalid is void. A sage collects every submission's
 * source. The lobby holds what was announced before the start. `m` is this node's whole state, and `live` is the part
 * that exists once the member list is known.
 *
 * A fault is the reason why a command is void, and `concludeWith` sends the caller its final reply. Practice is a
 * submission that came after the team's end. A submission in the phase `accepted` is logged, but has no judges yet.
 */
import { AUTHORITY_BYTES_MAX, authority, codec, type SignedMessage } from "../../protocol/model/index.ts";
import { settleDetail } from "../submissions/details.ts";
import { notify } from "../effects.ts";
import { assignUnassigned } from "../evaluation/dispatch.ts";
import type { LoggedQuestion } from "../../protocol/ledger/administration/state.ts";
import type { LedgerChange } from "../../protocol/ledger/state.ts";
import { awaitBody } from "../council/state.ts";
import type { Live, Machine } from "../state.ts";
import { followEnd } from "../session.ts";
import { notifyWatchers } from "../submissions/watches.ts";
import { pumpBackground } from "./background.ts";
import { collects, keepOwnCopy, scheduleCollecting, startCollecting } from "./collecting.ts";
import { readersOf } from "../../protocol/ledger/administration/authority.ts";
import { faulty } from "./faults.ts";
import { letterFor, submitRequest, signQuestion, openLetter } from "./requests.ts";
import { announceRevisions } from "../joining/keys.ts";
import { requestStatements } from "./windows.ts";
import { giveTimeBack } from "./unheard-resume.ts";
import { onDisputeResolved } from "../disputes/logged.ts";
import { onSettledAtEvaluator } from "../evaluation/evaluator.ts";
import { forget } from "../forgetting.ts";
import { onUpgradeTimer } from "../upgrades/switching.ts";
import { concludeWith } from "../unlogged/outcomes.ts";

type LoggedCommand = Extract<LedgerChange, { readonly type: "ordered" }>["order"];

/** Reacts to an organizer's command that the log has committed, whether it is valid or void. */
export function onOrdered(m: Machine, live: Live, change: Extract<LedgerChange, { readonly type: "ordered" }>): void {
  const { order: command, fault } = change;
  const { id, by, at, action } = command;

  if (fault === null) concludeWith(m, id, { type: "ordered", id, at, action: action.type });
  else concludeWith(m, id, faulty(live.ledger, fault, m.now, action.type));
  if (fault !== null) {
    notify(m, { type: "order-void", order: id, by, action: action.type, fault });
    return;
  }

  if (m.lobby.facts.has(id)) {
    // This node's users already heard of it before the start.
    notify(m, { type: "lobby-changed" });
    if (action.type === "replace") announceRevisions(m, live, action.problem);
    if (action.type !== "extend") return;
  }

  // Announcements and answers change nothing else.
  if (action.type === "notice") {
    notify(m, { type: "notice-posted", id, problem: action.problem, text: action.text });
    return;
  }
  if (action.type === "answer") {
    notify(m, { type: "question-answered", question: action.question, toAll: action.toAll });
    return;
  }

  // Any other command may have changed the problems, the scoreboard or the end.
  if (action.type === "replace") announceRevisions(m, live, action.problem);
  const problem = action.type === "replace" ? { problem: action.problem } : {};
  notify(m, { type: "contest-changed", by, at, change: action.type, ...problem });
  notify(m, { type: "board-changed", index: live.chain.committed.head.index });
  followEnd(m, live);
  requestStatements(m, live);
  followUpAction(m, live, action, at);
}

/** Updates the submissions, disputes or sandbox that an action affects. */
function followUpAction(m: Machine, live: Live, action: LoggedCommand["action"], at: number): void {
  if (action.type === "override") {
    notify(m, { type: "verdict-overridden", submission: action.submission });
    notifyWatchers(m, action.submission);
  }
  if (action.type === "rejudge-apply" || action.type === "rejudge-cancel") {
    for (const { id, verdict } of live.ledger.administration.rejudgings.get(action.rejudging)?.submissions ?? []) {
      settleDetail(m, id, verdict);
      notifyWatchers(m, id);
    }
  }

  // A dismissed submission will get no verdict, so all work on it ends.
  const dismissed = action.type === "dismiss" ? live.ledger.submissions.get(action.submission) : undefined;
  if (dismissed !== undefined) {
    const { submitter, problem } = dismissed;
    // Its submitter is still waiting for a verdict, unless it was a dead letter already.
    if (m.outbox.has(dismissed.id)) notify(m, { type: "dead-letter", submission: dismissed.id, submitter, problem });
    notify(m, { type: "verdict-overridden", submission: dismissed.id });
    forget(m, live, dismissed);
    onSettledAtEvaluator(m, live, dismissed, null);
  }

  if (action.type === "close-disputes") onDisputesClosed(m, live, at);
  if (action.type === "switch-sandbox") onUpgradeTimer(m, live);
  if (action.type === "open-verdicts") for (const { submission } of action.keys) notifyWatchers(m, submission);
}

/** Reports the disputes that the command at `at` has closed without a new verdict. */
function onDisputesClosed(m: Machine, live: Live, at: number): void {
  for (const hearing of live.ledger.disputes.heard) {
    // A hearing is the outcome of one dispute, and `after` is its new verdict.
    const submission = hearing.at === at && hearing.after === null && live.ledger.submissions.get(hearing.submission);
    if (submission) onDisputeResolved(m, live, submission, hearing);
  }
}

export function onQuestionLogged(m: Machine, { question }: Extract<LedgerChange, { readonly type: "asked" }>): void {
  const { id, asker, at, problem } = question;
  concludeWith(m, id, { type: "asked", id, at });
  notify(
    m,
    m.lobby.facts.has(id) ? { type: "lobby-changed" } : { type: "question-asked", question: id, asker, problem },
  );
  if (m.live !== null) sealAgainIfNeeded(m, m.live, question);
}

/** After a transfer is logged, the new holder collects sources and needs to read the unanswered questions. */
export function onTransferLogged(m: Machine, live: Live, message: SignedMessage): void {
  const to = codec.decode(authority, message.body, AUTHORITY_BYTES_MAX)?.to;
  if (to === m.self) {
    startCollecting(m, live);
    requestStatements(m, live);
  } else if (!collects(m)) live.uncollected.clear();
  for (const question of live.ledger.administration.questions.values()) sealAgainIfNeeded(m, live, question);
}

/** Encrypts this node's unanswered question again, if the organizer's machines have changed since it was sent. */
function sealAgainIfNeeded(m: Machine, { ledger }: Live, question: LoggedQuestion): void {
  const { id, asker, problem, content, answers, resealed } = question;
  // `resealed` is the number of transfers that the log had when the question was last encrypted.
  if (asker !== m.self || answers.length > 0 || resealed >= ledger.administration.seats.chain.length) return;
  const text = openLetter(m, content);
  if (text !== null) submitRequest(m, signQuestion(m, problem, letterFor(m, readersOf(ledger), text), id));
}

/** These can make submissions wait for an assignment again. */
const REQUEUING_CHANGES: ReadonlySet<LedgerChange["type"]> = new Set(["ordered", "merged", "rederived"]);
const NO_CHANGES: readonly LedgerChange[] = [];

/** An earlier time can turn practice into a live submission. Most retimed submissions are assigned already. */
function needsAssigning(change: LedgerChange): boolean {
  // The leader took it for practice, but a sage's earlier record of its time makes it count.
  if (change.type === "received")
    return (change.wasStamped ?? change.submission.lacksSource) === true && change.submission.phase === "accepted";
  return change.type === "retimed" ? change.submission.phase === "accepted" : REQUEUING_CHANGES.has(change.type);
}

/** Whether the change may reveal that a pause ended earlier than the teams knew. */
function mayBringResume(change: LedgerChange): boolean {
  // A `resume` can be logged after its own time, or arrive with the other side of a fork or with a node that returns.
  if (change.type === "ordered") return change.order.action.type === "resume" && change.order.loggedAt !== undefined;
  return change.type === "merged" || change.type === "present";
}

/** Called after a block's changes have been handled. */
export function afterBlock(m: Machine, live: Live, changes: readonly LedgerChange[]): void {
  // A sage notes each new source that it has to fetch, with the number of its requests so far.
  for (const change of collects(m) ? changes : NO_CHANGES) {
    if (change.type !== "received") continue;
    if (keepOwnCopy(m, change.submission.id)) continue;
    const isFirst = live.uncollected.size === 0;
    live.uncollected.set(change.submission.id, 0);
    if (isFirst) scheduleCollecting(m, live);
  }
  if (collects(m) && changes.some(mayBringResume)) giveTimeBack(m, live);

  // The rest is for the central leader, the node that orders the log.
  if (live.leading === null) return;
  for (const change of changes)
    if (change.type === "received" && change.submission.lacksSource === true)
      awaitBody(live.leading, change.submission.id);
  // If one block has an extension and a receipt, a submission that looked like practice may count.
  if (changes.some(needsAssigning)) assignUnassigned(m, live);
  pumpBackground(m, live);
}
