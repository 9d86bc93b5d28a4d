import assert from "node:assert/strict";
import { createHash } from "node:crypto";
import { after, beforeEach, describe, it } from "node:test";
import { hashBytesOf, hashOf, hashOfText, sha256, useSystemHash } from "../../../protocol/model/index.ts";
import { systemHash } from "../../../src/node/identity/index.ts";

function reference(bytes: Uint8Array | string): string {
  return createHash("sha256").update(bytes).digest("hex");
}

describe("model: SHA-256", () => {
  // Importing the node's identity has put the system's hash in its place; the pure folders have noble's without a
  // driver.
  beforeEach(() => useSystemHash(undefined));
  after(() => useSystemHash(systemHash));

  it("the system's hash: text and bytes are noble's, of parts of larger memory too", () => {
    const memory = Uint8Array.from({ length: 3000 }, (_, index) => (index * 7) & 255);
    for (const length of [0, 1, 55, 56, 64, 300, 2500]) {
      const bytes = memory.subarray(13, 13 + length);
      const [text, digest] = [hashOf(bytes), hashBytesOf(bytes)];
      useSystemHash(systemHash);
      assert.equal(hashOf(bytes), text);
      assert.deepEqual(hashBytesOf(bytes), digest);
      useSystemHash(undefined);
      assert.deepEqual(digest, sha256(bytes));
    }
  });

  it("inputs of every length, one after the other: each hash is the reference's", () => {
    for (let length = 0; length < 1200; length += length < 300 ? 1 : 17) {
      const bytes = Uint8Array.from({ length }, (_, index) => (index * 31 + length) & 255);
      assert.equal(hashOf(bytes), reference(bytes), `${length} bytes`);
    }
  });

  it("texts, more than are remembered, each twice: each hash is the reference's", () => {
    for (let round = 0; round < 2; round += 1) {
      for (let index = 0; index < 5000; index += 1) {
        const text = `lot/${index}/ä${"x".repeat(index % 400)}`;
        if (index % 50 === 0 || round === 0) assert.equal(hashOfText(text), reference(text));
      }
    }
  });
});
