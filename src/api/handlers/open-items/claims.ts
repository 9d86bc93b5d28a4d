/** The submissions that count later than their teams signed them, if the organizer can still accept that time. */
import { type Claim, claimsIn } from "../../../../protocol/ledger/claims.ts";
import type { Ledger } from "../../../../protocol/ledger/state.ts";
import type { ServiceNode } from "../node-info.ts";
import { isClosed } from "./closed.ts";

/** Oldest first. */
export function openClaims(node: ServiceNode, ledger: Ledger): readonly Claim[] {
  return claimsIn(ledger).filter(({ submission }) => !isClosed(node, submission.id));
}
