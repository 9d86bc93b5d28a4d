/** Each build of the curve's library behind the one interface, and what is wrong with a key file. */
import assert from "node:assert/strict";
import { hash } from "node:crypto";
import { mkdirSync, writeFileSync } from "node:fs";
import path from "node:path";
import { test } from "node:test";
import { nobleSigner, publicKeyOf } from "../../../../protocol/model/index.ts";
import { wasmBinding } from "../../../../src/node/identity/crypto-bindings.ts";
import { cryptoOver } from "../../../../src/node/identity/fast-crypto.ts";
import { keepSpareKey, loadKey } from "../../../../src/node/identity/key-file.ts";
import { systemHash } from "../../../../src/node/identity/system-hash.ts";
import { temporaryDirectory } from "../../../support/directories.ts";

const scalar = (number) => new Uint8Array(32).fill(number, 31);
const DIGEST = scalar(9);

test("fast crypto: a shared point is compressed, and a key is decompressed only once", (t) => {
  const binding = wasmBinding();
  const { mock: converting } = t.mock.method(binding, "publicKeyConvert");
  const { signer, verifier, sharedPoint } = cryptoOver(binding);
  const [two, six] = [2, 6].map((number) => signer(scalar(number)));
  assert.deepEqual(sharedPoint(scalar(3), publicKeyOf(two.id)), publicKeyOf(six.id));
  assert.throws(() => sharedPoint(scalar(0), publicKeyOf(two.id)), /no point of the curve/);
  assert.throws(() => signer(scalar(0)), { name: "RangeError", message: "not a secp256k1 secret key" });
  const signature = two.sign(DIGEST);
  assert.deepEqual(
    [two, six, two].map(({ id }) => verifier.verify(DIGEST, signature, id)),
    [true, false, true],
  );
  assert.deepEqual(
    converting.calls.map(({ result }) => result.length),
    [65, 65],
  );
});

test("fast crypto: without a binding everything is left to noble", () => {
  const { signer, verify, sharedPoint } = cryptoOver(undefined);
  assert.deepEqual([signer, verify, sharedPoint], [nobleSigner, undefined, undefined]);
});

test("system hash: its text and its bytes are SHA-256", () => {
  const expected = hash("sha256", DIGEST, "buffer");
  assert.deepEqual(
    [systemHash.text(DIGEST), systemHash.bytes(DIGEST)],
    [expected.toString("hex"), new Uint8Array(expected)],
  );
});

const KEY = "1".repeat(64);

test("key file: each thing that can be wrong with it has its own message, and an empty one is not a key yet", async (t) => {
  const directory = await temporaryDirectory(t);
  const file = path.join(directory, "key");
  const loadAfter = (text) => writeFileSync(file, text) ?? loadKey(directory);
  const refusal = (problem) => ({ name: "KeyError", code: "DIKAST_KEY", message: `${file} ${problem}` });
  for (const text of [`x${KEY}`, `${KEY}x`])
    await assert.rejects(loadAfter(text), refusal("is not a key (64 hex digits are expected)"));
  await assert.rejects(loadAfter("f".repeat(64)), refusal("holds a number that is not a secp256k1 key"));
  assert.equal(await loadAfter(" \n"), undefined);
  await keepSpareKey(directory);
  const other = path.join(directory, "other");
  mkdirSync(path.join(other, "key"), { recursive: true });
  await assert.rejects(loadKey(other), {
    code: "DIKAST_KEY",
    message: `cannot read the key ${path.join(other, "key")}`,
  });
});

test("key file: a key that shares 25 digits with the spare is damaged, and one that shares 24 replaces it", async (t) => {
  const directory = await temporaryDirectory(t);
  const loadedAfter = async (text) =>
    Buffer.from(await (writeFileSync(path.join(directory, "key"), text) ?? loadKey(directory))).toString("hex");
  await loadedAfter(KEY);
  await keepSpareKey(directory);
  const [damaged, other] = [25, 24].map((shared) => KEY.slice(0, shared).padEnd(64, "2"));
  assert.deepEqual([await loadedAfter(damaged), await loadedAfter(other)], [KEY, other]);
  await keepSpareKey(directory);
  assert.equal(await loadedAfter("junk"), other);
});
