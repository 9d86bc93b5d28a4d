/**
 * Finds solutions that share expressions that others lack. An expression is weighted by its rarity among all solutions
 * in its language, so templates and common idioms do not count.
 */
import type { Language } from "../../protocol/model/index.ts";
import { type Expressions, expressionsOf, parserOf } from "./expressions.ts";
import { PairRanking } from "./ranking.ts";

export interface Solution {
  /** Its file, as reports name it. */
  readonly name: string;
  readonly language: Language;
  readonly text: string;
  /** Solutions in the same group (a team and problem) are not compared. Null is compared with all. */
  readonly group: string | null;
  /** Only solutions of the same problem are compared. Null is compared with all. */
  readonly problem: string | null;
}

export interface SimilarPair {
  readonly left: Solution;
  readonly right: Solution;
  /** 0 (nothing rare in common) to 1 (all of it). */
  readonly similarity: number;
  /** The shared expressions, rarest first. */
  readonly shared: readonly { readonly left: Lines; readonly right: Lines; readonly weight: number }[];
}

export interface Lines {
  readonly from: number;
  readonly to: number;
}

export interface Comparison {
  readonly pairs: readonly SimilarPair[];
  /** Solutions in languages for which there is no parser. */
  readonly leftOut: readonly Solution[];
  /** The number of pairs that were compared, if `pairs` has only the most similar ones. */
  readonly count?: number;
}

/** All comparable pairs, the most similar first. Details would take gigabytes, so they come on request. */
export interface Ranking {
  readonly count: number;
  readonly leftOut: readonly Solution[];
  at(rank: number): Omit<SimilarPair, "shared">;
  top(count: number): Comparison;
}

interface Parsed {
  readonly solution: Solution;
  /** The family's entry for each of its expressions. */
  readonly holders: readonly (readonly number[])[];
  /** Parses it again. With a long template, the expressions of all solutions would take more than a gigabyte. */
  readonly expressions: () => Expressions;
  readonly family: Family;
}

/** The solutions in one language. */
interface Family {
  readonly members: number[];
  /** For each expression, the solutions that have it, in ascending order. */
  readonly holders: Map<string, number[]>;
}

/** C and C++ are one family, because a copy may switch between them. */
const familyOf = (language: Language): string => (language === "c" ? "cpp" : language);

/** Like {@link rankSolutions}, with the details of every pair. That suits up to a few hundred solutions. */
export async function compareSolutions(
  solutions: readonly Solution[],
  templates: readonly Solution[] = [],
  pause?: () => Promise<void>,
): Promise<Comparison> {
  const ranking = await rankSolutions(solutions, templates, pause);
  return { pairs: ranking.top(ranking.count).pairs, leftOut: ranking.leftOut };
}

/** Expressions of the `templates` count for nothing. `pause` is awaited between solutions, to let other work run. */
export async function rankSolutions(
  solutions: readonly Solution[],
  templates: readonly Solution[] = [],
  pause?: () => Promise<void>,
): Promise<Ranking> {
  const given = new Set(
    (await parseAll(templates, new Set(), pause)).flatMap(({ expressions }) => [...expressions().keys()]),
  );
  const parsed = await parseAll(solutions, given, pause);
  const compared = new Set(parsed.map(({ solution }) => solution));
  const leftOut = solutions.filter((solution) => !compared.has(solution));
  const ranking = await rankingOf(parsed, pause);
  const at: Ranking["at"] = (rank) => {
    const { left, right, similarity } = ranking.at(rank);
    return { left: (parsed[left] as Parsed).solution, right: (parsed[right] as Parsed).solution, similarity };
  };
  const top = (wanted: number): Comparison => {
    const pairs = Array.from({ length: Math.min(wanted, ranking.count) }, (_, rank) => {
      const { left, right } = ranking.at(rank);
      return { ...at(rank), shared: sharedBy(parsed[left] as Parsed, parsed[right] as Parsed) };
    });
    return { pairs, leftOut, count: ranking.count };
  };
  return { count: ranking.count, leftOut, at, top };
}

/** Returns them in the order of their names, without those that have no parser. */
async function parseAll(
  solutions: readonly Solution[],
  ignored: ReadonlySet<string>,
  pause: (() => Promise<void>) | undefined,
): Promise<readonly Parsed[]> {
  const parsed: Parsed[] = [];
  const families = new Map<string, Family>();
  for (const solution of solutions.toSorted((one, other) => (one.name < other.name ? -1 : 1))) {
    await pause?.();
    const parser = await parserOf(solution.language);
    if (parser === undefined) continue;
    const family: Family = families.get(familyOf(solution.language)) ?? { members: [], holders: new Map() };
    families.set(familyOf(solution.language), family);
    const read = (): Expressions =>
      new Map([...expressionsOf(parser, solution.text)].filter(([each]) => !ignored.has(each)));
    family.members.push(parsed.length);
    const holders = [...read().keys()].map((expression) => addHolder(family, expression, parsed.length));
    let kept: Expressions | undefined;
    parsed.push({ solution, holders, expressions: () => (kept ??= read()), family });
  }
  return parsed;
}

function addHolder({ holders }: Family, expression: string, index: number): readonly number[] {
  const known = holders.get(expression);
  known?.push(index);
  const all = known ?? [index];
  holders.set(expression, all);
  return all;
}

function weightOf({ members }: Family, holders: readonly number[] | undefined): number {
  return Math.log((members.length + 1) / (holders?.length ?? 1)) ** 3;
}

async function rankingOf(parsed: readonly Parsed[], pause: (() => Promise<void>) | undefined): Promise<PairRanking> {
  const ranking = new PairRanking(parsed.length);
  const totals: number[] = [];
  for (const [right, own] of parsed.entries()) {
    await pause?.();
    const common = commonWeights(own, right);
    // A solution has all of its weight in common with itself.
    totals.push(common[right] ?? 0);
    for (const left of own.family.members) {
      if (left >= right) break;
      if (!areComparable((parsed[left] as Parsed).solution, own.solution)) continue;
      const both = (totals[left] ?? 0) + (totals[right] ?? 0);
      ranking.add(left, right, both === 0 ? 0 : (2 * (common[left] ?? 0)) / both);
    }
  }
  ranking.sort();
  return ranking;
}

/** The weight that a solution shares with each one up to its own index. */
function commonWeights({ holders, family }: Parsed, index: number): Float64Array {
  const common = new Float64Array(index + 1);
  for (const ofExpression of holders) {
    const weight = weightOf(family, ofExpression);
    for (const holder of ofExpression) {
      if (holder > index) break;
      common[holder] = (common[holder] ?? 0) + weight;
    }
  }
  return common;
}

function sharedBy(one: Parsed, other: Parsed): SimilarPair["shared"] {
  const shared = [...one.expressions()].flatMap(([expression, left]) => {
    const right = other.expressions().get(expression);
    return right === undefined
      ? []
      : [{ left, right, weight: weightOf(one.family, one.family.holders.get(expression)) }];
  });
  return shared.sort((a, b) => b.weight - a.weight || a.left.from - b.left.from);
}

function areComparable(one: Solution, other: Solution): boolean {
  return one.problem === other.problem && (one.group === null || one.group !== other.group);
}
