/**
 * Shapes read bytes piece by piece. They must accept exactly what reading them as plain data and then looking at the
 * value accepts.
 */
import assert from "node:assert/strict";
import { test } from "node:test";
import { ContestWorld, drawScenario, idealKeys, Randomness } from "../../../sim/index.ts";
import { decodeBy, readPlain } from "../../../protocol/model/cbor-reading.ts";
import {
  boolean,
  bytes,
  decode,
  encode,
  integer,
  list,
  literal,
  nullable,
  type Shape,
  struct,
  text,
  union,
} from "../../../protocol/model/codec.ts";
import { isMessageKind, MESSAGES, signedMessage } from "../../../protocol/model/index.ts";

const BYTES_MAX = 4000;
const OF_A_KIND = 4;
const CHANGES = 60;

function readAsPlain(of: Shape<unknown>, encoded: Uint8Array): unknown {
  const value = decodeBy(readPlain, encoded);
  return of.accepts(value) ? value : undefined;
}

/** A copy each time: what was read before is remembered with the bytes. */
function assertSame(of: Shape<unknown>, encoded: Uint8Array, what: string): boolean {
  const wanted = readAsPlain(of, encoded);
  assert.deepEqual(decode(of, Uint8Array.from(encoded), encoded.length), wanted, what);
  if (wanted !== undefined) assert.deepEqual(encode(of, wanted), encoded, what);
  return wanted !== undefined;
}

function changed(encoded: Uint8Array, random: Randomness, index: number): Uint8Array {
  const stream = random.stream(index, "change");
  const at = stream.integer(encoded.length);
  const copy = Uint8Array.from(encoded);
  switch (index % 6) {
    case 0:
      return copy.subarray(0, at);
    case 1:
      return Uint8Array.of(...copy, 0);
    case 2:
      return Uint8Array.of(...copy.subarray(0, at), stream.integer(256), ...copy.subarray(at));
    case 3:
      return Uint8Array.of(...copy.subarray(0, at), ...copy.subarray(at + 1));
    case 4:
      // Small changes keep what comes after in its place: another letter, another length.
      copy[at] = (copy[at] as number) ^ (1 << stream.integer(8));
      return copy;
    default:
      copy[at] = stream.integer(256);
      return copy;
  }
}

test("codec: messages of contests, whole and changed in any byte: read as plain data would be", () => {
  const bodies = new Map<string, Uint8Array[]>();
  for (let seed = 1; seed <= 2; seed += 1) {
    const contest = new ContestWorld(drawScenario(seed), idealKeys(seed));
    contest.world.observers.push({
      sent(_host, message) {
        const known = bodies.get(message.kind) ?? [];
        bodies.set(message.kind, known);
        const isNew = !known.some((body) => body.length === message.body.length);
        if (isNew && known.length < OF_A_KIND && message.body.length < BYTES_MAX) known.push(message.body);
      },
    });
    contest.begin();
    contest.world.runUntil(20_000_000);
  }
  assert.ok(bodies.size >= 25, `${bodies.size} kinds`);
  const random = new Randomness(1);
  let [read, refused] = [0, 0];
  for (const [kind, known] of bodies) {
    if (!isMessageKind(kind)) continue;
    const of = MESSAGES[kind].shape as Shape<unknown>;
    for (const body of known) {
      assertSame(of, body, kind);
      for (let index = 0; index < CHANGES; index += 1) {
        const other = changed(body, random, index + read + refused);
        if (assertSame(of, other, `${kind}: ${Buffer.from(other).toString("hex")}`)) read += 1;
        else refused += 1;
      }
    }
  }
  // Changed numbers and texts are still of the shape; lengths and keys are not.
  assert.ok(read > 100 && refused > 100, `${read} read, ${refused} refused`);
});

const variant = union(
  struct({ type: literal("one"), at: integer(-5, 300), on: nullable(boolean) }),
  struct({ type: literal("other"), a: text(3), zzzzz: literal(7) }),
);

test("codec: variants: the type field selects one at any position, and nothing else is accepted", () => {
  for (const value of [
    { type: "one", at: -5, on: null },
    { type: "one", at: 300, on: true },
    { type: "other", a: "äöü", zzzzz: 7 },
  ] as const) {
    assert.deepEqual(decode(variant, encode(variant, value), 100), value);
  }
  const loose = struct({ type: text(10), at: integer(-1000, 1000), on: nullable(boolean) });
  for (const value of [
    { type: "other", at: 1, on: null },
    { type: "none", at: 1, on: null },
    { type: "one", at: 301, on: null },
    { type: "one", at: -6, on: null },
  ]) {
    assert.equal(decode(variant, encode(loose, value), 100), undefined);
    assert.throws(() => encode(variant, value as never), TypeError);
  }
  assert.equal(decode(variant, encode(struct({ at: integer(0, 9) }), { at: 1 }), 100), undefined);
  assert.throws(() => union(struct({ type: literal("one") }), struct({ type: literal("one") })), TypeError);
});

test("codec: lists and bytes: as many as the shape allows, no fewer and no more", () => {
  const bounded = struct({ items: list(integer(0, 9), 2, 1), bytes: bytes(2, 1) });
  const loose = struct({ items: list(integer(0, 9), 9), bytes: bytes(9) });
  for (let items = 0; items < 4; items += 1) {
    for (let length = 0; length < 4; length += 1) {
      const value = { items: Array.from({ length: items }, () => 1), bytes: new Uint8Array(length) };
      const isAllowed = items >= 1 && items <= 2 && length >= 1 && length <= 2;
      assert.deepEqual(decode(bounded, encode(loose, value), 100), isAllowed ? value : undefined);
    }
  }
});

test("codec: a message's frame with a byte changed: read as plain data would be", () => {
  const random = new Randomness(2);
  const message = {
    kind: "hello",
    signer: idealKeys(1).signer(0).id,
    body: new Uint8Array(70),
    signature: new Uint8Array(64),
  };
  const encoded = encode(signedMessage, message);
  for (let index = 0; index < 2000; index += 1) assertSame(signedMessage, changed(encoded, random, index), `${index}`);
});
