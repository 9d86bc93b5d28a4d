/** The keys of a browser's storage of which the owner's node keeps a copy. */

/** They apply to every contest. */
export const PREFERENCES: readonly string[] = [
  "theme",
  "language",
  "statement-language",
  "font-size",
  "key-bindings",
  "templates",
  "last-language",
  "question",
  "poster-line",
  "handed-out-address",
].map((name) => `dikast/${name}`);

const OF_A_CONTEST =
  /^dikast\/(?:draft|collected|versions|tests|input|language|stress|practice|questions-seen)\/([^/]+)/;

/** Undefined unless the key is that of a draft, a custom test or other work in one contest. */
export function contestOfKey(key: string): string | undefined {
  return OF_A_CONTEST.exec(key)?.[1];
}

export function isKeptFor(contest: string, key: string): boolean {
  return PREFERENCES.includes(key) || contestOfKey(key) === contest;
}
