/** A channel shows both ends each other's address, so classes and exams use only the organizer's machines. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { guestNamed, memoryNode } from "../../support/memory-node.ts";

const RIVAL = guestNamed("rival").id;

for (const [kind, yaml, offered] of [
  ["a round", "", [RIVAL]],
  ["a lesson", "hide_scoreboard: true\n", []],
  ["a round that ties logins to devices", "one_device: true\n", []],
]) {
  test(`carriers: ${String(kind)}: a contestant's node is ${offered.length === 0 ? "not offered" : "offered"}`, async (t) => {
    const { node, browserOf } = await memoryNode(t, `name: Round\n${String(yaml)}`);
    const { call } = await browserOf(guestNamed("ada"));
    node.state.guests.carriers.set(RIVAL, { at: node.state.now, heardAt: node.state.now });
    assert.deepEqual((await call("carriers", {})).carriers, offered);
  });
}
