import assert from "node:assert/strict";
import { test } from "node:test";
import { nearestOf } from "../../../protocol/model/nearest.ts";

test("a typo gets a suggestion, and an unrelated word gets none however long it is", () => {
  assert.equal(nearestOf("sedes", ["title", "sides"]), "sides");
  assert.equal(nearestOf("x".repeat(500), ["title", "sides"]), undefined);
});
