/** Decides which rows of a list are people who are known already. Imports, grouping and `combine` all use this. */
import { nameKey } from "../../../../protocol/model/index.ts";
import { editDistance } from "../../../../protocol/model/nearest.ts";
import { cellsOfKind, compareIds, fingerprintOf, haveDifferentCodes, identifyingCells } from "./clues.ts";
import type { ListedRows } from "./listed.ts";

export interface Clues {
  readonly name: string;
  /** Each of these belongs to one person alone, such as a key or a whole login. */
  readonly keys: readonly string[];
  readonly listed?: ListedRows | undefined;
  readonly username?: string | undefined;
  /** The fingerprint of this person's row in the last list, if that is not the one in `listed`. */
  readonly lastRow?: string | undefined;
}

export interface Match<Known> {
  readonly known: Known;
  /** `order` is a guess, such as between namesakes whom nothing tells apart. */
  readonly by: "key" | "id" | "username" | "name" | "order";
}

/** A row has a match, or candidates that only a person can choose from. With neither, it is someone new. */
export interface Identity<Known> {
  readonly match: Match<Known> | undefined;
  readonly candidates: readonly Known[];
  /** The likeliest candidate, unless the row is probably someone new. No two rows have the same one. */
  readonly guess: Known | undefined;
}

/** Where a known person is, as seen from the list's class. */
export type Standing = "member" | "former" | "elsewhere";

interface Facts {
  readonly clues: Clues;
  readonly name: string;
  readonly row: string;
  readonly ids: ReadonlyMap<string, string>;
  readonly addresses: readonly string[];
}

interface Pair {
  readonly known: Facts;
  readonly row: Facts;
  readonly standing: Standing;
  readonly ids: ReturnType<typeof compareIds>;
  /** True if no other unmatched person or row has either name. */
  readonly isNameFree: boolean;
}

interface Rule {
  readonly by: Match<unknown>["by"];
  /** What the person and the row must have in common. */
  readonly same: (each: Facts) => readonly string[];
  readonly when?: (pair: Pair) => boolean;
}

/** Every class has someone with the ID 7. */
const longIds = ({ ids }: Pick<Facts, "ids">): readonly string[] =>
  [...ids.values()].filter((id) => !/^\d{1,2}$/.test(id));
const withName = ({ name }: Facts, values: Iterable<string>): readonly string[] =>
  Array.from(values, (value) => `${name}\n${value}`);

/**
 * Who is who (docs/reference/class-lists.md has the rules). Equal keys and unchanged rows are settled first. Then each
 * rule is tried on all rows before the next one, and counts only if it fits exactly one person and one row. No rule
 * ever joins two different IDs.
 */
const RULES: readonly Rule[] = [
  // The same name and ID.
  {
    by: "id",
    same: (each) => withName(each, each.ids.values()),
    when: ({ standing, row }) => standing !== "elsewhere" || longIds(row).length > 0,
  },
  // The same name and address in this class. An address alone is not enough, because siblings share one.
  { by: "id", same: (each) => withName(each, each.addresses), when: ({ standing }) => standing === "member" },
  // The same ID in this class, with a corrected spelling. If someone else has that spelling, twins have swapped IDs.
  {
    by: "id",
    same: longIds,
    when: ({ standing, known, row, isNameFree }) => standing === "member" && isNameFree && isAlike(known, row),
  },
  // The same name in this class.
  { by: "name", same: ({ name }) => [name], when: ({ standing, ids }) => standing === "member" && ids !== "unrelated" },
];

