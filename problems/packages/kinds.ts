/** What output-only and optimization problems add to a package. */
import { answerSlotsOf, hiddenTestsOf } from "../../protocol/model/answers.ts";
import { languageOfFile } from "../../protocol/model/language.ts";
import type { Problem } from "../../protocol/model/problem.ts";
import { TEST_VALUES_MAX } from "../../protocol/model/verdict.ts";
import type { Fail } from "./errors.ts";
import { type FoundProgram, programAt } from "./programs.ts";
import type { PackageTree } from "./tree.ts";

interface Kind {
  readonly outputOnly: boolean;
  readonly optimization: "max" | "min" | undefined;
}

export function kindOf(
  { outputOnly, optimization }: Kind,
  { root, validator }: Pick<Problem, "root" | "validator">,
  fail: Fail,
): Pick<Problem, "outputOnly" | "optimization"> {
  const at = { file: "problem.yaml" };
  if (optimization !== undefined && validator.type === "default")
    fail('"optimization" needs an output validator that writes each value to score.txt', at);
  const { length } = hiddenTestsOf(root);
  if (optimization !== undefined && length > TEST_VALUES_MAX)
    fail(`an optimization problem can have ${TEST_VALUES_MAX} hidden tests, and this one has ${length}`, at);
  const slots = outputOnly ? answerSlotsOf(root) : undefined;
  if (slots !== undefined && new Set(slots.map(({ name }) => name.toLowerCase())).size < slots.length)
    fail("two tests of this output-only problem would get the same name; rename one", { file: "data/secret" });
  return { ...(slots && { outputOnly: slots }), ...(optimization && { optimization: { objective: optimization } }) };
}

/** The example submissions of an output-only problem: each file, zip or folder that is not a program holds answers. */
export function answersIn(tree: PackageTree, directory: string): readonly FoundProgram[] {
  return tree.list(directory).flatMap((entry) => {
    const files = (entry.type === "file" ? [entry] : tree.below(entry.path)).filter(
      ({ name }) => !/^README|\.(?:md|yaml)$/.test(name),
    );
    if (files.some(({ name }) => languageOfFile(name) !== undefined)) return programAt(tree, entry) ?? [];
    return files.length === 0
      ? []
      : { path: entry.path, files: files.map(({ path }) => path), language: "text" as const };
  });
}
