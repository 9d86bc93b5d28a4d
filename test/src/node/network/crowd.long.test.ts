/** Real hosts without state machines: whom they connect to, and who carries what. */
import assert from "node:assert/strict";
import { randomBytes } from "node:crypto";
import { test } from "node:test";
import { hashOf, signMessage } from "../../../../protocol/model/index.ts";
import { CONNECTION_IDLE_MS, NEWS_RECEIVERS } from "../../../../sessions/peering/index.ts";
import { Uplink } from "../../../../sessions/sending/index.ts";
import { fastSigner } from "../../../../src/node/identity/index.ts";
import { troubleOfOnlySage } from "../../../../src/node/network/connectivity.ts";
import { createLibp2pNetwork } from "../../../../src/node/network/index.ts";
import { Recorder } from "../../../compliance/network.ts";
import { eventually } from "../../../support/eventually.ts";
import { secretKeyFor } from "../../../support/keys.ts";
import { openWorld } from "../../../support/world/index.ts";
import { topicOf } from "../../../../src/node/network/connection-name.ts";

const contest = hashOf(new TextEncoder().encode("crowd"));
const signer = fastSigner(secretKeyFor("crowd"));
const messageOf = (bytes, kind = "note") => signMessage(signer, contest, kind, new Uint8Array(randomBytes(bytes)));
const until = (what, holds) => eventually(what, holds, 60_000);
const gossips = (from, to) => from.host.services.gossip.streamsOutbound.has(to.id);
const carries = ({ host }) =>
  host.getConnections().some(({ streams }) => streams.some(({ protocol }) => protocol === "/dikast/relay/1"));
const meshOf = (node) => node.host.services.gossip.getMeshPeers(topicOf(contest));

async function start(t, name, sage, options = {}) {
  const node = await createLibp2pNetwork({
    secretKey: secretKeyFor(`crowd ${name}`),
    contest,
    listen: ["/ip4/127.0.0.1/tcp/0"],
    serves: sage === undefined,
    ...options,
  });
  const heard = new Recorder();
  await node.start(heard);
  t.after(() => node.stop());
  // On one machine a hole could always be punched.
  await node.host.unhandle("/dikast/punch/1");
  if (sage !== undefined) node.remember(sage.id, sage.addresses(), true);
  return Object.assign(node, { heard });
}

async function startMany(t, count, name, sage, options) {
  const nodes = [];
  for (let at = 0; at < count; at += 1) {
    nodes.push(await start(t, `${name} ${at}`, sage, options));
    await until("the sage has it", () => sage.connectedPeers().includes(nodes[at].id));
  }
  return nodes;
}

test("crowd: forty nodes and a newcomer", async (t) => {
  const world = await openWorld(t);
  const sage = await start(t, "sage");
  const nodes = await startMany(t, 40, "node", sage);
  await until("the mesh has formed", () => nodes.every((node) => meshOf(node).length >= 2));
  const callers = [];
  const partners = new Set();
  const late = await start(t, "late", sage, { role: () => ({ partners, callers, clusters: 8 }) });
  await until("it has a list", () => late.peers().length > 1);
  const listed = late.peers().length;
  await until("it has neighbours", () => late.connectedPeers().length >= 5);

  await t.test("its list is short, and it finds the others when it has a message for them", async () => {
    assert.ok(listed < nodes.length, `it knew ${listed}`);
    // These are expected to dial, and never do.
    callers.push(...nodes.slice(0, 20).map(({ id }) => id));
    // A message is dropped if dialling takes ten seconds. A state machine then sends it again, and so does this.
    const lacking = () => nodes.filter(({ heard }) => heard.messages.length === 0);
    const send = () => lacking().forEach(({ id }) => late.send(id, messageOf(10)));
    const repeating = setInterval(send, 10_000);
    send();
    await until("all have it", () => lacking().length === 0).finally(() => clearInterval(repeating));
  });

  await t.test("gossip leaves the sage a few times, and reaches everyone", async (inner) => {
    const publish = inner.mock.method(Uplink.prototype, "publish");
    sage.publish(messageOf(100));
    await until("all have it", () => nodes.every(({ heard }) => heard.gossip.length > 0));
    assert.equal(publish.mock.callCount(), NEWS_RECEIVERS);
  });

  await t.test("it closes what it no longer needs, and keeps its partners and the sage", async () => {
    // After the clock's step, a connection that still lacks a gossip stream would count as mute.
    const connected = () => nodes.filter(({ id }) => late.connectedPeers().includes(id));
    await until("all streams are open", () => connected().every((node) => gossips(node, late) && gossips(late, node)));
    // The others have no roles here, and would close what they have dialled.
    const wasDialled = ({ host }) =>
      late.host.getConnections(host.peerId).every(({ direction }) => direction === "outbound");
    for (const { id } of connected().filter(wasDialled).slice(-6)) partners.add(id);
    const closed = t.mock.method(late.heard, "onPeerDisconnected");
    await world.jump(CONNECTION_IDLE_MS);
    await until("most are closed", () => late.connectedPeers().length <= 28);
    assert.ok(closed.mock.calls.every(({ arguments: [id] }) => id !== sage.id && !partners.has(id)));
  });
});

test("crowd: a relay passes gossip on itself, and reachable contestants take its circuits over", async (t) => {
  await openWorld(t);
  const sage = await start(t, "relay");
  const hidden = await startMany(t, 4, "hidden", sage, { listen: [] });
  const relays = () => hidden.flatMap((node) => node.peers().flatMap(({ path }) => path?.relay ?? []));
  await until("all are connected", () => relays().length === 12 && hidden.every((node) => meshOf(node).length === 4));
  const before = sage.connectivity().relayedBytes;
  hidden[0].publish(messageOf(50_000, "committed"));
  await until("all have the block", () => hidden.slice(1).every(({ heard }) => heard.gossip.length > 0));
  assert.ok(sage.connectivity().relayedBytes - before < 50_000, "no circuit has carried it");

  const closed = hidden.map(({ heard }) => t.mock.method(heard, "onPeerDisconnected"));
  const open = await startMany(t, 2, "open", sage);
  await until("the sage has no circuit left", () => relays().length === 12 && !carries(sage));
  assert.ok(
    closed.every(({ mock }) => mock.callCount() === 0),
    "no one has noticed the move",
  );
  await Promise.all(open.map((node) => node.stop()));
  await until("the sage relays again", () => relays().filter((id) => id === sage.id).length === 12);
});

test("crowd: a full sage says so to the newcomer and to the organizer", async (t) => {
  await openWorld(t);
  const sage = await start(t, "full", undefined, { connectionsMax: 3 });
  const closed = { listen: [], relayLimit: 0 };
  const early = await startMany(t, 2, "early", sage, closed);
  await until("the organizer is told", () =>
    /this machine is full/.test(troubleOfOnlySage(sage.connectivity().trouble)),
  );
  const late = await start(t, "newcomer", sage, { ...closed, relay: "never" });
  await until("the newcomer is told", () => /organizer's machine is full/.test(late.connectivity().trouble));
  assert.ok(early.every(({ id }) => sage.connectedPeers().includes(id)));
  await Promise.all(early.map((node) => node.stop()));
  await until("it gets in", () => sage.connectivity().trouble === null && late.connectedPeers().includes(sage.id));
});
