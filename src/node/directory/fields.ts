/** Signed messages as the fields of a JSON file. */
import { decodeMessage, encodeMessage, type SignedMessage } from "../../../protocol/model/signing.ts";

/** Base64 of the largest manifest, with room for its signature. */
const FIELD_CHARACTERS_MAX = 400 * 1024;

export function messageIn(field: unknown): SignedMessage | undefined {
  if (typeof field !== "string" || field.length > FIELD_CHARACTERS_MAX) return undefined;
  return decodeMessage(new Uint8Array(Buffer.from(field, "base64")));
}

export function base64(message: SignedMessage): string {
  return Buffer.from(encodeMessage(message)).toString("base64");
}
