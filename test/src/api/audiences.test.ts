/** Which notices the pages of a node's owner and of its guests are sent. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { guestAudience, ownerAudience } from "../../../src/api/service/audiences.ts";
import { ANYONE } from "../../../src/api/service/events.ts";
import { joiningNode, memoryNode } from "../../support/memory-node.ts";

test("audiences: a contestant's page is not told that its node organizes", async (t) => {
  const joining = await joiningNode(t);
  const { hello, roles } = ownerAudience(joining);
  assert.deepEqual([hello(), roles()], [{ node: joining.node.id, version: "1", at: Date.now() }, ["owner"]]);
});

test("audiences: the organizer's laptop", async (outer) => {
  const laptop = await memoryNode(outer, "name: Lesson\nduration: 2m\nevaluators: organizers\n");
  const { node, enroll, browserOf } = laptop;
  const [ann, bob] = [await enroll("Ann"), await enroll("Bob")];
  await laptop.start();
  const [owner, guests] = [ownerAudience(laptop), guestAudience(laptop)];

  await outer.test("a guest is sent announcements, and what concerns her own submissions and questions", async () => {
    await (await browserOf(bob)).askJury("Why?");
    const submission = await (await browserOf(ann)).submit("int main() {}");
    await laptop.judged(submission);
    const [question] = node.state.live.ledger.administration.questions.keys();
    for (const [notice, expected] of [
      [{ type: "notice-posted" }, ANYONE],
      [{ type: "contest-changed" }, ANYONE],
      [{ type: "verdict-overridden", submission }, ann.id],
      [{ type: "question-answered", question, toAll: false }, bob.id],
      [{ type: "question-answered", question, toAll: true }, ANYONE],
      [{ type: "question-asked", question }, undefined],
      [{ type: "keys-released" }, undefined],
    ])
      assert.equal(guests.recipientOf(notice), expected, JSON.stringify(notice));
    assert.deepEqual(guests.roles(), ["guest"]);
  });

  await outer.test("not even the owner is sent keys, or verdicts that do not count yet", () => {
    for (const type of ["keys-released", "problem-replaced", "evaluation-finished", "result-received", "rejudged"])
      assert.equal(owner.recipientOf({ type }), undefined, type);
    assert.equal(owner.recipientOf({ type: "notice-posted" }), ANYONE);
  });

  await outer.test("frequent notices are not sent to the owner, and make pages read again only after a delay", (t) => {
    const changes = ["board", "problem", "damage", "disk", "battery", "network", "desk"].map(
      (each) => `${each}-changed`,
    );
    for (const type of ["verdicts-confirmed", "progress", "block-committed", "refused", ...changes])
      assert.equal(owner.recipientOf({ type }), undefined, type);
    const delaysOf = (trigger) => [owner.staleDelayMs(trigger), guests.staleDelayMs(trigger)];
    for (const trigger of ["rejudged", "standings-changed"]) assert.deepEqual(delaysOf(trigger), [300, 150]);
    const rush = ["latecomer", "died", "returned", "leader-elected", "session-started"];
    for (const trigger of [...rush, "submission-retimed", "submission-delayed"])
      assert.deepEqual(delaysOf(trigger), [0, 5000], trigger);
    assert.deepEqual(guests.volatile, { clock: 0, blocks: 0, head: 0, pending: 0, judged: 0, guests: 0 });
    assert.deepEqual([guests.isStatusThrottled, guests.status(ANYONE).node], [true, node.id]);
    assert.equal(guests.recipientOf({ type: "verdict-overridden", submission: "unknown" }), undefined);
    assert.equal(guests.recipientOf({ type: "question-answered", question: "unknown" }), undefined);
    const { mock } = t.mock.method(node, "subscribeUnfiltered");
    guests.subscribe(() => {})();
    assert.equal(mock.callCount(), 1, "a guest gets her own frozen verdicts");
  });

  await outer.test("the owner's page gets the notices and watches the desk, until it closes", (t) => {
    assert.deepEqual([owner.roles(), owner.status()], [["owner", "organizer"], node.status()]);
    assert.equal(owner.stateOf(), node.state);
    const [listener, unwatch] = [t.mock.fn(), t.mock.fn()];
    t.mock.method(node.organizing, "watch", () => unwatch);
    const stop = owner.subscribe(listener);
    node.emit({ type: "notice-posted" });
    stop();
    node.emit({ type: "notice-posted" });
    assert.deepEqual([listener.mock.callCount(), unwatch.mock.callCount()], [1, 1]);
    assert.deepEqual([owner.volatile, owner.isStatusThrottled], [{ clock: null }, false]);
  });

  await outer.test("the owner's page learns that its node organizes, and only reads", async () => {
    const { hello } = ownerAudience(await laptop.restart({ isReadOnly: true }));
    assert.deepEqual(hello(), { node: node.id, version: "1", at: Date.now(), isReadOnly: true, organizes: true });
  });
});
