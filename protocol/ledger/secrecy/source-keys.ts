/**
 * A key cannot be taken back, so a problem moves on to its next source key when a holder loses its right: a trusted
 * judge is removed, or replaced tests put the solves in doubt. The manifest names all keys in advance, so this needs no
 * sage, and a guest's browser need not trust its host for them.
 */
import { sourceKeysOf } from "../../model/secrecy.ts";
import type { Ledger } from "../state.ts";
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
