import assert from "node:assert/strict";
import { test } from "node:test";
import { cachingVerifier } from "../../../protocol/ledger/certificates/caching-verifier.ts";
import { branchOf, leafOf, LEAVES_MAX, treeOf } from "../../../protocol/model/batch-signature.ts";
import { decodeMessage, encodeMessage, signingDigest, verifyMessage } from "../../../protocol/model/index.ts";
import { fastSigner, fastVerifier } from "../../../src/node/identity/index.ts";

const CONTEST = "1".repeat(64);
const [signer, other] = [1, 2].map((byte) => fastSigner(new Uint8Array(32).fill(byte)));
const holds = (message) => verifyMessage(fastVerifier, CONTEST, message);

function signedTogether(count, kind = "result") {
  const bodies = Array.from({ length: count }, (_, index) => Uint8Array.of(index));
  const digests = bodies.map((body) => signingDigest(kind, CONTEST, body));
  const { root, signatureOf } = treeOf(digests);
  const signature = signer.sign(root);
  return bodies.map((body, index) => ({ kind, signer: signer.id, body, signature: signatureOf(index, signature) }));
}

test("batch signatures: every size: each result verifies alone, and all of them take one verification", () => {
  for (let count = 1; count <= LEAVES_MAX; count += 1) {
    let verified = 0;
    const caching = cachingVerifier({ verify: (...given) => ++verified > 0 && fastVerifier.verify(...given) });
    for (const message of signedTogether(count)) {
      assert.ok(holds(decodeMessage(encodeMessage(message))));
      assert.ok(verifyMessage(caching, CONTEST, message));
    }
    assert.equal(verified, 1);
  }
});

test("batch signatures: a changed byte, a shorter path, another result, signer or contest: invalid", () => {
  const [message, sibling] = signedTogether(LEAVES_MAX);
  const { signature } = message;
  for (const [index, byte] of signature.entries()) {
    assert.equal(holds({ ...message, signature: signature.with(index, byte ^ 1) }), false);
    assert.equal(holds({ ...message, signature: signature.subarray(0, index) }), false);
  }
  assert.equal(holds({ ...message, body: sibling.body }), false);
  assert.equal(holds({ ...message, signer: other.id }), false);
  assert.equal(verifyMessage(fastVerifier, "2".repeat(64), message), false);
});

test("batch signatures: a leaf with a salt, as before protocol 8: valid", () => {
  const [body, salt, sibling] = [Uint8Array.of(1), new Uint8Array(16).fill(7), new Uint8Array(32).fill(9)];
  const root = branchOf(leafOf(signingDigest("result", CONTEST, body), salt), sibling);
  const signature = Uint8Array.of(...signer.sign(root), ...salt, ...sibling);
  assert.ok(holds({ kind: "result", signer: signer.id, body, signature }));
});

test("batch signatures: a message that is no result: it neither verifies nor parses", () => {
  const [vote] = signedTogether(2, "vote");
  assert.equal(holds(vote), false);
  assert.equal(decodeMessage(encodeMessage(vote)), undefined);
});
