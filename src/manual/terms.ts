/** Turns the manual's text and a reader's question into *terms*: the stems of the words that carry its meaning. */

const STOP_WORDS: ReadonlySet<string> = new Set(
  `a an and are as at be but by can do does for from how i if in is it its me my of on or our s so that the their there
   they this to we what when where which why will with you your
   about am any been could did doesn don had has have into should t than them then these those us via was were within
   would`.split(/\s+/),
);

/** Expressions whose words mean something else alone. */
const COMPOUNDS: readonly (readonly [pattern: RegExp, word: string])[] = [
  [/\btest[ -]?(?:case|data)s?\b/g, "test"],
  [/\bsign(?:s|ed|ing)?[ -]?up\b/g, "register"],
  [/\b(?:log(?:ged|ging)?|sign(?:s|ed|ing)?)[ -]in\b/g, "login"],
  [/\bscore board\b/g, "scoreboard"],
  [/\btime ?zones?\b/g, "timezone"],
  [/\bwhite[ -]?spaces?\b/g, "whitespace"],
];

/** Questions are full of these, as in "Is it possible to support …?". They are rare in the manual, yet say little. */
const FILLERS: ReadonlySet<string> = new Set(
  termsOf(`ability able allow enable feature handle help let need option please possible provide support unable use using
   want way`),
);

/** What other judges and their users call a thing. Each group has a word of the manual. */
const SYNONYMS: readonly (readonly string[])[] = [
  "contestant participant competitor user team",
  "pupil student",
  "organizer admin administrator supervisor manager",
  "teacher instructor",
  "assistant tutor",
  "problem task exercise",
  "homework assignment",
  "sample example",
  "checker validator comparator spj",
  "scoreboard leaderboard ranklist ranking standings board",
  "points score",
  "due deadline",
  "register registration",
  "login account username",
  "picture image figure",
  "source code",
  "announcement notice notification broadcast",
  "rejudge regrade reevaluate rerun replay",
  "delete remove",
  "edit modify change",
  "max maximum",
  "multiple several",
  "endless infinite",
  "mail email",
  "git github gitlab",
  "c++ cpp",
].map(termsOf);

/** The terms that a word of a question may have in the manual, and how much each counts. */
export type Meaning = ReadonlyMap<string, number>;

const WEIGHTS = { typed: 1, synonym: 0.8, filler: 0.25 } as const;

/** `term` is a term of a question. */
export function meaningOf(term: string): Meaning {
  const synonyms = SYNONYMS.find((group) => group.includes(term)) ?? [];
  const meaning = new Map<string, number>(synonyms.map((synonym) => [synonym, WEIGHTS.synonym]));
  return meaning.set(term, FILLERS.has(term) ? WEIGHTS.filler : WEIGHTS.typed);
}

/** "Wi-Fi" is found as "wifi" too, and "C++" is not "C". */
export function termsOf(text: string): readonly string[] {
  const joined = COMPOUNDS.reduce((rest, [pattern, word]) => rest.replaceAll(pattern, word), text.toLowerCase());
  const words = joined.match(/[\p{L}\p{N}]+(?:-[\p{L}\p{N}]+)*(?:\+\+)?/gu) ?? [];
  return words
    .flatMap((word) => (word.includes("-") ? [...word.split("-"), word.replaceAll("-", "")] : word))
    .filter((word) => !STOP_WORDS.has(word))
    .map(stemOf);
}

/** Removes the regular English endings, so that "submitting" finds "submits". */
function stemOf(word: string): string {
  return word
    .replace(/(?<=..)ie[sd]$/, "y")
    .replace(/(?<=..[^su])s$/, "")
    .replace(/(?<=...)(?:ing|ed|e)$/, "")
    .replace(/(?<=..)([b-df-hj-np-tv-z])\1$/, "$1");
}
