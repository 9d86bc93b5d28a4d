/** What was less secret up to protocol 7. */
import { before, type Difference } from "../../model/earlier/differences.ts";
import { isKnownAction } from "../facts/fold.ts";
import { predatesGrants, onSolvesInDoubt, rotateSourceKey } from "../secrecy/source-keys.ts";
import type { Ledger } from "../state.ts";

export const SECRECY: readonly Difference<Ledger["rulebook"]>[] = [
  before("sourceGrants").replace(predatesGrants, () => true),
  // A solver held the problem's source key.
  before("sourceGrants").replace(onSolvesInDoubt, (ledger, problem) => {
    if (ledger.secrecy.solves.has(problem)) rotateSourceKey(ledger, problem);
  }),
  before("privateReasons").wrap(
    isKnownAction,
    (newer, ledger, action) => !("privateReason" in action) && newer(ledger, action),
  ),
  before("keptTests").wrap(
    isKnownAction,
    (newer, ledger, action) => !("publicTests" in action) && newer(ledger, action),
  ),
];
