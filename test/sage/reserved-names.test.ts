/** A name waits for the node of a club's member. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { ada, bea, cyd, LoneSage } from "./lone-sage.ts";

const namesAt = (sage) => sage.registrations().map(({ displayName }) => displayName);

test("reserved names: a newcomer who comes first is refused, and the member gets in", () => {
  const sage = new LoneSage();
  sage.command({ type: "reserve-names", names: [{ name: "Bob", nodes: [bea.id] }] });
  sage.register(ada, { displayName: "BOB" });
  assert.equal(sage.sent("rejected").code, "name-taken");
  sage.register(bea, { displayName: "Bob" });
  assert.deepEqual(namesAt(sage), ["Bob"]);
});

test("reserved names: a node that has the name already keeps it, and a withdrawn one is free", () => {
  const sage = new LoneSage();
  sage.register(ada, { displayName: "Bob" });
  sage.command({ type: "reserve-names", names: ["Bob", "Eve"].map((name) => ({ name, nodes: [bea.id] })) });
  sage.now += 1;
  sage.register(ada, { displayName: "Bob", unofficial: true });
  assert.equal(sage.registrations()[0].unofficial, true);
  sage.command({ type: "reserve-names", names: [] });
  sage.register(cyd, { displayName: "Eve" });
  assert.deepEqual(namesAt(sage), ["Bob", "Eve"]);
});

test("reserved names: a member's node that joins without a name gets hers, unless another of her nodes has it", () => {
  const sage = new LoneSage();
  sage.command({ type: "reserve-names", names: [{ name: "Bea", nodes: [bea.id, cyd.id] }] });
  for (const node of [bea, bea, cyd]) sage.register(node, { displayName: `node ${node.id.slice(-6)}` });
  assert.deepEqual(namesAt(sage), ["Bea", `node ${cyd.id.slice(-6)}`]);
});
