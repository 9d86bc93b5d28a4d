/** Worlds in which the benchmark of colluders or a review once found a fault of protocol 7. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { scenarioOf } from "../../../bench/colluders/contest.ts";
import { outagesOf } from "../../../protocol/ledger/facts/reports.ts";
import { submissionIdOf, TRUSTED } from "../../../protocol/model/index.ts";
import { EPOCH_MS, results } from "../../../sim/index.ts";
import { begin } from "../forks/script.ts";
import { contest, everyone, plotOf } from "./attacks.ts";
import { runPassing } from "./passing.ts";

const hasDeadLetter = ({ entries }) => entries.some(({ type }) => type === "dead-letter");
const hasEarlierBlock = ({ ledger: { history } }) => history.times.some((at, index) => at < history.times[index - 1]);
const assignsToAbsentSage = ({ ledger }) => {
  const isInOutage = (at) => outagesOf(ledger).some(({ from, until }) => from <= at && at <= until);
  const assignments = ledger.submissions.values().flatMap((each) => each.assignments);
  return assignments.some(({ cluster, at }) => cluster === TRUSTED && isInOutage(at));
};

for (const [situation, seed, percent, signs] of [
  ["cheaters make a dead letter of an honest solution", 7, 50, [hasDeadLetter]],
  ["they give its last attempt to the sage that has just left", 3, 50, [hasDeadLetter, assignsToAbsentSage]],
  ["they date a draft after the outage, and the solution within it", 14, 90, [hasEarlierBlock]],
] as const) {
  test(`while the sage is off, ${situation}`, () => {
    const world = scenarioOf({ seed, nodes: 9, percent, situation: "offline" });
    const run = runPassing(world, { checkers: [results], sharesLedgers: true });
    for (const sign of signs) assert.ok(sign(run), `this world has lost its situation: ${sign.name}`);
    assert.deepEqual(run.history.signed("dismiss", "override"), [], "the jury has nothing to decide");
  });
}

test("while the sage is off, an empty block with an early date does not move submissions out of the outage", () => {
  const world = contest({
    workload: everyone(18_000),
    faults: [{ type: "crash", node: 0, atMs: 14_000, downMs: 28_000 }],
    plot: plotOf({ type: "past-block", atMs: 27_000, toMs: 3000 }),
  });
  const run = runPassing(world);
  assert.ok(hasEarlierBlock(run), "a block was backdated");
  assert.equal(outagesOf(run.ledger).flatMap(({ submissions }) => submissions).length, 5);
});

// After ten minutes the log no longer takes a replaced council's word, and the sage has to repeat it.
for (const forMs of [90_000, 700_000]) {
  test(`a sage that can hear but not send for ${forMs / 1000} s overrules the council, and keeps its times`, () => {
    const seconds = [15, 22, 29, 36, 43, 50, 57, 64, 71];
    const world = contest({
      durationMs: forMs,
      safetyMs: forMs + 20_000,
      workload: seconds.map((second, index) => ({ ...everyone(0, "WA")[index % 5], atMs: second * 1000 })),
      faults: [{ type: "partition", side: [0], oneWay: true, atMs: 10_000, forMs }],
    });
    const { ledger, forkedAt } = runPassing(world);
    assert.notEqual(forkedAt, undefined, "the sage ran a branch of its own");
    assert.equal(ledger.submissions.size, seconds.length);
  });
}

for (const [situation, second, expected] of [
  ["is believed about its time away", 250, "AC at 250 s"],
  ["cannot date a solution to before its time away", 30, "AC at 197 s"],
] as const) {
  test(`a council that was replaced over ten minutes ago ${situation}`, () => {
    const s = begin({ participants: 8, durationMs: 3_600_000, sessionMs: 1_800_000 });
    s.until(200);
    for (const node of s.far) s.world.crash(node);
    s.submit(s.near[0]);
    s.until(1000);
    const at = EPOCH_MS + second * 1000;
    const program = { problem: "p0", language: "cpp", filename: "a.cpp", companions: [], nonce: new Uint8Array(16) };
    const message = s.sign(s.far[0], "submission", { ...program, source: new TextEncoder().encode("// AC 50 0"), at });
    const submission = submissionIdOf(message);
    const attestations = s.far.map((node) => s.sign(node, "attestation", { submission, at }));
    for (const node of new Set([0, s.leader()]))
      for (const each of [message, ...attestations]) s.world.hosts[node].receive(each.signer, "direct", each);
    s.until(1020);
    assert.equal(s.describe(submission), expected);
  });
}
