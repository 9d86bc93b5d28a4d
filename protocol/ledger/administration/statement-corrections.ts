/** Which replacements of a problem cannot change a verdict. */
import type { Hash } from "../../model/index.ts";
import { changesOnlyStatement } from "../../model/statement-only.ts";
import { testsAt, testsIdAt } from "../secrecy/tests.ts";
import type { Ledger } from "../state.ts";

/** The `sealedBundle` of each one that names the same tests as the one before it, or whose reason says so. */
export function statementCorrections(ledger: Ledger): ReadonlySet<Hash> {
  const { orders, revisions } = ledger.administration;
  const [found, changing] = [new Set<Hash>(), new Set<Hash>()];
  for (const [problem, list] of revisions) {
    const allTestsAt = (revision: number): string =>
      `${testsIdAt(ledger, problem, revision)}/${testsAt(ledger, problem, revision).finalTests?.content}`;
    let before = allTestsAt(0);
    for (const [index, { sealedBundle }] of list.entries()) {
      // Starting the final tests replaces nothing.
      if (sealedBundle === null) continue;
      const after = allTestsAt(index + 1);
      (after === before ? found : changing).add(sealedBundle);
      before = after;
    }
  }
  // After a fork a bundle can come back, and may then follow other tests.
  for (const bundle of changing) found.delete(bundle);
  for (const { action } of orders)
    if (action.type === "replace" && changesOnlyStatement(action)) found.add(action.sealedBundle);
  return found;
}
