/** A hostile program may control what its container sends. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { encodeMessage, MessageReader, OutputReader } from "../../../sandbox/docker/messages.ts";

const MESSAGE = Buffer.from(encodeMessage(["ok", 42, new Uint8Array(0)]));
const refusal = (message) => ({ code: "DIKAST_SANDBOX_RUNNER", message });

test("container messages: each one may have exactly the limit, wherever it is cut, and not a byte more", () => {
  const reader = new MessageReader(MESSAGE.length);
  for (let cut = 1; cut < MESSAGE.length; cut += 1) {
    assert.equal(reader.add(MESSAGE.subarray(0, cut)), undefined);
    assert.deepEqual(reader.add(MESSAGE.subarray(cut)).map(String), ["ok", "42", ""]);
  }
  assert.throws(() => new MessageReader(MESSAGE.length - 1).add(MESSAGE), refusal(/more than its limits allow/));
});

const withParts = (count) => new MessageReader(10 ** 6).add(Buffer.from(encodeMessage(Array(count).fill(""))));

test("container messages: too many parts, bytes after the end and an unknown output are refused", () => {
  assert.equal(withParts(4096).length, 4096);
  assert.throws(() => withParts(4097), refusal(/another language/));
  assert.throws(() => new MessageReader(100).add(Buffer.from([...MESSAGE, 0])), refusal(/more than it was asked/));
  assert.throws(() => new OutputReader(() => {}).add(Buffer.of(3, 0, 0, 0, 0, 0, 0, 1, 9)), refusal(/not attached/));
});
