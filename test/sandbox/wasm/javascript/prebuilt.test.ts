import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import path from "node:path";
import { test } from "node:test";
import { PREBUILT, recipeHash } from "../../../../scripts/quickjs/recipe.ts";

test("javascript: the shipped interpreter was built from today's recipe", () => {
  const built = readFileSync(path.join(PREBUILT, "recipe.sha256"), "utf8").trim();
  assert.equal(built, recipeHash(), "run scripts/build-quickjs.ts");
});
