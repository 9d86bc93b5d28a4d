/**
 * Tests of a plan that were corrected or removed by hand. They are listed beside the plan, because deleting one from a
 * numbered list there would rename all later tests.
 *
 * A *plan* is a package's generators.yaml, which describes the tests to generate. A test's id is its path below data/,
 * without the extension. An *included* test repeats a test of another group.
 */
import { YAML_BYTES_MAX } from "../bounds.ts";
import type { PackageTree } from "../tree.ts";
import { type GenerationPlan, TEST_FILES } from "./generators-yaml.ts";

export const EXCLUDED_TESTS = "generators/excluded.txt";
const HEADING = "# These tests of generators.yaml were corrected or removed by hand, and are no longer generated.";

export async function readExcluded(tree: PackageTree): Promise<ReadonlySet<string>> {
  return new Set(tree.has(EXCLUDED_TESTS) ? idsIn(await tree.readText(EXCLUDED_TESTS, YAML_BYTES_MAX)) : []);
}

/** The text of the list with these tests added. */
export function withExcluded(text: string, ids: readonly string[]): string {
  return `${[HEADING, ...new Set([...idsIn(text), ...ids])].join("\n")}\n`;
}

export function withoutExcluded(plan: GenerationPlan, excluded: ReadonlySet<string>): GenerationPlan {
  return {
    ...plan,
    tests: plan.tests.filter(({ id }) => !excluded.has(id)),
    included: new Map([...plan.included].filter(([id]) => !excluded.has(id))),
  };
}

/** Whether `path`, which is below `data/`, is the input, the answer or another file of one of these tests. */
export function isFileOfAny(path: string, ids: ReadonlySet<string>): boolean {
  return TEST_FILES.some(
    (extension) => path.endsWith(`.${extension}`) && ids.has(path.slice(0, -extension.length - 1)),
  );
}

function idsIn(text: string): readonly string[] {
  return text
    .split("\n")
    .map((line) => line.trim())
    .filter((line) => line !== "" && !line.startsWith("#"));
}
