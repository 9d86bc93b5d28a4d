/** The parts of connecting across the internet that need no namespaces. `test/internet/` has the whole. */
import assert from "node:assert/strict";
import { createSocket } from "node:dgram";
import { once } from "node:events";
import { test } from "node:test";
import { setTimeout as delay } from "node:timers/promises";
import { type ContestId, hashOf } from "../../../../protocol/model/index.ts";
import { scopeOf, websocketAddress, websocketUrl } from "../../../../src/node/network/addresses.ts";
import { troubleInContest, troubleOf, whySageIsUnreachable } from "../../../../src/node/network/connectivity.ts";
import { Channel } from "../../../../src/node/network/data-channel.ts";
import { HolePunching } from "../../../../src/node/network/hole-punching.ts";
import { proxyFor } from "../../../../src/node/network/http-proxy.ts";
import { createLibp2pNetwork } from "../../../../src/node/network/index.ts";
import { askStun, serveStun } from "../../../../src/node/network/stun.ts";
import { Recorder } from "../../../compliance/network.ts";
import { eventually } from "../../../support/eventually.ts";
import { secretKeyFor } from "../../../support/keys.ts";

test("addresses: scopes, and WebSocket URLs there and back", () => {
  const hosts = ["127.0.0.2", "::1", "172.31.0.1", "100.64.0.1", "fd00::1", "172.32.0.1", "2a00::1", "example.org"];
  assert.equal(hosts.map(scopeOf).join(), "local,local,private,private,private,public,public,public");
  for (const url of ["ws://192.0.2.7:8080/", "wss://example.org/a/b%20c", "ws://[2001:db8::7]/x"])
    assert.equal(websocketUrl(websocketAddress(url) ?? "")?.href, url);
});

test("addresses: a name that works only on one network is private", () => {
  for (const name of ["sage", "Lab-3.local", "sage.dikast.svc", "vm.ec2.internal", "pi.home.arpa."])
    assert.equal(scopeOf(name), "private", name);
  assert.deepEqual(["localhost", "local.example.org"].map(scopeOf), ["local", "public"]);
  const failures = [{ address: "/dns/sage/tcp/9000", reason: "silent", message: "" }];
  assert.match(whySageIsUnreachable(failures, [{ address: "10.0.0.2", prefix: 24 }]), /its firewall blocks/);
});

test("proxy: the environment is read as curl reads it", () => {
  const environment = { HTTPS_PROXY: "proxy:3128", no_proxy: "intranet, .example.org" };
  assert.equal(proxyFor("badexample.org", environment)?.href, "http://proxy:3128/");
  for (const host of ["a.example.org", "intranet", "127.0.0.1"]) assert.equal(proxyFor(host, environment), undefined);
});

test("STUN: garbage is ignored, and a request is answered with its sender's address", async (t) => {
  const server = await serveStun({ host: "127.0.0.1", port: 0 });
  const stranger = createSocket("udp4");
  t.after(() => [server, stranger].forEach((socket) => socket?.close()));
  const at = { host: "127.0.0.1", port: server?.address().port ?? 0 };
  for (const length of [0, 3, 20, 900]) stranger.send(Buffer.alloc(length, 1), at.port, at.host);
  assert.partialDeepStrictEqual(await askStun([at]), [{ server: at, mapped: { host: "127.0.0.1" } }]);
});

test("hole punching: the last channel closes: the port stays bound, so that no one else can take it", async (t) => {
  const server = await serveStun({ host: "127.0.0.1", port: 0 });
  const host = { logger: { forComponent: () => ({}) } };
  const punching = new HolePunching(host, () => [{ host: "127.0.0.1", port: server.address().port }]);
  const rival = createSocket("udp4");
  t.after(() => [server.close(), rival.close(), punching.stop()]);
  let port;
  const describe = Reflect.get(Channel.prototype, "describe");
  t.mock.method(Channel.prototype, "describe", async function () {
    port = (await describe.call(this)).candidates[0].port;
    throw new Error("the relay is gone");
  });

  await punching.punch("peer", {});
  // The library closes a channel on a thread of its own, and does not report when it is done.
  await delay(200);
  await assert.rejects(once(rival.bind(port), "listening"), { code: "EADDRINUSE" });
});

test("WebSocket: a node without a TCP port is reached by it", async (t) => {
  const common = { contest: hashOf(new Uint8Array(1)) as ContestId, listen: [] };
  const websocket = { host: "127.0.0.1", port: 0 };
  const server = await createLibp2pNetwork({ ...common, secretKey: secretKeyFor("ws server"), websocket });
  const client = await createLibp2pNetwork({ ...common, secretKey: secretKeyFor("ws client") });
  t.after(() => Promise.all([server.stop(), client.stop()]));
  await Promise.all([server.start(new Recorder()), client.start(new Recorder())]);
  client.remember(server.id, server.addresses(), true);
  await eventually("connected", () => client.peers()[0]?.connected === true);
  assert.partialDeepStrictEqual(client.peers()[0]?.path, { type: "direct", transport: "websocket" });
});

test("an unreachable sage: the cause follows from how its addresses failed", () => {
  const cases = [
    ["/ip4/10.20.0.9/tcp/1", "silent", /isolates its clients/],
    ["/ip4/192.168.1.9/tcp/1", "silent", /only private addresses/],
    ["/ip4/192.0.2.7/tcp/1", "silent", /--websocket 443/],
    ["/ip4/192.0.2.7/tcp/443/ws", "silent", /HTTPS_PROXY/],
    ["/ip4/192.0.2.7/tcp/1", "refused", /not running at 192\.0\.2\.7:1/],
    ["/ip6/2001:db8::7/tcp/1", "no-route", /has no IPv6/],
  ] as const;
  const loopback = { address: "/ip4/127.0.0.1/tcp/1", reason: "refused", message: "" } as const;
  const interfaces = [{ address: "10.20.0.5", prefix: 24 }];
  for (const [address, reason, cause] of cases)
    assert.match(whySageIsUnreachable([loopback, { address, reason, message: "" }], interfaces), cause);
});

test("a sage that is lost during a contest: members hear of the takeover first, and a standby gets no advice for them", () => {
  const failures = [{ address: "/ip4/192.0.2.7/tcp/1", reason: "silent", message: "" }];
  const trouble = whySageIsUnreachable(failures, [{ address: "10.20.0.5", prefix: 24 }]);
  assert.match(troubleInContest(trouble, false), /192\.0\.2\.7.*peers --connect.*--websocket/);
  assert.match(troubleInContest(trouble, true), /^the organizers' other machines do not answer/);
});

test("a node that has lost every connection does not only blame its relay", () => {
  const relays = { sage: null, ada: "sage", bo: null };
  const peers = Object.entries(relays).map(([id, lastRelay]) => ({
    id,
    keep: id === "sage",
    lastRelay,
    dialFailures: [],
  }));
  const troubleWith = (connected) =>
    troubleOf(
      peers,
      (id) => id === connected,
      () => false,
    );
  assert.match(troubleWith(null), /check this machine's own connection/);
  assert.match(troubleWith("bo"), /no direct path; start the relay again/);
});
