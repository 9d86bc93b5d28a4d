import assert from "node:assert/strict";
import { test } from "node:test";
import { LwwMap } from "../../../../src/node/desk/index.ts";
import { CONTEST } from "../../../../src/node/desk/sections/contest.ts";
import { GRADES } from "../../../../src/node/desk/sections/grades.ts";
import { HALL } from "../../../../src/node/desk/sections/hall.ts";
import { MAIL } from "../../../../src/node/desk/sections/mail.ts";
import { MEMBERS } from "../../../../src/node/desk/sections/members.ts";
import { PEOPLE } from "../../../../src/node/desk/sections/people.ts";
import { guestNamed, memoryNode } from "../../../support/memory-node.ts";
import { MemoryStore } from "../../../support/memory-store.ts";

const markOf = (points) => ({ type: "mark", points });

async function deskIn(store) {
  const desk = new LwwMap(store, () => {});
  await desk.load();
  return desk;
}

test("desk: no two sections have the same name or key", () => {
  const declared = [PEOPLE, MEMBERS, GRADES, HALL, MAIL, CONTEST].flatMap(Object.keys);
  const keys = new Set(
    LwwMap.unstored()
      .sections()
      .map(({ key }) => key),
  );
  assert.equal(keys.size, declared.length);
});

test("desk: a value of another shape is neither written nor read", async () => {
  const desk = LwwMap.unstored();
  await assert.rejects(desk.section("mark").set("ada/sum", markOf("many")), TypeError);
  await desk.merge([{ key: "visits/ada", value: "{", at: 1, by: "" }]);
  assert.deepEqual([desk.section("visits").get("ada"), desk.section("mark").has("ada/sum")], [undefined, false]);
});

test("desk: saving again after the disk was full writes the value, although memory has it", async (t) => {
  const store = new MemoryStore();
  const desk = await deskIn(store);
  t.mock.method(store, "write", () => Promise.reject(new Error("full")), { times: 1 });
  await assert.rejects(desk.section("author").set("1", "Ann"), /full/);
  await desk.section("author").set("1", "Ann");
  assert.equal((await deskIn(store)).section("author").get("1"), "Ann");
});

test("desk: a merged entry goes back to its source, and is later than both parts", async () => {
  const [laptop, standby] = [LwwMap.unstored(), LwwMap.unstored()];
  await laptop.section("place").set("ada", "Row 1");
  await standby.section("place").set("ada", "Row 2");
  const before = Math.max(...[laptop, standby].map((desk) => desk.section("place").changedAt("ada")));
  await laptop.merge(standby.entries(), "standby");
  assert.equal([...laptop.changesSince(0)][0].source, undefined);
  assert.ok(laptop.section("place").changedAt("ada") > before);
  await standby.merge(laptop.entries(), "laptop");
  assert.deepEqual([[...standby.changesSince(0)][0].source, standby.digest()], ["laptop", laptop.digest()]);
});

test("desk: two marks that 0.11.0 has stored are still a conflict, until one is chosen", async () => {
  const store = new MemoryStore();
  const [one, two] = [1, 2].map((points) => JSON.stringify(markOf(points)));
  const stored = {
    "mark/ada/sum": two,
    "edit/mark/ada/sum/x": JSON.stringify(one),
    "edit/mark/ada/sum/y": JSON.stringify(two),
  };
  await (await deskIn(store)).merge(Object.entries(stored).map(([key, value]) => ({ key, value, at: 7, by: "" })));

  const [laptop, standby] = [await deskIn(store), await deskIn(store)];
  const conflict = { id: "ada/sum", field: null, kept: markOf(2), others: [markOf(1)] };
  assert.deepEqual(laptop.section("mark").conflicts(), [conflict]);
  await laptop.section("mark").settle(conflict, "other");
  await standby.merge(laptop.entries());
  for (const marks of [standby, await deskIn(store)].map((desk) => desk.section("mark")))
    assert.deepEqual([marks.get("ada/sum"), marks.conflicts()], [markOf(1), []]);
  await laptop.erase(["ada"]);
  assert.doesNotMatch(JSON.stringify(laptop.entries()), /points/);
});

test("desk: two comments on one mark are an open item that holds nothing back, and either can be chosen", async (t) => {
  const Ada = guestNamed("Ada");
  const { node, call, start } = await memoryNode(t, "name: Marks\nproblems: [sum]\n");
  await start({ Ada });
  const comments = node.organizing.desk.section("comment");
  const standby = new LwwMap(
    new MemoryStore(),
    () => {},
    () => 1,
  );
  await standby.section("comment").set(`${Ada.id}/sum`, "Off by one");
  await comments.set(`${Ada.id}/sum`, "Well done");
  await node.organizing.desk.merge(standby.entries());

  const conflicts = async (options) =>
    (await call("open-items", options)).items.filter(({ kind }) => kind === "conflicts");
  const [{ id, text, blocksFinalizing }] = await conflicts({ mail: true });
  assert.equal(text, 'two machines changed "comment" for Ada, A, and it is now "Well done" instead of "Off by one"');
  assert.deepEqual([blocksFinalizing, await conflicts({})], [undefined, []]);
  await call("answer-items", { ids: [id], answer: "accept" });
  await node.organizing.desk.merge(standby.entries());
  assert.deepEqual([comments.get(`${Ada.id}/sum`), await conflicts({ mail: true })], ["Off by one", []]);
});
