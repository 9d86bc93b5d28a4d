import assert from "node:assert/strict";
import { test } from "node:test";
import { hashOf } from "../../../../protocol/model/index.ts";
import { positionOf } from "../../../../src/node/network/address-book.ts";
import { createLibp2pNetwork } from "../../../../src/node/network/index.ts";
import { messageOf, Recorder } from "../../../compliance/network.ts";
import { eventually } from "../../../support/eventually.ts";
import { secretKeyFor } from "../../../support/keys.ts";
import { openWorld } from "../../../support/world/index.ts";

const hashOfText = (text) => hashOf(new TextEncoder().encode(text));

/** There is no sage, and no one answers a peer exchange, so only the DHT can find anything. */
async function strangers(t, count) {
  const made = [];
  for (let index = 0; index < count; index += 1) {
    const secretKey = secretKeyFor(`table ${index}`);
    const options = {
      contest: hashOfText("table"),
      listen: ["/ip4/127.0.0.1/tcp/0"],
      tableAfterMs: 200,
      tablePeersMin: 1,
    };
    const network = await createLibp2pNetwork({ secretKey, ...options });
    const heard = new Recorder();
    await network.start(heard);
    t.after(() => network.stop());
    await network.host.unhandle(["/dikast/peers/1", "/dikast/peers/2"]);
    made.push(Object.assign(network, { heard, secretKey }));
  }
  return made;
}

const introduce = (node, other) => node.remember(other.id, other.addresses());

test("DHT: a message finds a node four steps away, although another is waiting for a node that does not exist", async (t) => {
  await openWorld(t);
  const [gone, target, ...others] = await strangers(t, 6);
  await gone.stop();
  const distanceOf = ({ id }) => (positionOf(id) ^ positionOf(target.id)) >>> 0;
  const chain = others.sort((a, b) => distanceOf(b) - distanceOf(a));
  for (const [at, node] of chain.entries()) introduce(node, chain[at + 1] ?? target);
  await eventually(
    "it has arrived",
    () => {
      for (const { id } of [gone, target]) chain[0].send(id, messageOf(chain[0], "hello"));
      return target.heard.messages.length > 0;
    },
    45_000,
  );
});

test("DHT: a rare bundle is announced, and a common one is found only by asking a holder", async (t) => {
  await openWorld(t);
  const [holder, middle, seeker] = await strangers(t, 3);
  for (const node of [holder, seeker]) introduce(node, middle);
  const [common, rare] = ["common", "rare"].map(hashOfText);
  holder.block([seeker.id]);
  holder.announceBundle(common, async () => true);
  holder.announceBundle(rare, async () => false);
  await eventually("it is found", async () => (await seeker.findBundle(rare)).includes(holder.id), 45_000);
  assert.ok(seeker.peers().some(({ id, addresses }) => id === holder.id && addresses.length > 0));
  assert.deepEqual(await seeker.findBundle(common), []);
  assert.deepEqual(await middle.findBundle(common), [holder.id]);
});
