import assert from "node:assert/strict";
import { test } from "node:test";
import { cachingVerifier } from "../../../protocol/ledger/certificates/caching-verifier.ts";
import type { NodeId } from "../../../protocol/model/index.ts";

const HOLDING = 7;
const digest = new Uint8Array(32).fill(1);

/** A signature is valid if it ends with this byte. */
function signatureOf(number: number, last = HOLDING): Uint8Array {
  const signature = new Uint8Array(64);
  new DataView(signature.buffer).setUint32(0, number);
  signature[63] = last;
  return signature;
}

function counting() {
  let asked = 0;
  const verifier = cachingVerifier({
    verify: (_digest, signature) => {
      asked += 1;
      return signature.at(-1) === HOLDING;
    },
  });
  const ask = (...question: Parameters<typeof verifier.verify>): readonly [boolean, number] => {
    const before = asked;
    return [verifier.verify(...question), asked - before];
  };
  return ask;
}

const [ada, ben] = ["ada", "ben"] as unknown as [NodeId, NodeId];

test("remembering verifier: the same question is checked once, any other one is checked", () => {
  const ask = counting();
  assert.deepEqual(ask(digest, signatureOf(1), ada), [true, 1]);
  assert.deepEqual(ask(digest, signatureOf(1), ada), [true, 0]);
  assert.deepEqual(ask(digest, signatureOf(1), ben), [true, 1]);
  assert.deepEqual(ask(new Uint8Array(32), signatureOf(1), ada), [true, 1]);
  // The same first bytes, and another end.
  assert.deepEqual(ask(digest, signatureOf(1, HOLDING + 1), ada), [false, 1]);
  assert.deepEqual(ask(digest, signatureOf(1, HOLDING + 1), ada), [false, 1]);
  assert.deepEqual(ask(new Uint8Array(20), signatureOf(1), ada), [true, 1]);
});

test("remembering verifier: a signature of one's own: not checked when it comes back, any other one is", () => {
  const verifier = cachingVerifier({ verify: () => false });
  const own = signatureOf(1);
  verifier.remember?.(digest, own, ada);
  assert.equal(verifier.verify(digest, own, ada), true);
  assert.equal(verifier.verify(digest, own, ben), false);
  assert.equal(verifier.verify(digest, signatureOf(2), ada), false);
  assert.equal(verifier.verify(new Uint8Array(32), own, ada), false);
});

test("remembering verifier: thousands of signatures: the last ones are remembered, the first ones are not", () => {
  const ask = counting();
  for (let number = 0; number < 10_000; number += 1) ask(digest, signatureOf(number), ada);
  assert.deepEqual(ask(digest, signatureOf(9_000), ada), [true, 0]);
  assert.deepEqual(ask(digest, signatureOf(100), ada), [true, 1]);
});
