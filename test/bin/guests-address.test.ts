import assert from "node:assert/strict";
import { test } from "node:test";
import { remoteGuestsHint } from "../../bin/support/guests-address.ts";

test("a host with a public address says how guests can use it", () => {
  const [local, announced] = ["/ip4/10.0.0.10/tcp/9000", "/dns4/contest.example.org/tcp/9000"];
  const hint = remoteGuestsHint("http://10.0.0.10:8080/#token=abc", [local, announced]);
  assert.match(hint, /open port 8080 and add\n--guests-url http:\/\/contest\.example\.org:8080$/);
  assert.equal(remoteGuestsHint("http://10.0.0.10:8080", [local]), undefined);
  assert.equal(remoteGuestsHint("https://contest.example.org/round1", [announced]), undefined);
});
