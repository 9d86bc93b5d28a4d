import assert from "node:assert/strict";
import { test } from "node:test";
import { creditOf, requiresCredit } from "../../../problems/statements/index.ts";

for (const [yaml, credit, isRequired] of [
  [
    "author: Ann\nsource: Spring\nsource_url:\nrights_owner: author\nlicense: cc by-sa",
    "Ann · Spring · CC BY-SA",
    true,
  ],
  ["credits: { authors: [Ann, { name: Bob }] }\nrights_owner: North\nlicense: cc0", "Ann, Bob · © North · CC0", false],
  ["license: unknown", "", false],
  ["", "", false],
])
  test(`credit: ${JSON.stringify(yaml)}`, () => {
    const files = [{ path: "problem.yaml", bytes: Buffer.from(yaml) }];
    assert.deepEqual([creditOf(files), requiresCredit(files)], [credit, isRequired]);
  });
