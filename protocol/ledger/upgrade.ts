/** Moves a running contest of an earlier protocol to today's rules (older-contests.md, "Protocol 7"). */
import type { Block, EntryOf } from "../model/index.ts";
import { isEarlierProtocol, PROTOCOL } from "../model/protocol-versions.ts";
import type { Ledger } from "./state.ts";

/** What a leader adds to the first entry of its term. It therefore never writes a block under older rules. */
export function upgradeFor(ledger: Ledger): Pick<EntryOf<"term">, "protocol"> {
  return ledger.protocol < PROTOCOL ? { protocol: PROTOCOL } : {};
}

/** Called before anything else of the block is folded, because its leader already followed the new rules. */
export function applyUpgrade(ledger: Ledger, { entries: [first] }: Block): void {
  const protocol = first?.type === "term" ? first.protocol : undefined;
  if (protocol === undefined || protocol <= ledger.protocol || isEarlierProtocol(ledger)) return;
  ledger.protocol = protocol;
  ledger.rulebook = ledger.rulebookOf(ledger);
}
