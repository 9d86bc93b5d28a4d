/** Folds the entries of a protocol 7 log that carry facts. The other entries schedule work, as in every version. */
import { type Action, type Block, type LogEntry, rule, type Verifier } from "../../model/index.ts";
import { decisionIn } from "../../result/reading.ts";
import { applyAuthority } from "../administration/authority.ts";
import { applyAdmission } from "../administration/late-admission.ts";
import { applyQuestion } from "../administration/questions.ts";
import { type Ledger, type LedgerChange, voided } from "../state.ts";
import { addDecision, addEarlyAnswers, followSeats } from "./decisions.ts";
import { addAttested, addOrganizerFact, addReceipt, addStart } from "./entries.ts";
import { showSomeTeams } from "./showing.ts";
import type { FactBook } from "./state.ts";

/** An older contest's nodes could not decode a command with a newer field. */
export const isKnownAction = rule((_ledger: Ledger, _action: Action): boolean => true);

/** Returns undefined if the entry carries no fact. */
export function applyFact(
  ledger: Ledger,
  book: FactBook,
  entry: LogEntry,
  block: Block,
  verifier: Verifier,
): readonly LedgerChange[] | undefined {
  if (entry.type === "receipt") return addReceipt(ledger, book, entry, block, verifier);
  if (entry.type === "attested") return addAttested(ledger, book, entry, block, verifier);
  if (entry.type === "fact") return addOrganizerFact(ledger, book, entry, block, verifier);
  if (entry.type === "start") return addStart(ledger, book, entry, block, verifier);
  if (entry.type === "merge") return [voided("merge", "not-entitled")];
  if (entry.type === "order") {
    const { message } = entry;
    const decision = decisionIn(message);
    if (decision !== undefined && !isKnownAction(ledger, decision.action)) return [voided("order", "not-entitled")];
    return decision && addDecision(ledger, book, { message, decision }, block, verifier);
  }
  if (entry.type === "authority") {
    const change = applyAuthority(ledger, entry, verifier);
    return change.type === "void" ? [change] : [change, ...followSeats(ledger, book, block)];
  }
  if (entry.type === "question") {
    const change = applyQuestion(ledger, entry, block, verifier);
    if (change.type === "asked") addEarlyAnswers(ledger, book, change.question.id);
    return [change];
  }
  if (entry.type !== "admission") return undefined;
  const change = applyAdmission(ledger, entry, block, verifier);
  // A decision about the team, or a finalization with it, may have been logged first.
  if (change.type === "admitted" && book.result.decisions.size > 0) showSomeTeams(ledger, book, [change.member.id]);
  return [change];
}
