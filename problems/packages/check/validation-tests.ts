/** Tests of the validators themselves (format 2025-09, "Validation test data"): never judged, only checked. */
import type { TestCase } from "../../../protocol/model/problem.ts";
import { YAML_BYTES_MAX } from "../bounds.ts";
import { PackageError, type Fail } from "../errors.ts";
import { readTestConfig, type TestConfig } from "../scoring.ts";
import { type PackageTree, scanPackage } from "../tree.ts";
import { parseYaml } from "../yaml.ts";

export interface ValidationTest {
  /** The expected outcome: an input validator rejects, the output validator rejects, or it accepts. */
  readonly kind: "invalid_input" | "invalid_output" | "valid_output";
  readonly test: TestCase;
  /** The output to be validated; undefined where the file is missing, and for inputs. */
  readonly outputFile: string | undefined;
}

const KINDS = ["invalid_input", "invalid_output", "valid_output"] as const;
const badValue: Fail = (message, position) => {
  throw new PackageError("DIKAST_PACKAGE_BAD_VALUE", message, position);
};

/** @throws PackageError for invalid settings. */
export async function readValidationTests(directory: string): Promise<readonly ValidationTest[]> {
  const tree = await scanPackage(directory);
  const tests: ValidationTest[] = [];
  for (const kind of KINDS) {
    for (const { path, name } of tree.below(`data/${kind}`)) {
      if (!name.endsWith(".in")) continue;
      const stem = path.slice(0, -".in".length);
      const settings = await settingsOf(tree, stem);
      const test: TestCase = {
        id: stem.slice("data/".length),
        inputFile: path,
        answerFile: tree.has(`${stem}.ans`) ? `${stem}.ans` : path,
        extraFiles: tree.below(`${stem}.files`).map((entry) => entry.path),
        validatorArgs: settings.outputValidatorArgs ?? [],
        inputValidatorArgs: settings.inputValidatorArgs ?? [],
        args: settings.args ?? [],
      };
      const output = kind !== "invalid_input" && tree.has(`${stem}.out`) ? `${stem}.out` : undefined;
      tests.push({ kind, test, outputFile: output });
    }
  }
  return tests;
}

/** Settings of the test, else of its folder. */
async function settingsOf(tree: PackageTree, stem: string): Promise<TestConfig> {
  const read = async (file: string, kind: "group" | "test"): Promise<TestConfig | undefined> => {
    if (!tree.has(file)) return undefined;
    return readTestConfig(parseYaml(await tree.readText(file, YAML_BYTES_MAX), file, badValue), kind, () => {});
  };
  const folder = stem.slice(0, stem.lastIndexOf("/"));
  const group = await read(`${folder}/test_group.yaml`, "group");
  const own = await read(`${stem}.yaml`, "test");
  return {
    outputValidatorArgs: own?.outputValidatorArgs ?? group?.outputValidatorArgs,
    inputValidatorArgs: own?.inputValidatorArgs ?? group?.inputValidatorArgs,
    args: own?.args ?? group?.args,
  };
}
