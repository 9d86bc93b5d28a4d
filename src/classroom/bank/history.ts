/** The one place that decides who has seen a problem, and whether its tests are still secret. */
import type { KnownTests, ProblemUse } from "../../api/views/index.ts";
import { givenOutOf } from "./contests.ts";
import type { Bank } from "./file.ts";
import { type Fingerprint, TestIndex } from "./summary.ts";

/** A problem in a contest, on a practice list, or in a member's hands. */
export interface Appearance extends Fingerprint {
  /** Undefined for practice that no list names. */
  readonly use: ProblemUse | undefined;
  readonly contest?: string;
  /** The id of the class or club. Null for a contest that anyone could join. */
  readonly group: string | null;
  readonly at: number;
  /** How its tests got out, if they did. */
  readonly how: KnownTests["how"] | undefined;
}

const indexes = new WeakMap<Bank, TestIndex<Appearance>>();

/** Goes by the tests' content, so it also finds a problem that was renamed or has got more tests. */
export function appearancesOf(bank: Bank, problem: Fingerprint): readonly Appearance[] {
  const index = indexes.get(bank) ?? new TestIndex(allAppearances(bank));
  indexes.set(bank, index);
  return index.relatedTo(problem);
}

function* allAppearances({ problems, contests, lists, sent }: Bank): Generator<Appearance> {
  for (const hosted of contests.values()) {
    const { contest, group, startsAt } = hosted;
    const use = { type: startsAt === null ? "planned" : "held", name: hosted.name } as const;
    for (const { name, tests, problem } of hosted.problems)
      yield { name, tests, use, contest, group, at: startsAt ?? Infinity, how: givenOutOf(hosted, problem) };
  }
  // Members can fetch a list's tests at any moment.
  for (const list of lists.values()) {
    const use = { type: "list", name: list.name } as const;
    for (const { name, tests } of list.problems.flatMap((id) => problems.get(id) ?? []))
      yield { name, tests, use, group: list.club, at: 0, how: "practice" };
  }
  for (const { name, tests, club, what } of sent)
    yield { name, tests, use: undefined, group: club, at: 0, how: what === "tests" ? "practice" : undefined };
}

/** Undefined if no contestant has had any of its hidden tests. `except` is the contest that is being described. */
export function knownTestsOf(bank: Bank, problem: Fingerprint, except?: string): KnownTests | undefined {
  const leaks = appearancesOf(bank, problem).filter(
    ({ how, contest }) => how !== undefined && (contest === undefined || contest !== except),
  );
  const first = leaks.find(({ use }) => use !== undefined) ?? leaks[0];
  if (first?.how === undefined) return undefined;
  const known = new Set(leaks.flatMap(({ tests }) => tests));
  const count = problem.tests.filter((test) => known.has(test)).length;
  return { count, total: problem.tests.length, how: first.how, where: first.use?.name ?? "" };
}

/** Without any, no package's tests need to be read. */
export function hasGivenOutTests({ contests, lists, sent }: Bank): boolean {
  return (
    lists.size + sent.length > 0 || [...contests.values()].some(({ givenOut }) => Object.keys(givenOut).length > 0)
  );
}
