/** Faults of the product that the first campaigns of protocol 7 found. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { validateAdminCommand } from "../../../protocol/ledger/administration/orders.ts";
import { requeue } from "../../../protocol/ledger/administration/rejudging.ts";
import { runScenario } from "../../../sim/index.ts";
import { agendaOf, contest, everyone, plotOf } from "./attacks.ts";

const STANDBY = { sages: 2, appointed: { 1: "standby" } };
const apart = (side, atMs, forMs) => ({ type: "partition", side, oneWay: false, atMs, forMs });
const WORLDS = {
  "a receipt from the future does not make its team wait": contest({
    durationMs: 3_600_000,
    plot: plotOf({ type: "postdate", atMs: 5000, byMs: 600_000 }),
    workload: [...everyone(8000), ...everyone(20_000)],
  }),
  "a leader cannot make a rival wait for an hour": contest({
    seed: 1,
    plot: plotOf({ type: "censor", atMs: 5000, forMs: 20_000 }),
    workload: everyone(8000),
  }),
  "a removal takes back the tests that the removed machine has replaced": contest({
    ...STANDBY,
    durationMs: 600_000,
    faults: [apart([0], 14_000, 6000)],
    agenda: agendaOf(null, { type: "replace", seat: 1, atMs: 17_000 }),
    removal: { type: "remove-standby", by: 0, removed: 1, atMs: 15_000 },
    workload: everyone(30_000),
  }),
  "the organizer can end a contest again that the other room extended and paused after the finalization": contest({
    ...STANDBY,
    durationMs: 600_000,
    faults: [apart([1], 14_000, 34_000)],
    agenda: agendaOf(20_000, { type: "extend", seat: 1, atMs: 45_000 }, { type: "pause", seat: 1, atMs: 46_000 }),
    safetyMs: 70_000,
  }),
};

for (const [name, world] of Object.entries(WORLDS))
  test(`protocol 7: ${name}`, () => assert.equal(runScenario(world).failure, undefined));

test("protocol 7: a rejudging can be applied once the submission that it waits for is ruled on", () => {
  let played;
  const spy = (context) => {
    played = context.contest;
    return { name: "spy", kinds: [] };
  };
  runScenario(contest({ workload: everyone(8000).slice(0, 1) }), { checkers: [spy] });
  const { ledger } = played.stateOf(played.world.hosts[0]).live;
  const [submission] = ledger.submissions.values();
  requeue(ledger, { id: "order", at: ledger.blockAt }, [submission]);
  const objection = () => validateAdminCommand(ledger, { type: "rejudge-apply", rejudging: "order" }, ledger.blockAt);
  assert.equal(objection(), "still-judging");
  submission.override = { verdict: "WA" };
  assert.equal(objection(), undefined);
});
