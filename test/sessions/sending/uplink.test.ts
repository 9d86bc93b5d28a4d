/** The rules of docs/internals/sending.md, on the uplink alone. */
import assert from "node:assert/strict";
import { mock, test } from "node:test";
import { encodeBody, encodeMessage, MESSAGE_BYTES_MAX } from "../../../protocol/model/index.ts";
import { nameOf } from "../../../sessions/sending/frames.ts";
import { assemble, split } from "../../../sessions/sending/parts.ts";
import { DEFLATE } from "../../../src/node/network/compression.ts";
import { BOB, homes, messageOf, noise, sourceOf, wrapped } from "./homes.ts";

/** A failure would otherwise print every byte. */
const brief = (message) => `${message.kind} ${message.body.length} ${nameOf(encodeMessage(message))}`;
const assertGot = ({ got }, messages) =>
  assert.deepEqual(
    got.map(({ message }) => brief(message)),
    messages.map(brief),
  );
const below = (value, limit) => assert.ok(value < limit, `${value} is not below ${limit}`);

test("uplink: a source that is repeated, wrapped and sent back: is delivered each time, and crosses once", () => {
  const net = homes(2).greet();
  const source = sourceOf("a", 10_000);
  for (const [from, message] of [
    [0, source],
    [0, source],
    [0, wrapped(source)],
    [1, wrapped(source)],
  ]) {
    net.send(from, 1 - from, message);
    net.run(200);
  }
  assertGot(net.nodes[0], [wrapped(source)]);
  assertGot(net.nodes[1], [source, source, wrapped(source)]);
  below(net.nodes[0].sentBytes + net.nodes[1].sentBytes, 14_000);
});

test("uplink: a peer that has forgotten a source: asks for it", () => {
  const net = homes(2).greet();
  const source = sourceOf("a", 5000);
  for (const _ of [1, 2]) {
    net.send(0, 1, source);
    net.run(200);
    net.nodes[1].restart();
  }
  assertGot(net.nodes[1], [source, source]);
});

test("uplink: a connection that breaks: long messages are sent again on the next one", () => {
  const net = homes(2).greet();
  const sources = [sourceOf("a", 5000), sourceOf("b", 60_000)];
  net.nodes[1].isDeaf = true;
  for (const source of sources) net.send(0, 1, source);
  net.run(500);
  net.nodes[1].isDeaf = false;
  net.nodes[0].uplink.close("1");
  net.run(1000);
  assertGot(net.nodes[1], sources);
});

test("uplink: confirmations that are lost on the way back: the transfer continues", () => {
  const net = homes(2).greet();
  const source = sourceOf("a", 60_000);
  net.nodes[0].isDeaf = true;
  net.send(0, 1, source);
  net.run(500);
  net.nodes[0].isDeaf = false;
  net.nodes[1].uplink.close("0");
  net.run(1000);
  assertGot(net.nodes[1], [source]);
});

test("uplink: a large source that the peer has from someone else: is only named", () => {
  const net = homes(3).greet();
  const source = sourceOf("a", 60_000);
  for (const to of [1, 2]) net.send(0, to, source);
  net.run(1000);
  net.nodes[1].sentBytes = 0;
  net.send(1, 2, wrapped(source));
  net.run(100);
  assertGot(net.nodes[2], [source, wrapped(source)]);
  below(net.nodes[1].sentBytes, 1000);
});

test("uplink: waiting messages: a newer one replaces an older one, and a copy is left out", () => {
  const net = homes(2).greet();
  const [older, newer] = ["a", "b"].map((seed) => messageOf("append", noise(seed, 100)));
  const order = messageOf("order", noise("c", 100));
  net.nodes[0].uplink.close("1");
  for (const message of [older, newer, order, { ...order }]) net.send(0, 1, message);
  net.run(100);
  assertGot(net.nodes[1], [newer, order]);
});

