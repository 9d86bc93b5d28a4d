import assert from "node:assert/strict";
import { test } from "node:test";
import { withFixedPort } from "../../../../src/node/organizer/addresses.ts";

/** Linux begins here, and macOS and Windows at 49,152. */
const FIRST_OUTGOING_PORT = 32_768;

test("a sage's port is not one that outgoing connections take", async () => {
  const [, port] = /^\/ip4\/127\.0\.0\.1\/tcp\/(\d+)$/.exec(await withFixedPort("/ip4/127.0.0.1/tcp/0"));
  assert.ok(port >= 1024 && port < FIRST_OUTGOING_PORT, port);
});

test("a port that the organizer chose is kept", async () => {
  assert.equal(await withFixedPort("/ip4/127.0.0.1/tcp/50000"), "/ip4/127.0.0.1/tcp/50000");
});
