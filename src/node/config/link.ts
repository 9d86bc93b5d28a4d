/** Reads a contestants' link as people paste it. */

export interface Link {
  /** The web server, with a reverse proxy's sub-path. */
  readonly address: string;
  /** The first digits of the contest's id. A page's address has too few of them to rely on, and gives null. */
  readonly contest: string | null;
  readonly token: string | null;
}

const TEXT_CHARACTERS_MAX = 16_000;
const URL_IN_TEXT = /https?:\/\/[^\s"'<>“”‘’]+/giu;
const CONTEST_IN_PATH = /^(.*?)\/c\/([\da-f]{12,})(?:\/|$)/i;
const LINK_DIGITS = 32;

/** Undefined if the text has no address of a contest's page. */
export function parseLink(text: string): Link | undefined {
  if (text.length > TEXT_CHARACTERS_MAX) return undefined;
  for (const [found] of text.matchAll(URL_IN_TEXT)) {
    const url = URL.parse(withoutClosingPunctuation(found));
    if (url === null) continue;
    const token = new URLSearchParams(url.hash.slice(1)).get("token");
    const [, base = "", digits] = CONTEST_IN_PATH.exec(url.pathname) ?? [];
    if (digits === undefined && token === null) continue;
    return { address: url.origin + base, contest: digits?.length === LINK_DIGITS ? digits.toLowerCase() : null, token };
  }
  return undefined;
}

/** People put brackets and full stops around what they send. The bracket that closes an IPv6 address stays. */
export function withoutClosingPunctuation(address: string): string {
  const bare = address.replace(/[.,;:!?)\]*]{1,9}$/, "");
  const ipv6 = /^(?:https?:\/\/)?\[[\da-f:.]+\]/i.exec(address)?.[0] ?? "";
  return bare.length < ipv6.length ? ipv6 : bare;
}
