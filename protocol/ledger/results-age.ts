/** How recent a ledger's results are. */
import type { Instant } from "../model/index.ts";
import type { ResultsAge } from "../model/results-age.ts";
import { hasLateFacts } from "./facts/finalizing.ts";
import type { Ledger } from "./state.ts";

export function resultsAgeOf(ledger: Ledger): ResultsAge {
  const { administration, blockAt, basis } = ledger;
  const { finalized } = administration;
  if (finalized !== null)
    return { final: true, asOf: finalized.at, ...(hasLateFacts(ledger) && { hasLateFacts: true }) };
  return { final: false, asOf: Math.max(blockAt, basis.startsAt) as Instant };
}
