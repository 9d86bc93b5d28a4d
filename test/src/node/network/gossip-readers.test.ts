/** Gossip around peers that hold places in the mesh but may not read. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { hashOfText, signMessage } from "../../../../protocol/model/index.ts";
import { NEWS_RECEIVERS } from "../../../../sessions/peering/limits.ts";
import { Gossip } from "../../../../src/node/network/gossip.ts";
import { signerNamed } from "../../../support/signers.ts";

const TOPIC = "contest";
const named = (prefix, length) => Array.from({ length }, (_, index) => `${prefix} ${index}`);
const isReader = (peer) => peer.startsWith("reader");
const [READERS, STRANGERS] = [named("reader", 3 * NEWS_RECEIVERS), named("stranger", 100)];

/** The library is replaced by its tables and its choice of receivers. */
function gossipWith(mesh) {
  const library = {
    mesh: new Map([[TOPIC, new Set(mesh)]]),
    topics: new Map([[TOPIC, new Set([...READERS, ...STRANGERS])]]),
    sendRpc() {},
    addToMesh() {},
    selectPeersToForward: (_topic, source) => new Set(mesh.filter((peer) => peer !== source)),
    async publish(topic, data) {
      for (const peer of mesh) library.sendRpc(peer, { subscriptions: [], messages: [{ topic, data }] });
    },
  };
  const served = [];
  const uplink = { publish: (peer) => served.push(peer) };
  const paths = { isCrowd: () => true, relayTo: () => undefined, clients: () => [], mayRead: isReader };
  const gossip = new Gossip({ services: { gossip: library } }, TOPIC, uplink, paths);
  const readersOf = async (kind) => {
    gossip.publish(signMessage(signerNamed("sage"), hashOfText(TOPIC), kind, new Uint8Array(8)), assert.fail);
    await Promise.resolve();
    return served.splice(0).filter(isReader);
  };
  return { library, readersOf };
}

test("gossip: strangers hold places in the mesh: a message is still forwarded to as many readers", async () => {
  const { library, readersOf } = gossipWith([READERS[0], READERS[1], ...STRANGERS.slice(0, 3)]);
  const forwarded = [...library.selectPeersToForward(TOPIC, READERS[0], new Set(READERS.slice(5)))];
  assert.deepEqual(new Set(forwarded.filter(isReader)), new Set(READERS.slice(1, 5)));
  assert.equal((await readersOf("committed")).length, 5);
  assert.equal((await readersOf("roster")).length, Math.max(5, NEWS_RECEIVERS));
});

test("gossip: the mesh has only readers: a block goes to no one else", async () => {
  const mesh = READERS.slice(0, 4);
  const { library, readersOf } = gossipWith(mesh);
  assert.deepEqual([...library.selectPeersToForward(TOPIC)], mesh);
  assert.deepEqual(await readersOf("committed"), mesh);
});
