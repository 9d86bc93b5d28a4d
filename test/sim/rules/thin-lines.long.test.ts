/** Contests on thin lines, with the default timing and no faults (docs/internals/sending.md). */
import assert from "node:assert/strict";
import { test } from "node:test";
import { ContestWorld, idealKeys, plainScenario, withShortCuts } from "../../../sim/index.ts";

const FROM_MS = 8000;
const CONTESTANTS = 6;

/** Submits programs of these sizes, and runs until all are judged. `leaderMbit` is the first leader's own rate. */
function run({ mbit, sizes, everyMs = 1000, leaderMbit = mbit, ...options }) {
  const workload = sizes.map((extraBytes, turn) => {
    return {
      atMs: FROM_MS + turn * everyMs,
      node: 1 + (turn % CONTESTANTS),
      problem: 0,
      verdict: "AC",
      costMs: 20,
      extraBytes,
    };
  });
  const scenario = plainScenario({
    participants: CONTESTANTS,
    clusterSize: 5,
    sessionMs: 600_000,
    timing: {},
    uplinkBitsPerSecond: mbit * 1e6,
    workload,
    ...options,
  });
  return withShortCuts({}, () => {
    const contest = new ContestWorld(scenario, idealKeys(1), true);
    const { world } = contest;
    const live = () => contest.stateOf(world.hosts[0]).live;
    contest.begin();
    world.runUntil(1000 * (FROM_MS - 1));
    const first = live().leader;
    world.network.lines.change(contest.nodeOf.get(first.leader), { upBitsPerSecond: leaderMbit * 1e6 });
    // What the leader sends on behalf of its own user.
    let ownCopies = 0;
    world.observers.push({
      sent(host, { kind, signer }) {
        if (kind === "submission" && signer === host.id && contest.stateOf(host).live.leading !== null) ownCopies += 1;
      },
    });
    // The number of verdicts after each second.
    const judged = [0];
    while (judged.at(-1) < sizes.length && judged.length < 90) {
      world.runUntil(world.now + 1e6);
      judged.push(live().ledger.judged);
    }
    assert.equal(judged.at(-1), sizes.length);
    const { leader, round } = live().leader;
    const bytes = world.network.sentBytes.reduce((sum, each) => sum + each);
    return { judged, bytes, ownCopies, elections: round - first.round, isSameLeader: leader === first.leader };
  });
}

const programs = (count, bytes = 3000) => Array(count).fill(bytes);
const MIXED = [60_000, 60_000, ...programs(16)];

test("thin lines: two large programs at 2 Mbit/s: no election, and about as many bytes as at 100 Mbit/s", () => {
  const [thin, fast] = [2, 100].map((mbit) => run({ mbit, sizes: MIXED }));
  assert.equal(thin.elections, 0);
  assert.ok(thin.bytes < 1.25 * fast.bytes, `${thin.bytes} against ${fast.bytes}`);
});

test("thin lines: everyone at 0.5 Mbit/s: every program is judged within a minute", () => {
  const { judged } = run({ mbit: 0.5, sizes: MIXED });
  assert.ok(judged.length < 60, judged.join());
});

test("thin lines: only the leader's is thin: it hands over, and the others are judged at once again", () => {
  const { judged, isSameLeader } = run({ mbit: 20, leaderMbit: 0.5, sizes: programs(18, 10_000) });
  assert.deepEqual([isSameLeader, judged[18]], [false, 18]);
});

test("thin lines: the leader has 1 Mbit/s, and the others' faster lines are idle: it hands over", () => {
  const { judged, elections } = run({ mbit: 20, leaderMbit: 1, sizes: programs(30, 10_000), everyMs: 500 });
  assert.deepEqual([elections, judged.length <= 17], [1, true], judged.join());
});

test("thin lines: 4 MB of answers at 10 Mbit/s: short submissions pass them, and the leader stays", () => {
  const scoring = { rules: { type: "ioi" }, kinds: ["answers"] };
  const { judged, elections } = run({ mbit: 10, sizes: [4e6, ...programs(5)], everyMs: 2500, scoring });
  assert.deepEqual([elections, judged[7], judged[12]], [0, 2, 4], judged.join());
});

test("thin lines: three times the load that they carry: verdicts keep coming at 80 % of the rate", () => {
  const [full, over] = [1, 3].map((factor) =>
    run({ mbit: 1, sizes: programs(20 * factor, 10_000), everyMs: 900 / factor }),
  );
  assert.equal(over.elections, 0);
  assert.ok(over.ownCopies <= 30, `the leader sent its own ten programs ${over.ownCopies} times`);
  assert.ok(over.judged[18] >= 0.8 * full.judged[18], `${over.judged.join()} against ${full.judged.join()}`);
});
