/** JSON for values that may hold bytes and big integers. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { toJson } from "../../../system/platform/index.ts";

test("JSON: bytes and big integers are converted at any depth", () => {
  assert.equal(toJson({ list: [1, null, { text: "a" }] }), '{"list":[1,null,{"text":"a"}]}');
  assert.equal(toJson({ list: [{ bytes: Uint8Array.of(1) }] }), '{"list":[{"bytes":"AQ=="}]}');
  assert.equal(toJson([{ count: 2n }]), '[{"count":"2"}]');
  assert.equal(toJson({ toJSON: () => 3n }), '"3"');
});
