import assert from "node:assert/strict";
import { test } from "node:test";
import { pureJsCrypto } from "@libp2p/noise";
import { fastNoise } from "../../../../src/node/network/encryption.ts";

const { crypto } = fastNoise()({ logger: { forComponent: () => () => undefined } });
const bytes = (length) => Uint8Array.from({ length }, (_, index) => index * 7);

test("encryption: frames equal those of Noise's own cipher, and an altered or cut one is refused", () => {
  for (const length of [0, 1, 1200, 65_519]) {
    for (const associated of [bytes(0), bytes(32)]) {
      const rest = [bytes(12), associated, bytes(32)];
      const frame = pureJsCrypto.chaCha20Poly1305Encrypt(bytes(length), ...rest);
      assert.deepEqual(new Uint8Array(crypto.encrypt(bytes(length), ...rest)), frame);
      assert.deepEqual(crypto.decrypt(frame, ...rest), bytes(length));
      assert.throws(() => crypto.decrypt(frame.with(0, frame[0] ^ 1), ...rest));
      assert.throws(() => crypto.decrypt(frame.subarray(0, 15), ...rest));
    }
  }
});
