/** The state before the first block, from which every node and every auditor starts. */
import type { Instant, Verifier } from "../model/index.ts";
import { versionOf } from "../model/protocol-versions.ts";
import type { SageSeats } from "./certificates/recovery.ts";
import { type Chain, newChain } from "./chain.ts";
import type { LogRules } from "./linked-block.ts";
import { firstCouncil, logRulesOf } from "./log-rules.ts";
import { newLedger } from "./new-ledger.ts";
import type { Ledger, LedgerBasis } from "./state.ts";

export function genesisOf(
  basis: LedgerBasis,
  verifier: Verifier,
  /** The holders of the sages' seats. Transfers are learned later. */
  seats: () => SageSeats | null,
  ledger: Ledger = newLedger(basis),
  /** The current ledger, for a reader that replaces the first one. */
  current: () => Ledger = () => ledger,
): { readonly ledger: Ledger; readonly chain: Chain; readonly rules: LogRules } {
  const chain = newChain({
    head: { index: -1, term: 0, hash: basis.rosterHash },
    councils: [firstCouncil(ledger)],
    term: -1,
    leader: null,
    at: 0 as Instant,
    base: basis.rosterHash,
    recovered: 0,
    protocol: versionOf(basis.manifest),
  });
  return { ledger, chain, rules: logRulesOf(ledger, { verifier, seats, current }) };
}
