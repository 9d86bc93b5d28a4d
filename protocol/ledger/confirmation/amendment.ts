/** Compares a receipt with the source that it names. */
import type { Amendment } from "../../model/messages/confirmation.ts";
import type { LedgerSubmission } from "../submission.ts";

export function isFiledAs(logged: LedgerSubmission, { submitter, problem, language }: Amendment): boolean {
  return logged.submitter === submitter && logged.problem === problem && logged.language === language;
}

/** Whether the verdict in force was signed for a false receipt, which no honest evaluator does. */
export function restsOnFalseReceipt({ verdict, misfiledAttempt }: LedgerSubmission): boolean {
  return verdict !== null && verdict.statement.attempt === misfiledAttempt;
}
