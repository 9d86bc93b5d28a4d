/** The length of a sage's hash chain, which needs one link for each session. */
import { beaconChain } from "../../../sage/index.ts";
import type { Hash, Manifest } from "../../../protocol/model/index.ts";

/** The shortest chain, and the only length up to 0.4.0. */
export const BEACON_LINKS = 4_096;
/** A card is made before its contest is known. This lasts for 113 days of ten-minute sessions. */
export const CARD_LINKS = 4 * BEACON_LINKS;
/** The longest is hashed at each start, and lasts for 182 days of one-minute sessions. */
const LINKS_MAX = 64 * BEACON_LINKS;
const LENGTHS = [BEACON_LINKS, CARD_LINKS, 16 * BEACON_LINKS, LINKS_MAX];

/** Twice the contest's sessions leave room for pauses and extensions. */
export function linksFor({ durationMs, sessionMs }: Pick<Manifest, "durationMs" | "sessionMs">): number {
  return LENGTHS.find((links) => links >= (2 * durationMs) / sessionMs) ?? LINKS_MAX;
}

/** The chain that the manifest commits to. Its length is not stored, but only one length gives its tip. */
export function committedChain(
  secret: Uint8Array,
  manifest: Pick<Manifest, "beacon" | "durationMs" | "sessionMs">,
): readonly Hash[] {
  for (const links of new Set([linksFor(manifest), BEACON_LINKS, CARD_LINKS])) {
    const chain = beaconChain(secret, links);
    if (manifest.beacon.some(({ tip }) => tip === chain[0])) return chain;
  }
  return [];
}
