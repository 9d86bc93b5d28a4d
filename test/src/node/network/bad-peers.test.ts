/** What a crowd's node does about a relay that carries nothing, and about a peer that floods its DHT. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { codec, hashOf } from "../../../../protocol/model/index.ts";
import { fastSigner } from "../../../../src/node/identity/index.ts";
import { AddressBook } from "../../../../src/node/network/address-book.ts";
import { troubleOf } from "../../../../src/node/network/connectivity.ts";
import { RequestFilter } from "../../../../src/node/network/dht-bounds.ts";
import { framePrefix, framesOf } from "../../../../src/node/network/frames.ts";
import { createLibp2pNetwork } from "../../../../src/node/network/index.ts";
import { bestConnection, setSilent } from "../../../../src/node/network/paths.ts";
import { sendRequest, serveRequests } from "../../../../src/node/network/requests.ts";
import { connectTo, leaveSage } from "../../../../src/node/network/routing.ts";
import { Uplink } from "../../../../sessions/sending/index.ts";
import { Recorder } from "../../../compliance/network.ts";
import { secretKeyFor } from "../../../support/keys.ts";

const [self, ann, liar, sage] = ["self", "ann", "liar", "sage"].map((name) => fastSigner(secretKeyFor(name)).id);
const circuitVia = (relay) => ({ status: "open", limits: {}, remoteAddr: `/p2p/${relay}/p2p-circuit` });

/** Ann names a relay that accepts every request, and then keeps the caller waiting until the dial times out. */
function behindLiar(t, circuits = []) {
  t.mock.timers.enable({ apis: ["setTimeout"] });
  const book = new AddressBook(self);
  for (let index = 0; index < 30; index += 1) book.remember(`other ${index}`, [], 0, 0);
  book.remember(sage, [], 0, 0, true);
  const peer = book.remember(ann, [`/ip4/127.0.0.1/tcp/1/p2p/${liar}/p2p-circuit`], 0, 0);
  const host = Object.assign(new EventTarget(), {
    status: "started",
    peerId: self,
    getConnections: (id) => (id.toString() === ann ? circuits : [{ status: "open" }]),
  });
  const asked = [];
  async function dial(relay, _peer, { signal }) {
    asked.push(relay);
    if (relay === liar) t.mock.timers.tick(10_000);
    signal.throwIfAborted();
    return circuitVia(relay);
  }
  const neighbours = () => [sage, liar].map((id) => ({ id, isSage: id === sage, canRelay: true }));
  return { peer, asked, options: { host, book, neighbours, relays: { dial }, dialRelay: async () => {} } };
}

test("relay: one that has used up a dial is asked last, and the circuit does not move back to it", async (t) => {
  const { peer, asked, options } = behindLiar(t);
  assert.deepEqual([await connectTo(peer, options), await connectTo(peer, options)], [false, true]);
  assert.equal(await leaveSage(ann, circuitVia(sage), options), false);
  assert.deepEqual(asked, [liar, sage]);
});

test("relay: a circuit that has fallen silent is replaced through another relay", async (t) => {
  const circuit = circuitVia(liar);
  setSilent(circuit, true);
  const { peer, asked, options } = behindLiar(t, [circuit]);
  await connectTo(peer, options);
  assert.deepEqual(asked, [sage]);
});

test("relay: a crowd's node that has closed an idle circuit, and then its relay's connection, has no trouble", () => {
  const known = (id, more) => ({ id, keep: id === sage, lastRelay: null, failures: 0, dialFailures: [], ...more });
  const others = [sage, ...Array.from({ length: 30 }, (_, at) => `other ${at}`)].map((id) => known(id));
  const troubleWith = (connected, failures) =>
    troubleOf(
      [known(ann, { lastRelay: "other 0", failures }), ...others],
      (id) => id === connected,
      () => false,
    );
  assert.deepEqual([troubleWith(sage, 0), troubleWith(sage, 1), troubleWith("other 1", 0)], [null, null, null]);
  assert.match(troubleWith("other 1", 1), /^the relay is gone/);
});

async function pair(t) {
  const common = { contest: hashOf(Uint8Array.of(1)), listen: ["/ip4/127.0.0.1/tcp/0"] };
  const [server, client] = await Promise.all(
    ["server", "client"].map(async (name) => {
      const network = await createLibp2pNetwork({ ...common, secretKey: secretKeyFor(name) });
      await network.start(new Recorder());
      t.after(() => network.stop());
      return network;
    }),
  );
  client.remember(server.id, server.addresses());
  await client.connect(server.id);
  return { server, connection: bestConnection(client.host, server.id) };
}

/** In the encoding of Protocol Buffers. */
const field = (number, length) => [8 * number + 2, ...framePrefix(length), ...new Uint8Array(length).fill(1)];

test("DHT: a long key, a long message and a request for a value are refused", async (t) => {
  const { connection } = await pair(t);
  async function ask(type, ...fields) {
    const frames = framesOf(await connection.newStream("/dikast/kad/1.0.0"), { maxDataLength: 1e6 });
    await frames.write(Uint8Array.from([8, type, ...fields.flat()]));
    return await frames.read();
  }
  const [getValue, findNode, key, unknown] = [1, 4, 2, 15];
  await ask(findNode, field(key, 39));
  await assert.rejects(ask(findNode, field(key, 1000)));
  await assert.rejects(ask(findNode, field(key, 39), field(unknown, 200_000)));
  await assert.rejects(ask(getValue, field(key, 39)));
});

test("DHT: only 256 records are stored in an hour", () => {
  const filter = new RequestFilter();
  const storedAt = (nowMs) =>
    Array.from({ length: 300 }).filter(() => filter.tryAdmit({ type: "ADD_PROVIDER" }, nowMs)).length;
  assert.deepEqual([0, 1000, 3_600_000].map(storedAt), [256, 0, 256]);
});

test("requests: a bulky reply takes its turns on the uplink, and arrives whole", async (t) => {
  const { server, connection } = await pair(t);
  const pass = t.mock.method(Uplink.prototype, "pass");
  const protocol = { name: "/test/1", request: codec.boolean, requestBytesMax: 8, timeoutMs: 30_000, isBulk: Boolean };
  const reply = { shape: codec.bytes(1e6), bytesMax: 1e6 };
  await serveRequests(server.host, protocol, () => codec.encode(reply.shape, new Uint8Array(500_000)));
  const bytes = await sendRequest(connection.newStream.bind(connection), protocol, true, reply);
  assert.deepEqual([bytes.length, pass.mock.callCount()], [500_000, 1]);
});
