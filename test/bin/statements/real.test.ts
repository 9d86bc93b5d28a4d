/** Real statements in the terminal. `bench/statements.ts` does the same for any folder of packages. */
import assert from "node:assert/strict";
import { existsSync } from "node:fs";
import path from "node:path";
import { test } from "node:test";
import { faultsOf, statementsBelow } from "./compare.ts";

const FOLDER = path.resolve(import.meta.dirname, "../../../../shared/statements");
const skip = !existsSync(FOLDER) && "../shared/statements is not here";

test("real statements: the terminal has the page's words and numbers, and no raw TeX", { skip }, () => {
  const statements = statementsBelow(FOLDER);
  assert.ok(statements.length > 20);
  for (const { name, html } of statements) assert.deepEqual(faultsOf(html, 52), [], name);
});
