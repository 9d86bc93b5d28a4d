/** In protocol 2, excluded nodes judge again only as far as three machines need them (protocol.md §3). */
import assert from "node:assert/strict";
import { describe, it } from "node:test";
import { submissionOf } from "../../../sessions/index.ts";
import { ContestWorld, idealKeys, plainScenario } from "../../../sim/index.ts";
import type { NodeId } from "../../../protocol/model/index.ts";

const SECOND = 1_000_000;
const COLLUDERS = [1, 2, 3];
const STAYING = 4;
const LEAVING = [6, 7, 8, 9, 10, 11, 12];
const LATE = 12;

const work = (atMs: number, node: number) => ({ atMs, node, problem: 0, verdict: "WA" as const, costMs: 50 });

/** At 430 s the colluders are excluded, and the last of `LEAVING` goes. */
function deserted(seed: number, late: readonly ReturnType<typeof work>[]): ContestWorld {
  const scenario = plainScenario({
    seed,
    protocol: 2,
    participants: 12,
    clusterSize: 3,
    councilSize: 3,
    sessionMs: 20_000,
    // Slow heartbeats only save processor time.
    timing: { heartbeatMs: 600, suspectMs: 1800, deadMs: 2500 },
    disputers: "wronged",
    evaluatorRoles: Object.fromEntries(COLLUDERS.map((node) => [node, "colluding" as const])),
    workload: [...Array.from({ length: 40 }, (_, index) => work(5000 + index * 2000, STAYING + (index % 9))), ...late],
  });
  const contest = new ContestWorld(scenario, idealKeys(seed));
  contest.begin();
  for (const [index, node] of LEAVING.entries()) {
    contest.world.runUntil((190 + index * 40) * SECOND);
    contest.world.crash(node);
  }
  return contest;
}

function stateOf(contest: ContestWorld) {
  const host = contest.world.hosts[STAYING];
  const state = host && contest.stateOf(host);
  assert.ok(state?.live);
  const { ledger, sessions } = state.live;
  const drawn = sessions[0]?.drawn.map.clusters.flat() ?? [];
  const nodesOf = (ids: readonly NodeId[]) => ids.map((id) => contest.nodeOf.get(id));
  return {
    excluded: new Set(nodesOf([...ledger.excluded])),
    drawn: nodesOf(drawn),
    standIns: nodesOf(drawn.filter((id) => ledger.excluded.has(id))),
    lateVerdicts: contest.taken.slice(40).map(({ submission }) => submissionOf(state, submission)?.verdict),
  };
}

describe("simulator: excluded nodes that stand in", () => {
  for (const seed of [1]) {
    it(`seed ${seed}: three colluders are excluded, all but two others leave: one stands in, and is outvoted`, () => {
      const late = Array.from({ length: LATE }, (_, index) => work(520_000 + index * 7000, 1 + (index % 3)));
      const contest = deserted(seed, late);
      contest.world.runUntil(630 * SECOND);

      const { excluded, drawn, standIns, lateVerdicts } = stateOf(contest);
      assert.deepEqual(excluded, new Set(COLLUDERS));
      assert.deepEqual(
        lateVerdicts,
        late.map(() => "WA"),
      );
      assert.deepEqual([drawn.length, standIns.length], [3, 1]);
    });

    it(`seed ${seed}: the stand-in dies while a submission waits: one other takes its place within the session`, () => {
      const contest = deserted(seed, [work(525_000, STAYING)]);
      contest.world.runUntil(524 * SECOND);
      const [first] = stateOf(contest).standIns;
      assert.ok(first !== undefined);
      contest.world.crash(first);
      contest.world.runUntil(539 * SECOND);

      const { drawn, standIns } = stateOf(contest);
      assert.deepEqual([drawn.length, standIns.length], [3, 1]);
      assert.notEqual(standIns[0], first);
    });
  }
});
