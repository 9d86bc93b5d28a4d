/** Only the recipients can open a sealed box, and any change is detected. */
import assert from "node:assert/strict";
import { randomBytes } from "node:crypto";
import { test } from "node:test";
import { fc } from "../../../support/properties.ts";
import { sealedBox as boxOf, nobleSigner, openPayload, sealPayload } from "../../../../protocol/model/index.ts";
import { nativeBinding, wasmBinding } from "../../../../src/node/identity/crypto-bindings.ts";
import { cryptoOver } from "../../../../src/node/identity/fast-crypto.ts";
import { sealedBox } from "../../../../src/node/identity/index.ts";
import { secretKeyFor } from "../../../support/keys.ts";

const [ann, bob, eve] = ["ann", "bob", "eve"].map((name) => secretKeyFor(`letter ${name}`)) as [
  Uint8Array,
  Uint8Array,
  Uint8Array,
];
const readers = [ann, bob].map((key) => nobleSigner(key).id);
const text = new TextEncoder().encode("Does n = 0 occur? é");

test("sealed box: sealed for two recipients: only they can open it", () => {
  const box = sealedBox(ann).seal(readers, text);
  assert.deepEqual(sealedBox(ann).open(box), text);
  assert.deepEqual(sealedBox(bob).open(box), text);
  assert.equal(sealedBox(eve).open(box), undefined);
  assert.ok(!Buffer.from(box).includes(Buffer.from("occur")));
});

test("sealed box: any changed or missing byte: it does not open", () => {
  const box = sealedBox(eve).seal([readers[0] as (typeof readers)[number]], text);
  fc.assert(
    fc.property(fc.nat(box.length - 1), fc.integer({ min: 1, max: 255 }), (at, change) => {
      const damaged = box.slice();
      damaged[at] = (damaged[at] as number) ^ change;
      assert.equal(sealedBox(ann).open(damaged), undefined);
      assert.equal(sealedBox(ann).open(box.subarray(0, at)), undefined);
    }),
    { numRuns: 12 },
  );
});

function bytes(length: number): Uint8Array {
  return new Uint8Array(randomBytes(length));
}

test("sealed box: browsers and every build of a node open each other's boxes", () => {
  const builds = [undefined, ...[nativeBinding(), wasmBinding()].map((binding) => cryptoOver(binding).sharedPoint)];
  const boxes = builds.map((sharedPoint) => boxOf(ann, bytes, sharedPoint));
  const [reader] = readers;
  for (const one of boxes) for (const other of boxes) assert.deepEqual(other.open(one.seal(readers, text)), text);

  const long = bytes(100_000);
  const parcel = sealPayload(reader as (typeof readers)[number], long, bytes);
  for (const box of boxes) assert.deepEqual(openPayload(box, parcel), long);
  assert.equal(openPayload(sealedBox(eve), parcel), undefined);
  for (const at of [0, 50, 150, 200, parcel.length - 1]) {
    const damaged = parcel.slice();
    damaged[at] = (damaged[at] as number) ^ 1;
    assert.equal(openPayload(sealedBox(ann), damaged), undefined);
    assert.equal(openPayload(sealedBox(ann), parcel.subarray(0, at)), undefined);
  }
});