for (const [mbit, delayMs] of [
  [0.5, 10],
  [2, 100],
  [20, 20],
]) {
  test(`uplink: six downloads at ${mbit} Mbit/s: use the line, and hold up neither votes nor programs`, () => {
    const net = homes(7, { mbit, delayMs }).greet();
    const [sender, peer] = net.nodes;
    const passage = { bytes: new Uint8Array(1e7), write: (slice) => sender.carry(slice.length) > 0, end() {} };
    for (const to of "123456") sender.uplink.pass(to, passage, { lane: "bulk", flow: to }, net.now);
    net.run(5000);
    sender.sentBytes = 0;
    for (let turn = 0; turn < 10; turn += 1) {
      const sentMs = net.now;
      net.send(0, 1, sourceOf(`${turn}`, 3000));
      net.send(0, 1, messageOf("vote", noise(`${turn}`, 100)));
      net.run(600);
      const got = peer.got.splice(0);
      assert.equal(got.length, 2);
      below(got.find(({ message }) => message.kind === "vote").atMs - sentMs, delayMs + 300);
    }
    below(0.8 * 125 * mbit * 6000, sender.sentBytes);
    assert.deepEqual([sender.reports.at(-1).isFull, sender.reports.at(-1).isSlow], [true, false]);
  });
}

test("uplink: one submitter's large sources: are passed by another's, and the line is reported as slow meanwhile", () => {
  const net = homes(3, { mbit: 1 }).greet();
  const [bobs, short] = [sourceOf("bob", 30_000, BOB), sourceOf("short", 3000)];
  for (const source of [sourceOf("a", 250_000), sourceOf("b", 250_000), bobs, short]) net.send(0, 1, source);
  net.run(1500);
  assertGot(net.nodes[1], [short, bobs]);
  net.run(6000);
  const { reports } = net.nodes[0];
  assert.equal(reports.at(-1).isSlow, true);
  net.run(8000);
  assert.equal(reports.at(-1).isSlow, false);
});

test("uplink: a peer behind the same router: does not hide that the line is full", () => {
  const net = homes(5, { mbit: 0.5, neighbour: "1" }).greet();
  for (const to of [2, 3, 4]) net.send(0, to, sourceOf(`${to}`, 200_000));
  for (let turn = 0; turn < 100; turn += 1) {
    net.send(0, 1, messageOf("vote", noise(`${turn}`, 10)));
    net.run(50);
  }
  const { isFull, bytesPerSecond } = net.nodes[0].reports.at(-1);
  assert.ok(isFull);
  below(bytesPerSecond, 100_000);
});

test("uplink: a peer that confirms nothing: gets one window, and slows no one else", () => {
  const net = homes(3, { mbit: 10 }).greet();
  net.nodes[1].isDeaf = true;
  for (const to of [1, 2]) net.send(0, to, sourceOf("a", 200_000));
  for (let count = 0; count < 1600; count += 1) net.send(0, 1, messageOf("order", noise(`${count}`, 10)));
  net.run(3000);
  below(net.nodes[2].got[0].atMs, 1500);
  below(net.nodes[0].sentBytes, 240_000);
  below(0, net.nodes[0].dropped);
  assert.ok(net.nodes[0].reports.every(({ isSlow }) => !isSlow));
});

test("uplink: gossip that three peers offer: comes once, from another peer if the first does not answer", () => {
  const net = homes(4).greet();
  const block = messageOf("committed", noise("a", 2000));
  net.nodes[1].isDeaf = true;
  for (const { uplink } of net.nodes.slice(1)) uplink.offer("0", block, net.now);
  net.run(2000);
  assertGot(net.nodes[0], [block]);
});

test("uplink: a long member list: two peers get a copy, and a third only if no one else offers it", () => {
  const net = homes(4).greet();
  const list = messageOf("roster", noise("a", 17_000));
  const send = mock.method(net.nodes[0].uplink, "send");
  for (const peer of ["1", "2", "3"]) net.nodes[0].uplink.publish(peer, list, net.now);
  assert.equal(send.mock.callCount(), 2);
  net.run(3000);
  for (const node of net.nodes.slice(1)) assertGot(node, [list]);
});

