/**
 * Folds the organizer's decisions. The result works out what they mean for the ranking. This file shows that in the
 * ledger, and carries out those that order work or inform people.
 */
import {
  type Block,
  type Hash,
  type Instant,
  type NodeId,
  type Seats,
  type SignedMessage,
  type Verifier,
  verifyMessage,
} from "../../model/index.ts";
import { type Departures, hasAuthority, isAccepted } from "../../result/authority.ts";
import { affectsRanking, compareDecisions, subjectOf } from "../../result/decisions.ts";
import type { Decision } from "../../result/facts.ts";
import { finalizationInForce, finalSetOf } from "../../result/finalization.ts";
import { addFact, type Changed, changeDepartures } from "../../result/result.ts";
import { mayOrder } from "../administration/authority.ts";
import type { AdminCommandError, LoggedAdminCommand } from "../administration/commands.ts";
import { answerable } from "../administration/comments.ts";
import { carryOut, validateAction } from "../administration/orders.ts";
import { applyRejudging, cancelRejudging } from "../administration/rejudging.ts";
import { mayApply } from "../administration/settling.ts";
import { validateAgainstSecrecy } from "../secrecy/orders.ts";
import { onSolvesInDoubt } from "../secrecy/source-keys.ts";
import { problemOf } from "../secrecy/tests.ts";
import { type Ledger, type LedgerChange, voided } from "../state.ts";
import { showEverything, showFreeze, showOutcomes, showRules, showSomeTeams, showTeams } from "./showing.ts";
import { type FactBook, hasFact } from "./state.ts";

/** A machine that has lost its authority can still sign, and a dishonest leader could log all of that. */
export const IGNORED_MAX = 20_000;

/** Whether the node has ever had the right to sign stamps and decisions. */
export function mayHaveDecided(ledger: Ledger, node: NodeId): boolean {
  return ledger.administration.seats.wasSage(node) || mayOrder(ledger, node);
}

export function addDecision(
  ledger: Ledger,
  book: FactBook,
  { message, decision }: { readonly message: SignedMessage; readonly decision: Decision },
  block: Block,
  verifier: Verifier,
): readonly LedgerChange[] {
  const { result } = book;
  if (!mayHaveDecided(ledger, decision.by)) return [voided("order", "not-entitled")];
  if (hasFact(book, decision.id)) return [voided("order", "duplicate")];
  const counts = hasAuthority(result.authority, decision);
  if (!counts && book.ignored >= IGNORED_MAX) return [voided("order", "too-many")];
  if (!verifyMessage(verifier, ledger.basis.contest, message)) return [voided("order", "forged")];
  ledger.administration.requests.add(decision.id);
  book.loggedAt.set(decision.id, block.at as Instant);
  const changed = addFact(result, decision);
  if (!counts) {
    book.ignored += 1;
    return [{ type: "rederived" }];
  }
  // It may have been the missing link between a removal and earlier decisions.
  if (isAccepted(result.authority, decision)) return followAuthority(ledger, book, block);
  const shown = showDecision(ledger, book, decision, changed, block);
  return [...takeEffect(ledger, book, decision), ...shown, ...followFinalization(ledger, book, block)];
}

function showDecision(
  ledger: Ledger,
  book: FactBook,
  { action }: Decision,
  changed: Changed,
  block: Block,
): LedgerChange[] {
  const { timeline } = ledger.administration;
  if (action.type === "teams")
    showSomeTeams(
      ledger,
      book,
      action.teams.map(({ id }) => id),
    );
  if (action.type === "disqualify") showTeams(ledger, book);
  const movesClock = (book.final ?? book.result).timeline !== timeline;
  if (movesClock || action.type === "withdraw" || action.type === "adjust") showRules(ledger, book);
  showFreeze(ledger, book, block.at);
  if (action.type === "override") changed.add(action.submission);
  // A submission that counts although its team's end has moved before it is marked as such.
  return showOutcomes(ledger, book, movesClock ? ledger.submissions.keys() : changed);
}

export function departuresOf(seats: Seats): Departures {
  return new Map(
    seats.formerHolders().map((node) => [node, seats.departureOf(node) ?? { at: 0, accepts: [] }] as const),
  );
}

