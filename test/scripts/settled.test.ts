/** `settled` on work that the test controls. The journeys use it on real nodes, consoles and pages. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { defer, poll, trackWork, working } from "../../system/clock/index.ts";
import { settled } from "../support/settled.ts";

const HOUR_MS = 3_600_000;

function nodeNamed(t, name, contest = "spring") {
  const node = { id: name, contest, settings: { name }, library: {}, busy: [], head: "first" };
  t.after(trackWork(() => ({ owner: node, busy: node.busy, shared: { head: node.head } })));
  return node;
}

test("settled: work that leads to more work: all of it is done, and the polls have seen the result", async (t) => {
  const [ada, bob] = [nodeNamed(t, "ada"), nodeNamed(t, "bob")];
  let shown;
  t.after(poll(() => (shown = bob.head), HOUR_MS));
  const commit = () => {
    ada.head = "second";
    setTimeout(() => defer(bob, "reading", () => (bob.head = ada.head), HOUR_MS), 150);
  };
  void working("sending", new Promise((resolve) => setTimeout(resolve, 150)).then(commit));
  await settled(ada, bob);
  assert.equal(shown, "second");
});

test("settled: nodes that never come to rest: it names their work and their differences, and no one else's", async (t) => {
  const [ada, bob, cleo] = ["ada", "bob", "cleo"].map((name) => nodeNamed(t, name));
  const elsewhere = Object.assign(nodeNamed(t, "dan", "autumn"), { head: "third" });
  Object.assign(bob, { busy: ["judging"], head: "second" });
  cleo.busy = ["fetching bundles"];
  const message =
    "not settled within 50 ms:\n  node bob: judging\n  the head differs: node ada has first, node bob has second";
  await assert.rejects(settled({ parts: [ada, bob] }, elsewhere, { timeoutMs: 50 }), { message });
  await assert.rejects(settled({ ...ada, id: "gone" }, { timeoutMs: 50 }), /node ada: it is not running/);
});
