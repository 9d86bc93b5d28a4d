/** Recognizes the column headings of class lists. */
import {
  columnOfField,
  FIELD_NAMES,
  FIELDS,
  isAssignment,
  kindOfColumn,
  type RosterColumn,
} from "../rules/roster/index.ts";
import {
  ADDRESS_WORDS,
  ADULT_WORDS,
  CONTESTANT_WORDS,
  FILLER_WORDS,
  type Heading,
  HEADING_WORDS,
  WORDS_WITH_ACCENTS,
} from "./heading-words.ts";

export const HEADING_CHARACTERS_MAX = 100;
/** In a heading of several words, the first of these decides: "Team member's email" is an address. */
const BY_PRIORITY: readonly Heading[] = [
  "language",
  "unsubscribed",
  "external-id",
  "icpc-id",
  "label",
  "seat",
  "room",
  "email",
  "role",
  "password",
  "username",
  "preferred-name",
  "middle-name",
  "last-name",
  "first-name",
  "country",
  "organization",
  "category",
  "division",
  "members",
  "person",
  "team",
  "name",
];

const BY_TEXT: ReadonlyMap<string, Heading> = new Map([
  ...Object.entries(HEADING_WORDS).flatMap(([heading, texts]) =>
    texts.split(/\s+/).map((text) => [keyOf(text), heading as Heading] as const),
  ),
  ...FIELD_NAMES.map((name) => [keyOf(FIELDS[name].heading), columnOfField(name)] as const),
]);
const FILLERS = keysOf(FILLER_WORDS);
const ADDRESS_FILLERS = keysOf(ADDRESS_WORDS);
const ADULTS = keysOf(ADULT_WORDS);
const CONTESTANTS = keysOf(CONTESTANT_WORDS);
const NAMES: ReadonlySet<Heading | undefined> = new Set(["name", "person", "first-name", "last-name", "members"]);

const BRACKETS = /\([^()]*\)|\[[^[\]]*\]|（[^（）]*）|【[^【】]*】/g;
/** A remark in brackets with more words is an instruction from a form. */
const LABEL_WORDS_MAX = 3;
const WORD = /\p{Lu}?[^\P{L}\p{Lu}][\p{Ll}\p{Lo}\p{M}]*|\p{Lu}+/gu;
/** Chinese and Japanese have no spaces, so the words about addresses are searched for. */
const UNSPACED_WORD = new RegExp(
  `(${`${HEADING_WORDS.email} ${ADDRESS_WORDS} ${ADULT_WORDS}`.match(/[\p{scx=Han}\p{scx=Hira}\p{scx=Kana}]+/gu)?.join("|")})`,
);

function keysOf(words: string): ReadonlySet<string> {
  return new Set(words.split(/\s+/).map(keyOf));
}

function wordsOf(text: string): readonly string[] {
  return text.split(UNSPACED_WORD).flatMap((part, index) => (index % 2 === 1 ? [part] : (part.match(WORD) ?? [])));
}

function keyOf(text: string): string {
  const letters = text.toLowerCase().replaceAll(/[^\p{L}\p{M}]/gu, "");
  // Without a Turkish locale, the capitals of "adı" have no way back.
  if (text === "ADI") return "adı";
  if (WORDS_WITH_ACCENTS.has(letters)) return letters;
  return letters.normalize("NFKD").replaceAll(/\P{L}/gu, "").replaceAll("ı", "i");
}

/** `Member 2 (optional)` and `member` are the same heading. Undefined if the text is not known. */
export function headingOf(cell: string): Heading | undefined {
  if (isAssignment(cell)) return undefined;
  // Only letters count below, so "Student #" would be a name.
  if (cell.endsWith("#") && kindOfColumn(cell) === "id") return "other";
  const whole = cell.slice(0, HEADING_CHARACTERS_MAX).normalize("NFC");
  const text = whole.replaceAll(BRACKETS, "");
  const heading = BY_TEXT.get(keyOf(text)) ?? headingOfWords(wordsOf(text));
  const remarks = whole.match(BRACKETS) ?? [];
  if (heading === "email" && remarks.some(mayNameAnotherOwner)) return "other";
  return heading !== undefined && remarks.some(namesAdult) ? "other" : heading;
}

function firstWordsOf(text: string): readonly string[] {
  return wordsOf(text.slice(0, HEADING_CHARACTERS_MAX).normalize("NFC"));
}

/** The word that names an adult, such as "Parent" in "Parent details". */
export function adultIn(text: string): string | undefined {
  return firstWordsOf(text).find((word) => ADULTS.has(keyOf(word)));
}

/** Whether the heading says whose column it is, as "Member 1" and "Student email" do. */
export function namesContestant(heading: string): boolean {
  return adultIn(heading) === undefined && firstWordsOf(heading).some((word) => CONTESTANTS.has(keyOf(word)));
}

/**
 * The columns of addresses that may be an adult's, each with the text that suggests it. Their headings name no owner,
 * and either the last person before them is an adult, or the text above them mentions one.
 */
export function doubtfulAddresses(cells: readonly string[], groups: readonly string[]): ReadonlyMap<number, string> {
  const doubtful = new Map<number, string>();
  let adultBefore: string | undefined;
  for (const [index, cell] of cells.entries()) {
    const heading = headingOf(cell);
    if (NAMES.has(heading)) adultBefore = undefined;
    else if (adultIn(cell) !== undefined) adultBefore = cell;
    if (heading !== "email" || namesContestant(cell)) continue;
    const group = groups[index] ?? "";
    const cause = adultIn(group) === undefined ? adultBefore : group;
    if (cause !== undefined) doubtful.set(index, cause);
  }
  return doubtful;
}

