/** Searches the library. A reply has counts and one page of rows, so its size does not depend on the library's. */
import { nameKey } from "../../protocol/model/index.ts";
import { DIFFICULTIES, type Difficulty, type LibraryPage, type LibraryRow } from "../api/views/index.ts";
import { type Appearance, appearancesOf, problemsInUse } from "../classroom/bank/index.ts";
import { membersOf, peopleOf, type Registry } from "../classroom/store/index.ts";
import type { LibraryProblem, Shelf } from "./library.ts";

const TOPICS_SHOWN_MAX = 200;
const USES_SHOWN_MAX = 3;

export interface LibraryQuery {
  /** Each word must occur in the title, a topic, the difficulty, or the name of a contest or a list that has it. */
  readonly search?: string | undefined;
  readonly topic?: string | undefined;
  readonly difficulty?: Difficulty | null | undefined;
  readonly isUnseen?: boolean | undefined;
  /** Only these ids, in this order. */
  readonly among?: readonly string[] | undefined;
  readonly order?: "name" | "difficulty" | undefined;
  readonly offset?: number | undefined;
  readonly count: number;
}

/** Says whether the people in question were in the audience of a class or club. Null is an open contest. */
export type Audience = (group: string | null) => boolean;

export const EVERYONE: Audience = () => true;

/** A club's members may have seen what was given to any class or club that one of them is in. */
export function audienceOf(registry: Registry, club: string): Audience {
  const overlaps = new Map<string, boolean>();
  let members: ReadonlySet<string> | undefined;
  return (group) => {
    if (group === null || group === club || !registry.classes.has(group)) return true;
    const own = (members ??= new Set(membersOf(registry, club).map(({ id }) => id)));
    if (!overlaps.has(group))
      overlaps.set(
        group,
        peopleOf(registry, group).some(({ id }) => own.has(id)),
      );
    return overlaps.get(group) === true;
  };
}

interface Entry {
  readonly problem: LibraryProblem;
  /** The latest first. */
  readonly appearances: readonly Appearance[];
  readonly text: string;
}

const indexes = new WeakMap<Shelf, ReadonlyMap<string, Entry>>();

function indexOf(shelf: Shelf): ReadonlyMap<string, Entry> {
  const entryOf = (problem: LibraryProblem): [string, Entry] => {
    const appearances = appearancesOf(shelf.bank, problem).toSorted((a, b) => b.at - a.at || 0);
    const places = [...problem.drafts, ...appearances.map(({ use }) => use?.name)];
    const text = searchKey([problem.name, ...problem.topics, problem.difficulty, ...places].join("\n"));
    return [problem.id, { problem, appearances, text }];
  };
  const index = indexes.get(shelf) ?? new Map(shelf.problems.map(entryOf));
  indexes.set(shelf, index);
  return index;
}

function searchKey(text: string): string {
  return nameKey(text)
    .normalize("NFD")
    .replaceAll(/[\u0300-\u036f]/g, "");
}

export function searchLibrary(shelf: Shelf, query: LibraryQuery, audience: Audience): LibraryPage {
  const { search = "", topic = "", difficulty = null, isUnseen = false, among, offset = 0, count } = query;
  const index = indexOf(shelf);
  const isSeen = ({ appearances }: Entry): boolean =>
    appearances.some(({ use, group }) => use?.type !== "planned" && audience(group));
  // Packages say both "graph" and "graphs".
  const words = searchKey(search)
    .split(" ")
    .map((word) => word.replace(/(?<=\p{L}{3})s$/u, ""));
  const candidates = (among?.flatMap((id) => index.get(id) ?? []) ?? [...index.values()]).filter(
    (entry) =>
      words.every((word) => entry.text.includes(word)) &&
      (difficulty === null || entry.problem.difficulty === difficulty) &&
      !(isUnseen && isSeen(entry)),
  );
  const matching = candidates.filter(({ problem }) => topic === "" || problem.topics.includes(nameKey(topic)));
  if (query.order === "difficulty") matching.sort((a, b) => rankOf(a) - rankOf(b));

  const inUse = problemsInUse(shelf.bank);
  const rows = matching.slice(offset, offset + count).map((entry): LibraryRow => {
    const { id, directory, name, topics, isInBank } = entry.problem;
    const uses = usesOf(entry);
    return {
      id,
      directory,
      name,
      topics,
      difficulty: entry.problem.difficulty,
      uses: uses.slice(0, USES_SHOWN_MAX),
      useCount: uses.length,
      isSeen: isSeen(entry),
      hasKnownTests: entry.appearances.some(({ how }) => how !== undefined),
      isRemovable: isInBank && !inUse.has(id),
    };
  });
  return { total: index.size, matching: matching.length, rows, topics: topicCounts(candidates) };
}

function rankOf({ problem: { difficulty } }: Entry): number {
  return difficulty === null ? DIFFICULTIES.length : DIFFICULTIES.indexOf(difficulty);
}

function usesOf({ problem, appearances }: Entry): LibraryRow["uses"] {
  const drafts = problem.drafts.map((name) => ({ type: "planned" as const, name }));
  // The versions of a contest's problem share one `use`.
  return [...drafts, ...new Set(appearances.flatMap(({ use }) => use ?? []))];
}

function topicCounts(entries: readonly Entry[]): LibraryPage["topics"] {
  const counts = new Map<string, number>();
  for (const { problem } of entries)
    for (const topic of problem.topics) counts.set(topic, (counts.get(topic) ?? 0) + 1);
  return Array.from(counts, ([topic, count]) => ({ topic, count }))
    .sort((a, b) => b.count - a.count)
    .slice(0, TOPICS_SHOWN_MAX)
    .sort((a, b) => a.topic.localeCompare(b.topic, "en"));
}
