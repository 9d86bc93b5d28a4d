/** Which STUN servers a page is given. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { StunServers } from "../../../../src/node/network/stun-servers.ts";
import { PeerError } from "../../../../system/errors/index.ts";
import { guestNamed } from "../../../support/memory-node.ts";

const TUNNEL = "/dns/round.example.org/tcp/443/tls/ws";
const [ROOM, OPEN_PORT] = ["/ip4/192.168.1.7/tcp/9000", "/ip4/203.0.113.7/tcp/9000"];
const [IN_ROOM, AT_HOME] = ["192.168.1.20", "198.51.100.4"];

function laptop({ addresses = [ROOM], answers = true, configured = [], standby }) {
  return new StunServers({
    book: { get: () => ({ keep: true, addresses: standby }) },
    listeners: {
      stunAddresses: () => (answers ? [{ host: "192.168.1.7", port: 9000 }] : []),
      linkAddress: addresses.find((address) => address === TUNNEL),
    },
    reach: { addresses: () => addresses, stunServers: () => [] },
    configured,
    connected: () => (standby === undefined ? [] : ["standby"]),
  });
}

const OWN = { host: "stun.example.org", port: 3478 };
for (const [situation, options, page, expected] of [
  ["one room", {}, IN_ROOM, ["192.168.1.7:9000"]],
  ["one room, through an IPv6 socket", {}, `::ffff:${IN_ROOM}`, ["192.168.1.7:9000"]],
  ["an open port", { addresses: [OPEN_PORT, ROOM] }, AT_HOME, ["203.0.113.7:9000"]],
  ["an open port, from the room", { addresses: [OPEN_PORT] }, "203.0.113.7", ["192.168.1.7:9000", "203.0.113.7:9000"]],
  ["another program has the UDP port", { addresses: [OPEN_PORT], answers: false }, AT_HOME, []],
  ["a tunnel", { addresses: [ROOM, TUNNEL] }, AT_HOME, []],
  ["a tunnel without headers", { addresses: [ROOM, TUNNEL] }, "127.0.0.1", []],
  ["a tunnel and --stun", { addresses: [ROOM, TUNNEL], configured: [OWN] }, "127.0.0.1", ["stun.example.org:3478"]],
  ["a private --stun", { configured: [{ host: "10.0.0.1", port: 3478 }] }, AT_HOME, []],
  ["a standby on a server", { addresses: [TUNNEL], standby: [TUNNEL, OPEN_PORT] }, AT_HOME, ["203.0.113.7:9000"]],
] as const)
  test(`STUN servers: ${situation}: a page gets those that can answer it`, async () => {
    assert.deepEqual(await laptop(options).forPage(page), expected);
  });

const OTHER = { host: "stun.example.net", port: 3478 };

/** A machine with two sages among its peers. `choice` is its own copy of the contest's choice, if it has one. */
function machineWith(choice) {
  const connected = new Set(["laptop", "standby"]);
  const book = { get: () => ({ keep: true }) };
  const servers = new StunServers({ book, configured: [], connected: () => [...connected], onChanged: () => {} });
  servers.follow(() => choice);
  return { servers, connected };
}

test("STUN servers: the organizer stops using one: her standby's copy does not count, but its own --stun does", () => {
  const { servers, connected } = machineWith([]);
  servers.onNamed("standby", { forContest: [OWN], configured: [OTHER] });
  assert.deepEqual(servers.chosen(), [OTHER]);
  connected.clear();
  assert.deepEqual(servers.chosen(), [OTHER]);
});

test("STUN servers: a contestant's node loses every sage: it keeps the latest choice that one has named", () => {
  const { servers, connected } = machineWith();
  for (const sage of connected) servers.onNamed(sage, { forContest: [OWN], configured: [] });
  connected.delete("standby");
  servers.onNamed("laptop", { forContest: [OTHER], configured: [] });
  connected.clear();
  assert.deepEqual(servers.chosen(), [OTHER]);
});

test("STUN servers: the standby is lost before it withdraws its copy: a node follows the connected sage", () => {
  const { servers, connected } = machineWith();
  servers.onNamed("standby", { forContest: [OWN], configured: [] });
  servers.onNamed("laptop", { forContest: [], configured: [] });
  connected.delete("standby");
  assert.deepEqual(servers.chosen(), []);
});

test("STUN servers: the standby is lost: its --stun stays, after that of a connected sage", () => {
  const { servers, connected } = machineWith();
  servers.onNamed("standby", { forContest: [], configured: [OWN] });
  servers.onNamed("laptop", { forContest: [], configured: [OTHER] });
  connected.delete("standby");
  assert.deepEqual(servers.chosen(), [OTHER, OWN]);
});

for (const [situation, choice, expected] of [
  ["has never chosen one: a node that connects is told nothing", undefined, 0],
  ["has withdrawn her choice: a node that was away is told so", [], 1],
])
  test(`STUN servers: the organizer ${String(situation)}`, (t) => {
    const dialProtocol = t.mock.fn(async () => await Promise.reject(new PeerError("gone")));
    const servers = new StunServers({ host: { dialProtocol }, configured: [] });
    servers.serveAsSage();
    servers.follow(() => choice);
    servers.onIdentified(guestNamed("Ada").id);
    assert.equal(dialProtocol.mock.callCount(), expected);
  });
