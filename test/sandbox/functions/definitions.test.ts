/** Which definition is judged. Nothing is compiled. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { compileFunction } from "../../../sandbox/judging/functions/compile.ts";
import { functionTaskOf } from "../../../src/packages/functions/index.ts";

const task = functionTaskOf("sum(a: int[]): int");

for (const [language, source] of [
  ["javascript", 'const { sum } = require("lodash")'],
  ["javascript", 'const sum = require("lodash").sum'],
  ["typescript", 'import { sum } from "lodash"'],
  ["cpp", "int sum(vector<int>& a);\nint mine() { int sum = 0; return sum; }"],
  ["java", "interface Solution { int sum(int[] a); }"],
  ["go", "func mine() int { sum := 0; return sum }"],
] as const)
  test(`function definitions: ${language}: ${JSON.stringify(source)} has none`, async () => {
    const sources = [{ name: "main", bytes: Buffer.from(source) }];
    const { log } = await compileFunction(task, language, sources, () => assert.fail("it was compiled"));
    assert.match(log, /no function named sum/);
  });
