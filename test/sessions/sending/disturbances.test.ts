/** What one peer, or one broken connection, must not do to an uplink. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { decodePacket, encodePacket, nameOf } from "../../../sessions/sending/frames.ts";
import { PartCache } from "../../../sessions/sending/part-cache.ts";
import { split } from "../../../sessions/sending/parts.ts";
import { Receiver } from "../../../sessions/sending/receiving.ts";
import { DEFLATE } from "../../../src/node/network/compression.ts";
import { homes, messageOf, noise, sourceOf, wrapped } from "./homes.ts";

function pieceOf(content) {
  const bytes = DEFLATE.compress(content);
  return { type: "piece", name: nameOf(content), at: 0, of: bytes.length, packed: true, bytes } as const;
}

test("packets: a short piece beside a long one: does not keep the whole packet in memory", () => {
  const pieces = [1, 50_000].map((length) => pieceOf(noise("a", length)));
  const [first] = decodePacket(Buffer.from(encodePacket(pieces)));
  assert.equal(first.type === "piece" && first.bytes.buffer.byteLength, pieces[0].of);
});

test("receiver: other peers fill the cache before the outline comes: the message is still complete", () => {
  const cache = new PartCache(DEFLATE);
  const receiver = new Receiver(cache, DEFLATE);
  const message = wrapped(sourceOf("a", 600), sourceOf("b", 600));
  const { outline, parts } = split(message);
  for (const { bytes } of parts) receiver.addPiece(pieceOf(bytes), 0);
  const junk = { bytes: new Uint8Array(4e6), isReceived: true };
  for (let count = 0; count < 10; count += 1) cache.keep(`${count}`, junk, 0);
  assert.equal(cache.get(parts[0].name), undefined);
  assert.deepEqual(receiver.assemble({ ...outline }, 0), { type: "complete", message });
});

test("uplink: gossip that is offered again later: is fetched again only by a node that has not accepted it", () => {
  const net = homes(3).greet();
  const order = messageOf("order", noise("a", 600));
  for (const _ of [1, 2]) {
    for (const to of "12") net.nodes[0].uplink.offer(to, order, net.now);
    net.run(200);
    net.nodes[2].uplink.offer("1", order, net.now);
    net.run(6000);
  }
  assert.deepEqual([net.nodes[1].got.length, net.nodes[2].got.length], [2, 1]);
});

test("uplink: a connection breaks after a long stall: what waits gets the whole time for the dial", () => {
  const net = homes(2).greet();
  net.nodes[1].isDeaf = true;
  net.send(0, 1, sourceOf("a", 60_000));
  net.run(100);
  net.now += 11_000;
  net.nodes[1].isDeaf = false;
  net.nodes[0].uplink.close("1");
  net.run(1000);
  assert.equal(net.nodes[1].got.length, 1);
});

for (const [what, restarts, copiesMax] of [
  ["resumes", false, 1.3],
  ["starts over if the receiver has restarted", true, 2],
] as const)
  test(`uplink: a connection breaks during an upload: it ${what}`, () => {
    const net = homes(2).greet();
    const [[sender, receiver], source] = [net.nodes, sourceOf("a", 400_000)];
    net.send(0, 1, source);
    net.run(1100);
    receiver.isDeaf = true;
    net.run(500);
    sender.uplink.close("1");
    receiver.uplink.forgetReceived("0");
    if (restarts) receiver.restart();
    receiver.isDeaf = false;
    net.run(3000);
    assert.deepEqual([receiver.got.map(({ message }) => message), receiver.faults], [[source], 0]);
    assert.ok(sender.sentBytes < copiesMax * 400_000, `${sender.sentBytes} bytes`);
  });

test("receiver: an older sender starts a part over, in other pieces: what has arrived is kept", () => {
  const receiver = new Receiver(new PartCache(DEFLATE), DEFLATE);
  const whole = pieceOf(noise("a", 1000));
  const add = (at, to) => receiver.addPiece({ ...whole, at, bytes: whole.bytes.subarray(at, to) }, 0);
  assert.deepEqual([add(0, 500), add(0, 300), add(300, 600), add(600, whole.of)].indexOf("complete"), 3);
});
