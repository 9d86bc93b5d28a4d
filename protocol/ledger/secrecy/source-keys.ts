/**
 * A key cannot be taken back, so a problem moves on to its next source key when a trusted judge is removed. The
 * manifest names all keys in advance, so this needs no sage, and a guest's browser need not trust its host for them.
 */
import { type NodeId, rule } from "../../model/index.ts";
import { sourceKeysOf } from "../../model/secrecy.ts";
import type { Ledger } from "../state.ts";
import type { LedgerSubmission } from "../submission.ts";
import { problemOf } from "./tests.ts";

/** The index of the key for new submissions. */
export function currentSourceKey({ secrecy }: Ledger, problem: string): number {
  return secrecy.sourceKeys.get(problem) ?? 0;
}

/** When the spare keys are used up, the last one stays. */
export function rotateSourceKey(ledger: Ledger, problem: string): void {
  const next = currentSourceKey(ledger, problem) + 1;
  if (next < sourceKeysOf(problemOf(ledger, problem)).length) ledger.secrecy.sourceKeys.set(problem, next);
}

/** A problem's solves are in doubt. Today's solvers hold no source key, so nothing has to be replaced. */
export const onSolvesInDoubt = rule((_ledger: Ledger, _problem: string): void => {});

/** The contest continues from protocol 7. Its solvers may have the source keys that were in use. */
export function retireSolversKeys(ledger: Ledger): void {
  for (const problem of ledger.secrecy.solves.keys()) rotateSourceKey(ledger, problem);
}

/** Such a submission keeps the keys of protocol 7, so that its new results can be compared with the logged ones. */
export const predatesGrants = rule(
  ({ upgradedIn }: Ledger, { block }: Pick<LedgerSubmission, "block">): boolean => block < (upgradedIn ?? 0),
);

/**
 * Other digests are keyed with the key of the tests. Solvers have that, and could search a frozen verdict's digest for
 * a likely result, such as a compilation error.
 */
export function isDigestKeyedBySource(ledger: Ledger, submission: Pick<LedgerSubmission, "block" | "sealed">): boolean {
  return submission.sealed === true || predatesGrants(ledger, submission);
}

/** The key that a submission's channel belongs to. After a reset that is the login's, since a thief has the team's. */
export function readerOf(ledger: Ledger, submission: Pick<LedgerSubmission, "block" | "submitter" | "login">): NodeId {
  const { submitter, login = submitter } = submission;
  return predatesGrants(ledger, submission) ? submitter : login;
}
