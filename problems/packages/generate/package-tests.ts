/**
 * Generates the tests of a package from its `generators/generators.yaml`, the format of BAPCtools. This file reads that
 * *plan*, and decides whether the tests that came with the package may stay. A `TestWriter` does the rest.
 */
import { join } from "node:path";
import { exists } from "../../../system/files/index.ts";
import type { Constants } from "../../../protocol/model/constants.ts";
import { YAML_BYTES_MAX } from "../bounds.ts";
import { PackageError, type Warn } from "../errors.ts";
import { readProblemYaml } from "../problem-yaml.ts";
import { type PackageTree, scanPackage } from "../tree.ts";
import { type GenerationPlan, GENERATORS_YAML, readGeneratorsYaml } from "./generators-yaml.ts";
import { isFileOfAny, readExcluded, withoutExcluded } from "./excluded.ts";
import { cannotGenerate } from "./programs.ts";
import { Generation, type GenerationOptions } from "./runs.ts";
import { packageIgnoresPrompts } from "../ignored-prompts.ts";
import { GENERATION_RECORD, JUDGED, PLAN_BYTES_MAX, readRecord, TestWriter } from "./test-writer.ts";

export { GENERATION_RECORD };

/**
 * Brings the generated tests of the package in `directory` up to date. Returns the number of tests that it wrote, which
 * is 0 for a package without generators.yaml. @throws PackageError
 */
export async function generateTests(directory: string, options: GenerationOptions, warn: Warn): Promise<number> {
  if (!(await exists(join(directory, GENERATORS_YAML)))) return 0;
  const tree = await scanPackage(directory);
  if (!tree.has(GENERATORS_YAML) || !tree.has("problem.yaml")) return 0;

  // Tests that came with the package stand as they are, even if its generators cannot be read or run here.
  const inputs = tree.has(GENERATION_RECORD)
    ? []
    : tree.below("data/secret").filter(({ name }) => name.endsWith(".in"));
  const yaml = readProblemYaml(await tree.readText("problem.yaml", YAML_BYTES_MAX), cannotGenerate, () => {});
  let plan: GenerationPlan;
  try {
    plan = readGeneratorsYaml(await tree.readText(GENERATORS_YAML, PLAN_BYTES_MAX), yaml.constants, warn);
  } catch (error) {
    if (!(error instanceof PackageError) || inputs.length === 0) throw error;
    warn({ file: GENERATORS_YAML, message: `is not used, and the tests stay as they are (${error.message})` });
    return 0;
  }

  const excluded = await readExcluded(tree);
  plan = withoutExcluded(plan, excluded);
  const planned = new Set([...plan.tests.map(({ id }) => id), ...plan.included.keys()]);
  const isComplete = [...planned].every(
    (id) => !JUDGED.test(id) || (tree.has(`data/${id}.in`) && tree.has(`data/${id}.ans`)),
  );
  // Other versions of BAPCtools number the tests differently.
  const isRenamed =
    inputs.some(({ path }) => !planned.has(path.slice("data/".length, -".in".length))) &&
    inputs.length >= [...planned].filter((id) => id.startsWith("secret/")).length;
  if (inputs.length > 0 && (isComplete || isRenamed)) return 0;

  const needsAnswers =
    !yaml.interactive && !yaml.multiPass && (yaml.communication === undefined || tree.hasDirectory("output_validator"));
  const generation = new Generation({ ignoresPrompts: await packageIgnoresPrompts(directory), ...options }, warn);
  // An excluded test's files are the author's now, so they are neither renewed nor removed.
  const record = new Map([...(await readRecord(tree))].filter(([path]) => !isFileOfAny(path, excluded)));
  const writer = new TestWriter(tree, plan, yaml.constants, generation, record);
  const written = await writer.write(needsAnswers, yaml.interactive && !yaml.multiPass);

  for (const { id } of yaml.multiPass ? writer.unshownSamples() : [])
    warn({
      file: `data/${id}.in`,
      message: 'is shown as it is, because passes are not recorded; give the test an "interaction"',
    });
  return written;
}

/** The plan without its excluded tests. Undefined if the package has none. @throws PackageError */
export async function readPlan(tree: PackageTree, constants: Constants = {}): Promise<GenerationPlan | undefined> {
  if (!tree.has(GENERATORS_YAML)) return undefined;
  const plan = readGeneratorsYaml(await tree.readText(GENERATORS_YAML, PLAN_BYTES_MAX), constants, () => {});
  return withoutExcluded(plan, await readExcluded(tree));
}

/**
 * Records that the planned tests, which the caller has generated already, are up to date. {@link generateTests} then
 * renews them only when their generator or solution changes. @throws PackageError
 */
export async function recordTests(directory: string, options: GenerationOptions): Promise<void> {
  const tree = await scanPackage(directory);
  const plan = await readPlan(tree);
  if (plan !== undefined) await new TestWriter(tree, plan, {}, new Generation(options), new Map()).adopt();
}
