import assert from "node:assert/strict";
import { test } from "node:test";
import {
  inputValidatorArgs,
  readInputValidators,
  readValidationTests,
} from "../../../../problems/packages/check/index.ts";
import { readPackage } from "../../../../problems/packages/index.ts";
import { testsOf } from "../../../../protocol/model/problem.ts";
import { packageFiles, writeFolder } from "../../../support/folders.ts";

const MODERN = "problem_format_version: 2025-09\nname: N\nuuid: u\n";

test("check: tests of the validators themselves: found with their outputs and settings, never judged", async () => {
  await using folder = await writeFolder({
    ...packageFiles(MODERN),
    "data/invalid_input/bad.in": "x\n",
    "data/invalid_output/a.in": "1\n",
    "data/invalid_output/a.ans": "1\n",
    "data/valid_output/deep/b.in": "1\n",
    "data/valid_output/deep/b.ans": "1\n",
    "data/valid_output/deep/b.out": "1.0\n",
    "data/valid_output/deep/test_group.yaml": "output_validator_args: [float_tolerance, '1']\n",
  });
  const found = await readValidationTests(folder.directory);
  assert.deepEqual(
    found.map(({ kind, test: { id, validatorArgs }, outputFile }) => [kind, id, validatorArgs.join(" "), outputFile]),
    [
      ["invalid_input", "invalid_input/bad", "", undefined],
      ["invalid_output", "invalid_output/a", "", undefined],
      ["valid_output", "valid_output/deep/b", "float_tolerance 1", "data/valid_output/deep/b.out"],
    ],
  );
  const { problem } = await readPackage(folder.directory);
  assert.deepEqual(
    testsOf(problem.root).map(({ id }) => id),
    ["secret/1"],
  );
});

test("check: input validators get their own arguments and then the submission's; grammars are named as not run", async () => {
  await using folder = await writeFolder({
    ...packageFiles(MODERN),
    "input_validators/v.py": "",
    "input_validators/old.ctd": "EOF\n",
    "data/secret/test_group.yaml": "args: [hello]\ninput_validator_args: { v: [x, y] }\n",
  });
  const unread: string[] = [];
  const [validator] = await readInputValidators(folder.directory, undefined, (path) => unread.push(path));
  const [first] = testsOf((await readPackage(folder.directory)).problem.root);
  assert.ok(validator !== undefined && first !== undefined);
  assert.deepEqual(inputValidatorArgs(first, validator), ["x", "y", "hello"]);
  assert.deepEqual(unread, ["input_validators/old.ctd"]);
});

test("check: legacy: flags for one validator, with its name", async () => {
  const yaml = "input_validator_flags:\n  name: v\n  flags: x y\n";
  await using folder = await writeFolder({ ...packageFiles("name: N\n"), "data/testdata.yaml": yaml });
  const [first] = testsOf((await readPackage(folder.directory)).problem.root);
  assert.ok(first !== undefined);
  assert.deepEqual(inputValidatorArgs(first, { path: "input_validators/v.py" }), ["x", "y"]);
  assert.deepEqual(inputValidatorArgs(first, { path: "input_validators/w.py" }), []);
});
