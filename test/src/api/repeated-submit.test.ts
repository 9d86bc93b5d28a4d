/** A `submit` whose reply was lost is repeated with its idempotency key. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { guestNamed, memoryNode } from "../../support/memory-node.ts";

const PROGRAM = { problem: "sum", language: "cpp", filename: "a.cpp", source: btoa("// @FAKE@ sum\n") };

test("submit: a key is repeated in practice: only the same key with the same program is the same submission", async (t) => {
  let room = await memoryNode(t, "name: Club\nduration: 1m\n");
  await room.start({ Ada: guestNamed("ada") });
  await room.call("order", { wish: { type: "end" } });
  await room.pass(10_000);
  await room.call("order", { wish: { type: "finalize" } });
  await room.until("practice opens", () => room.node.practice.judgesAlone());
  const submit = async (fields) => (await room.call("submit", { ...PROGRAM, ...fields })).submission;

  const first = await submit({ idempotencyKey: "one" });
  const others = [
    await submit({ idempotencyKey: "two" }),
    await submit({ idempotencyKey: "one", source: btoa("// other") }),
    await submit(),
    await submit(),
  ];
  assert.equal(new Set([first, ...others]).size, 5);

  room = await room.restart();
  assert.equal(await submit({ idempotencyKey: "one" }), first);
  assert.equal(room.node.practice.submissions.all().length, 5);
});
