/** Signs the set of facts that a finalization names. */
import { signedBoardOf } from "../../protocol/contest/index.ts";
import { boardHashOf } from "../../protocol/ledger/administration/orders.ts";
import { nextFindings, nextStandings } from "../../protocol/ledger/facts/finalizing.ts";
import type { FactBook } from "../../protocol/ledger/facts/state.ts";
import type { Action } from "../../protocol/model/index.ts";
import { FINDINGS_KIND } from "../../protocol/model/messages/facts.ts";
import { signed } from "../effects.ts";
import { resultKeyFor } from "../secrecy/readable.ts";
import type { Live, Machine } from "../state.ts";
import { keepFact } from "../unlogged/set.ts";

type Finalize = Extract<Action, { readonly type: "finalize" }>;

/** Stores the parts for the log, and returns the command that names them. */
export function signFindings(
  m: Machine,
  { ledger }: Live,
  book: FactBook,
  command: Finalize,
  isCleared: boolean,
): Finalize {
  const parts = nextFindings(ledger, book).map((part) => keepFact(m, signed(m, FINDINGS_KIND, part)));
  const standings = nextStandings(ledger, book, (submission) => resultKeyFor(m, submission));
  // Including late work must not publish the keys that the first finalization withheld.
  const withholdKeys = command.withholdKeys ?? ledger.administration.finalized?.withholdKeys;
  return {
    type: "finalize",
    board: boardHashOf(signedBoardOf(standings)),
    parts,
    ...(withholdKeys && { withholdKeys }),
    ...(isCleared && { cleared: true }),
  };
}
