/**
 * Finds solutions that share expressions that others lack. An expression is weighted by its rarity among all solutions
 * in its language, so templates and common idioms do not count.
 */
import type { Language } from "../model/index.ts";
import { type Expressions, expressionsOf, parserOf } from "./expressions.ts";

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
}

/** C and C++ are one family, because a copy may switch between them. */
const familyOf = (language: Language): string => (language === "c" ? "cpp" : language);

/** Expressions of the `templates` count for nothing. `pause` is awaited between solutions, to let other work run. */
export async function compareSolutions(
  solutions: readonly Solution[],
  templates: readonly Solution[] = [],
  pause?: () => Promise<void>,
): Promise<Comparison> {
  const leftOut: Solution[] = [];
  const families = new Map<string, { readonly solution: Solution; readonly expressions: Expressions }[]>();
  for (const solution of solutions) {
    await pause?.();
    const parser = await parserOf(solution.language);
    if (parser === undefined) {
      leftOut.push(solution);
      continue;
    }
    const family = families.get(familyOf(solution.language)) ?? [];
    families.set(familyOf(solution.language), family);
    family.push({ solution, expressions: expressionsOf(parser, solution.text) });
  }
  const given = new Set<string>();
  for (const { language, text } of templates) {
    const parser = await parserOf(language);
    if (parser !== undefined) for (const expression of expressionsOf(parser, text).keys()) given.add(expression);
  }
  let pairs: SimilarPair[] = [];
  for (const family of families.values()) pairs = pairs.concat(await pairsOf(family, given, pause));
  pairs.sort((one, other) => other.similarity - one.similarity || (pairName(one) < pairName(other) ? -1 : 1));
  return { pairs, leftOut };
}

async function pairsOf(
  family: readonly { readonly solution: Solution; readonly expressions: Expressions }[],
  given: ReadonlySet<string>,
  pause: (() => Promise<void>) | undefined,
): Promise<readonly SimilarPair[]> {
  const holders = new Map<string, number>();
  for (const { expressions } of family)
    for (const expression of expressions.keys()) holders.set(expression, (holders.get(expression) ?? 0) + 1);
  const weightOf = (expression: string): number =>
    given.has(expression) ? 0 : Math.log((family.length + 1) / (holders.get(expression) ?? 1)) ** 3;
  const weights = family.map(({ expressions }) =>
    [...expressions.keys()].reduce((sum, each) => sum + weightOf(each), 0),
  );
  const pairs: SimilarPair[] = [];
  for (const [index, left] of family.entries()) {
    await pause?.();
    for (const [offset, right] of family.slice(index + 1).entries()) {
      if (!areComparable(left.solution, right.solution)) continue;
      const both = (weights[index] ?? 0) + (weights[index + 1 + offset] ?? 0);
      const shared: { left: Lines; right: Lines; weight: number }[] = [];
      let common = 0;
      for (const [expression, lines] of left.expressions) {
        const other = right.expressions.get(expression);
        const weight = other === undefined ? 0 : weightOf(expression);
        if (other === undefined || weight === 0) continue;
        common += weight;
        shared.push({ left: lines, right: other, weight });
      }
      shared.sort((a, b) => b.weight - a.weight || a.left.from - b.left.from);
      const ordered = left.solution.name < right.solution.name;
      pairs.push({
        left: ordered ? left.solution : right.solution,
        right: ordered ? right.solution : left.solution,
        similarity: both === 0 ? 0 : (2 * common) / both,
        shared: ordered ? shared : shared.map((each) => ({ ...each, left: each.right, right: each.left })),
      });
    }
  }
  return pairs;
}

function areComparable(one: Solution, other: Solution): boolean {
  return one.problem === other.problem && (one.group === null || one.group !== other.group);
}

function pairName({ left, right }: SimilarPair): string {
  return `${left.name}\0${right.name}`;
}
