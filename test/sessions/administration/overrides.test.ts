/** The jury's overrides: every node folds the same result, and the fold refuses what the rules forbid. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { logOf, ordersOf } from "../../../sessions/index.ts";
import { judgementsOf } from "../../../src/clics/course.ts";
import { viewOf } from "../../../src/clics/view.ts";
import { cellOf, packed, unpacked } from "../../../protocol/contest/index.ts";
import { validateAdminCommand } from "../../../protocol/ledger/administration/orders.ts";
import { openRuling, sealRuling } from "../../../protocol/model/sealed-ruling.ts";
import { manifestOf, STARTS_AT } from "../support/contest.ts";
import { AdministeredContest } from "./network.ts";

const { rules: RULES, problems: PROBLEMS } = manifestOf();

function withWrongAnswer(overrides = {}) {
  const network = new AdministeredContest(4, overrides);
  network.judge = () => "WA";
  const submission = network.submit(1, "x");
  network.wait(2000);
  const override = (ruling, machine?) =>
    network.order({ type: "override", submission, reason: "the checker is too strict", ...ruling }, machine);
  const row = (machine = 0) => network.board(machine).rows.find(({ team }) => team === network.machines[1].signer.id);
  return { network, submission, override, row };
}

test("override: a verdict: it counts on every node, survives a rejudging, and can be removed", () => {
  const { network, submission, override, row } = withWrongAnswer();
  assert.equal(override({ verdict: "AC" }, 1).code, "not-an-organizer");
  assert.equal(override({ verdict: "AC", reason: " " }).code, "no-reason");
  assert.equal(override({ pointsMicros: 5 }).code, "bad-points");
  assert.equal(override({}).code, "not-overridden");
  assert.equal(override({ verdict: "AC" }).type, "ordered");
  for (const machine of [0, 1, 2, 3]) assert.equal(row(machine).solved, 1);
  assert.partialDeepStrictEqual(network.submission(1, submission), {
    verdict: "AC",
    override: { reason: "the checker is too strict", judged: { verdict: "WA" } },
  });
  assert.partialDeepStrictEqual(ordersOf(network.machines[network.sage].state)[0], {
    order: "override",
    team: "team 1",
    text: "the checker is too strict",
    override: { submission, verdict: "AC" },
  });
  const selection = { submission, problem: null, language: null, verdict: null };
  const { id } = network.order({ type: "rejudge", selection, reason: "" });
  network.wait(5000);
  assert.equal(network.order({ type: "rejudge-apply", rejudging: id }).type, "ordered");
  assert.equal(row().solved, 1);
  assert.equal(override({}).type, "ordered");
  assert.equal(row().solved, 0);
  assert.equal(network.submission(1, submission).override, undefined);
});

test("override: points: they are exact, bounded by the maximum, and final after finalizing", () => {
  const problems = PROBLEMS.map((problem) => ({ ...problem, pointsMicros: 30_000_000 }));
  const { network, submission, override, row } = withWrongAnswer({ rules: { ...RULES, type: "ioi" }, problems });
  assert.equal(override({ pointsMicros: 30_000_001 }).code, "bad-points");
  override({ pointsMicros: 10_000_000 });
  assert.partialDeepStrictEqual(row(), { pointsMicros: 10_000_000, solved: 0 });
  assert.equal(network.submission(1, submission).verdict, "WA");
  override({ verdict: "AC" });
  assert.partialDeepStrictEqual(row(), { pointsMicros: 30_000_000, solved: 1 });
  // A modified sage could sign what its command would refuse.
  const { ledger } = logOf(network.machines[0].state);
  const signed = (ruling) => validateAdminCommand(ledger, { type: "override", submission, ruling }, network.now);
  assert.equal(signed({ type: "open", verdict: "AC", pointsMicros: 31_000_000, reason: "x" }), "bad-points");
  assert.equal(signed({ type: "sealed", box: new Uint8Array(1040) }), "wrongly-sealed");
  network.run(STARTS_AT + 601_000);
  assert.equal(network.order({ type: "finalize" }).type, "ordered");
  assert.equal(override({ verdict: "WA" }).code, "finalized");
});

test("override: awarded points: the best of them and of the judged scores counts, also after packing", () => {
  const problem = { id: "p", label: "A", name: "", pointsMicros: 100, fullScoreMicros: 10 };
  const rules = { ...RULES, type: "ioi", startsAt: 0, durationMs: 1e7, problems: [problem] };
  const made = [
    { verdict: "WA", scoreMicros: 2 },
    { verdict: "WA", awardedMicros: 55 },
    { verdict: "WA", scoreMicros: 5 },
  ].map((each, index) => ({ id: `${index}`, submitter: "a", problem: "p", at: index * 60_000, index, ...each }));
  const submissions = unpacked(packed({ rules, teams: [], submissions: made }));
  assert.partialDeepStrictEqual(cellOf(rules, problem, submissions, null), { pointsMicros: 55, minutes: 1 });
});

test("override: during a freeze: only the contestant and the organizers see it, also in the Contest API", () => {
  const { network, submission, override, row } = withWrongAnswer({ rules: { ...RULES, freezeMs: 600_000 } });
  override({ verdict: "AC" });
  assert.equal(network.submission(1, submission).verdict, "AC");
  assert.doesNotMatch(JSON.stringify(network.submission(2, submission)), /"AC"|too strict/);
  assert.equal(row(2).solved, 0);
  const { ledger } = logOf(network.machines[network.sage].state);
  const judgements = (role, version) =>
    judgementsOf(viewOf({ ledger, at: network.now, role, version })).map(({ data }) => [
      data.judgement_type_id,
      data.current,
    ]);
  assert.deepEqual(judgements("public", "2026-01"), []);
  assert.deepEqual(judgements("admin", "2026-01"), [
    ["WA", false],
    ["AC", true],
  ]);
  assert.deepEqual(judgements("admin", "2023-06"), [["AC", undefined]]);
});

test("override: encrypted rulings: all have one length, and only the result key opens them", () => {
  const key = new Uint8Array(32).fill(1);
  const longest = { type: "open", verdict: "TLE", pointsMicros: 1e12, reason: "€".repeat(300) };
  const shortest = { type: "open", verdict: null, pointsMicros: null, reason: "x" };
  assert.equal(sealRuling(longest, key).length, sealRuling(shortest, key).length);
  assert.deepEqual({ ...openRuling(sealRuling(longest, key), key) }, longest);
  assert.equal(openRuling(sealRuling(longest, key), new Uint8Array(32)), undefined);
});
