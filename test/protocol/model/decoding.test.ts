import assert from "node:assert/strict";
import { test } from "node:test";
import { jsonIn, percentDecoded, utf8In } from "../../../protocol/model/decoding.ts";

test("decoding: malformed input gives no value, but a bug is thrown", () => {
  for (const text of ["", "{", "[".repeat(200_000)]) assert.equal(jsonIn(text), undefined);
  assert.equal(utf8In(Uint8Array.of(0xc3)), undefined);
  assert.deepEqual(["%C3%A9", "%C3", "%"].map(percentDecoded), ["é", "%C3", "%"]);
  assert.throws(() => jsonIn(Symbol("not a text")), TypeError);
});
