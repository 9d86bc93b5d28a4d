/** What an outage holds, and what ends that, at the sage of a simulated contest that was off from second 25 to 45. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { problemsWithPretests } from "../../../protocol/ledger/secrecy/final-tests.ts";
import { holdsFinalTests, releaseFinalTests } from "../../../src/api/handlers/outages.ts";
import { noteDelivered, recordVisit, visitsOf } from "../../../src/api/handlers/presence.ts";
import { begin } from "../../sim/forks/script.ts";
import { serviceNode } from "../../support/service-node.ts";

function newDesk() {
  const entries = new Map();
  return { get: (key) => entries.get(key), write: async (key, value) => void entries.set(key, { value, at: 0 }) };
}

test("a request that waited in a sleeping host's socket does not show that its browser is back", async () => {
  const node = serviceNode({ state: { now: 10 }, organizing: { isOrganizer: true, desk: newDesk() } });
  await recordVisit(node, "ada", "desk");
  node.state.now = 76;
  await noteDelivered(node, "ada", "desk", { since: 75, heardAt: 59 });
  assert.equal(visitsOf(node, "ada")[0].at, 10);
  await noteDelivered(node, "ada", "desk", { since: 75, heardAt: 76 });
  assert.equal(visitsOf(node, "ada")[0].at, 76);
  await noteDelivered({ ...node, id: "standby" }, "ada", "desk", { since: 75, heardAt: 76 });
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
  return { node, until, ask };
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
