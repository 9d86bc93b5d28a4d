/** How far a publisher sends its own gossip, and whom a node names as its relays. */
import type { SignedMessage } from "../../protocol/model/index.ts";
import { NEWS_BYTES_MAX, NEWS_RECEIVERS, RELAYS_WANTED } from "./limits.ts";

/** A publisher sends to its mesh, and to further peers until it has this many receivers. */
export function receiversWanted({ kind, body }: SignedMessage, inCrowd: boolean): number {
  // Blocks are most of all gossip. The rest is rare and awaited.
  if (kind === "committed") return 0;
  if (!inCrowd) return Number.POSITIVE_INFINITY;
  return body.length <= NEWS_BYTES_MAX ? NEWS_RECEIVERS : 0;
}

/** From the best relay to the worst. A `reachable` contestant can be dialled from wherever the sage can. */
const RELAY_KINDS = ["reachable", "sage", "nearby", "introducer"] as const;
export type RelayKind = (typeof RELAY_KINDS)[number];

/** Neighbours are random, so the load spreads over reachable contestants. A relay gives way only to a better one. */
export function chooseRelays<Relay extends { readonly kind: RelayKind; readonly isHeld: boolean }>(
  neighbours: readonly Relay[],
): readonly Relay[] {
  const rankOf = ({ kind, isHeld }: Relay): number => 2 * RELAY_KINDS.indexOf(kind) + Number(!isHeld);
  return neighbours.toSorted((a, b) => rankOf(a) - rankOf(b)).slice(0, RELAYS_WANTED);
}
