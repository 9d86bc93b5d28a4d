import assert from "node:assert/strict";
import { test } from "node:test";
import {
  chooseRelays,
  CONNECTION_IDLE_MS,
  idleAmong,
  isFull,
  placesOf,
  surplusAmong,
} from "../../../sessions/peering/index.ts";

const NOW = 1_000_000;
const held = (name, more = {}) => ({ name, sinceMs: 100, usedMs: 100, isOwn: true, need: "none", ...more });
const many = (count, name, more) => Array.from({ length: count }, () => held(name, more));
const relay = (name, kind, isHeld = false) => ({ name, kind, isHeld });
const names = (list) => list.map(({ name }) => name);

test("peering: a node closes only idle connections that it has dialled, and keeps the four oldest", () => {
  const all = [
    held("idle", { usedMs: NOW - CONNECTION_IDLE_MS }),
    held("recent", { usedMs: NOW - CONNECTION_IDLE_MS + 1 }),
    held("inbound", { isOwn: false }),
    ...["role", "dependent", "useful"].map((need) => held(need, { need })),
    ...many(4, "neighbour", { sinceMs: 0 }),
  ];
  assert.deepEqual(names(idleAmong(all, NOW)), ["idle"]);
});

test("peering: the leader of 10,000 keeps its council and 2,000 cluster leaders, and drops the quietest submitters", () => {
  const all = [
    ...many(2005, "partner", { need: "role", sinceMs: 0, usedMs: 0 }),
    ...many(6, "mesh", { need: "useful", usedMs: 0 }),
    ...many(239, "recent", { usedMs: NOW }),
    ...many(2, "quiet"),
  ];
  assert.deepEqual(names(surplusAmong(all, placesOf(false, 2000), NOW)), ["quiet", "quiet"]);
});

test("peering: a sage drops nodes that have another relay, and is full only when all depend on it", () => {
  const dependents = many(8, "early", { need: "dependent" });
  const late = held("late", { need: "dependent", sinceMs: 200 });
  const shared = held("shared", { need: "useful" });
  assert.equal(isFull([...dependents, shared], 10), false);
  assert.deepEqual(names(surplusAmong([...dependents, shared, late], 10, NOW)), ["shared"]);
  assert.equal(isFull([...dependents, late], 10), true);
  for (const need of ["none", "dependent"]) {
    const all = [...dependents, late, held("newcomer", { need, sinceMs: NOW })];
    assert.deepEqual(names(surplusAmong(all, 10, NOW)), [], "it may register first, and displaces no one");
    assert.deepEqual(names(surplusAmong(all, 10, NOW + 3000)), ["newcomer"]);
  }
});

test("peering: reachable contestants relay before the sage, and an equal does not replace a relay", () => {
  const few = [relay("near", "nearby", true), relay("sage", "sage", true), relay("a", "reachable")];
  assert.deepEqual(names(chooseRelays(few)), ["a", "sage"]);
  assert.deepEqual(names(chooseRelays([...few, relay("b", "reachable"), relay("c", "reachable", true)])), ["c", "a"]);
});
