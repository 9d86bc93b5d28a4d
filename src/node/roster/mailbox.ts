/** Which addresses count as one, so that no one gets more accounts or messages by spelling hers in another way. */
import { domainToASCII } from "node:url";

const GMAIL: ReadonlySet<string> = new Set(["gmail.com", "googlemail.com"]);

/** Ignores letter case, a tag after a plus sign, and the dots that Gmail ignores. */
export function mailboxOf(address: string): string {
  const at = address.lastIndexOf("@");
  const local = address
    .slice(0, at)
    .toLowerCase()
    .replace(/(?<=.)\+.*/, "");
  const domain = domainToASCII(address.slice(at + 1)) || address.slice(at + 1);
  return GMAIL.has(domain) ? `${local.replaceAll(".", "")}@gmail.com` : `${local}@${domain}`;
}
