/** Moves a running contest of protocol 7 to today's rules (older-contests.md, "Protocol 7"). */
import type { Block } from "../model/index.ts";
import { PROTOCOL, versionOf } from "../model/protocol-versions.ts";
import { type Changed, changeRules } from "../result/result.ts";
import { showOutcomes } from "./facts/showing.ts";
import { upgradeIn } from "./linked-block.ts";
import { retireSolversKeys } from "./secrecy/source-keys.ts";
import type { Ledger, LedgerChange } from "./state.ts";

/** Called before anything else of the block is folded, because its leader already followed the new rules. */
export function applyUpgrade(ledger: Ledger, block: Block): readonly LedgerChange[] {
  const protocol = upgradeIn(block);
  if (protocol === undefined) return [];
  ledger.upgradedIn = block.index;
  retireSolversKeys(ledger);
  return showOutcomes(ledger, ledger.facts, followProtocol(ledger, protocol));
}

/** Switches the rulebook. Returns the submissions whose outcome is different under the new one. */
export function followProtocol(ledger: Ledger, protocol: number = PROTOCOL): Changed {
  ledger.protocol = protocol;
  ledger.rulebook = ledger.rulebookOf(ledger);
  return changeRules(ledger.facts.result, ledger.rulebook, ledger.facts.final !== null);
}

/** The version whose rules were in force before this block. */
export function protocolBefore({ basis, protocol, upgradedIn }: Ledger, index: number): number {
  return upgradedIn !== null && index <= upgradedIn ? versionOf(basis.manifest) : protocol;
}