/** Call this when a machine has lost or regained its authority. */
export function followSeats(ledger: Ledger, book: FactBook, block: Block): readonly LedgerChange[] {
  const departures = departuresOf(ledger.administration.seats);
  if (departures.size === 0 && book.result.authority.departures.size === 0) return [];
  changeDepartures(book.result, departures);
  return followAuthority(ledger, book, block);
}

export function followAuthority(ledger: Ledger, book: FactBook, block: Block): readonly LedgerChange[] {
  const decisions = [...book.result.decisions.values()].sort(compareDecisions);
  const counts = (decision: Decision): boolean => hasAuthority(book.result.authority, decision);
  const undone = decisions.filter((decision) => !counts(decision) && book.inEffect.has(decision.id));
  for (const decision of undone) undo(ledger, book, decision);
  const restored = undone.flatMap(({ action }): LedgerChange[] =>
    action.type === "replace" ? [{ type: "rederived", restored: action.problem }] : [],
  );
  const shown = showEverything(ledger, book, block.at);
  const due = decisions.filter((decision) => counts(decision) && !book.inEffect.has(decision.id));
  const effects = due.flatMap((decision) => takeEffect(ledger, book, decision));
  return [...restored, ...effects, ...shown, ...followFinalization(ledger, book, block)];
}

function commandOf(book: FactBook, { id, by, at, action }: Decision): LoggedAdminCommand {
  return { id, by, at: at as Instant, action, loggedAt: book.loggedAt.get(id) };
}

function takeEffect(ledger: Ledger, book: FactBook, decision: Decision): readonly LedgerChange[] {
  // It takes effect when the last of its facts is logged.
  if (decision.action.type === "finalize" && !isBelowFinal(book, decision)) return [];
  const order = commandOf(book, decision);
  const fault = affectsRanking(order.action) ? undefined : orderWork(ledger, book, order);
  return [listCommand(ledger, book, order, fault)];
}

function isBelowFinal({ final }: FactBook, decision: Decision): boolean {
  return final !== null && compareDecisions(decision, final.finalization) < 0;
}

function listCommand(
  ledger: Ledger,
  book: FactBook,
  order: LoggedAdminCommand,
  fault?: AdminCommandError,
): LedgerChange {
  const { orders } = ledger.administration;
  book.inEffect.add(order.id);
  if (fault === undefined) orders.splice(orders.findLastIndex(({ at }) => at <= order.at) + 1, 0, order);
  return { type: "ordered", order, fault: fault ?? null };
}

/**
 * The signer checked the command against its own log. After a fork this log may be in another state, so a command that
 * has nothing to do here does nothing, and one that comes before what it refers to is picked up by that.
 */
function orderWork(ledger: Ledger, book: FactBook, order: LoggedAdminCommand): AdminCommandError | undefined {
  const { action, at } = order;
  if (action.type === "freeze" || action.type === "unfreeze" || action.type === "finalize") return undefined;
  if (action.type === "answer") {
    addAnswer(ledger, book, action.question, order);
    return undefined;
  }
  if (action.type === "rejudge-apply" || action.type === "rejudge-cancel") {
    endRejudging(ledger, order);
    return undefined;
  }
  if (action.type === "rejudge") {
    carryOut(ledger, order);
    const rejudging = ledger.administration.rejudgings.get(order.id);
    if (rejudging?.submissions.length === 0) rejudging.status = "judged";
    for (const each of ledger.administration.orders) if (namesRejudging(each, order.id)) endRejudging(ledger, each);
    return undefined;
  }
  const subject = subjectOf(action);
  if (subject !== undefined && book.result.decided.inForce.get(subject)?.id !== order.id) return undefined;
  const fault =
    action.type === "message" ? undefined : validateAction(ledger, action, Math.max(at, ledger.basis.startsAt));
  if (fault === "no-dead-letter" || (fault === "unknown-judge" && subject !== undefined)) return undefined;
  const refusal = fault ?? validateAgainstSecrecy(ledger, action);
  if (refusal !== undefined) return refusal;
  carryOut(ledger, order);
  if (action.type === "notice") ledger.administration.notices.sort((a, b) => a.at - b.at);
  return undefined;
}

function namesRejudging({ action }: LoggedAdminCommand, id: Hash): boolean {
  return (action.type === "rejudge-apply" || action.type === "rejudge-cancel") && action.rejudging === id;
}

