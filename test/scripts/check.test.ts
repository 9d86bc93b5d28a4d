import assert from "node:assert/strict";
import { test } from "node:test";
import { chooseSteps } from "../../scripts/checking/steps.ts";

const stepsAfter = (...changed) =>
  chooseSteps([])
    .filter((step) => step.invocations(changed).length > 0)
    .map(({ name }) => name);

test("check: an unknown step is refused, and the earlier names still work", () => {
  assert.throws(() => chooseSteps(["lint", "typos"]), /Unknown step "typos". The steps are types, /);
  assert.deepEqual(chooseSteps(["arrows", "tidy"]), chooseSteps(["imports", "wording"]));
});

test("check: a change runs the steps that it can break", () => {
  assert.deepEqual(stepsAfter("README.md"), ["wording"]);
  assert.deepEqual(stepsAfter("test/scripts/check.test.ts"), ["lint", "format", "imports", "wording"]);
  assert.deepEqual(stepsAfter("src/deleted.ts"), ["types", "imports"]);
});

test("check: the linter gets the changed files, or the whole tree after a change of its settings", () => {
  const [lint] = chooseSteps(["lint"]);
  assert.equal(lint.invocations(["scripts/check.ts", "README.md"])[0].at(-1), "scripts/check.ts");
  assert.deepEqual(lint.invocations(["scripts/check.ts", "oxlint.config.ts"]), lint.invocations(undefined));
});
