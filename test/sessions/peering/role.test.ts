import assert from "node:assert/strict";
import { test } from "node:test";
import { roleOf } from "../../../sessions/peering/index.ts";
import { STARTS_AT } from "../support/contest.ts";
import { TestNetwork } from "../support/network.ts";

test("peering: one of each pair in a new cluster dials, and the voters of every election keep each other", () => {
  const network = new TestNetwork(15);
  network.run(STARTS_AT - 1);
  const callers = new Map(network.nodes.map((node) => [node.self, roleOf(node).callers]));
  network.run(STARTS_AT + 1000);
  const partners = new Map(network.nodes.map((node) => [node.self, roleOf(node).partners]));
  for (const { self, live } of network.nodes) {
    const [{ members, leaders }] = live.sessions;
    const mates = members.filter((id) => id !== self);
    for (const id of mates) assert.notEqual(callers.get(self).includes(id), callers.get(id).includes(self));
    const electors = [...live.ledger.council, ...[...leaders.values()].map(({ leader }) => leader)];
    const own = partners.get(self);
    if (!electors.includes(self)) assert.deepEqual(own, new Set(mates));
    if (live.ledger.council.includes(self)) assert.ok(electors.every((id) => id === self || own.has(id)));
    for (const id of own) assert.ok(partners.get(id).has(self));
  }
});
