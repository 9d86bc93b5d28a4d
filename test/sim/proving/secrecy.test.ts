import assert from "node:assert/strict";
import { test } from "node:test";
import { failureOf, SCENARIOS } from "./secrecy-scenarios.ts";

for (const name of Object.keys(SCENARIOS))
  test(`simulator, secrecy: ${name}: every invariant holds`, async () => {
    assert.equal(await failureOf(name), undefined);
  });
