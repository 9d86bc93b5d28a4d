/** What an outage holds, and what ends that, at a laptop that was off from second 25 to 45. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { problemsWithPretests } from "../../../protocol/ledger/secrecy/final-tests.ts";
import { holdsFinalTests, releaseFinalTests } from "../../../src/api/handlers/open-items/final-tests.ts";
import { answerOutages, outagesAt } from "../../../src/api/handlers/outages.ts";
import { amendVisit, noteDelivered, recordVisit, visitsOf } from "../../../src/api/handlers/presence.ts";
import { noteCarried } from "../../../src/api/handlers/second-paths.ts";
import { noteReport } from "../../../src/api/handlers/unheard-guests.ts";
import { superviseFinalTests } from "../../../src/host/final-tests.ts";
import { guestNamed, memoryNode } from "../../support/memory-node.ts";

const ADA = guestNamed("ada");
const LESSON = "name: Lesson\nduration: 1m\nevaluators: organizers\nfinal_tests: [secret/2]\n";
const FINAL_TEST = { "sum/data/secret/2.in": "2 2\n", "sum/data/secret/2.ans": "4\n" };

test("a request that waited in a sleeping host's socket does not show that its browser is back", async (t) => {
  const { node, pass } = await memoryNode(t, LESSON, FINAL_TEST);
  const [{ id }, firstAt] = [node, Date.now()];
  await recordVisit(node, ADA.id, "desk");
  await pass(100);
  const since = Date.now() - 1;
  await noteDelivered(node, ADA.id, "desk", { since, heardAt: since - 1 });
  assert.equal(visitsOf(node, ADA.id)[0].at, firstAt);
  await noteDelivered(node, ADA.id, "desk", { since, heardAt: Date.now() });
  assert.equal(visitsOf(node, ADA.id)[0].at, Date.now());
  t.mock.property(node, "id", guestNamed("standby").id);
  await noteDelivered(node, ADA.id, "desk", { since, heardAt: Date.now() });
  assert.deepEqual(visitsOf(node, ADA.id)[0].formerHosts, [id]);
  const movedAt = Date.now();
  await pass(2000);
  await recordVisit(node, ADA.id, "desk");
  assert.deepEqual(visitsOf(node, ADA.id)[0].movedAt, [movedAt]);
});

test("a guest signs in with a new browser: it counts as a move only at another machine", async (t) => {
  const { node } = await memoryNode(t, LESSON, FINAL_TEST);
  await recordVisit(node, ADA.id, "desk");
  await recordVisit(node, ADA.id, "phone");
  t.mock.property(node, "id", guestNamed("standby").id);
  await recordVisit(node, ADA.id, "tablet");
  const moves = visitsOf(node, ADA.id).map(({ movedAt }) => movedAt);
  assert.deepEqual(moves, [undefined, undefined, [Date.now()]]);
});

test("a team with many browsers that keep changing hosts still has its latest visit recorded", async (t) => {
  const { node } = await memoryNode(t, LESSON, FINAL_TEST);
  const devices = Array.from("01234567", (digit) => digit.repeat(32));
  const at = Date.now();
  const formerHosts = [node.id, node.id];
  const full = { host: ADA.id, at, formerHosts, doneAt: at, hasLeft: true, contact: { heardAt: at, hadEdits: false } };
  await node.organizing.desk.section("visits").set(
    ADA.id,
    devices.map((device) => ({ device, ...full })),
  );
  for (const device of devices)
    await amendVisit(node, ADA.id, { device, ...full, hasLeft: false, movedAt: Array(6).fill(at) });
  assert.equal(visitsOf(node, ADA.id).at(-1).movedAt.length, 6);
});

/** Ada was at work before the outage, and has not been back. The contest lasts a minute. */
async function afterOutage(t, { isReadOnly = false } = {}) {
  const before = await memoryNode(t, LESSON, FINAL_TEST);
  await before.start({ Ada: ADA });
  await before.passTo(25_000);
  await recordVisit(before.node, ADA.id, "desk");
  const laptop = await before.restart({ afterMs: 20_000, isReadOnly });
  const { node, settle, pass } = laptop;
  const stopSupervising = superviseFinalTests(node);
  await pass(5000);
  const ask = async (command) => await settle(releaseFinalTests({ node, signal: t.signal }, command));
  return { ...laptop, ask, stopSupervising };
}