/** What makes a person a candidate for a row that no rule has settled, the strongest first. */
const HINTS: readonly (Omit<Rule, "by"> & { readonly isLikely: (pair: Pair) => boolean })[] = [
  { same: (each) => withName(each, each.addresses), when: ({ ids }) => ids !== "different", isLikely: () => true },
  {
    same: ({ name }) => [name],
    when: ({ standing, ids }) => standing !== "elsewhere" && ids !== "different",
    isLikely: () => true,
  },
  {
    same: ({ ids }) => [...ids.values()],
    when: (pair) => {
      // One ID agrees and another differs, which is worth a question only if the name agrees too.
      if (pair.ids === "different") return pair.known.name === pair.row.name;
      // Two classes may both count their pupils from 1.
      return pair.standing !== "elsewhere" || shareAWord(pair);
    },
    isLikely: (pair) => pair.ids === "same" && (isAlike(pair.known, pair.row) || hasNewSurname(pair)),
  },
  {
    same: ({ addresses, clues: { username } }) => (username ? [...addresses, nameKey(username)] : addresses),
    when: ({ standing, ids }) => standing !== "elsewhere" && ids !== "different",
    isLikely: ({ known, row }) => isAlike(known, row),
  },
  {
    same: ({ clues }) => [...cellsOfKind(clues.listed, "number").values()],
    when: ({ standing, ids, known, row }) => standing === "member" && ids !== "different" && isAlike(known, row),
    isLikely: () => true,
  },
];
/** A clue that more people share identifies none of them, and comparing them all would take quadratic time. */
const SHARERS_MAX = 100;

function factsOf(clues: Clues): Facts {
  const addresses = [...cellsOfKind(clues.listed, "address").values()];
  return {
    clues,
    name: plainNameOf(clues.name),
    row: clues.lastRow ?? fingerprintOf(clues),
    ids: cellsOfKind(clues.listed, "id"),
    addresses,
  };
}

const wordsOf = ({ name }: Pick<Facts, "name">): string[] =>
  name
    .normalize("NFKD")
    .replaceAll(/\p{M}/gu, "")
    .normalize("NFC")
    .split(/[ ,-]+/);

/** One letter apart, ignoring accents and the order of the words. In a very short name, that is another name. */
function isAlike(one: Facts, other: Facts): boolean {
  const [a, b] = [wordsOf(one), wordsOf(other)];
  return a.toSorted().join() === b.toSorted().join() || (one.name.length > 4 && editDistance(a.join(), b.join()) <= 1);
}

/** A shared surname is no such clue, because a sibling may have been given the wrong ID. */
function hasNewSurname({ known, row, isNameFree }: Pair): boolean {
  const [before, after] = [known, row].map((each) => wordsOf({ name: each.name.replace(/^[^,]*, ?/, "") })[0]);
  return isNameFree && before === after && haveSameId(known.clues.listed, row.clues.listed);
}

function shareAWord({ known, row }: Pair): boolean {
  return wordsOf(known).some((word) => wordsOf(row).includes(word)) || isAlike(known, row);
}

class Matching {
  readonly matches = new Map<Facts, Match<Facts>>();
  /** The people and the rows that are not matched yet. */
  readonly #people: Set<Facts>;
  readonly #rows: Set<Facts>;
  readonly #standingOf: (known: Facts, row: Facts) => Standing;

  constructor(people: readonly Facts[], rows: readonly Facts[], standingOf: (known: Facts, row: Facts) => Standing) {
    this.#people = new Set(people);
    this.#rows = new Set(rows);
    this.#standingOf = standingOf;
  }

