/**
 * A sage's card has what another organizer's `contest.yaml` needs to name it, before the contest exists. The hash
 * chain's secret and the address are created and stored here.
 */
import { randomBytes } from "node:crypto";
import * as v from "valibot";
import { tipOf } from "../../../sage/index.ts";
import { stateFile } from "../../../system/files/index.ts";
import { fromHex, type Hash, type NodeId, toHex } from "../../../protocol/model/index.ts";
import { reachableFrom, withFixedPort } from "./addresses.ts";
import { BEACON_LINKS, CARD_LINKS } from "./bounds.ts";
import { OrganizerError } from "./errors.ts";

export const savedSecret = v.pipe(v.string(), v.regex(/^[0-9a-f]{64}$/), v.transform(fromHex));
const saved = v.object({
  secret: savedSecret,
  listen: v.array(v.string()),
  addresses: v.array(v.string()),
  links: v.optional(v.picklist([BEACON_LINKS, CARD_LINKS]), BEACON_LINKS),
});
const CARD_FILE = stateFile("sage-card.json", saved, {
  damaged: (file) =>
    new OrganizerError("DIKAST_CARD_FILE", `${file} is damaged; remove it and send the organizer a new card`),
});

export interface SageCard {
  readonly id: NodeId;
  readonly addresses: readonly string[];
  readonly beacon: Hash;
  readonly secret: Uint8Array;
  readonly listen: readonly string[];
}

export interface CardOptions {
  readonly dataDirectory: string;
  readonly id: NodeId;
  readonly listen: readonly string[];
  readonly announce: readonly string[];
}

/** Creates the card once; later calls return the same one. @throws OrganizerError if the file is damaged */
export async function sageCard(options: CardOptions): Promise<SageCard> {
  const known = await loadCard(options.dataDirectory, options.id);
  if (known !== undefined) return known;
  const listen = await Promise.all(options.listen.map(withFixedPort));
  const addresses = (options.announce.length > 0 ? options.announce : listen.flatMap(reachableFrom)).slice(0, 8);
  const secret = new Uint8Array(randomBytes(32));
  await CARD_FILE.write(options.dataDirectory, { secret: toHex(secret), listen, addresses, links: CARD_LINKS });
  return { id: options.id, addresses, beacon: tipOf(secret, CARD_LINKS), secret, listen };
}

export async function loadCard(directory: string, id: NodeId): Promise<SageCard | undefined> {
  const card = CARD_FILE.read(directory);
  if (card === undefined) return undefined;
  const { links, ...rest } = card;
  return { ...rest, id, beacon: tipOf(card.secret, links) };
}

/** For `sages:` of a contest.yaml. */
export function cardYaml({ id, addresses, beacon }: SageCard): string {
  return `  - id: ${id}\n    addresses: [${addresses.join(", ")}]\n    beacon: "${beacon}"`;
}
