/** Validates the settings for a reverse proxy: `--guests-url`, `--jury-url` and `--trusted-proxies`. */
import { PAGE_ADDRESS, PAGE_CHARACTERS_MAX } from "../../../protocol/model/limits.ts";
import { AddressRanges } from "../../../system/platform/index.ts";

/** The server's own folders. A proxy may or may not remove the sub-path, so these would be ambiguous. */
const RESERVED = /^\/(?:guest|assets|files)(?:\/|$)/;

/** Returns the URL without a trailing slash, or undefined if it is invalid. */
export function readGuestsUrl(text: string): string | undefined {
  if (text === "") return "";
  const url = URL.parse(text);
  if (url === null || RESERVED.test(url.pathname)) return undefined;
  const address = url.href.replace(/\/$/, "");
  return PAGE_ADDRESS.test(address) && address.length <= PAGE_CHARACTERS_MAX ? address : undefined;
}

export function readOrigin(text: string): string | undefined {
  const address = readGuestsUrl(text);
  return address === "" || address === URL.parse(text)?.origin ? address : undefined;
}

export function readProxies(text: string): string | undefined {
  if (text === "none") return text;
  const ranges = new AddressRanges(text);
  return ranges.invalid === undefined ? ranges.text : undefined;
}
