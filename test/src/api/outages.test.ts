/** What an outage holds, and what ends that, at the sage of a simulated contest that was off from second 25 to 45. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { problemsWithPretests } from "../../../protocol/ledger/secrecy/final-tests.ts";
import { holdsFinalTests, releaseFinalTests } from "../../../src/api/handlers/open-items/final-tests.ts";
import { answerOutages } from "../../../src/api/handlers/outages.ts";
import { noteDelivered, recordVisit, visitsOf } from "../../../src/api/handlers/presence.ts";
import { begin } from "../../sim/forks/script.ts";
import { serviceNode } from "../../support/service-node.ts";

function newDesk() {
  const entries = new Map();
  const writeAll = async (values) => {
    for (const [key, value] of values) entries.set(key, { value, at: 0 });
  };
  return { get: (key) => entries.get(key), write: async (key, value) => await writeAll([[key, value]]), writeAll };
}

test("a request that waited in a sleeping host's socket does not show that its browser is back", async () => {
  const node = serviceNode({ state: { now: 10 }, organizing: { isOrganizer: true, desk: newDesk() } });
  await recordVisit(node, "ada", "desk");
  node.state.now = 76;
  await noteDelivered(node, "ada", "desk", { since: 75, heardAt: 59 });
  assert.equal(visitsOf(node, "ada")[0].at, 10);
  await noteDelivered(node, "ada", "desk", { since: 75, heardAt: 76 });
  assert.equal(visitsOf(node, "ada")[0].at, 76);
  await noteDelivered(serviceNode({ ...node, id: "standby" }), "ada", "desk", { since: 75, heardAt: 76 });
  assert.deepEqual(visitsOf(node, "ada")[0].formerHosts, [node.id]);
});

/** Ada was at work before the outage, and has not been back. The contest lasts a minute. */
async function afterOutage() {
  const s = begin({ participants: 1, evaluators: "organizers", finalTests: true, durationMs: 60_000, seed: 1 });
  const node = serviceNode({
    id: s.id(0),
    organizing: { isOrganizer: true, desk: newDesk(), roster: { recordOf: () => undefined } },
  });
  const look = () => {
    const { live } = s.state();
    const maps = { ...live.ledger.maps, guests: new Map([["ada", { id: "ada", displayName: "Ada" }]]) };
    node.state = { ...s.state(), live: { ...live, ledger: { ...live.ledger, maps } } };
  };
  s.until(25);
  look();
  await recordVisit(node, "ada", "desk");
  s.world.crash(0);
  s.until(45);
  s.world.start(0);
  const until = (second) => {
    s.until(second);
    look();
  };
  until(50);
  const ask = async (command) => await releaseFinalTests({ node, signal: AbortSignal.timeout(30_000) }, command);
  return { s, node, until, ask };
}

test("a script that ends the contest gets its final tests, but a refused finalization changes nothing", async () => {
  const { node, ask } = await afterOutage();
  await ask({ type: "finalize" });
  assert.equal(holdsFinalTests(node), true);
  await ask({ type: "end" });
  assert.equal(holdsFinalTests(node), false);
});

test("a script that finalizes after an outage waits for the final tests, instead of failing", async () => {
  const { node, until, ask } = await afterOutage();
  until(90);
  const pending = () => problemsWithPretests(node.state.live.ledger).length;
  assert.ok(holdsFinalTests(node) && pending() > 0);
  const finalizing = ask({ type: "finalize" }).then(pending);
  setImmediate(() => until(200));
  assert.equal(await finalizing, 0);
});

test("an outage cannot be written off while the contest is closed and still losing time", async () => {
  const { node, until } = await afterOutage();
  node.isReadOnly = true;
  await assert.rejects(answerOutages(node, "accept"), /still losing time/);
  until(90);
  await answerOutages(node, "accept");
  assert.equal(holdsFinalTests(node), false);
});

test("the final tests start only while the host's permission lasts", async () => {
  const { s, until } = await afterOutage();
  s.command(0, { type: "allow-final-tests", forMs: 5_000 });
  until(200);
  assert.equal(s.ledger().secrecy.finalRuns.size, 0);
  s.command(0, { type: "allow-final-tests", forMs: 5_000 });
  until(210);
  assert.ok(s.ledger().secrecy.finalRuns.size > 0);
});
