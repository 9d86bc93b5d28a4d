/** What a sage signs for a guest's browser to keep, in case the log is lost (guests.md, "Guests"). */
import { integer, nodeId, nullable, type ShapeOf, struct, text } from "../codec.ts";
import { INSTANT_MAX } from "./manifest.ts";
import { receiptFact } from "./merge.ts";
import { DISPLAY_NAME, DISPLAY_NAME_CHARACTERS_MAX } from "./registration.ts";

export const VOUCHER_KIND = "guest-receipt";
export const VOUCHER_BYTES_MAX = 2048;

/** sage → guest, signed, over HTTP: what the committed log says about the guest, and about one of its submissions. */
export const voucherShape = struct({
  guest: nodeId,
  displayName: text(DISPLAY_NAME_CHARACTERS_MAX, DISPLAY_NAME),
  /** When it was signed. */
  at: integer(0, INSTANT_MAX),
  /** When the guest's individual window opened. */
  startedAt: nullable(integer(0, INSTANT_MAX)),
  /** Null in the voucher for the registration alone. */
  submission: nullable(receiptFact),
});
export type Voucher = ShapeOf<typeof voucherShape>;
