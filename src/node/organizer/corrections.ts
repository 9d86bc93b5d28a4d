/** What a correction changes in a problem, in words for its announcement. */
import { hash } from "node:crypto";
import * as v from "valibot";
import type { BundlePlan } from "../../../problems/packages/bundle/index.ts";
import { formatBytes, formatMs } from "../../../protocol/model/format.ts";
import { toHex } from "../../../protocol/model/index.ts";
import { type Language, LANGUAGES } from "../../../protocol/model/language.ts";
import { LANGUAGE_NAMES } from "../../../protocol/model/language-table.ts";
import { type Problem, testsOf } from "../../../protocol/model/problem.ts";
import { STATEMENT_FILE } from "../packing/index.ts";

/** The limits of a package, and digests of its other parts. */
export const problemParts = v.object({
  timeMs: v.number(),
  /** Contests of 0.11.0 and earlier lack it. */
  timeFactors: v.exactOptional(v.record(v.string(), v.number())),
  memoryMiB: v.number(),
  statement: v.string(),
  tests: v.string(),
  checker: v.string(),
});
export type ProblemParts = v.InferOutput<typeof problemParts>;

const TESTS = /^data\/.*\.(?:in|ans|out)$/;
const CHECKER = /^(?:output_validators?|graders|manager|include)\//;

/** The files' names are left out, because the page's editor renames them when it saves. */
export function partsOf({ index }: Pick<BundlePlan, "index">, { limits, root, timeFactors }: Problem): ProblemParts {
  const digestOf = (place: RegExp, more: readonly string[] = []): string => {
    const contents = index.files.flatMap(({ path, sha256 }) => (place.test(path) ? [toHex(sha256)] : []));
    return hash("sha256", [...contents, ...more].sort().join());
  };
  const flags = new Set(testsOf(root).map(({ validatorArgs }) => JSON.stringify(validatorArgs)));
  return {
    timeMs: limits.timeMs,
    timeFactors: { ...timeFactors },
    memoryMiB: limits.memoryMiB,
    statement: digestOf(STATEMENT_FILE),
    tests: digestOf(TESTS),
    checker: digestOf(CHECKER, [...flags]),
  };
}

export function judgesAlike(before: ProblemParts, after: ProblemParts): boolean {
  const keys = ["timeMs", "memoryMiB", "tests", "checker"] as const;
  return keys.every((key) => before[key] === after[key]) && changedFactors(before, after).length === 0;
}

/** For example "The time limit is now 2 s." `before` is unknown at a standby, and in contests of 0.9.0. */
export function correctionText(before: ProblemParts | undefined, after: ProblemParts): string {
  const differs = (part: keyof ProblemParts): boolean => before !== undefined && before[part] !== after[part];
  const clauses = [
    differs("timeMs") && `the time limit is now ${formatMs(after.timeMs)}`,
    ...changedFactors(before, after).map(
      ([language, factor]) =>
        `the time limit for ${LANGUAGE_NAMES[language]} is now ${formatMs(after.timeMs * factor)}`,
    ),
    differs("memoryMiB") && `the memory limit is now ${formatBytes(after.memoryMiB * 2 ** 20)}`,
    differs("statement") && "the statement was corrected",
    differs("tests") && "the tests were corrected",
    differs("checker") && "the way in which answers are checked was corrected",
  ].filter((clause) => clause !== false);
  return `${new Intl.ListFormat("en").format(clauses) || "the problem was corrected"}.`.replace(/^the/, "The");
}

/** Corrected tests can make the gate choose another limit for a language. */
function changedFactors(before: ProblemParts | undefined, after: ProblemParts): (readonly [Language, number])[] {
  const old = before?.timeFactors;
  if (old === undefined) return [];
  const factors = LANGUAGES.map((language) => [language, after.timeFactors?.[language] ?? 1] as const);
  return factors.filter(([language, factor]) => factor !== (old[language] ?? 1));
}
