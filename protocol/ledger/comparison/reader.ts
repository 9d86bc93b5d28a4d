/** The part of the comparison that one reader may see. */
import { countDifferences, type Difference, isUnexplained, type ResultCheck } from "../../contest/index.ts";
import type { NodeId } from "../../model/index.ts";
import { countedDetailsOf } from "../administration/teams.ts";
import type { Ledger } from "../state.ts";
import type { ResultComparison } from "./compare.ts";

/** Thousands of pages ask for the list at once. The audit has all of it. */
const LISTED_MAX = 200;

/** @param reader null for the public */
export function checkFor(
  ledger: Ledger,
  { differences, receipts }: ResultComparison,
  reader: NodeId | null,
  isFrozen: boolean,
): ResultCheck {
  const shown = differences.flatMap((each) => asShownTo(ledger, each, reader, isFrozen) ?? []);
  // A flood of harmless entries must not push out those that matter.
  const orderOf = (each: Difference): number =>
    [isUnexplained(each), each.team === reader, each.submission === undefined, each.basis === "decision", true].indexOf(
      true,
    );
  return {
    ...countDifferences(shown),
    differences: shown.sort((a, b) => orderOf(a) - orderOf(b)).slice(0, LISTED_MAX),
    more: Math.max(0, shown.length - LISTED_MAX),
    isPartial: isFrozen || hasEncryptedResults(ledger),
    receipts: (reader && receipts.get(reader)) ?? [],
  };
}

export function hasEncryptedResults({ secrecy, facts }: Ledger): boolean {
  return [...secrecy.sealed].some((id) => facts.final?.submissions.has(id) ?? true);
}

function asShownTo(
  ledger: Ledger,
  difference: Difference,
  reader: NodeId | null,
  isFrozen: boolean,
): Difference | undefined {
  const { team, type, basis, signer, decision } = difference;
  const { rank: _rank, ...unranked } = difference;
  if (isFrozen && type === "unjudged" && !isUnexplained(difference)) return undefined;
  if (team === undefined || team === reader) return isFrozen ? unranked : difference;
  if (isFrozen || countedDetailsOf(ledger, team).hidden === true) {
    const isPublic = isUnexplained(difference) || type === "team-omitted";
    return isPublic ? { type, basis, signer, ...(decision && { decision }) } : undefined;
  }
  // The reason for extra time is often a medical one.
  return type === "extra-time" ? { ...difference, reason: "" } : difference;
}
