/**
 * The cryptographic freeze. Evaluators encrypt every result of a submission that was received during the freeze. The
 * submission counts as pending until an order publishes its result key; then every node opens it in the same way.
 */
import type { Hash, Statement } from "../../model/index.ts";
import { isConcealed } from "../../model/sealed-verdict.ts";
import type { Ledger } from "../state.ts";
import { type LedgerSubmission, openedVerdict, rescore } from "../submission.ts";
import { keepsSecrets } from "./judges.ts";
import { currentSourceKey } from "./source-keys.ts";
import { openOverride } from "../administration/overrides.ts";

/** Called for each receipt. `hiddenFrom` is the start of the freeze, or null if there is none now. */
export function protectReceipt(ledger: Ledger, submission: LedgerSubmission, hiddenFrom: number | null): void {
  const keyIndex = currentSourceKey(ledger, submission.problem);
  if (keyIndex > 0) submission.keyIndex = keyIndex;
  if (hiddenFrom === null || submission.at < hiddenFrom || !keepsSecrets(ledger)) return;
  submission.sealed = true;
  ledger.secrecy.sealed.add(submission.id);
}

/** For a submission without a verdict that turns out to be frozen. Results that were signed in plain do not count. */
export function sealLater(ledger: Ledger, submission: LedgerSubmission): void {
  if (submission.sealed === true || !keepsSecrets(ledger)) return;
  submission.sealed = true;
  ledger.secrecy.sealed.add(submission.id);
  if (submission.phase !== "assigned") return;
  submission.phase = "accepted";
  submission.triesFrom = submission.validFrom = submission.assignments.length;
}

/** A frozen result must be encrypted, and no other result may be. */
export function isSealedAsRequired({ sealed }: LedgerSubmission, statement: Statement): boolean {
  return sealed === true
    ? isConcealed(statement) && statement.testValues === undefined
    : statement.sealed === undefined;
}

export function openVerdicts(
  ledger: Ledger,
  keys: readonly { readonly submission: Hash; readonly key: Uint8Array }[],
): void {
  const { secrecy, submissions, disputes, administration } = ledger;
  for (const { submission: id, key } of keys) {
    const submission = submissions.get(id);
    if (submission === undefined || !secrecy.sealed.delete(id)) continue;
    submission.resultKey = key;
    openOverride(ledger, submission, key);
    for (const { results } of administration.rejudgings.values()) {
      const result = results.get(id);
      if (result !== undefined && result !== null) results.set(id, openedVerdict(result, key));
    }
    if (submission.verdict === null) continue;
    const heard = disputes.decided.get(submission.verdict);
    submission.verdict = openedVerdict(submission.verdict, key);
    if (heard !== undefined) disputes.decided.set(submission.verdict, heard);
    rescore(ledger.standings, submission);
  }
}
