/** Creates the ledger of a contest, with the rules of that contest's protocol. */
import { ledgerRulebookOf } from "./earlier/rulebook.ts";
import { emptyLedger, type Ledger, type LedgerBasis } from "./state.ts";

export function newLedger(basis: LedgerBasis): Ledger {
  return emptyLedger({ basis, rulebook: ledgerRulebookOf(basis.manifest), rulebookOf: ledgerRulebookOf });
}
