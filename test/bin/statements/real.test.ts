/** Real statements in the terminal. `bench/statements.ts` does the same for any folder of packages. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { publicData } from "../../support/public-data.ts";
import { faultsOf, statementsBelow } from "./compare.ts";

const { folder: FOLDER, skip } = publicData("statements");

test("real statements: the terminal has the page's words and numbers, and no raw TeX", { skip }, () => {
  const statements = statementsBelow(FOLDER);
  assert.ok(statements.length > 20);
  for (const { name, html } of statements) assert.deepEqual(faultsOf(html, 52), [], name);
});
