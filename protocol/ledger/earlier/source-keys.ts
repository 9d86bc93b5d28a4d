/** Up to protocol 7 a solver held the problem's source key, so the key was replaced when a solve was put in doubt. */
import { before, type Difference } from "../../model/earlier/differences.ts";
import { predatesGrants, onSolvesInDoubt, rotateSourceKey } from "../secrecy/source-keys.ts";
import type { Ledger } from "../state.ts";

export const SOURCE_KEYS: readonly Difference<Ledger["rulebook"]>[] = [
  before("sourceGrants").replace(predatesGrants, () => true),
  before("sourceGrants").replace(onSolvesInDoubt, (ledger, problem) => {
    if (ledger.secrecy.solves.has(problem)) rotateSourceKey(ledger, problem);
  }),
];
