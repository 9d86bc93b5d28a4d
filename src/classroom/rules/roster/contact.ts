/** How the organizers reach a person by mail. It never goes into the log. Absent or empty means "none". */
import { filledFieldsOf, type SomeDetails } from "./fields.ts";

export type ContactDetails = Pick<SomeDetails, "email" | "language" | "unsubscribed">;

/** RFC 5321 (4.5.3.1) allows 64 bytes before the @, and 256 for the address with its angle brackets. */
const LOCAL_CHARACTERS_MAX = 64;
export const ADDRESS_CHARACTERS_MAX = 254;
/** One part of the name before the @, without ! and %, which some servers read as a route to another mailbox. */
const ATOM = "[\\w#$&'*+/=?^`{|}~-]+";
/** One part of a domain name, of up to 63 characters. */
const LABEL = "[\\p{L}\\p{N}](?:[\\p{L}\\p{M}\\p{N}-]{0,61}[\\p{L}\\p{M}\\p{N}])?";
const ADDRESS = new RegExp(`^(${ATOM}(?:\\.${ATOM})*)@((?:${LABEL}\\.)+${LABEL})$`, "u");

/** Returns the address with its domain in lower case, or undefined unless the text is exactly one address. */
export function readAddress(text: string): string | undefined {
  // A domain is looked up in this form, in which a "letter" such as ⑴ has become punctuation.
  const normalized = text.normalize("NFKC").trim();
  // Some servers decode `=?utf-8?q?ann?=@example.org` (RFC 2047), which would give one mailbox any number of spellings.
  if (normalized.length > ADDRESS_CHARACTERS_MAX || normalized.includes("=?")) return undefined;
  const [, local, domain] = ADDRESS.exec(normalized) ?? [];
  if (local === undefined || domain === undefined || local.length > LOCAL_CHARACTERS_MAX) return undefined;
  return `${local}@${domain.toLowerCase()}`;
}

/** Equal for two spellings of one mailbox. In practice, no provider tells letter cases apart. */
export function addressKey(address: string): string {
  return address.toLowerCase();
}

export function addressesOf({ email }: ContactDetails): readonly string[] {
  return email ? email.split(", ") : [];
}

/** Only the fields that have a value. */
export function contactOf(contact: ContactDetails): ContactDetails {
  return filledFieldsOf(contact, ["email", "language", "unsubscribed"]);
}

/** The languages of messages, each with its own name and then others that lists use. */
const LANGUAGE_NAMES = {
  en: ["English", "Englisch", "Inglés", "Anglais", "Inglês"],
  de: ["Deutsch", "German", "Alemán", "Allemand", "Alemão"],
  es: ["Español", "Spanish", "Spanisch", "Espagnol", "Espanhol", "Castellano"],
  fr: ["Français", "French", "Französisch", "Francés", "Francês"],
  pt: ["Português", "Portuguese", "Portugiesisch", "Portugués", "Portugais"],
  ru: ["Русский", "Russian", "Russisch", "Ruso", "Russe", "Russo"],
  zh: ["中文", "Chinese", "Chinesisch", "Chino", "Chinois", "Chinês"],
  ja: ["日本語", "Japanese", "Japanisch", "Japonés", "Japonais", "Japonês"],
} as const;
export type MailLanguage = keyof typeof LANGUAGE_NAMES;
export const MAIL_LANGUAGES = Object.keys(LANGUAGE_NAMES) as readonly MailLanguage[];

/** Reads `pt`, `pt-BR` or "Portuguese". Undefined if there are no messages in that language. */
export function readLanguage(text: string): MailLanguage | undefined {
  const word = text.replace(/[-_ (].*/, "").toLowerCase();
  return MAIL_LANGUAGES.find(
    (code) => code === word || LANGUAGE_NAMES[code].some((name) => name.toLowerCase() === word),
  );
}
