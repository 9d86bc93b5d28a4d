import assert from "node:assert/strict";
import { randomBytes } from "node:crypto";
import { test } from "node:test";
import { zstdCompressSync } from "node:zlib";
import { compressBundle, decompressBundle } from "../../../../problems/packages/bundle/index.ts";
import { collect, inPieces } from "../../../support/streams.ts";

function withBlock(frame: Uint8Array, length = frame.length): Uint8Array {
  const head = Buffer.from("DKZSTD\0\x01....", "latin1");
  head.writeUInt32BE(length, 8);
  return Buffer.concat([head, frame]);
}

test("compression: random bytes over several blocks: come back, however the source was cut", async () => {
  const content = randomBytes(4 * 1024 * 1024 + 17);
  const compressed = Buffer.from(await collect(compressBundle(inPieces(content, 65_536))));
  assert.ok(compressed.equals(await collect(compressBundle(inPieces(content, 1_000_001)))));
  assert.ok(content.equals(await collect(decompressBundle(inPieces(compressed, 50_000)))));
});

test("compression: hostile blocks: are refused before they use memory", async () => {
  const cases = [
    ["a bomb", withBlock(zstdCompressSync(Buffer.alloc(8 * 1024 * 1024))), "DIKAST_BUNDLE_DAMAGED"],
    ["a huge length", withBlock(new Uint8Array(4), 0xffff_ffff), "DIKAST_BUNDLE_TOO_LARGE"],
    ["not Zstandard", withBlock(new Uint8Array(40).fill(7)), "DIKAST_BUNDLE_DAMAGED"],
    ["an empty block", withBlock(new Uint8Array()), "DIKAST_BUNDLE_DAMAGED"],
    ["cut off", withBlock(new Uint8Array(4), 100), "DIKAST_BUNDLE_CUT"],
  ] as const;
  for (const [name, bytes, code] of cases)
    await assert.rejects(collect(decompressBundle(inPieces(bytes, 1000))), { code }, name);
});
