/** Which replacements of a problem cannot change a verdict. */
import type { Hash } from "../../model/index.ts";
import { changesOnlyStatement } from "../../model/statement-only.ts";
import { testsAt, testsIdAt } from "../secrecy/tests.ts";
import type { Ledger } from "../state.ts";

/**
 * The `sealedBundle` of each one that names the same tests as the one before it. Tests that were packed again have a
 * new name, and then only the reason can tell.
 *
 * The reason never overrules a known name. Suppose that a standby has corrected a test, and the main machine then
 * fixes a typo in its older folder. It believes that only the statement has changed, but the old test is back.
 */
export function statementCorrections(ledger: Ledger): ReadonlySet<Hash> {
  const { orders, revisions } = ledger.administration;
  const stated = new Set(
    orders.flatMap(({ action }) =>
      action.type === "replace" && changesOnlyStatement(action) ? action.sealedBundle : [],
    ),
  );
  const [found, changing] = [new Set<Hash>(), new Set<Hash>()];
  for (const [problem, list] of revisions) {
    const allTestsAt = (revision: number): string =>
      `${testsIdAt(ledger, problem, revision)}/${testsAt(ledger, problem, revision).finalTests?.content}`;
    // Maps each name to the first revision with equal tests.
    const origins = new Map([[allTestsAt(0), 0]]);
    let before = 0;
    for (const [index, { sealedBundle }] of list.entries()) {
      // Starting the final tests replaces nothing.
      if (sealedBundle === null) continue;
      const tests = allTestsAt(index + 1);
      const after = origins.get(tests) ?? (stated.has(sealedBundle) ? before : index + 1);
      origins.set(tests, after);
      (after === before ? found : changing).add(sealedBundle);
      before = after;
    }
  }
  // After a fork a bundle can come back, and may then follow other tests.
  for (const bundle of changing) found.delete(bundle);
  return found;
}
