/** A sage with fewer connection slots than there are nodes. */
import { test } from "node:test";
import { type ContestId, hashOf, nobleSigner, signMessage } from "../../../../protocol/model/index.ts";
import { createLibp2pNetwork, type Libp2pNetwork } from "../../../../src/node/network/index.ts";
import { Recorder } from "../../../compliance/network.ts";
import { eventually } from "../../../support/eventually.ts";
import { secretKeyFor } from "../../../support/keys.ts";

const contest = hashOf(new TextEncoder().encode("places")) as ContestId;

const note = (text: string) => signMessage(nobleSigner(secretKeyFor(text)), contest, "note", new Uint8Array(100));

async function makeNode(name: string, connectionsMax?: number): Promise<Libp2pNetwork> {
  return await createLibp2pNetwork({
    secretKey: secretKeyFor(`places ${name}`),
    contest,
    // Only the sage can be dialled.
    listen: name === "sage" ? ["/ip4/127.0.0.1/tcp/0"] : [],
    relay: "never",
    ...(connectionsMax === undefined ? {} : { connectionsMax }),
  });
}

test("network: more nodes than a sage has places: all get in, one after the other", async (t) => {
  const sage = await makeNode("sage", 4);
  const seen = new Recorder();
  const greeted = new Set<string>();
  await sage.start({
    onMessage: (from) => void greeted.add(from),
    onGossip: () => "ignore",
    onPeerConnected: (peer) => seen.onPeerConnected(peer),
    onPeerDisconnected: (peer) => seen.onPeerDisconnected(peer),
  });
  const nodes = await Promise.all([...Array(5).keys()].map((index) => makeNode(`${index}`)));
  t.after(async () => {
    await Promise.all([sage, ...nodes].map((each) => each.stop()));
  });
  for (const [index, node] of nodes.entries()) {
    await node.start(new Recorder());
    node.remember(sage.id, sage.addresses(), true);
    await eventually(
      `the sage heard node ${index}`,
      () => {
        node.send(sage.id, note(`from ${index}`));
        return greeted.has(node.id);
      },
      // The sage hangs up on the first ones after some seconds.
      30_000,
    );
  }
});
