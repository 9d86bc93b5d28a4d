import assert from "node:assert/strict";
import { test } from "node:test";
import { readOrigin, readProxies } from "../../../../src/node/config/guests-url.ts";
import { TrustedProxies } from "../../../../src/servers/http/proxies.ts";

function clientOf(setting, remoteAddress, forwarded, isProxied) {
  const headers = forwarded === undefined ? {} : { "x-forwarded-for": forwarded };
  const { address, isProxy } = new TrustedProxies(setting).clientOf({ socket: { remoteAddress }, headers }, isProxied);
  return isProxy ? `proxy ${address}` : address;
}

test("the client is the last forwarded address that is not a trusted proxy's", () => {
  for (const [forwarded, expected] of [
    ["192.0.2.1", "192.0.2.1"],
    ["198.51.100.9, 192.0.2.1", "192.0.2.1"],
    ["198.51.100.9, 192.0.2.1, 10.0.0.2", "192.0.2.1"],
    ["192.0.2.1:51234", "192.0.2.1"],
    ["[2001:db8::1]:51234", "2001:db8::1"],
    ["2001:db8::1", "2001:db8::1"],
  ])
    assert.equal(clientOf("10.0.0.0/24", "::ffff:10.0.0.1", forwarded), expected);
});

test("a proxy that is not trusted, or names no client, is not taken for the client", () => {
  assert.equal(clientOf("", "10.0.0.1", "192.0.2.1"), "proxy 10.0.0.1");
  assert.equal(clientOf("", "10.0.0.1", undefined, true), "proxy 10.0.0.1");
  assert.equal(clientOf("10.0.0.2", "10.0.0.1", "192.0.2.1"), "proxy 10.0.0.1");
  assert.equal(clientOf("10.0.0.1", "10.0.0.1"), "proxy 10.0.0.1");
  assert.equal(clientOf("10.0.0.1", "10.0.0.1", "192.0.2.1, unknown"), "proxy 10.0.0.1");
  assert.equal(clientOf("10.244.0.0/16", "10.244.1.7", "10.244.0.1"), "proxy 10.244.0.1");
  assert.equal(clientOf("127.0.0.0/8", "127.0.0.1", "127.0.0.1"), "127.0.0.1");
  assert.equal(clientOf("10.0.0.2", "10.0.0.1"), "10.0.0.1");
  assert.equal(clientOf("none", "10.0.0.1", "192.0.2.1"), "10.0.0.1");
});

test("the settings take only address ranges and a bare origin", () => {
  assert.deepEqual(["none", "10.0.0.0/8;::1", "ingress"].map(readProxies), ["none", "10.0.0.0/8, ::1", undefined]);
  const urls = ["https://Jury.example.org/", "https://example.org/jury", "jury.example.org"];
  assert.deepEqual(urls.map(readOrigin), ["https://jury.example.org", undefined, undefined]);
});
