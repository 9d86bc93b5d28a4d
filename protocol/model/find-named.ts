/** Finds the one team or machine that a person means. Commands act on the result, so it never guesses. */
import { nameKey } from "./messages/registration.ts";
import { nearestOf } from "./nearest.ts";

export interface Named {
  readonly id: string;
  readonly name: string;
  readonly username?: string | null | undefined;
}

export interface Lookup {
  /** What is searched for, such as "team". */
  readonly noun: string;
  /** Also accepts a part of only one name. This is not for commands that remove or trust someone. */
  readonly allowsPart?: true;
  readonly refuse: (code: "DIKAST_NOT_FOUND" | "DIKAST_AMBIGUOUS", message: string) => Error;
}

/** A shorter suffix would often match an id by chance. */
const SUFFIX_CHARACTERS_MIN = 4;
const LISTED_MAX = 5;

/** Matches a name or username in any letter case, an id, or the end of an id. @throws what `refuse` returns */
export function findNamed<T extends Named>(all: readonly T[], text: string, { noun, allowsPart, refuse }: Lookup): T {
  const key = nameKey(text).trim();
  const suffix = text.trim().replace(/^…/, "");
  const hasId = ({ id }: T): boolean => suffix.length >= SUFFIX_CHARACTERS_MIN && id.endsWith(suffix);
  const hasName = ({ name, username }: T): boolean => [name, username].some((each) => each && nameKey(each) === key);
  const containing = all.filter(({ name }) => containsPart(nameKey(name), key));
  const exact = all.filter((each) => hasName(each) || hasId(each));
  const found = exact.length === 0 && allowsPart && /\p{L}.*\p{L}/u.test(key) ? containing : exact;
  const only = found.length === 1 ? found[0] : found.find(({ id }) => id === suffix);
  if (only !== undefined) return only;
  const listed = found.slice(0, LISTED_MAX).map(({ name, id, username }) => {
    // Typing the same word again would not help.
    const alternative = username && nameKey(username) !== key ? ` or ${username}` : "";
    return `${name} (…${id.slice(-8)}${alternative})`;
  });
  if (found.length > 1)
    throw refuse("DIKAST_AMBIGUOUS", `"${text}" matches ${found.length} ${noun}s; use an id: ${listed.join(", ")}`);
  const names = (containing.length > 0 ? containing : all).map(({ name }) => name);
  const near = containing.length > 0 ? names.slice(0, LISTED_MAX).join('" or "') : nearestOf(text, names);
  throw refuse("DIKAST_NOT_FOUND", `there is no ${noun} "${text}"${near ? `; did you mean "${near}"?` : ""}`);
}

/** A number is never cut, so "table 1" is not a part of "table 12". */
function containsPart(name: string, part: string): boolean {
  return name.replaceAll(/\d+/g, "<$&>").includes(part.replaceAll(/\d+/g, "<$&>"));
}
