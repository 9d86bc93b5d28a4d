import assert from "node:assert/strict";
import { test } from "node:test";
import { CALM_NETWORK } from "../../../sim/world/network.ts";
import { Peer } from "../../../sim/world/peering/peer.ts";
import { Tcp } from "../../../sim/world/peering/tcp.ts";
import { World } from "../../../sim/world/world.ts";

const boot = () => ({ step: () => ({ effects: [], validity: null }), checkInvariants: () => undefined });

test("tcp: a full queue delays a flood without losing or reordering it, and others wait only for the queue", () => {
  const lines = [{ upBitsPerSecond: 1e6, downBitsPerSecond: 0, delayMicros: 0, bufferMicros: 100_000 }];
  const world = new World(
    ["a", "b", "c"].map((id) => ({ id, boot })),
    { seed: 1, network: { ...CALM_NETWORK, lines } },
  );
  for (const { index } of world.hosts) world.start(index);
  const [sender, flooded, other] = world.hosts.map((host) => new Peer(host, { sages: [] }));
  const tcp = new Tcp(world);
  const serials = Array.from({ length: 100 }, (_, serial) => serial);
  const arrived = [];
  let otherMicros;
  for (const serial of serials) tcp.send(sender, flooded, { bytes: 1000, writes: 1 }, () => arrived.push(serial));
  world.at(50_000, () => tcp.send(sender, other, { bytes: 100, writes: 1 }, () => (otherMicros = world.now)));
  world.runUntil(5e6);
  assert.deepEqual(arrived, serials);
  assert.ok(otherMicros > 100_000 && otherMicros < 150_000, String(otherMicros));
});
