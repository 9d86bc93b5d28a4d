/** How recent a ledger's results are. */
import type { Instant } from "../model/index.ts";
import type { ResultsAge } from "../model/results-age.ts";
import type { Ledger } from "./state.ts";

export function resultsAgeOf({ administration: { finalized }, blockAt, basis }: Ledger): ResultsAge {
  if (finalized !== null) return { final: true, asOf: finalized.at };
  return { final: false, asOf: Math.max(blockAt, basis.startsAt) as Instant };
}
