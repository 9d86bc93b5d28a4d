/** An unfinished contest continues with the disks that the simulator of 0.11.0 has left (`record-upgrades.ts`). */
import assert from "node:assert/strict";
import path from "node:path";
import { test } from "node:test";
import { isUnexplained } from "../../protocol/contest/index.ts";
import { compareResults } from "../../protocol/ledger/comparison/compare.ts";
import { majorityCounts } from "../../protocol/ledger/confirmation/majority.ts";
import { PANEL, PROTOCOL } from "../../protocol/model/index.ts";
import { onAppend } from "../../sessions/council/member.ts";
import { EPOCH_MS } from "../../sim/index.ts";
import { recordedIn } from "./simulated.ts";
import { PLANS, UPGRADES, worldOf } from "./upgrades.ts";

const CHECKOUT = path.resolve(import.meta.dirname, "../..");
const RECORDINGS = recordedIn(UPGRADES);
const SETTLED_SECONDS = 240;

for (const plan of PLANS)
  test(`upgrade from 0.11.0: ${plan.name}: all work keeps its time and is judged, and no one is excluded`, async () => {
    const before = RECORDINGS[plan.name];
    const { contest, world, saved, shown } = await worldOf(CHECKOUT, plan, before.disks);
    assert.equal(contest.contest, before.contest, "the simulator signs the manifest that it signed in 0.11.0");
    world.runUntil(SETTLED_SECONDS * 1e6);

    const lives = world.hosts.map((host) => contest.stateOf(host).live);
    assert.equal(new Set(lives.map(({ chain }) => chain.committed.head.hash)).size, 1, "one log");
    const [{ ledger }] = lives;
    assert.deepEqual([ledger.protocol, [...ledger.excluded]], [PROTOCOL, []]);
    const announced = plan.steps.flatMap(({ wish }) => wish?.text ?? []);
    assert.deepEqual(new Set(ledger.administration.notices.map(({ text }) => text)), new Set(announced));
    assert.ok(saved.length > 0);
    for (const { id, node, at, verdict } of [...before.saved, ...saved]) {
      const logged = ledger.submissions.get(id);
      assert.equal(logged?.verdict?.statement.verdict, verdict, `node ${node} submitted at ${at} s`);
      const promisedAt = Math.min(before.shown[id] ?? Infinity, shown[id]);
      assert.ok(
        logged.at <= promisedAt,
        `node ${node} showed ${promisedAt - EPOCH_MS} ms, not ${logged.at - EPOCH_MS}`,
      );
    }

    const order = (wish, seconds) => {
      const replies = [];
      world.command(0, { type: "order", wish }, (reply) => void replies.push(reply));
      world.runUntil(world.now + seconds * 1e6);
      assert.equal(replies.at(-1)?.type, "ordered", JSON.stringify(replies));
    };
    order({ type: "extend", byMs: (SETTLED_SECONDS + 20) * 1000 - ledger.basis.manifest.durationMs }, 50);
    order({ type: "finalize" }, 10);
    assert.equal(ledger.facts.final.submissions.size, ledger.submissions.size);
    assert.deepEqual(compareResults(ledger).differences.filter(isUnexplained), []);

    // The reruns must reproduce what 0.11.0 signed, with the keys of that release.
    world.runWhile(() => majorityCounts(ledger).rest !== undefined, world.now + 100e6, 1e6);
    const { verdicts, confirmed } = majorityCounts(ledger);
    assert.equal(confirmed, verdicts);
    // Its solvers judge at once.
    if (plan.evaluators === "solvers" && plan.steps.some(({ at }) => at > 130))
      assert.equal(ledger.submissions.get(saved.at(-1).id).verdict.statement.cluster, PANEL);
  });

test("upgrade from 0.11.0: a leader that keeps the old rules gets no acknowledgement", async () => {
  const plan = PLANS.find(({ name }) => name.includes("in the middle of a block"));
  const { contest, world } = await worldOf(CHECKOUT, plan, RECORDINGS[plan.name].disks);
  world.runWhile(() => world.hosts.some(({ status }) => status === "down"), SETTLED_SECONDS * 1e6);
  const m = world.hosts.map((host) => contest.stateOf(host)).find(({ live }) => live.chain.tail.length > 0);
  const { block, message } = m.live.chain.tail.at(-1);
  const append = { term: block.term, blocks: m.live.chain.tail.map((each) => each.message), bodies: [] };
  assert.deepEqual(onAppend({ ...m, effects: [] }, m.live, append, message.signer), {
    outcome: "reject",
    code: "old-rules",
  });
});