for (const { council, copies } of [
  { council: ["1", "2"], copies: 0 },
  { council: ["1"], copies: 1 },
])
  test(`uplink: a rush's block that ${council.length} peers have: its commit takes ${copies} more copies at once`, () => {
    const net = homes(4).greet();
    const blocks = [messageOf("block", noise("a", 10_000))];
    const committed = messageOf(
      "committed",
      encodeBody("committed", { blocks, acks: [{ member: BOB, signature: noise("", 64) }] }),
    );
    for (const member of council)
      net.send(0, member, messageOf("append", encodeBody("append", { term: 0, blocks, bodies: [] })));
    net.run(500);
    net.greet();

    // The council need not be in the leader's mesh.
    net.nodes[0].uplink.publish("3", committed, net.now);
    net.run(200);
    for (const member of council) assertGot(net.nodes[member], [committed]);
    assert.equal(Math.floor(net.nodes[0].sentBytes / 10_000), copies);
    // No member passes it on here, so the leader is the last resort.
    net.run(2000);
    assertGot(net.nodes[3], [committed]);
  });

const bytesFor = (message) => {
  const net = homes(2).greet();
  net.send(0, 1, message);
  net.run(500);
  assertGot(net.nodes[1], [message]);
  return net.nodes[0].sentBytes;
};

test("uplink: compression: shortens a source, but never joins two", () => {
  below(bytesFor(messageOf("submission", new Uint8Array(60_000))), 1000);
  for (const length of [450, 2000]) {
    const guessing = (guess) => bytesFor(wrapped(sourceOf("secret", length), sourceOf(guess, length - 1, BOB)));
    assert.equal(guessing("secret"), guessing("wrong"));
  }
});

const piece = (name, bytes, packed = false) => ({ type: "piece", name, at: 0, of: bytes.length, packed, bytes });

test("uplink: a part with a false name, one that inflates too far, and an impossible outline: are faults", () => {
  const net = homes(2).greet();
  const [part, huge] = [noise("a", 60_000), new Uint8Array(MESSAGE_BYTES_MAX + 1)];
  const outlineOf = (count, at) => {
    const name = nameOf(part);
    const holes = Array.from({ length: count }, () => ({ at, name }));
    return { type: "outline", serial: 1, gossip: false, outline: { message: sourceOf("", 5), holes, rest: null } };
  };
  const invalid = [
    piece("0".repeat(40), part),
    piece(nameOf(huge), DEFLATE.compress(huge), true),
    outlineOf(1, 6),
    outlineOf(200, 0),
  ];
  const [node] = net.nodes;
  node.uplink.receive("1", [piece(nameOf(part), part), ...invalid], net.now);
  assert.deepEqual([node.faults, node.got.length], [4, 0]);
  // Valid outlines that stand for 6 MB each.
  node.uplink.receive(
    "1",
    Array.from({ length: 50 }, () => outlineOf(100, 0)),
    net.now,
  );
  assert.ok(node.got.length > 0 && node.got.length < 10);
});

test("parts: any body, whether CBOR or not: is put together again unchanged", () => {
  for (let seed = 0; seed < 100; seed += 1) {
    const sources = [...noise(`${seed}`, 6)].map((byte) => sourceOf(`${seed}`, 100 + 4 * byte));
    for (const message of [wrapped(...sources), messageOf("note", noise(`${seed}`, 1100 + 300 * seed))]) {
      const { outline, parts } = split(message);
      assert.deepEqual(
        assemble(
          { ...outline },
          parts.map(({ bytes }) => bytes),
        ),
        message,
        `seed ${seed}`,
      );
    }
  }
});

test("uplink: the problems' keys: do not wait behind a long member list", () => {
  const net = homes(2).greet();
  const [list, keys] = [messageOf("roster", noise("list", 90_000)), messageOf("problem-keys", noise("keys", 400))];
  for (const message of [list, keys]) net.send(0, 1, message);
  net.run(1500);
  assertGot(net.nodes[1], [keys, list]);
});
