/** Faults of the product that the first campaigns of protocol 7 found. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { validateAdminCommand } from "../../../protocol/ledger/administration/orders.ts";
import { requeue } from "../../../protocol/ledger/administration/rejudging.ts";
import { compareResults } from "../../../protocol/ledger/comparison/compare.ts";
import { EPOCH_MS } from "../../../sim/index.ts";
import { begin } from "../forks/script.ts";
import { agendaOf, contest, everyone, plotOf } from "./attacks.ts";
import { runPassing } from "./passing.ts";

const STANDBY = { sages: 2, appointed: { 1: "standby" } };
const apart = (side, atMs, forMs) => ({ type: "partition", side, oneWay: false, atMs, forMs });

test("protocol 7: a receipt from the future does not make its team wait", () => {
  const { entries, ledger } = runPassing(
    contest({
      durationMs: 3_600_000,
      plot: plotOf({ type: "postdate", atMs: 5000, byMs: 600_000 }),
      workload: [...everyone(8000), ...everyone(20_000)],
    }),
  );
  assert.ok(
    entries.some(({ type, at }) => type === "receipt" && at > EPOCH_MS + 600_000),
    "a receipt was postdated",
  );
  assert.equal(ledger.submissions.size, 10);
});

test("protocol 7: a leader cannot make a rival wait for an hour", () => {
  const { sometimes, ledger } = runPassing(
    contest({
      seed: 1,
      plot: plotOf({ type: "censor", atMs: 5000, forMs: 20_000 }),
      workload: everyone(8000),
    }),
  );
  assert.ok(sometimes["submission-refused"] > 0, "the leader refused a submission");
  assert.equal(ledger.submissions.size, 5);
});

test("protocol 7: a removal takes back the tests that the removed machine has replaced", () => {
  const { sometimes, ledger } = runPassing(
    contest({
      ...STANDBY,
      durationMs: 600_000,
      faults: [apart([0], 14_000, 6000)],
      agenda: agendaOf(null, { type: "replace", seat: 1, atMs: 17_000 }),
      removal: { type: "remove-standby", by: 0, removed: 1, atMs: 15_000 },
      workload: everyone(30_000),
    }),
  );
  assert.ok(sometimes["command: replace"] > 0, "the tests were replaced");
  assert.equal(
    ledger.administration.revisions.get("p0").at(-1).sealedBundle,
    ledger.basis.manifest.problems[0].sealedBundle,
  );
});

test("protocol 7: the organizer can end a contest again that the other room extended and paused after the finalization", () => {
  const { ledger } = runPassing(
    contest({
      ...STANDBY,
      durationMs: 600_000,
      faults: [apart([1], 14_000, 34_000)],
      agenda: agendaOf(20_000, { type: "extend", seat: 1, atMs: 45_000 }, { type: "pause", seat: 1, atMs: 46_000 }),
      safetyMs: 70_000,
    }),
  );
  const decisions = [...ledger.facts.result.decisions.values()].map(({ action }) => action.type);
  assert.match(decisions.join(), /finalize.*pause.*resume.*extend.*finalize/);
});

test("protocol 7: a rejudging can be applied once the submission that it waits for is ruled on", () => {
  const { ledger } = runPassing(contest({ workload: everyone(8000).slice(0, 1) }), { checkers: [] });
  const [submission] = ledger.submissions.values();
  requeue(ledger, { id: "order", at: ledger.blockAt }, [submission]);
  const objection = () => validateAdminCommand(ledger, { type: "rejudge-apply", rejudging: "order" }, ledger.blockAt);
  assert.equal(objection(), "still-judging");
  submission.override = { verdict: "WA" };
  assert.equal(objection(), undefined);
});

test("protocol 7: of the first entries about two late joiners, only the one with a new name is listed", () => {
  const [kept, renamed] = [4, 5];
  const s = begin({ participants: 5, councilSize: 3, lateJoiners: { [kept]: 30_000, [renamed]: 30_000 } });
  s.until(90);
  s.submit(kept);
  s.until(95);
  const { displayName } = s.ledger().maps.members.get(s.id(kept));
  const teams = [
    { id: s.id(kept), revision: 1, displayName },
    { id: s.id(renamed), revision: 1, displayName: "Another" },
  ];
  s.order({ type: "teams", teams });
  assert.deepEqual(
    compareResults(s.ledger()).differences.map(({ type, team }) => [type, team]),
    [["team-changed", s.id(renamed)]],
  );
});
