import assert from "node:assert/strict";
import { test } from "node:test";
import { begin } from "../../../sim/forks/script.ts";
import { simulatedNode } from "../../../support/simulated-node.ts";

const withoutSources = (event) => (/^submissions?$/.test(event.message?.kind) ? undefined : event);

for (const [answer, verdict] of [
  ["accept", "AC"],
  ["decline", "WA"],
])
  test(`withheld source: the organizer chooses to ${answer}: it counts as ${verdict} until the source arrives`, async (t) => {
    const s = begin({ participants: 4, clusterSize: 4, ignoresWithheld: true });
    s.world.hosts[0].interceptors = [{ name: "kept out", inbound: withoutSources }];
    const id = s.submit(1, "AC");
    s.until(70);
    const { call } = await simulatedNode(t, s.contest, 0, (run) => run());
    const listed = async () => (await call("open-items")).items.filter(({ kind }) => kind === "withheld");
    const ruling = () => s.ledger().submissions.get(id).override?.verdict;
    const [item, ...others] = await listed();
    assert.deepEqual([item.submission, item.suggested, others, ruling()], [id, "decline", [], undefined]);

    await call("answer-items", { ids: [item.id], answer });
    assert.deepEqual([ruling(), await listed()], [verdict, []]);
    s.world.hosts[0].interceptors = [];
    s.until(110);
    assert.deepEqual([ruling(), await listed()], [undefined, []]);
  });

test("withheld source: its team is out of reach: no answer is suggested, and it is pending until the source comes", async (t) => {
  const s = begin({ participants: 5, councilSize: 3, ignoresWithheld: true });
  const team = s.near.find((node) => node !== s.leader());
  const inbound = (event) => (event.from === s.id(team) ? undefined : withoutSources(event));
  s.world.hosts[0].interceptors = [{ name: "kept out", inbound }];
  const id = s.submit(team, "WA");
  s.until(70);
  const { call } = await simulatedNode(t, s.contest, 0, (run) => run());
  const listed = async () => (await call("open-items")).items.filter(({ kind }) => kind === "withheld");
  const onScoreboard = () => s.ledger(team).standings.submissions.get(s.id(team))[0].verdict;
  const [{ submission, suggested, blocksFinalizing }] = await listed();
  assert.deepEqual([submission, suggested, blocksFinalizing, onScoreboard()], [id, undefined, true, undefined]);

  s.world.hosts[0].interceptors = [];
  s.until(110);
  assert.deepEqual([await listed(), onScoreboard()], [[], "WA"]);
});

for (const [way, decisionOn] of [
  ["by force", () => ({ force: true })],
  ["in the page", ({ id }) => ({ leavesOpen: [id] })],
])
  test(`withheld source: the organizer leaves it open ${String(way)}: she is not refused again, and the results name it`, async (t) => {
    const s = begin({ participants: 4, clusterSize: 4, ignoresWithheld: true, durationMs: 60_000 });
    s.world.hosts[0].interceptors = [{ name: "kept out", inbound: withoutSources }];
    s.submit(1, "AC");
    s.until(250);
    const { call } = await simulatedNode(t, s.contest);
    const [item] = (await call("open-items")).items;
    await call("order", { wish: { type: "finalize", skipConfirmations: false }, ...decisionOn(item) });
    assert.equal((await call("result-notes")).notes.leftOpen, "verdicts whose source was withheld");
  });

test("unconfirmed verdict: the organizer has no judge: it is pending until she gives the suggested answer", async (t) => {
  const s = begin({ participants: 4, clusterSize: 4, durationMs: 60_000, machines: { 0: { slots: 0, speed: 1 } } });
  s.submit(1, "AC");
  s.until(70);
  const { call } = await simulatedNode(t, s.contest);
  const finalize = async () => await call("order", { wish: { type: "finalize" } });
  const grade = async () => (await call("grades")).rows[1][1];
  await assert.rejects(finalize(), { code: "DIKAST_OPEN_ITEMS", message: /cannot be confirmed.*\n +suggested: / });
  assert.equal(await grade(), "");
  const [{ id, suggested }] = (await call("open-items")).items;
  await call("answer-items", { ids: [id], answer: suggested });
  assert.equal(await grade(), 1);
  await finalize();
});
