/** Names, usernames and divisions: when two are the same, and how one is made. */
import { DISPLAY_NAME_CHARACTERS_MAX, lookAlikeKeys, nameKey } from "../../../protocol/model/index.ts";

const GENERATED_USERNAME_MAX = 20;
/** A long name loses its end to make room for the number. */
const KEPT_CHARACTERS = DISPLAY_NAME_CHARACTERS_MAX - " (1000) ".length;

/** Equal for a team and any name that it {@link isCalled}. */
export function baseNameOf(name: string): string {
  return nameKey(name)
    .replaceAll(/ \(\d+\)/g, "")
    .slice(0, KEPT_CHARACTERS)
    .trimEnd();
}

/** Whether a team got its name from this one. The second team of a name is called "Anna (2)". */
export function isCalled(team: string, name: string): boolean {
  const [own, wanted] = [nameKey(team), nameKey(name)];
  const stem = own.replace(/ \(\d+\)$/, "");
  return (
    own === wanted || stem === wanted || (stem !== own && stem.length >= KEPT_CHARACTERS && wanted.startsWith(stem))
  );
}

type WithDivision = { readonly division?: string | undefined };

/**
 * "Companies" and "companies" are one division, but the ranking compares names exactly. The returned function gives a
 * division the spelling that it has among `teams`, or else the first that the function has seen.
 */
export function divisionSpeller(teams: readonly WithDivision[]): <Team extends WithDivision>(team: Team) => Team {
  const spellings = new Map(teams.map(({ division = "" }) => [nameKey(division), division]));
  return (team) => {
    if (!team.division) return team;
    const key = nameKey(team.division);
    const division = spellings.get(key) ?? team.division;
    spellings.set(key, division);
    return { ...team, division };
  };
}

/** Maps each name to another one that looks the same. */
export function lookAlikesAmong(names: readonly string[]): ReadonlyMap<string, string> {
  const first = new Map<string, string>();
  const alike = new Map<string, string>();
  for (const name of names) {
    for (const key of lookAlikeKeys(name)) {
      const other = first.get(key);
      if (other === undefined) first.set(key, name);
      else alike.set(name, other).set(other, name);
    }
  }
  return alike;
}

const LATIN: Readonly<Record<string, string>> = { ß: "ss", æ: "ae", œ: "oe", ø: "o", ł: "l", đ: "d", ı: "i", þ: "th" };

/** A long name loses its middle words, and then all but the initial of the first. Only a single word is ever cut. */
function shortened(words: readonly string[]): string {
  const [first = "", last = ""] = [words[0], words.at(-1)];
  const forms = words.length < 2 ? [words] : [words, [first, last], [first.charAt(0), last], [last]];
  const fitting = forms.map((each) => each.join(".")).find(({ length }) => length <= GENERATED_USERNAME_MAX);
  return fitting ?? last.slice(0, GENERATED_USERNAME_MAX);
}

/** `Zoë Müller` becomes `zoe.muller`. A name in another script gets `team1`, which any keyboard can type. */
export function newUsername(
  name: string,
  taken: { has(username: string): boolean; add(username: string): unknown },
  counts: Map<string, number>,
): string {
  const letters = name
    .toLowerCase()
    .normalize("NFKD")
    .replaceAll(/[\p{M}'’]/gu, "");
  const words =
    Array.from(letters, (letter) => LATIN[letter] ?? letter)
      .join("")
      .match(/[a-z\d]+/g) ?? [];
  const base = shortened(words);
  const isUsable = /[a-z]/.test(base);
  let username = isUsable ? base : "team1";
  const stem = isUsable ? base : "team";
  // Counting from the start for each of thousands of names would take minutes.
  let count = counts.get(stem) ?? 2;
  for (; taken.has(username); count += 1) username = `${stem}${count}`;
  counts.set(stem, count);
  taken.add(username);
  return username;
}