test("a page says when nodes have carried it: the visit keeps each period once, also when it is recorded again", async (t) => {
  const { node, pass } = await afterOutage(t);
  const periods = [{ from: 1000, until: 2000 }];
  await noteCarried(node, ADA.id, "desk", periods);
  await pass(2000);
  await noteCarried(node, ADA.id, "desk", periods);
  await recordVisit(node, ADA.id, "desk");
  assert.deepEqual(visitsOf(node, ADA.id)[0].carried, periods);
});

test("a pupil's report from before an outage does not overwrite the visit", async (t) => {
  const { node } = await afterOutage(t);
  const contactAfter = async (heardAt) => {
    await noteReport(node, ADA.id, "desk", { hasUndelivered: false, heardAt, isLeaving: false, hasEdits: true });
    return visitsOf(node, ADA.id)[0].contact?.hadEdits;
  };
  assert.equal(await contactAfter(Date.now() - 20_000), undefined);
  assert.equal(await contactAfter(Date.now()), true);
});

test("a script that ends the contest gets its final tests, but a refused finalization changes nothing", async (t) => {
  const { node, ask } = await afterOutage(t);
  await ask({ type: "finalize" });
  assert.equal(holdsFinalTests(node), true);
  await ask({ type: "end" });
  assert.equal(holdsFinalTests(node), false);
});

test("a script that finalizes after an outage waits for the final tests, instead of failing", async (t) => {
  const { node, passTo, ask } = await afterOutage(t);
  await passTo(90_000);
  const pending = () => problemsWithPretests(node.state.live.ledger).length;
  assert.ok(holdsFinalTests(node) && pending() > 0);
  await ask({ type: "finalize" });
  assert.equal(pending(), 0);
});

test("an outage cannot be written off while the contest is closed and still losing time", async (t) => {
  const { node, pass } = await afterOutage(t, { isReadOnly: true });
  await assert.rejects(answerOutages(node, "accept"), /still losing time/);
  await pass(40_000);
  assert.equal(holdsFinalTests(node), true);
  await answerOutages(node, "accept");
  assert.equal(holdsFinalTests(node), false);
});

test("the final tests start only while the host's permission lasts", async (t) => {
  const { node, passTo, stopSupervising } = await afterOutage(t);
  stopSupervising();
  const allow = () => node.command({ type: "allow-final-tests", forMs: 5_000 }, () => {});
  allow();
  await passTo(200_000);
  assert.equal(node.state.live.ledger.secrecy.finalRuns.size, 0);
  allow();
  await passTo(210_000);
  assert.ok(node.state.live.ledger.secrecy.finalRuns.size > 0);
});

test("time that is given back lengthens the window of the pupil who was at work, once, and no other", async (t) => {
  const [bob, homework] = [guestNamed("bob"), "name: Homework\nduration: 1h\nindividual_window: 10m\n"];
  const before = await memoryNode(t, `${homework}evaluators: organizers\n`);
  for (const [name, guest] of Object.entries({ Ada: ADA, Bob: bob }))
    await (await before.browserOf(guest)).register(name);
  await before.call("open-contest");
  await before.until(
    "the contest runs",
    () => before.node.status().phase === "running" && before.node.status().blocks > 0,
    100,
  );
  await (await before.browserOf(ADA)).pressStart();
  await before.passTo(25_000);
  await recordVisit(before.node, ADA.id, "desk");
  const { node, call, pass } = await before.restart({ afterMs: 40_000 });
  await pass(5000);
  const [{ from, until }] = outagesAt(node);

  const ids = (await call("open-items", {})).items.filter(({ kind }) => kind === "lost-time").map(({ id }) => id);
  await call("answer-items", { ids, answer: "accept", input: "" });
  await assert.rejects(answerOutages(node, "give-back"), { code: "DIKAST_NOT_FOUND" });
  const { extraMs = {} } = node.state.live.ledger.administration.timeline;
  assert.deepEqual(Object.keys(extraMs), [ADA.id]);
  assert.ok(Math.abs(extraMs[ADA.id] - (until - from)) <= 1000, `${extraMs[ADA.id]} ms for ${until - from} ms`);
});
