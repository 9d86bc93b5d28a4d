/**
 * Whole machines: the network is cut, and heals. The side with the majority continues with
 * another leader; the other one promises nothing; afterwards all know the same (protocol.md §5, §8).
 */
import assert from "node:assert/strict";
import { test } from "node:test";
import { openWorld } from "../../../support/world/index.ts";
import { ask, hasVerdicts, leaderAt, openPeers, statusOf, submit } from "./peers.ts";

/** So many that those who are not cut off are a majority of evaluators without the one that submits. */
const NAMES = ["Ada", "Bob", "Cyd", "Dan", "Eve", "Fay", "Gus"];

test("network cut around the leader: the majority continues, the minority promises nothing, all is settled afterwards", async (t) => {
  const world = await openWorld(t);
  const { sage, nodes } = await openPeers(t, NAMES);
  await submit(nodes[0], "AC");
  for (const node of nodes) await hasVerdicts(node, 1);

  const old = await leaderAt(nodes[0], nodes);
  const [companion, ...majority] = nodes.filter((node) => node !== old);
  const [witness] = majority;
  // The companion may be the one whose submission was judged before.
  const receipts = () => companion.lines("submission-accepted").filter(({ submitter }) => submitter === companion.id);
  const before = receipts();
  world.cutOff(old, companion);
  await submit(companion, "WA");
  await leaderAt(witness, majority);
  await submit(witness, "AC");
  for (const node of majority) await hasVerdicts(node, 2);
  assert.equal((await statusOf(companion)).judged, 1, "the minority has no verdict of its own");
  assert.deepEqual(receipts(), before, "the minority has no receipt for what it submitted");

  world.heal();
  for (const node of nodes) await hasVerdicts(node, 3);
  await world.settled();
  const boards = await Promise.all([sage, ...nodes].map((machine) => ask(machine, "board")));
  for (const board of boards) assert.deepEqual(board, boards[0]);
});