  pairs({ same, when = () => true }: Omit<Rule, "by">): readonly Pair[] {
    const sharers = indexBy([...this.#people], same);
    const peopleByName = Map.groupBy(this.#people, ({ name }) => name);
    const rowNames = new Set(Array.from(this.#rows, ({ name }) => name));
    return [...this.#rows].flatMap((row) => {
      const isTaken = peopleByName.get(row.name)?.some((known) => this.#standingOf(known, row) === "member") === true;
      const people = new Set(same(row).flatMap((key) => sharers.get(key)?.slice(0, SHARERS_MAX) ?? []));
      return Array.from(people, (known) => ({
        known,
        row,
        standing: this.#standingOf(known, row),
        ids: compareIds(known.ids, row.ids),
        isNameFree: !isTaken && !rowNames.has(known.name),
      })).filter(when);
    });
  }

  settle(by: Rule["by"], pairs: readonly Pair[]): void {
    const rivals = Map.groupBy(pairs, ({ known }) => known);
    for (const [row, [pair, second]] of Map.groupBy(pairs, (each) => each.row))
      if (pair !== undefined && second === undefined && rivals.get(pair.known)?.length === 1)
        this.#join(row, pair.known, by);
  }

  /** Namesakes count as unchanged only together, because one may have got the other's username or roll number. */
  settleUnchanged(): void {
    const peopleByRow = Map.groupBy(this.#people, ({ row }) => row);
    const peopleByName = Map.groupBy(this.#people, ({ name }) => name);
    for (const [name, rows] of Map.groupBy(this.#rows, (each) => each.name)) {
      const found = new Map<Facts, Facts>();
      for (const row of rows) {
        const known = peopleByRow
          .get(row.row)
          ?.find((each) => !found.has(each) && this.#standingOf(each, row) === "member");
        if (known !== undefined && compareIds(known.ids, row.ids) !== "different") found.set(known, row);
      }
      const isMissing = (known: Facts): boolean =>
        !found.has(known) && rows.some((row) => this.#standingOf(known, row) === "member");
      if (found.size < rows.length || peopleByName.get(name)?.some(isMissing) === true) continue;
      const isGuess = new Set(rows.map(({ row }) => row)).size < rows.length;
      for (const [known, row] of found) this.#join(row, known, isGuess ? "order" : strongestClue(row));
    }
  }

  #join(row: Facts, known: Facts, by: Rule["by"]): void {
    this.matches.set(row, { known, by });
    this.#rows.delete(row);
    this.#people.delete(known);
  }
}

const strongestClue = ({ ids, addresses }: Facts): Rule["by"] => (ids.size + addresses.length > 0 ? "id" : "name");

/** All namesakes are left out together. Otherwise the last one would seem unambiguous, and get another's marks. */
function withoutDoubtfulNames(matching: Matching, pairs: readonly Pair[]): readonly Pair[] {
  const byId = matching.pairs({ same: longIds, when: ({ ids }) => ids === "same" });
  const contested = new Set(byId.flatMap(({ known, row }) => [known, row]));
  const isDoubtful = ({ known, row }: Pair): boolean => {
    // An ID points to someone else.
    if (contested.has(known) || contested.has(row)) return true;
    // They differ in a column that may hold IDs.
    return haveDifferentCodes(known.clues.listed, row.clues.listed);
  };
  const byName = Map.groupBy(pairs, ({ row }) => row.name);
  return [...byName.values()].filter((namesakes) => !namesakes.some(isDoubtful)).flat();
}

/** Returns an identity for each row, and never matches a person twice. */
export function identify<Known extends Clues, Row extends Clues>(
  people: readonly Known[],
  rows: readonly Row[],
  standingOf: (known: Known, row: Row) => Standing,
): readonly Identity<Known>[] {
  const rowFacts = rows.map(factsOf);
  const matching = new Matching(people.map(factsOf), rowFacts, (known, row) =>
    standingOf(known.clues as Known, row.clues as Row),
  );
  matching.settle("key", matching.pairs({ same: ({ clues }) => clues.keys }));
  matching.settleUnchanged();
  for (const rule of RULES) {
    const pairs = matching.pairs(rule).filter(({ ids }) => ids !== "different");
    matching.settle(rule.by, rule.by === "name" ? withoutDoubtfulNames(matching, pairs) : pairs);
  }
  // If a person's ID is on someone else's row, the column may have slipped, and their name is the better clue.
  const listedIds = new Set(rowFacts.flatMap(({ ids }) => [...ids.values()]));
  const slipped: (typeof HINTS)[number] = {
    same: ({ name }) => [name],
    when: ({ known, standing, ids }) =>
      standing === "member" && ids === "different" && [...known.ids.values()].some((id) => listedIds.has(id)),
    isLikely: () => true,
  };
  const hinted = [slipped, ...HINTS].flatMap((hint) =>
    matching.pairs(hint).map((pair) => ({ ...pair, isLikely: hint.isLikely(pair) })),
  );
  const guesses = new Map<Facts, Facts>();
  const guessed = new Set<Facts>();
  for (const { known, row, isLikely } of hinted) {
    if (!isLikely || guesses.has(row) || guessed.has(known)) continue;
    guesses.set(row, known);
    guessed.add(known);
  }
  const candidates = Map.groupBy(hinted, ({ row }) => row);
  return rowFacts.map((row) => {
    const match = matching.matches.get(row);
    return {
      match: match && { known: match.known.clues as Known, by: match.by },
      candidates: [...new Set(candidates.get(row)?.map(({ known }) => known.clues as Known))],
      guess: guesses.get(row)?.clues as Known | undefined,
    };
  });
}

/** For callers that cannot ask, and report their guesses. `isNear` says whether a name is enough, as within a class. */
export function matchPeople<Known extends Clues, Row extends Clues>(
  people: readonly Known[],
  rows: readonly Row[],
  isNear: (known: Known, row: Row) => boolean,
): readonly (Match<Known> | undefined)[] {
  const identities = identify(people, rows, (known, row) => (isNear(known, row) ? "member" : "elsewhere"));
  return identities.map(({ match, guess }, index) =>
    guess === undefined || haveDifferentIds(guess.listed, rows[index]?.listed) ? match : { known: guess, by: "order" },
  );
}

export function haveDifferentIds(one: ListedRows | undefined, other: ListedRows | undefined): boolean {
  return compareIds(cellsOfKind(one, "id"), cellsOfKind(other, "id")) === "different";
}

/** Short IDs do not count. */
export function haveSameId(one: ListedRows | undefined, other: ListedRows | undefined): boolean {
  const theirs = longIds({ ids: cellsOfKind(other, "id") });
  return longIds({ ids: cellsOfKind(one, "id") }).some((id) => theirs.includes(id));
}

/** The second Anna of a contest is called "Anna (2)". */
export function plainNameOf(name: string): string {
  return nameKey(name).replace(/ \(\d+\)$/, "");
}

type Named = Pick<Clues, "name"> & { readonly listed?: ListedRows | null | undefined };

/**
 * Returns a function that says which namesake someone is, such as "Student ID 0042". Its text is empty for everyone
 * else. Only IDs are used, because login cards show the text, and other columns may be private.
 */
export function namesakeLabeler(all: readonly Named[]): (person: Named) => string {
  const byName = indexBy(all, ({ name }) => [plainNameOf(name)]);
  return ({ name, listed }) => {
    const namesakes = byName.get(plainNameOf(name)) ?? [];
    const isDistinct = (cell: string): boolean =>
      namesakes.some((each) => !identifyingCells(each.listed).includes(cell));
    return namesakes.length > 1 ? (identifyingCells(listed).find(isDistinct) ?? "") : "";
  };
}

function indexBy<T>(all: readonly T[], keysOf: (each: T) => readonly string[]): Map<string, T[]> {
  const index = new Map<string, T[]>();
  for (const each of all) {
    for (const key of new Set(keysOf(each))) {
      const same = index.get(key) ?? [];
      if (same.push(each) === 1) index.set(key, same);
    }
  }
  return index;
}

/** A username with its password, as one of {@link Clues.keys}. */
export function loginKeysOf({
  username,
  password,
}: {
  readonly username: string;
  readonly password: string;
}): string[] {
  return username === "" || password === "" ? [] : [`${nameKey(username)}\n${password}`];
}
