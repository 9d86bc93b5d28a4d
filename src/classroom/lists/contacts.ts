/**
 * Reads the cells that say how to reach someone by mail.
 *
 * The cells are from one row of an imported list of people. `note` tells the organizer what was left out of it.
 */
import {
  addressKey,
  type ContactDetails,
  contactOf,
  EMAIL_CHARACTERS_MAX,
  readAddress,
  readLanguage,
} from "../rules/roster/index.ts";

export const INVALID_ADDRESS = "an email address is invalid, so it is left out";
/** Finds each address in "Ann Lee <ann@example.org>; mailto:bob@example.org". */
const SEPARATORS = /[\s,;<>"()，；、]+/;

/** `isFaulty` is true if the text has something that is not a valid address. */
function addressesIn(text: string): { readonly valid: readonly string[]; readonly isFaulty: boolean } {
  const words = text.normalize("NFKC").split(SEPARATORS);
  const parsed = words.filter((word) => word.includes("@")).map((word) => readAddress(word.replace(/^mailto:/i, "")));
  const valid = new Map(parsed.flatMap((address) => (address === undefined ? [] : [[addressKey(address), address]])));
  // "ann lee@example.org" would otherwise send Ann's password to someone else.
  const hasStrayWords = !text.includes("<") && words.some((word) => word !== "" && !word.includes("@"));
  if (hasStrayWords) return { valid: [], isFaulty: true };
  return { valid: [...valid.values()], isFaulty: parsed.includes(undefined) || (parsed.length === 0 && text !== "") };
}

/** `cells` has the cleaned texts of the address columns. A note never quotes them. */
export function contactIn(
  cells: { readonly emails: readonly string[]; readonly language: string; readonly unsubscribed: string | boolean },
  note: (text: string) => void,
): ContactDetails {
  const parsedCells = cells.emails.map(addressesIn);
  if (parsedCells.some(({ isFaulty }) => isFaulty)) note(INVALID_ADDRESS);
  const language = readLanguage(cells.language);
  if (language === undefined && cells.language !== "")
    note("there are no messages in this language, so it is left out");

  // `unsubscribed` either lists the addresses that get no announcements, or is true for all of them.
  const addresses = parsedCells.flatMap(({ valid }) => valid);
  const declining = typeof cells.unsubscribed === "string" ? addressesIn(cells.unsubscribed).valid : [];
  const unsubscribed = (cells.unsubscribed === true ? addresses : declining).map(addressKey);
  return contactOf({ email: emailOf(addresses, note), language, unsubscribed });
}

/** The addresses as one field, each once. */
export function emailOf(addresses: readonly string[], note: (text: string) => void): string {
  const distinct = [...new Map(addresses.map((address) => [addressKey(address), address])).values()];
  const joined = distinct.join(", ");
  if (joined.length <= EMAIL_CHARACTERS_MAX) return joined;
  note(`only the addresses that fit into ${EMAIL_CHARACTERS_MAX} characters are kept`);
  return joined.slice(0, joined.lastIndexOf(", ", EMAIL_CHARACTERS_MAX));
}
