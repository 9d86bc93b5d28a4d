/** Guests take part from browsers, through nodes that serve them (guests.md, "Guests"). */
import { integer, list, nodeId, nullable, type ShapeOf, struct, text } from "../codec.ts";
import { signedMessage } from "../signing.ts";
import { INSTANT_MAX } from "./manifest.ts";
import { countersignature } from "./countersignature.ts";
import { PAGE_ADDRESS, PAGE_CHARACTERS_MAX } from "../limits.ts";

export const PAGES_MAX = 8;
export { PAGE_ADDRESS, PAGE_CHARACTERS_MAX };

export const HOSTING_BYTES_MAX = 12 * 1024;
/** host → all: the addresses where guests open the page, so that guests who lose their host can fail over. */
export const hosting = struct({
  at: integer(0, INSTANT_MAX),
  /** Empty if the node no longer serves guests. */
  pages: list(text(PAGE_CHARACTERS_MAX, PAGE_ADDRESS), PAGES_MAX),
  /** Until the member list exists: a sage's admission of the signer. */
  admission: nullable(signedMessage),
});
export type Hosting = ShapeOf<typeof hosting>;

export const GUEST_ENTRY_KIND = "guest-entry";
/**
 * guest → host, signed, over HTTP: proves that this browser has the key. It cannot be replayed later or at another
 * host.
 */
export const guestEntry = struct({ host: nodeId, at: integer(0, INSTANT_MAX), login: countersignature });

/** The most logged submissions that a browser keeps, and asks its host about. */
export const COPIES_MAX = 200;
