import assert from "node:assert/strict";
import { test } from "node:test";
import { inviteAddresses } from "../../../src/node/organizer/addresses.ts";

test("an invite begins with the address that the sage has now", () => {
  const [before, now, loopback] = ["192.168.50.10", "192.168.50.23", "127.0.0.1"].map((ip) => `/ip4/${ip}/tcp/4001`);
  assert.deepEqual(inviteAddresses([before, loopback], [now, loopback]), [now, before, loopback]);
  assert.deepEqual(inviteAddresses([before, loopback], [before, loopback]), [before, loopback]);
});
