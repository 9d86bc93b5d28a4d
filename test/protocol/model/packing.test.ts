/** Packed blocks: one packing for each value, and a bound on what it expands to (protocol.md §5). */
import assert from "node:assert/strict";
import { test } from "node:test";
import * as fc from "fast-check";
import { toHex } from "../../../protocol/model/bytes.ts";
import { encodePlain } from "../../../protocol/model/cbor.ts";
import { block, BLOCK_SIZE_MAX, codec, hashOf, hashOfText, nodeIdOfPublicKey } from "../../../protocol/model/index.ts";
import { idOfHeader } from "../../../protocol/model/messages/evaluation.ts";
import { EXPANSION_MAX, pack, unpack } from "../../../protocol/model/packing.ts";

const filled = (length, byte) => new Uint8Array(length).fill(byte);
const NODES = [2, 3].map((byte) => nodeIdOfPublicKey(filled(33, byte)));
const HASHES = ["a", "b"].map(hashOfText);
const AT = 1_800_000_000_000;

const key = fc.constantFrom("at", "kind", "signer", "body", "7", "10", "a,b", "a", "b", "é", "k".repeat(70));
const leaf = fc.oneof(
  fc.constantFrom(null, true, false, "header", "", "é", "x".repeat(70), ...NODES, ...HASHES),
  fc.constantFrom(0, 15, 16, 2047, 2048, 2 ** 40 - 1, 2 ** 40, AT, AT - 1, 2 ** 44 - 1, 2 ** 44),
  fc.maxSafeInteger(),
  fc.uint8Array({ maxLength: 3 }),
  fc.tuple(fc.constantFrom(64, 112, 144), fc.nat(1)).map(([length, byte]) => filled(length, byte)),
);
const { plain } = fc.letrec((tie) => ({
  record: fc.dictionary(key, tie("plain"), { maxKeys: 3, noNullPrototype: true }),
  message: fc.record(
    { kind: fc.constant("header"), signer: fc.constantFrom(...NODES), body: tie("record").map(encodePlain) },
    { noNullPrototype: true },
  ),
  plain: fc.oneof({ maxDepth: 3 }, leaf, fc.array(tie("plain"), { maxLength: 4 }), tie("record"), tie("message")),
}));

test("packing: any plain value: is read back", () => {
  fc.assert(
    fc.property(plain, (value) => assert.deepEqual(unpack(pack(value), BLOCK_SIZE_MAX), value)),
    { numRuns: 500 },
  );
});

test("packing: a byte is changed: it is refused, or is the one packing of another value", () => {
  fc.assert(
    fc.property(fc.array(plain, { minLength: 2, maxLength: 4 }), fc.nat(), fc.nat(255), (value, at, byte) => {
      const changed = pack(value);
      changed[at % changed.length] = byte;
      const read = unpack(changed, BLOCK_SIZE_MAX);
      if (read !== undefined) assert.deepEqual(pack(read), changed);
    }),
    { numRuns: 1000 },
  );
});

const ascii = (text) => [...Buffer.from(text)];
const body = [0xc0, 0xa1, ...pack("body")];
const OTHER_FORMS = {
  "a longer number": [0x11, 0x00],
  "an instant as a plain number": [0x10, 0x80, 0x80, 0x80, 0x80, 0x80, 0x02],
  "an instant before 2004": [0x21],
  "a word spelled out": [0x62, ...ascii("at")],
  "a text twice": [0xa2, 0x61, 0x78, 0x61, 0x78],
  "a hash as text": [0x70, 0x04, ...ascii(HASHES[0])],
  "a node id as text": [0x75, 0x03, ...ascii(NODES[0])],
  "a batch signature as plain bytes": [0x90, 0x07, ...filled(112, 1)],
  "a piece twice": [0xe9, ...[64, 16, 32, 32].flatMap((length) => [0x80, ...filled(length, 1)])],
  "keys out of order": [0xc0, 0xa2, 0x61, 0x62, 0x61, 0x61, 0, 0],
  "the same keys twice": [0xa2, 0xc0, 0xa0, 0xc1, 0xa0],
  "a prototype": [0xc0, 0xa1, 0x69, ...ascii("__proto__"), 0xe0],
  "a body left in CBOR": [...body, 0x81, 0xa0],
  "needless padding": [0x01, 0x00],
  "lists nested too deeply": [...filled(40, 0xa1), 0x00],
};
for (const [name, bytes] of Object.entries(OTHER_FORMS))
  test(`packing: ${name}: is refused`, () => assert.equal(unpack(Uint8Array.from(bytes), BLOCK_SIZE_MAX), undefined));

test("packing: a value that repeats itself: is padded, and is refused without the padding or above the limit", () => {
  const value = Array.from({ length: 1000 }, () => HASHES[0]);
  const packed = pack(value);
  assert.ok(packed.length * EXPANSION_MAX >= 64 * 1000);
  assert.deepEqual(unpack(packed, BLOCK_SIZE_MAX), value);
  assert.equal(unpack(packed.subarray(0, packed.findLastIndex((byte) => byte !== 0) + 1), BLOCK_SIZE_MAX), undefined);
  assert.equal(unpack(packed, 64 * 1000), undefined);
});

function sampleBlock() {
  const about = { problem: "hello", language: "python3", at: AT };
  const signed = { kind: "header", signer: NODES[0], signature: filled(64, 1) };
  const header = { ...signed, body: encodePlain({ ...about, source: HASHES[0] }) };
  const submission = idOfHeader(header);
  const entries = [
    { type: "receipt", submission, submitter: NODES[0], ...about, sourceBytes: 30, header },
    { type: "assignment", submission, attempt: 1, session: 0, cluster: 0 },
    { type: "fact", message: { kind: "result", signer: NODES[1], body: filled(3, 1), signature: filled(144, 2) } },
  ];
  return { index: 3, term: 1, previous: HASHES[1], at: AT + 20, entries };
}

const decode = (bytes) => codec.decode(block, bytes, BLOCK_SIZE_MAX);

test("packing: a block: has one encoding with the flag and one without, and stored ones keep their hashes", () => {
  const contents = [sampleBlock(), { ...sampleBlock(), packed: true }];
  const [unpacked, packed] = contents.map((content) => codec.encode(block, content));
  assert.deepEqual([unpacked, packed].map(decode), contents);
  assert.deepEqual(unpacked, encodePlain(contents[0]));
  assert.equal(hashOf(packed), "abe8546768f730d65ef6b61ba6f4a0cf73f6b9991be7033ce92f0cbdb814dce7");
  assert.ok(!toHex(packed).includes(contents[0].entries[0].submission));

  assert.equal(decode(encodePlain(contents[1])), undefined);
  assert.equal(decode(encodePlain(pack(contents[0]))), undefined);
  assert.equal(decode(encodePlain(pack({ ...contents[1], index: -1 }))), undefined);
});