function endRejudging(ledger: Ledger, { action }: LoggedAdminCommand): void {
  const rejudging = "rejudging" in action ? ledger.administration.rejudgings.get(action.rejudging) : undefined;
  if (rejudging?.status !== "judging" && rejudging?.status !== "judged") return;
  if (action.type === "rejudge-cancel") cancelRejudging(ledger, rejudging.id);
  // Final tests that no machine can finish may be applied as they are.
  else if (mayApply(ledger, rejudging) || ledger.secrecy.finalRuns.has(rejudging.id))
    applyRejudging(ledger, rejudging.id);
  else rejudging.isApproved = true;
}

function addAnswer(ledger: Ledger, { earlyAnswers }: FactBook, question: Hash, order: LoggedAdminCommand): void {
  const toAll = order.action.type === "answer" && order.action.toAll;
  if (answerable(ledger, question, toAll) === undefined)
    earlyAnswers.set(question, [...(earlyAnswers.get(question) ?? []), order]);
  else carryOut(ledger, order);
}

/** Call this when a question or a submission has been logged. */
export function addEarlyAnswers(ledger: Ledger, book: FactBook, id: Hash): void {
  const answers = book.earlyAnswers.get(id);
  if (answers === undefined) return;
  book.earlyAnswers.delete(id);
  for (const order of answers) if (book.inEffect.has(order.id)) carryOut(ledger, order);
}

/** Takes back what a removed machine has ordered. The result does that on its own for whatever affects the ranking. */
function undo(ledger: Ledger, book: FactBook, { id, at, by, action }: Decision): void {
  const { orders, notices, questions, rejudgings } = ledger.administration;
  const removeFrom = (list: { readonly id: Hash }[] = []): void => {
    const place = list.findIndex((each) => each.id === id);
    if (place >= 0) list.splice(place, 1);
  };
  book.inEffect.delete(id);
  removeFrom(orders);
  removeFrom(notices);
  if (action.type === "answer") removeFrom(questions.get(action.question)?.answers);
  const status = rejudgings.get(id)?.status;
  if (status === "judging" || status === "judged") cancelRejudging(ledger, id);
  if (action.type !== "judge" && action.type !== "replace") return;
  const former = book.result.decided.inForce.get(subjectOf(action) ?? "");
  if (former !== undefined) carryOut(ledger, commandOf(book, former));
  else if (action.type === "replace") restoreFirstTests(ledger, action.problem, at as Instant);
  else if (ledger.secrecy.judges.get(action.node)?.trusted === true)
    carryOut(ledger, { id, by, at: at as Instant, action: { ...action, trusted: false } });
}

/** Verdicts name their revision by its number, so the manifest's tests come back as a further one. */
function restoreFirstTests(ledger: Ledger, problem: string, at: Instant): void {
  const first = problemOf(ledger, problem);
  const { revisions } = ledger.administration;
  const replaced = revisions.get(problem);
  if (first?.sealedBundle == null || replaced === undefined) return;
  const { sealedBundle, secretTests, finalTests } = first;
  const locked = { ...(secretTests && { secretTests }), ...(finalTests && { finalTests }) };
  revisions.set(problem, [...replaced, { sealedBundle, package: first.package, key: null, at, ...locked }]);
  onSolvesInDoubt(ledger, problem);
}

/** Call this after anything that may have completed a finalization or taken its authority away. */
export function followFinalization(ledger: Ledger, book: FactBook, block: Block): readonly LedgerChange[] {
  if (book.result.decided.finalizations.at(-1) === book.final?.finalization) return [];
  const finalization = finalizationInForce(book.result);
  if (finalization === book.final?.finalization) return [];
  if (finalization?.action.type !== "finalize") {
    book.final = null;
    ledger.administration.finalized = null;
    return showEverything(ledger, book, block.at);
  }
  const { id, by, at, action } = finalization;
  book.final = { ...finalSetOf(book.result, finalization), block: block.index };
  const { board, withholdKeys, cleared } = action;
  ledger.administration.finalized = {
    id,
    by,
    at: at as Instant,
    board,
    ...(withholdKeys && { withholdKeys }),
    ...(cleared && { cleared }),
  };
  ledger.disputes.open.clear();
  const shown = showEverything(ledger, book, block.at);
  const unlisted = book.result.decided.finalizations.filter(
    (each) => !book.inEffect.has(each.id) && compareDecisions(each, finalization) <= 0,
  );
  return [...unlisted.map((each) => listCommand(ledger, book, commandOf(book, each))), ...shown];
}