/** Whether the text says no more than "Parent" or "of the coach". */
export function namesAdult(text: string): boolean {
  const words = firstWordsOf(text).map(keyOf);
  return words.some((word) => ADULTS.has(word)) && words.every((word) => ADULTS.has(word) || FILLERS.has(word));
}

/** An address gets the pupil's password, so a label that is not understood counts too: "Email (grandma)". */
function mayNameAnotherOwner(remark: string): boolean {
  const words = wordsOf(remark).map(keyOf);
  if (words.some((word) => ADULTS.has(word))) return true;
  return words.length <= LABEL_WORDS_MAX && !words.every(isHarmless);
}

function isHarmless(word: string): boolean {
  return FILLERS.has(word) || ADDRESS_FILLERS.has(word) || (BY_TEXT.get(word) ?? "other") !== "other";
}

function headingOfWords(words: readonly string[]): Heading | undefined {
  const pairAt = (at: number): Heading | undefined =>
    at + 1 < words.length ? BY_TEXT.get(keyOf(`${words[at]}${words[at + 1]}`)) : undefined;
  const isAddress = words.some((word, at) => BY_TEXT.get(keyOf(word)) === "email" || pairAt(at) === "email");
  if (isAddress && words.some((word) => ADULTS.has(keyOf(word)))) return "other";

  const found = new Set<Heading>();
  for (let at = 0; at < words.length; at += 1) {
    const pair = pairAt(at);
    const word = keyOf(words[at] ?? "");
    if (isAddress && pair === undefined && ADDRESS_FILLERS.has(word)) continue;
    // "First member" is not a first name, but "First and last name" has one.
    const isOrdinal = pair === undefined && word === "first" && !words.some((each) => /^(?:last|surname)/i.test(each));
    const heading = isOrdinal ? undefined : (pair ?? BY_TEXT.get(word));
    if (heading !== undefined) found.add(heading);
    else if (!isOrdinal && !FILLERS.has(word)) return undefined;
    if (pair !== undefined) at += 1;
  }
  // "Parent's seat" is no one's seat. A field that has no priority is more specific than any name.
  const heading = found.has("other")
    ? "other"
    : [...found].sort((a, b) => BY_PRIORITY.indexOf(a) - BY_PRIORITY.indexOf(b))[0];
  const parts = (["first-name", "preferred-name", "last-name", "name"] as const).filter((part) => found.has(part));
  // "Name, Vorname" is one column with both.
  return parts.length > 1 && parts.some((part) => part === heading) ? "person" : heading;
}

export function countHeadings(cells: readonly string[]): number {
  return cells.filter((cell) => headingOf(cell) !== undefined).length;
}

/** `groups` has the text above each heading. */
export function columnsOfHeadings(cells: readonly string[], groups: readonly string[] = []): readonly RosterColumn[] {
  // In a grade book from Canvas, an assignment can have a short id. Elsewhere, "Name (2)" is a second member.
  const lastOwn = cells.includes("ID") && cells.includes("SIS Login ID") ? cells.indexOf("Section") : -1;
  const doubtful = doubtfulAddresses(cells, groups);
  const headings = cells.map((cell, index) =>
    doubtful.has(index) || (lastOwn >= 0 && index > lastOwn && /\(\d+\)$/.test(cell)) ? undefined : headingOf(cell),
  );
  const has = (heading: Heading): boolean => headings.includes(heading);
  const hasFirstName = has("first-name") || (has("preferred-name") && !has("last-name"));
  const columnOf = (heading: Heading | undefined): RosterColumn => {
    if (heading === undefined || heading === "other" || heading === "role") return "ignore";
    // A username is printed on a card and typed on a phone, so a short generated one beats an address.
    if (heading === "email") return has("password") && !has("username") ? "username" : "email";
    if (heading === "middle-name") return hasFirstName || has("last-name") ? "first-name" : "ignore";
    if (heading === "preferred-name")
      return has("first-name") || has("person") || (has("name") && has("last-name")) ? "ignore" : "first-name";
    if (heading !== "name") return heading;
    if (hasFirstName !== has("last-name")) return hasFirstName ? "last-name" : "first-name";
    return has("members") && !has("team") ? "team" : "person";
  };
  const columns = headings.map(columnOf);
  const isSplit = columns.includes("first-name") && columns.includes("last-name");
  // "Student name" above one half of a name and "Surname" above the other.
  const half = columns.findIndex((column) => column === "first-name" || column === "last-name");
  if (!isSplit && half >= 0 && columns.filter((column) => column === "person").length === 1)
    return distinct(
      columns.with(columns.indexOf("person"), columns[half] === "last-name" ? "first-name" : "last-name"),
    );
  return distinct(columns.map((column) => (isSplit && column === "person" ? "ignore" : column)));
}

/** Only people, the parts of their names and their addresses can have several columns. */
function distinct(columns: readonly RosterColumn[]): readonly RosterColumn[] {
  const canRepeat = new Set<RosterColumn>(["person", "first-name", "last-name", "members", "email"]);
  return columns.map((column, index) =>
    canRepeat.has(column) || columns.indexOf(column) === index ? column : "ignore",
  );
}
