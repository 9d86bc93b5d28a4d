/** One address serves many contests. These are the paths of their pages, for owners and guests alike. */

export const HOME_PATH = "/home";
/** Enough digits of an id to distinguish the contests of one machine. */
const KEY_DIGITS = 12;
const PLACE = /^\/(?:home|c\/[0-9a-f]{12})(?=\/|$)/;

export function contestPath(contest: string): string {
  return `/c/${contest.slice(0, KEY_DIGITS)}`;
}

/** Splits a URL's path into the home page's or a contest's path, which may be empty, and the rest. */
export function splitPath(pathname: string): readonly [place: string, rest: string] {
  const place = PLACE.exec(pathname)?.[0] ?? "";
  return [place, pathname.slice(place.length) || "/"];
}
