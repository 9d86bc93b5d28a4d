/**
 * Copied solutions: compares programs by what they compute, not by how it is written.
 *
 * ```ts
 * const { pairs } = await compareSolutions([{ name: "a.cpp", language: "cpp", text, group: null, problem: null }, …]);
 * pairs[0]?.similarity; // the most alike first
 * ```
 */
export {
  type Comparison,
  compareSolutions,
  type Lines,
  type Ranking,
  rankSolutions,
  type SimilarPair,
  type Solution,
} from "./compare.ts";
export { REPORT_PAIRS_MAX, similarityReport } from "./report.ts";
