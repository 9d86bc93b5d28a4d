/** Which STUN servers a page is given. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { StunServers } from "../../../../src/node/network/stun-servers.ts";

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
