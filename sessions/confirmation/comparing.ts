/** Compares this node's own run with the verdict in force. */
import { restsOnFalseReceipt } from "../../protocol/ledger/confirmation/amendment.ts";
import { sameFinding } from "../../protocol/ledger/disputes/finding.ts";
import type { LedgerSubmission, LedgerVerdict } from "../../protocol/ledger/submission.ts";
import { type EvaluationOutcome, parseHash, type Statement } from "../../protocol/model/index.ts";
import { statementOf } from "../evaluation/statement.ts";
import { NO_KEY, protectStatement } from "../secrecy/judging.ts";
import { readableVerdict } from "../secrecy/readable.ts";
import type { Live, Machine } from "../state.ts";
import { changedLanguages, profileField } from "../upgrades/own-sandbox.ts";
import type { Finding } from "./state.ts";

/** Returns the reason if the run has no usable result. */
export function findingOf(
  m: Machine,
  live: Live,
  submission: LedgerSubmission,
  outcome: EvaluationOutcome,
): Finding | string {
  if (outcome.type === "abstained") return outcome.reason;
  const { result, limits, languages = [] } = outcome;
  const digest = parseHash(result.digest);
  if (result.verdict === "JE" || digest === undefined) return "the judge could not decide";
  const { id, language, assignments } = submission;
  const signed = (submission.verdict as LedgerVerdict).statement;
  const { attempt, session, cluster, block } = signed;
  const task = { submission: id, attempt, session, cluster };
  const { deterministic } = live.basis.manifest;
  const plain = {
    ...statementOf(task, result, digest, deterministic),
    ...profileField(m, live, task, language, languages),
    ...(block === undefined ? {} : { block }),
  };
  const statement = protectStatement(m, live, plain, limits);
  if (statement === undefined) return NO_KEY;
  const changed = changedLanguages(m, live, [language, ...languages], assignments[attempt - 1]?.index);
  // A result that names no profile claims the one of its task.
  const hasSameProfile = changed.length === 0 && (signed.profile ?? statement.profile) === statement.profile;
  const isExact = deterministic && hasSameProfile;
  const agrees = matches(m, submission, { statement, isExact }, signed);
  // Even if its result is right, that certificate is replaced, so that the log shows who signed it.
  const isVoid = live.confirming.isTrusted && restsOnFalseReceipt(submission);
  return { statement, agrees: agrees && !isVoid, isExact, languages, details: result, at: m.now };
}

/** Time, memory and digests differ between sandboxes, so an inexact run compares only the verdict and the points. */
export function matches(
  m: Machine,
  submission: LedgerSubmission,
  own: Pick<Finding, "statement" | "isExact">,
  other: Statement,
): boolean {
  if (own.isExact) return sameFinding(own.statement, other);
  return scoredPart(m, submission, own.statement) === scoredPart(m, submission, other);
}

function scoredPart(m: Machine, submission: LedgerSubmission, statement: Statement): string {
  const read = readableVerdict(m, submission, { ...(submission.verdict as LedgerVerdict), statement }).statement;
  return JSON.stringify([read.verdict, read.scoreMicros, read.groupScoresMicros, read.testValues]);
}
