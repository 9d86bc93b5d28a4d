import assert from "node:assert/strict";
import { type TestContext, test } from "node:test";
import { type ContestId, hashOf, signMessage } from "../../../../protocol/model/index.ts";
import { fastSigner } from "../../../../src/node/identity/index.ts";
import {
  createLibp2pNetwork,
  type Libp2pNetwork,
  type Libp2pNetworkOptions,
} from "../../../../src/node/network/index.ts";
import { Relays } from "../../../../src/node/network/relays.ts";
import { Recorder } from "../../../compliance/network.ts";
import { eventually } from "../../../support/eventually.ts";
import { secretKeyFor } from "../../../support/keys.ts";

const contest = hashOf(new TextEncoder().encode("relay")) as ContestId;

interface Peer {
  readonly network: Libp2pNetwork;
  readonly heard: Recorder;
}

async function peer(
  context: TestContext,
  name: string,
  options: Partial<Libp2pNetworkOptions>,
  sage?: Libp2pNetwork,
): Promise<Peer> {
  const network = await createLibp2pNetwork({
    secretKey: secretKeyFor(name),
    contest,
    listen: ["/ip4/127.0.0.1/tcp/0"],
    ...options,
  });
  const heard = new Recorder();
  await network.start(heard);
  context.after(() => network.stop());
  if (sage !== undefined) network.remember(sage.id, sage.addresses(), true);
  return { network, heard };
}

test("relay: two nodes that cannot be dialed: they detect it, and connect through the sage", async (t) => {
  const sage = await peer(t, "relay sage", { serves: true });
  const open = await peer(t, "relay open", {}, sage.network);
  const x = await peer(t, "relay x", { listen: [] }, sage.network);
  const y = await peer(t, "relay y", { listen: [] }, sage.network);
  await eventually("the sage has told everybody", () =>
    [open, x, y].every(({ network }) => network.reach().direct !== null),
  );
  assert.equal(open.network.reach().direct, true);
  assert.equal(open.network.reach().observed, "/ip4/127.0.0.1");
  assert.deepEqual(open.network.reach().relayed, []);
  assert.equal(x.network.reach().direct, false);
  await eventually("both have a place at the relay", () =>
    [x, y].every(({ network }) => network.reach().relayed.length > 0),
  );
  assert.ok(x.network.addresses().every((address) => address.includes("/p2p-circuit")));
  const body = new Uint8Array([7]);
  const signed = signMessage(fastSigner(secretKeyFor("relay x")), contest, "test", body);
  await eventually(
    "a message from one to the other",
    () => {
      x.network.send(y.network.id, signed);
      return y.heard.messages.some(({ from }) => from === x.network.id);
    },
    45_000,
  );
  const [through] = y.network.host.getConnections().filter(({ remotePeer }) => remotePeer.toString() === x.network.id);
  assert.ok(through?.limits !== undefined, "the connection is a relayed one");
  await eventually("gossip goes through as well", () => {
    open.network.publish(
      signMessage(
        fastSigner(secretKeyFor("relay open")),
        contest,
        "test",
        new Uint8Array([8, Math.floor(Math.random() * 256), Math.floor(Math.random() * 256)]),
      ),
    );
    return x.heard.gossip.length > 0 && y.heard.gossip.length > 0;
  });
});

async function relayedPair(t: TestContext, relayLimit: number) {
  const relay = await peer(t, "limit relay", { relayLimit });
  const x = await peer(t, "limit x", { listen: [] }, relay.network);
  const y = await peer(t, "limit y", { listen: [] }, relay.network);
  await eventually("both are connected to the relay", () => relay.heard.connected.size === 2);
  return { relay, x, y };
}

test("relay: a node that is not a sage: relays within its limit, and knows who depends on it", async (t) => {
  const { relay, x, y } = await relayedPair(t, 4);
  await eventually("they are connected", () => x.heard.connected.has(y.network.id), 45_000);
  const path = x.network.peers().find(({ id }) => id === y.network.id)?.path;
  assert.deepEqual(path, { type: "relayed", relay: relay.network.id });
  await eventually("both name it as their only relay", () => relay.network.connectivity().dependents.length === 2);

  const signer = fastSigner(secretKeyFor("limit x"));
  const startedMs = performance.now();
  for (let at = 0; at < 6; at += 1)
    x.network.send(y.network.id, signMessage(signer, contest, "test", new Uint8Array(100_000).fill(at)));
  await eventually("all arrive", () => y.heard.messages.length === 6);
  // 4.8 Mbit at 4 Mbit/s, less the burst. A slow machine only makes it longer.
  assert.ok(performance.now() - startedMs >= 1_000);

  await relay.network.stop();
  await eventually("the cause is named", () =>
    (x.network.connectivity().trouble ?? "").startsWith("the relay is gone"),
  );
});

test("relay: a limit of 0: the node is not used as a relay", async (t) => {
  const { x } = await relayedPair(t, 0);
  await eventually("it knows that it cannot be dialled", () => x.network.reach().direct === false);
  const [connection] = x.network.host.getConnections();
  await assert.rejects(connection!.newStream("/dikast/relay/1"), { name: "UnsupportedProtocolError" });
});

test("relay: the limit is lowered to 0 while it relays: the circuits close", async (t) => {
  const { relay, x, y } = await relayedPair(t, 4);
  const isRelayed = () => x.network.peers().some(({ id, path }) => id === y.network.id && path?.type === "relayed");
  await eventually("they are connected", isRelayed, 45_000);
  await relay.network.limitRelaying(0);
  await eventually("the circuit is closed", () => !isRelayed());
});

test("relay: in a crowd, a reachable contestant introduces a node, and the sage does not", async (t) => {
  const sage = await peer(t, "crowd sage", { serves: true });
  const open = await peer(t, "crowd open", {});
  const hidden = await peer(t, "crowd hidden", { listen: [] }, sage.network);
  hidden.network.remember(open.network.id, open.network.addresses());
  await eventually("it has both relays", () => hidden.network.connectedPeers().length === 2);
  // The caller is to know only the address that it is given, and enough peers for a crowd.
  for (const { network } of [sage, open]) await network.host.unhandle(["/dikast/peers/1", "/dikast/peers/2"]);
  const remembered = Array.from({ length: 25 }, (_, at) => ({
    id: fastSigner(secretKeyFor(`${at}`)).id,
    addresses: [],
  }));
  const { network: caller } = await peer(t, "crowd caller", { listen: [], remembered }, sage.network);
  await eventually("it knows that the sage relays", () => caller.reach().relayed.length > 0);
  const circuits = t.mock.method(Relays.prototype, "dial");
  caller.remember(hidden.network.id, [`${open.network.addresses()[0]}/p2p-circuit`]);
  await caller.connect(hidden.network.id);
  assert.equal(
    circuits.mock.calls.find(({ arguments: [, to] }) => to === hidden.network.id)?.arguments[0],
    open.network.id,
  );
});
