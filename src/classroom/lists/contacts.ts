/** Reads the cells that say how to reach someone by mail. */
import {
  addressKey,
  type ContactDetails,
  contactOf,
  EMAIL_CHARACTERS_MAX,
  readAddress,
  readLanguage,
} from "../rules/roster/index.ts";

/** Finds each address in "Ann Lee <ann@example.org>; mailto:bob@example.org". */
const SEPARATORS = /[\s,;<>"()，；、]+/;

function addressesIn(text: string): { readonly valid: readonly string[]; readonly isFaulty: boolean } {
  const words = text.normalize("NFKC").split(SEPARATORS);
  const read = words.filter((word) => word.includes("@")).map((word) => readAddress(word.replace(/^mailto:/i, "")));
  const valid = new Map(read.flatMap((address) => (address === undefined ? [] : [[addressKey(address), address]])));
  // "ann lee@example.org" would otherwise send Ann's password to someone else.
  const hasStrayWords = !text.includes("<") && words.some((word) => word !== "" && !word.includes("@"));
  if (hasStrayWords) return { valid: [], isFaulty: true };
  return { valid: [...valid.values()], isFaulty: read.includes(undefined) || (read.length === 0 && text !== "") };
}

/** `cells` has the cleaned texts of the address columns. A note never quotes them. */
export function contactIn(
  cells: { readonly emails: readonly string[]; readonly language: string; readonly unsubscribed: string | boolean },
  note: (text: string) => void,
): ContactDetails {
  const found = cells.emails.map(addressesIn);
  if (found.some(({ isFaulty }) => isFaulty)) note("an email address is invalid, so it is left out");
  const language = readLanguage(cells.language);
  if (language === undefined && cells.language !== "")
    note("there are no messages in this language, so it is left out");

  const addresses = found.flatMap(({ valid }) => valid);
  const declining = typeof cells.unsubscribed === "string" ? addressesIn(cells.unsubscribed).valid : [];
  const unsubscribed = (cells.unsubscribed === true ? addresses : declining).map(addressKey);
  return contactOf({ email: emailOf(addresses, note), language, unsubscribed });
}

/** The addresses as one field, each once. */
export function emailOf(addresses: readonly string[], note: (text: string) => void): string {
  const distinct = [...new Map(addresses.map((address) => [addressKey(address), address])).values()];
  const all = distinct.join(", ");
  if (all.length <= EMAIL_CHARACTERS_MAX) return all;
  note(`only the addresses that fit into ${EMAIL_CHARACTERS_MAX} characters are kept`);
  return all.slice(0, all.lastIndexOf(", ", EMAIL_CHARACTERS_MAX));
}
